package dev.holdfast.dryrun.plan;

import dev.holdfast.fit.NodeFit;
import dev.holdfast.policy.Amount;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.CsiMigration;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.ListedFact.ReplicaSetting;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodResources;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StorageClassState;
import dev.holdfast.view.StorageSystemState;
import dev.holdfast.view.VolumeLayout;
import dev.holdfast.view.VolumeLayout.Trait;
import dev.holdfast.view.VolumeState.Copies;
import dev.holdfast.view.VolumeState.Copy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The nodes that can take the copies of one new volume of a replicating storage system.
 *
 * @param possible those with room for this volume alone
 * @param certain those with room even if all new volumes of the plan get a copy there
 */
record CopyHosts(
        VolumeLayout layout,
        int wanted,
        boolean strictlyApart,
        List<NodeState> possible,
        List<NodeState> certain) {
    /**
     * Finds the hosts for a volume.
     *
     * @param total the sizes of all new volumes of that storage system together
     */
    static CopyHosts of(ClusterView view, StorageClassState made, long size, long total) {
        VolumeLayout layout = made.layout();
        boolean longhorn = layout.system().equals(VolumeLayout.LONGHORN);
        Optional<StorageSystemState.Hosts> hosts =
                view.storageSystems().stream()
                        .filter(system -> system.name().equals(layout.system()))
                        .flatMap(system -> system.hosts().stream())
                        .findFirst();
        Set<NodeState> serving =
                hosts.stream().flatMap(each -> each.targets(view)).collect(Collectors.toSet());
        String driver = CsiMigration.driverOf(made.provisioner());
        List<NodeState> open =
                view.nodes().stream()
                        .filter(node ->
                                node.ready()
                                        && (node.schedulable() || !longhorn)
                                        && made.affinity().matches(node)
                                        && !node.missing().names().contains(driver)
                                        && !node.storageDown().contains(driver)
                                        && (serving.isEmpty() || serving.contains(node))
                                        && hosts.filter(each ->
                                                        each.closed().containsKey(node.name()))
                                                .isEmpty())
                        .toList();
        boolean strict = layout.traits().contains(Trait.STRICTLY_APART);
        if (!longhorn) {
            return new CopyHosts(layout, layout.copies(), strict, open, open);
        }
        boolean untagged = layout.nodeTags().isEmpty() && layout.diskTags().isEmpty();
        return new CopyHosts(
                layout,
                layout.copies() > 0 ? layout.copies() : number(view, ReplicaSetting.COUNT, 3),
                strict || isOff(view, ReplicaSetting.SHARES_ZONES),
                open.stream()
                        .filter(node -> hasDisk(view, layout, node, size).orElse(true))
                        .toList(),
                open.stream()
                        .filter(node -> hasDisk(view, layout, node, total).orElse(untagged))
                        .toList());
    }

    /**
     * Follows Longhorn's {@code IsSchedulableToDisk}. The result is empty if the node's disks were
     * not read.
     */
    private static Optional<Boolean> hasDisk(
            ClusterView view, VolumeLayout layout, NodeState node, long size) {
        double factor = number(view, ReplicaSetting.OVER_PROVISIONING, 100) / 100.0;
        return view.listed()
                .about(ListedFact.ReplicaDisks.class, node.name())
                .findFirst()
                .map(host ->
                        selects(view, layout.nodeTags(), host.tags(), ReplicaSetting.ANY_NODE)
                                && host.disks().stream()
                                        .anyMatch(disk ->
                                                selects(
                                                                view,
                                                                layout.diskTags(),
                                                                disk.tags(),
                                                                ReplicaSetting.ANY_DISK)
                                                        && disk.block()
                                                                == layout.traits()
                                                                        .contains(Trait.BLOCK_DISK)
                                                        && disk.size() * factor - disk.scheduled()
                                                                >= size));
    }

    private static boolean selects(
            ClusterView view, List<String> selector, List<String> tags, String emptySelectsAll) {
        return selector.isEmpty()
                ? tags.isEmpty() || !isOff(view, emptySelectsAll)
                : tags.containsAll(selector);
    }

    private static int number(ClusterView view, String setting, int otherwise) {
        return view.listed()
                .about(ReplicaSetting.class, setting)
                .map(ReplicaSetting::value)
                .filter(value -> value.matches("[1-9][0-9]{0,5}"))
                .findFirst()
                .map(Integer::parseInt)
                .orElse(otherwise);
    }

    private static boolean isOff(ClusterView view, String setting) {
        return view.listed()
                .about(ReplicaSetting.class, setting)
                .anyMatch(each -> each.value().equals("false"));
    }

    /**
     * Returns how many hosts the volume needs to be made. By default, Longhorn starts with fewer
     * replicas than it wants.
     */
    int needed(ClusterView view) {
        return layout.system().equals(VolumeLayout.LONGHORN)
                        && !isOff(view, ReplicaSetting.DEGRADED)
                ? 1
                : wanted;
    }

    /**
     * Chooses hosts as the storage system might.
     *
     * @param preferred nodes in the order of a choice that is to be tried
     * @param home the node of the pod
     */
    Copies.Listed choose(List<NodeState> preferred, NodeState home) {
        boolean majority = layout.traits().contains(Trait.MAJORITY);
        int hosts = majority && wanted % 2 == 0 ? wanted + 1 : wanted;
        List<NodeState> chosen = new ArrayList<>();
        if (layout.traits().contains(Trait.BESIDE_POD) && possible.contains(home)) {
            chosen.add(home);
        }
        fill(chosen, preferred, hosts, layout.apartBy());
        if (!strictlyApart || chosen.size() >= wanted) {
            fill(chosen, preferred, hosts, List.of());
        }
        List<Copy> copies =
                IntStream.range(0, chosen.size())
                        .mapToObj(i ->
                                new Copy(
                                        chosen.get(i).name(),
                                        i < wanted ? Copy.State.Current : Copy.State.TieBreaker))
                        .toList();
        return new Copies.Listed(
                copies,
                wanted,
                majority && copies.size() > 2 ? Amount.Word.Majority : Amount.Word.One,
                layout.system());
    }

    private void fill(
            List<NodeState> chosen, List<NodeState> candidates, int count, List<String> apartBy) {
        for (int i = 0; i < candidates.size() && chosen.size() < count; i++) {
            NodeState node = candidates.get(i);
            if (chosen.stream()
                    .allMatch(other ->
                            !other.name().equals(node.name())
                                    && shared(apartBy, node, other) == 0
                                    && shared(layout.togetherBy(), node, other)
                                            == layout.togetherBy().size())) {
                chosen.add(node);
            }
        }
    }

    /** Counts the labels in which two nodes are equal. */
    static long shared(Collection<String> keys, NodeState one, NodeState other) {
        return keys.stream()
                .filter(key -> Objects.equals(one.labels().get(key), other.labels().get(key)))
                .count();
    }

    /**
     * Reports if too few nodes take a copy for a pod's claim. LINSTOR and Portworx may have hosts
     * outside the cluster, so only Longhorn's lack is certain.
     */
    void doubt(ClusterView view, PodState pod, ClaimState claim, PlanObjections objections) {
        String made = "StorageClass " + claim.storageClass().orElseThrow();
        boolean longhorn = layout.system().equals(VolumeLayout.LONGHORN);
        boolean enough =
                possible.stream()
                        .anyMatch(first ->
                                choose(possible, first).withData().count() >= needed(view));
        if (!enough && longhorn) {
            objections.addForPods(
                    view.listed().has(ReplicaSetting.class),
                    "Longhorn has too few disks that take a volume of %s of %s"
                            .formatted(PodResources.text("storage", claim.request().size()), made),
                    Optional.empty());
        } else if (!enough) {
            objections.notModelled(
                    "whether %s can make %d copies, which is more than there are nodes for them"
                            .formatted(made, wanted));
        } else if (certain.size() < needed(view)) {
            objections.notModelled(
                    "whether the disks of " + made + " take all new volumes together");
        }
        if (enough
                && layout.traits().contains(Trait.ONLY_BESIDE_COPY)
                && !Set.copyOf(certain)
                        .containsAll(
                                view.nodes().stream()
                                        .filter(node -> NodeFit.admits(view, pod, node))
                                        .toList())) {
            objections.notModelled(
                    "whether the pod gets a node that takes a copy, as " + made + " needs");
        }
        if (layout.copies() == 0
                && view.listed()
                        .about(ReplicaSetting.class, ReplicaSetting.COUNT)
                        .findAny()
                        .isEmpty()) {
            objections.assume(made + " makes Longhorn's default of " + wanted + " replicas.");
        }
    }
}
