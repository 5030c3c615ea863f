package dev.holdfast.presets.generate;

import dev.holdfast.policy.Goal;
import dev.holdfast.policy.PolicySpec.Enforcement;
import dev.holdfast.policy.Quorum;
import dev.holdfast.policy.Replication;
import dev.holdfast.policy.Uncertainty;
import dev.holdfast.policy.document.RecordDocument;
import dev.holdfast.presets.recognition.PolicyTree;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A generated role is changed several times before it is printed. A decoded {@code Role} will not
 * do for that: it has defaults filled in that follow from its factor and its goals, and would keep
 * the old ones after a change. This class holds only the fields that a person would write, and
 * reads and sets them as records.
 */
final class WrittenRole {
    private static final RecordDocument<Goal> GOAL = RecordDocument.of(Goal.class);
    private static final RecordDocument<Quorum> QUORUM = RecordDocument.of(Quorum.class);
    private static final RecordDocument<Replication> REPLICATION =
            RecordDocument.of(Replication.class);
    private static final RecordDocument<Uncertainty> UNCERTAINTY =
            RecordDocument.of(Uncertainty.class);

    private final Map<String, Object> fields;

    WrittenRole(Map<?, ?> tree) {
        this.fields = PolicyTree.merged(Map.of(), tree);
    }

    Map<String, Object> tree() {
        return fields;
    }

    Optional<List<Goal>> goals() {
        return fields.get("survive") instanceof List<?> goals
                ? Optional.of(goals.stream().map(GOAL::read).toList())
                : Optional.empty();
    }

    Optional<Uncertainty> uncertainty() {
        return Optional.ofNullable(fields.get("uncertain")).map(UNCERTAINTY::read);
    }

    boolean lacksSharing() {
        return fields.get("replication") instanceof Map<?, ?> replication
                && !replication.containsKey("by");
    }

    boolean hasQuorum() {
        return fields.containsKey("quorum");
    }

    void set(List<Goal> goals) {
        fields.put("survive", goals.stream().map(goal -> withoutDefaults(GOAL, goal)).toList());
    }

    void set(Quorum quorum) {
        fields.put("quorum", withoutDefaults(QUORUM, quorum));
    }

    void set(Replication replication) {
        fields.put("replication", withoutDefaults(REPLICATION, replication));
    }

    void set(Uncertainty uncertainty) {
        fields.put("uncertain", UNCERTAINTY.write(uncertainty));
    }

    void set(Enforcement enforcement) {
        fields.put("enforcement", enforcement.name());
    }

    void removeSelector() {
        fields.remove("selector");
    }

    void removeUncertainty() {
        fields.remove("uncertain");
    }

    private static <R extends Record> Map<String, Object> withoutDefaults(
            RecordDocument<R> document, R value) {
        Map<String, Object> tree = document.write(value);
        for (String field : List.copyOf(tree.keySet())) {
            Map<String, Object> shorter = new LinkedHashMap<>(tree);
            shorter.remove(field);
            if (value.equals(document.read(shorter, new ArrayList<>()))) {
                tree = shorter;
            }
        }
        return tree;
    }
}
