package dev.holdfast.operations.drain;

import dev.holdfast.status.Wording;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What a drain needs to know of a pod on a node.
 *
 * @param workload the key of its Deployment, StatefulSet or the like; empty without one
 * @param stays a DaemonSet's pod, or the mirror of a static pod
 * @param unowned it has no controller, so nobody makes it again
 * @param claims how many it mounts
 * @param harmless it has finished, or is one of Holdfast's own
 * @param switchingOver it was a primary, and its operator has not finished with it
 */
record DrainPod(
        String namespace,
        String name,
        String uid,
        String node,
        String workload,
        boolean stays,
        boolean unowned,
        boolean emptyDir,
        int claims,
        boolean harmless,
        boolean ready,
        boolean terminating,
        boolean switchingOver) {
    String key() {
        return namespace + "/" + name;
    }

    /** Which flags these pods need, as kubectl drain asks for them; empty when they have them. */
    static List<String> lackingFlags(Collection<DrainPod> pods, DrainOptions options) {
        List<String> lacking = new ArrayList<>();
        if (!options.has(DrainOptions.Flag.FORCE)) {
            named(pods, DrainPod::unowned)
                    .map(
                            "these pods have no controller, and would not come back; --force evicts them: "
                                    ::concat)
                    .ifPresent(lacking::add);
        }
        if (!options.has(DrainOptions.Flag.DELETE_EMPTYDIR_DATA)) {
            named(pods, DrainPod::emptyDir)
                    .map(
                            "these pods would lose the data of an emptyDir; --delete-emptydir-data evicts them: "
                                    ::concat)
                    .ifPresent(lacking::add);
        }
        return lacking;
    }

    private static Optional<String> named(Collection<DrainPod> pods, Predicate<DrainPod> test) {
        List<String> names =
                pods.stream()
                        .filter(pod ->
                                !pod.stays && !pod.harmless && !pod.terminating && test.test(pod))
                        .map(pod -> pod.key() + " on " + pod.node)
                        .sorted()
                        .toList();
        return names.isEmpty() ? Optional.empty() : Optional.of(Wording.names(names));
    }
}
