package dev.holdfast.move.check;

import dev.holdfast.eviction.members.DataStep;
import dev.holdfast.eviction.members.MembersProof;
import dev.holdfast.eviction.members.ProvingMembers;
import dev.holdfast.status.Wording;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Durability;
import dev.holdfast.view.PodState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** What Holdfast takes on trust when a member's data is deleted, and a person has to check. */
public record MoveCautions(ClusterView view, PodState pod, Instant now) {

    /** Returns sentences about the other members, and about what the emptied member needs. */
    public List<String> ofDeleting() {
        List<String> cautions = new ArrayList<>();
        MembersProof.Proven proven =
                MembersProof.Proven.all(
                        ProvingMembers.of(view, pod, new DataStep.NewClaims(), now).stream()
                                .flatMap(proof ->
                                        proof instanceof MembersProof.Proven one
                                                ? Stream.of(one)
                                                : Stream.empty())
                                .toList());
        List<String> doubtful = proven.doubtful();
        MembersProof.Proven.trustText(proven.trustedDatabases()).ifPresent(cautions::add);
        if (!Durability.of(view, pod).resyncs()) {
            cautions.add(
                    "The database is not known to copy the older data to its new volumes, so only other members may have that.");
        } else if (!doubtful.isEmpty()) {
            cautions.add(
                    "Check first that the database has resynced the new volumes of %s: Ready need not mean that."
                            .formatted(Wording.names(doubtful)));
        }
        cautions.add(
                Durability.of(view, pod)
                        .afterEmptying()
                        .orElse(
                                "Some databases need a step of their own for an empty member: see the manual of yours."));
        return cautions;
    }
}
