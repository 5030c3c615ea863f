package dev.holdfast.dryrun.plan;

import dev.holdfast.fit.ClassFault;
import dev.holdfast.fit.NodeFit;
import dev.holdfast.status.Wording;
import dev.holdfast.view.ClassRules;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StorageClassState;
import dev.holdfast.view.VolumeLayout.Trait;
import dev.holdfast.view.pod.PodResources;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Predicts whether a replicating storage system can provision the new volumes of one StorageClass
 * and size, and how many copies they get. If there are too few, it says why, for example "only 2
 * nodes have a schedulable disk with room for 100Gi".
 *
 * <p>It compares two numbers with two sets of nodes, all from {@link CopyHosts}. The class asks for
 * {@code wanted} copies, but the volume is created as soon as {@code needed} nodes take one, which
 * may be fewer. The {@code possible} nodes have room for this volume alone: too few of them is a
 * {@link #fault}. The {@code certain} nodes keep that room wherever the plan's other new volumes
 * go: too few of them is only a {@link #doubt}.
 */
final class NewVolumeChecks {
    private final ClusterView view;
    private final StorageClassState storageClass;
    private final long size;
    private final CopyHosts hosts;
    private final ClassRules rules;

    /** On how many nodes the volume can have a copy at best. */
    private final int copies;

    NewVolumeChecks(
            ClusterView view,
            StorageClassState storageClass,
            long size,
            StorageRoom.Demand demand) {
        StorageRoom room = new StorageRoom(view, storageClass, size);
        this.view = view;
        this.storageClass = storageClass;
        this.size = size;
        this.hosts = room.hosts(demand);
        this.rules = storageClass.layout().rules(view);
        this.copies = hosts.mostCopies();
    }

    CopyHosts hosts() {
        return hosts;
    }

    /**
     * Whether each node that can take a copy has the labels that the class asks of a file server.
     */
    boolean allHostsCanServe() {
        Map<String, String> labels = storageClass.layout().places().serverLabels();
        return hosts.possible().stream()
                .allMatch(node -> node.labels().entrySet().containsAll(labels.entrySet()));
    }

    /**
     * Returns why a pod would get no volume. LINSTOR and Portworx may have hosts outside the
     * cluster, so for them this is never certain.
     *
     * @param understood whether Holdfast models all parameters of the class
     */
    Optional<ClassFault> fault(PodState pod, boolean understood) {
        if (copies < hosts.needed()) {
            return Optional.of(
                    ClassFault.of(
                            storageClass,
                            rules.knowsRoom() && understood,
                            hosts.needed() == 1
                                    ? whyNoMoreCopies()
                                    : "it needs %d copies, and %s"
                                            .formatted(hosts.needed(), whyNoMoreCopies())));
        }
        if (!hosts.layout().has(Trait.ONLY_BESIDE_COPY)) {
            return Optional.empty();
        }
        List<NodeState> podNodes = nodesAdmitting(pod);
        List<String> togetherBy = hosts.layout().places().togetherBy();
        return podNodes.isEmpty() || podNodes.stream().anyMatch(hosts.servesBy(hosts.possible()))
                ? Optional.empty()
                : Optional.of(
                        ClassFault.of(
                                storageClass,
                                rules.knowsRoom() && understood,
                                "the pod must run on a node with a copy, and "
                                        + (togetherBy.isEmpty() || hosts.needed() == 1
                                                ? "none of its nodes takes one"
                                                : "replicasOnSame needs %d nodes with the %s of one of its nodes"
                                                        .formatted(
                                                                hosts.needed(),
                                                                String.join(
                                                                        " and ", togetherBy)))));
    }

    private List<NodeState> nodesAdmitting(PodState pod) {
        return view.nodes().stream().filter(node -> NodeFit.admits(view, pod, node)).toList();
    }

    /**
     * Reports how many copies a pod's new volume gets, and what about that is uncertain or assumed.
     * For a volume that has no {@link #fault}.
     */
    void doubt(PodState pod, PlanObjections objections) {
        String name = "StorageClass " + storageClass.name();
        if (hosts.certain().size() < hosts.needed()) {
            objections.notModelled(
                    "whether the disks of " + name + " take all new volumes together");
        }
        if (hosts.layout().has(Trait.ONLY_BESIDE_COPY)
                && !nodesAdmitting(pod).stream().allMatch(hosts.servesBy(hosts.certain()))) {
            objections.notModelled(
                    "whether the pod gets a node that takes a copy, as " + name + " needs");
        }
        rules.assumedCount().ifPresent(count -> objections.assume(name + " makes " + count + "."));
        objections.note("A new volume of %s gets %s.".formatted(name, count()));
    }

    private String count() {
        if (copies >= hosts.wanted()) {
            return copies == 1 ? "1 copy" : copies + " copies";
        }
        return hosts.layout().has(Trait.SHARES_NODES)
                ? "its %d copies on only %s"
                        .formatted(hosts.wanted(), Wording.count(copies, "node"))
                : "only %d of its %d copies, because %s"
                        .formatted(copies, hosts.wanted(), whyNoMoreCopies());
    }

    /**
     * Says what limits the number of copies: the nodes with room, or a rule of the StorageClass.
     */
    private String whyNoMoreCopies() {

        if (copies == hosts.possible().size()) {
            String nodes =
                    copies == 0
                            ? "no node"
                            : copies == 1 ? "only 1 node" : "only " + copies + " nodes";
            return rules.knowsRoom()
                    ? "%s %s a %s with free space for %s"
                            .formatted(
                                    nodes,
                                    copies > 1 ? "have" : "has",
                                    rules.disk(),
                                    PodResources.text("storage", size))
                    : nodes + " can take one";
        }
        return rules.whyOnly(copies, hosts.possible());
    }
}
