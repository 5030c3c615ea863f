package dev.holdfast.controller.probe;

import java.util.List;

/**
 * The one pod by which a {@link SchedulerProbe} asks. Methods throw a {@code
 * KubernetesClientException} when the API server cannot be asked or refuses.
 */
public interface ProbePods {
    /** What has become of the pod. */
    enum Outcome {
        /** No scheduler has tried it. */
        UNTRIED,
        /** It has the extender's own answer. */
        ANSWERED,
        /** It has another error of the scheduler. */
        FAILED,
        /** The scheduler found no node for it, or a scheduling gate holds it. */
        HELD,
        BOUND,
        GONE
    }

    /** An outcome, with the message of the pod's condition PodScheduled. */
    record Seen(Outcome outcome, String message) {}

    /** Creates the pod for one of these nodes, in place of any that is left over. */
    void create(String scheduler, List<String> nodes);

    /** Reads the pod that {@link #create} has made last. */
    Seen read();

    /** Deletes the pod at once. */
    void delete();
}
