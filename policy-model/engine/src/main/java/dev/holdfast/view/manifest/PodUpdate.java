package dev.holdfast.view.manifest;

import dev.holdfast.view.PodState;
import java.util.List;

/**
 * What a controller would do to the running pods of one workload once a manifest is applied. The
 * dry run replays it step by step.
 *
 * @param key {@code namespace/name} of the workload, or of the operator's resource
 * @param replaced the running pods that it replaces, in the order in which it stops them
 * @param successors the names of the pods that it starts. A successor with the name of a replaced
 *     pod starts after that pod has stopped
 * @param kept the running pods that keep an older template
 * @param waitsFor the pods that are down, and keep the controller from beginning
 */
public record PodUpdate(
        String key,
        Controller controller,
        Pace pace,
        List<PodState> replaced,
        List<String> successors,
        List<PodState> kept,
        List<PodState> waitsFor) {
    /** Who replaces the pods. */
    public enum Controller {
        STATEFUL_SET,
        DEPLOYMENT,
        /** A Deployment with {@code spec.paused}. It starts no pod of a new template. */
        PAUSED_DEPLOYMENT,
        /** A ReplicaSet or a ReplicationController, which replace no running pod. */
        REPLICA_SET,
        DAEMON_SET,
        OPERATOR
    }

    /** How far the number of pods may exceed the wanted number, and fall short of it. */
    public record Pace(int maxSurge, int maxUnavailable) {
        public static final Pace ONE_BY_ONE = new Pace(0, 1);

        /** All old pods stop before a new one starts. */
        public static final Pace ALL_AT_ONCE = new Pace(0, Integer.MAX_VALUE);
    }

    /** Returns an update whose new pods have the names of the old ones. */
    public static PodUpdate inPlace(
            String key,
            Controller controller,
            Pace pace,
            List<PodState> replaced,
            List<PodState> kept) {
        return new PodUpdate(
                key,
                controller,
                pace,
                replaced,
                replaced.stream().map(PodState::name).toList(),
                kept,
                List.of());
    }

    /** Returns an update that does not begin while these pods are down. */
    public static PodUpdate waiting(String key, Controller controller, List<PodState> down) {
        return new PodUpdate(
                key, controller, Pace.ONE_BY_ONE, List.of(), List.of(), List.of(), down);
    }

    /** Whether the controller counts a pod as unavailable. */
    public static boolean isDown(PodState pod) {
        return !pod.ready() || pod.terminating();
    }

    /** Whether each new pod takes the name and the volumes of an old one. */
    public boolean isInPlace() {
        return controller == Controller.STATEFUL_SET || controller == Controller.OPERATOR;
    }

    public String namespace() {
        return key.substring(0, key.indexOf('/'));
    }
}
