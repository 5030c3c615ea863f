package dev.holdfast.testkit;

import static java.util.Objects.requireNonNull;

import dev.holdfast.policy.Amount;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.document.DecodedPolicy;
import dev.holdfast.policy.document.Documents;
import dev.holdfast.policy.document.PolicyDecoder;
import dev.holdfast.report.DataReport;
import dev.holdfast.report.ReportDocument;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Copies;
import dev.holdfast.view.Copy;
import dev.holdfast.view.CopyNeeds;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.ReportState;
import dev.holdfast.view.StatefulSetState;
import dev.holdfast.view.StorageClassState;
import dev.holdfast.view.VolumeLayout;
import dev.holdfast.view.VolumeState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A cluster that a test puts together, everything Ready. */
public final class SmallCluster {
    private static final String ZONE = "topology.kubernetes.io/zone";

    /** The labels of the members that {@link #db} adds. */
    public static final Map<String, String> DB = Map.of("app", "db");

    /** The driver of all volumes. */
    public static final String DRIVER = "csi.example";

    private static final PodState.Owner SET = new PodState.Owner("StatefulSet", "db");

    private final String namespace;
    private ClusterView view = ClusterView.EMPTY;

    /** Everything is in the namespace {@code ns}. */
    public SmallCluster() {
        this("ns");
    }

    /** Everything is in this namespace. */
    public SmallCluster(String namespace) {
        this.namespace = namespace;
    }

    /** Nodes {@code a1}, {@code a2} and so on: the letter is the zone. */
    public SmallCluster nodes(String... names) {
        Stream.of(names).forEach(name -> node(name, labels(name)));
        return this;
    }

    /** The labels of a node of {@link #nodes}. */
    public static Map<String, String> labels(String name) {
        return Map.of(ZONE, name.substring(0, 1), "kubernetes.io/hostname", name);
    }

    /** A node with these labels. */
    public SmallCluster node(String name, Map<String, String> labels) {
        return put(new Change.NodePut(NodeState.ready(name, labels)));
    }

    /** A member without claims on a node. */
    public SmallCluster pod(String name, String node, Map<String, String> labels) {
        return pod(name, Optional.of(node), labels, List.of());
    }

    /** A member, bound or not, with the claims that it mounts as {@code data}. */
    public SmallCluster pod(
            String name, Optional<String> node, Map<String, String> labels, List<String> claims) {
        return put(
                new Change.PodPut(
                        PodState.pending(namespace, name)
                                .with(pod -> {
                                    pod.uid = name;
                                    pod.labels = labels;
                                    pod.node = node;
                                    pod.ready = node.isPresent();
                                    pod.claims =
                                            claims.stream()
                                                    .map(claim -> new PodState.Mount("data", claim))
                                                    .toList();
                                })));
    }

    /** Members of the StatefulSet {@code db}: {@code db-0@a1} runs, {@code db-0} waits. */
    public SmallCluster db(String... pods) {
        for (String pod : pods) {
            String[] parts = pod.split("@", -1);
            Optional<String> node = parts.length > 1 ? Optional.of(parts[1]) : Optional.empty();
            pod(parts[0], node, DB, List.of());
            change(parts[0], fields -> fields.owner = Optional.of(SET));
        }
        return this;
    }

    /**
     * Members of Deployments: {@code db-old-1@a1} runs, and is of the ReplicaSet {@code db-old} of
     * the Deployment {@code db}.
     *
     * @param created seconds since the epoch
     */
    public SmallCluster deployed(long created, String... pods) {
        db(pods);
        for (String pod : pods) {
            String[] words = pod.split("[-@]", -1);
            change(
                    pod.split("@", -1)[0],
                    fields -> {
                        fields.created = created;
                        fields.labels = Map.of("app", "db", "pod-template-hash", words[1]);
                        fields.owner =
                                Optional.of(
                                        new PodState.Owner(
                                                "ReplicaSet", words[0] + "-" + words[1]));
                    });
        }
        return this;
    }

    /** Changes a pod that is there. */
    public SmallCluster change(String name, Consumer<PodState.Fields> how) {
        return put(new Change.PodPut(pod(name).with(how)));
    }

    /** Changes a node that is there. */
    public SmallCluster change(UnaryOperator<NodeState> how, String... names) {
        Stream.of(names)
                .map(name -> requireNonNull(view.node(view.nodeId(name)), name))
                .forEach(node -> put(new Change.NodePut(how.apply(node))));
        return this;
    }

    /** Gives nodes that are there this taint only. */
    public SmallCluster taint(String key, String effect, String... names) {
        List<NodeState.Taint> taints = List.of(new NodeState.Taint(key, "", effect));
        return change(
                node ->
                        new NodeState(
                                node.name(),
                                node.labels(),
                                node.ready(),
                                node.notReadySince(),
                                node.schedulable(),
                                taints,
                                node.allocatable(),
                                node.storageDown()),
                names);
    }

    /** A pod that is there. */
    public PodState pod(String name) {
        return requireNonNull(view.pod(namespace, name), name);
    }

    /** One more data volume of a pod, which the nodes of one zone can attach. */
    public SmallCluster zonal(String pod, String zone) {
        return volume(pod, only(ZONE, zone), new Copies.FromAffinity());
    }

    /** One more data volume of a pod, on the disk of one node. */
    public SmallCluster local(String pod, String node) {
        return volume(pod, only("kubernetes.io/hostname", node), new Copies.FromAffinity());
    }

    /** One more data volume of a pod, with current copies on these nodes. */
    public SmallCluster replicated(String pod, Amount usable, String... nodes) {
        List<Copy> copies =
                Stream.of(nodes).map(node -> new Copy(node, Copy.State.Current)).toList();
        return volume(
                pod,
                NodeAffinity.ANYWHERE,
                new Copies.Listed(copies, copies.size(), usable, "storage"));
    }

    /** Sets or adds one copy of a pod's first {@link #replicated} volume. */
    public SmallCluster copy(String pod, String node, Copy.State state) {
        VolumeState volume = requireNonNull(view.volume("pv-data-" + pod));
        var listed = (Copies.Listed) volume.copies();
        List<Copy> copies = new ArrayList<>(listed.copies());
        copies.removeIf(copy -> copy.node().equals(node));
        copies.add(new Copy(node, state));
        return put(new Change.VolumePut(volume.withCopies(listed.with(copies))));
    }

    /** One more data volume of a pod, which attaches only on the node of its single copy. */
    public SmallCluster pinned(String pod, String node) {
        return volume(
                pod,
                NodeAffinity.only(node),
                new Copies.Listed(
                        List.of(new Copy(node, Copy.State.Current)),
                        1,
                        Amount.Word.One,
                        "storage",
                        new Copies.Traits(
                                false,
                                "",
                                false,
                                true,
                                CopyNeeds.UNKNOWN,
                                Optional.empty(),
                                Map.of())));
    }

    /** One more data volume of a pod, of which this is known. */
    public SmallCluster volume(String pod, NodeAffinity affinity, Copies copies) {
        int number = pod(pod).claims().size();
        String claim = "data-" + pod + (number == 0 ? "" : "-" + number);
        put(new Change.VolumePut(new VolumeState("pv-" + claim, affinity, copies, DRIVER)));
        claim(claim, pod(pod).labels(), Optional.of("pv-" + claim));
        return mount(pod, claim);
    }

    /** The pod mounts one more claim as {@code data}. */
    public SmallCluster mount(String pod, String claim) {
        return change(
                pod,
                fields -> {
                    List<PodState.Mount> mounts = new ArrayList<>(fields.claims);
                    mounts.add(new PodState.Mount("data", claim));
                    fields.claims = mounts;
                });
    }

    /** A claim, bound to a volume or not. */
    public SmallCluster claim(String name, Map<String, String> labels, Optional<String> volume) {
        return put(
                new Change.ClaimPut(
                        new ClaimState(namespace, name, labels, volume, Optional.empty(), false)));
    }

    /** The claims of a pod go with it, as those of generic ephemeral volumes do. */
    public SmallCluster ephemeral(String pod) {
        for (PodState.Mount mount : pod(pod).claims()) {
            ClaimState claim = requireNonNull(view.claim(namespace, mount.claim()));
            put(
                    new Change.ClaimPut(
                            new ClaimState(
                                    namespace,
                                    claim.name(),
                                    claim.labels(),
                                    claim.volume(),
                                    claim.storageClass(),
                                    true)));
        }
        return this;
    }

    /** A StorageClass that makes volumes in these zones. */
    public SmallCluster storageClass(String name, boolean immediate, String... zones) {
        NodeAffinity.Requirement any = new NodeAffinity.Requirement(ZONE, "In", List.of(zones));
        NodeAffinity affinity =
                new NodeAffinity(List.of(new NodeAffinity.Term(List.of(any), List.of())));
        return put(
                new Change.StorageClassPut(plainClass(name, affinity, immediate, false, "", "")));
    }

    /** The pod mounts one more claim, which is not bound yet. */
    public SmallCluster unbound(String pod, String storageClass) {
        String claim = "data-" + pod;
        put(
                new Change.ClaimPut(
                        new ClaimState(
                                namespace,
                                claim,
                                pod(pod).labels(),
                                Optional.empty(),
                                Optional.of(storageClass),
                                false)));
        return mount(pod, claim);
    }

    private static NodeAffinity only(String key, String value) {
        NodeAffinity.Requirement label = new NodeAffinity.Requirement(key, "In", List.of(value));
        return new NodeAffinity(List.of(new NodeAffinity.Term(List.of(label), List.of())));
    }

    /** A StatefulSet of which nothing but the labels of its pods is known. */
    public static StatefulSetState statefulSet(
            String namespace,
            String name,
            int replicas,
            int firstOrdinal,
            Map<String, String> labels) {
        return new StatefulSetState(
                namespace,
                name,
                replicas,
                firstOrdinal,
                PodState.pending(namespace, StatefulSetState.POD).with(pod -> pod.labels = labels),
                List.of(),
                Optional.empty());
    }

    /** A StatefulSet that makes these pods. */
    public static StatefulSetState statefulSet(
            String namespace, String name, int replicas, PodState template) {
        return new StatefulSetState(
                namespace, name, replicas, 0, template, List.of(), Optional.empty());
    }

    /** A StatefulSet. */
    public SmallCluster owner(String name, int replicas, Map<String, String> labels) {
        return put(new Change.StatefulSetPut(statefulSet(namespace, name, replicas, 0, labels)));
    }

    /** The StatefulSet of {@link #db}, with a template for the claim {@code data}. */
    public SmallCluster claimingOwner(boolean parallel, String storageClass) {
        String name = "data-" + StatefulSetState.POD;
        PodState template =
                PodState.pending(namespace, StatefulSetState.POD)
                        .with(pod -> {
                            pod.labels = DB;
                            pod.claims = List.of(new PodState.Mount("data", name));
                        });
        ClaimState claim =
                new ClaimState(
                        namespace, name, DB, Optional.empty(), Optional.of(storageClass), false);
        return put(
                new Change.StatefulSetPut(
                        new StatefulSetState(
                                namespace,
                                "db",
                                view.pods(namespace).size(),
                                0,
                                template,
                                List.of(claim),
                                Optional.empty(),
                                false,
                                Optional.empty(),
                                parallel,
                                0)));
    }

    /** The policy {@code p} that enforces one role for the members of {@link #db}. */
    public SmallCluster enforce(String role) {
        return policy(
                "p",
                "{enforcement: Enforce, selector: {matchLabels: {app: db}}, roles: [{name: db, %s}]}"
                        .formatted(role));
    }

    /** A policy by its spec as YAML. */
    public SmallCluster policy(String name, String spec) {
        Map<String, Object> document =
                Documents.yaml(
                        "{apiVersion: holdfast.dev/v1alpha1, kind: DataPlacementPolicy, metadata: {name: %s, namespace: %s}, spec: %s}"
                                .formatted(name, namespace, spec));
        return switch (PolicyDecoder.decode(document)) {
            case DecodedPolicy.Ok(DataPlacementPolicy policy) -> put(new Change.PolicyPut(policy));
            case DecodedPolicy.Refused refused -> throw new AssertionError(refused.toString());
        };
    }

    /** A report by its spec as YAML. */
    public SmallCluster report(String name, String spec) {
        return report(
                new DataReport(namespace, name, ReportDocument.SPEC.read(Documents.yaml(spec))));
    }

    /** A report. */
    public SmallCluster report(DataReport report) {
        return put(new Change.ReportPut(new ReportState(report)));
    }

    /** One more change. */
    public SmallCluster put(Change change) {
        view = view.apply(change);
        return this;
    }

    /** What there is. */
    public ClusterView view() {
        return view;
    }

    /** A policy with its members. */
    public PolicyMembers members(String policy) {
        return requireNonNull(view.policy(namespace, policy));
    }

    /** Returns a StorageClass whose parameters say nothing about copies. */
    public static StorageClassState plainClass(
            String name,
            NodeAffinity affinity,
            boolean immediate,
            boolean byDefault,
            String stored,
            String provisioner) {
        return new StorageClassState(
                name,
                affinity,
                immediate,
                byDefault,
                stored,
                provisioner,
                VolumeLayout.UNKNOWN,
                0,
                StorageClassState.Terms.NONE,
                StorageClassState.Medium.UNKNOWN);
    }
}
