package dev.holdfast.dryrun.whatif;

import dev.holdfast.policy.Role;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.reason.ShellCommand;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import java.util.Optional;

/** The commands that advice names, ready for a shell. */
public final class Kubectl {
    private Kubectl() {}

    /** Lets a node take pods. */
    public static String uncordon(String node) {
        return ShellCommand.of("kubectl", "uncordon", node);
    }

    /** Deletes a pod, so that its owner makes a new one. No guard is asked. */
    public static String delete(PodState pod) {
        return ShellCommand.of("kubectl", "delete", "pod", pod.name(), "-n", pod.namespace());
    }

    /** Shows the events of a pod. */
    public static String describe(PodState pod) {
        return ShellCommand.of("kubectl", "describe", "pod", pod.name(), "-n", pod.namespace());
    }

    /** Gives a StatefulSet so many replicas. */
    public static String scale(StatefulSetState statefulSet, int replicas) {
        return ShellCommand.of(
                "kubectl",
                "scale",
                "statefulset",
                statefulSet.name(),
                "-n",
                statefulSet.namespace(),
                "--replicas=" + replicas);
    }

    /** Parks these members of a StatefulSet and no others. */
    static String park(String namespace, String statefulSet, Optional<Role.Members> members) {
        return ShellCommand.of(
                "kubectl",
                "annotate",
                "statefulset",
                statefulSet,
                "-n",
                namespace,
                "--overwrite",
                WellKnown.PARKED + members.map(some -> "=" + some.ordinals()).orElse("-"));
    }
}
