package dev.holdfast.cluster.object;

import dev.holdfast.fit.Occupant;
import java.util.Map;
import java.util.Optional;

/** Reads of a core/v1 Pod what two schedulers need to share a node. */
public final class OccupantReader {
    private OccupantReader() {}

    /** Empty if the pod cannot be read: it then counts for nothing, and is refused nothing. */
    public static Optional<Occupant> read(Map<?, ?> tree) {
        try {
            Field pod = Field.root(tree);
            Field disruption = Metadata.condition(pod, "DisruptionTarget");
            return Optional.of(
                    new Occupant(
                            PodReader.read(pod),
                            Metadata.isTrue(disruption)
                                    && disruption
                                            .at("reason")
                                            .text()
                                            .equals("PreemptionByScheduler"),
                            Metadata.seconds(pod.at("metadata").at("deletionTimestamp")),
                            attempt(pod)));
        } catch (MalformedObjectException _) {
            return Optional.empty();
        }
    }

    private static Occupant.Attempt attempt(Field pod) {
        if (!pod.at("spec").at("schedulingGates").items().isEmpty()) {
            return Occupant.Attempt.GATED;
        }
        return switch (Metadata.condition(pod, "PodScheduled").at("reason").text()) {
            case "Unschedulable" -> Occupant.Attempt.UNSCHEDULABLE;
            case "SchedulerError" -> Occupant.Attempt.FAILED;
            default -> Occupant.Attempt.NONE;
        };
    }
}
