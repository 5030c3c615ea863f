package dev.holdfast.presets.discovery;

import dev.holdfast.policy.Uncertainty;
import dev.holdfast.view.RoleMembers;

/**
 * A user may accept a yes only with a certain {@link Evidence}, for example only if the database
 * itself has reported its replicas. This class marks each role with weaker evidence as uncertain,
 * which turns its yes into unknown. That includes a role of a written policy whose database needs
 * another database with weaker evidence.
 */
final class RequiredEvidence {
    private RequiredEvidence() {}

    /** Marks in {@code judged} each role of {@code databases} whose evidence is too weak. */
    static void enforce(Evidence required, Databases databases, JudgedView judged) {
        if (required == Evidence.NONE) {
            return;
        }
        databases
                .view()
                .forEachPolicy(policy -> {
                    String key = policy.policy().key();
                    for (RoleMembers members : policy.roles()) {
                        String role = members.role().name();
                        if (databases.evidence(key, role).compareTo(required) < 0) {
                            boolean reported = databases.reported().isReported(key, role);
                            judged.doubt(
                                    key,
                                    each -> each.name().equals(role),
                                    uncertainty(required, reported));
                        }
                    }
                });
    }

    private static Uncertainty uncertainty(Evidence required, boolean reported) {
        String weaker =
                switch (required) {
                    case NONE, ASSUMED -> "a yes would rest on the general rules alone";
                    case DECLARED -> "a yes would rest on an assumption";
                    case REPORTED -> "a yes would not rest on fresh reports alone";
                };
        // BestCase turns only a yes into unknown, and Guess also a no. An uncertain role is judged
        // by its policy's replica groups again, even if a report has replaced them, and a no from
        // those groups must not count.
        return new Uncertainty(
                reported ? Uncertainty.As.Guess : Uncertainty.As.BestCase,
                weaker + ", and " + required + " evidence is required");
    }
}
