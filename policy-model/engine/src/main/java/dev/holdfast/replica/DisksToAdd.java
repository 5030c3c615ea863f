package dev.holdfast.replica;

import dev.holdfast.reason.StorageRemedy;
import dev.holdfast.reason.StorageRemedy.AddDisksAnew;
import dev.holdfast.reason.StorageRemedy.NoRebuild;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StorageSystemState.Hosts;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Names the wiped disks that a person must add anew to their storage system. Until then their node
 * is Ready and takes pods, but a new volume gets its copy on another node.
 */
public final class DisksToAdd {
    /**
     * How long after the start of a drain's command its storage system may not have noticed the
     * wipe.
     */
    private static final Duration MAY_BE_UNNOTICED = Duration.ofHours(1);

    private DisksToAdd() {}

    /**
     * Returns what to do before a new volume of a pod can get a copy on some nodes. A node that is
     * closed on purpose is left out, because a member may use a volume on another node.
     */
    public static Optional<NoRebuild> forNewVolumes(
            ClusterView view, PodState pod, List<String> nodes) {
        return DataVolume.allOf(view, pod).stream()
                .flatMap(data -> Stream.ofNullable(view.storageSystemOf(data.volume())))
                .flatMap(system ->
                        system
                                .hosts()
                                .flatMap(hosts ->
                                        noticed(system.name(), hosts, nodes::contains)
                                                .or(() ->
                                                        unnoticed(
                                                                view, system.name(), hosts, nodes)))
                                .stream())
                .findFirst();
    }

    /** Returns the advice for those of some nodes that take no copies and have a wiped disk. */
    public static Optional<NoRebuild> noticed(String system, Hosts hosts, Predicate<String> nodes) {
        Map<String, List<String>> disks =
                hosts.changedDisks().entrySet().stream()
                        .filter(node ->
                                nodes.test(node.getKey())
                                        && hosts.closed().containsKey(node.getKey()))
                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        return disks.isEmpty()
                ? Optional.empty()
                : Optional.of(new AddDisksAnew(system, hosts.namespace(), disks, hosts.commands()));
    }

    /**
     * Longhorn calls a wiped disk Ready for half a minute. Only the drain knows better meanwhile.
     */
    private static Optional<NoRebuild> unnoticed(
            ClusterView view, String system, Hosts hosts, List<String> nodes) {
        long since = view.time().minus(MAY_BE_UNNOTICED).getEpochSecond();
        List<String> wiped =
                nodes.stream()
                        .filter(node ->
                                view.listed()
                                        .about(ListedFact.WipedDisks.class, node)
                                        .anyMatch(wipe -> wipe.at() > since))
                        .toList();
        return wiped.isEmpty() || hosts.commands().isEmpty()
                ? Optional.empty()
                : Optional.of(new StorageRemedy.AddUnnoticedDisks(system, wiped));
    }
}
