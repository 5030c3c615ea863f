package dev.holdfast.view;

import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.pod.PodScheduled;
import dev.holdfast.view.pod.PodTrait;
import dev.holdfast.view.pod.Software;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A Pod, reduced to the fields that Holdfast's rules read. Watches, webhooks and dumps all produce
 * this record. What-if questions derive made-up pods from it with {@link #with}.
 *
 * @param annotations those that {@link PodAnnotations} keeps
 * @param owner the controlling owner
 * @param node the node it is bound to
 * @param reservedNode the node that a nomination holds for it while it is not bound
 * @param ready condition Ready is True
 * @param simulated it is Ready only in a dry run, and not in the real cluster
 * @param readySince when it turned Ready, seconds since the epoch; 0 when unknown
 * @param unreadySince when it turned not Ready, or was created; 0 when it is Ready, or that is
 *     unknown
 * @param past whether it was ever Ready
 * @param created when it was created, seconds since the epoch; 0 when unknown
 * @param terminating it has a deletion timestamp
 * @param phase as far as the rules tell phases apart
 * @param claims the claims that it mounts
 * @param constraints where it may run by its own spec
 * @param scheduled what kube-scheduler has said about it
 * @param scheduler its schedulerName
 * @param needs what else kube-scheduler asks of its node
 * @param software its images and settings, if they were read
 */
public record PodState(
        String namespace,
        String name,
        String uid,
        Map<String, String> labels,
        Map<String, String> annotations,
        Optional<Owner> owner,
        Optional<String> node,
        Optional<String> reservedNode,
        boolean ready,
        boolean simulated,
        long readySince,
        long unreadySince,
        Past past,
        long created,
        boolean terminating,
        Phase phase,
        List<Mount> claims,
        SchedulingConstraints constraints,
        PodScheduled scheduled,
        String scheduler,
        Set<PodTrait> traits,
        PodNeeds needs,
        Software software) {
    private static final String TEMPLATE_HASH = "pod-template-hash";
    private static final String ROLLOUT_HASH = "rollouts-pod-template-hash";

    /** No annotation of a real pod has a space in its key. */
    private static final String NAMED_NODE = "spec nodeName";

    private static final Pattern ORDINAL = Pattern.compile("[0-9]{1,9}");

    public PodState {
        labels = Map.copyOf(labels);
        annotations = Map.copyOf(annotations);
        claims = List.copyOf(claims);
        past = ready ? Past.WAS_READY : past;
        traits = Set.copyOf(traits);
        phase = ready && phase == Phase.STARTING ? Phase.OTHER : phase;
        scheduled = node.isPresent() ? scheduled.onceBound() : scheduled;
        simulated = simulated && ready;
        unreadySince = ready ? 0 : unreadySince;
    }

    /** A pod without labels and claims that waits for a node. */
    public static PodState pending(String namespace, String name) {
        return new Fields(namespace, name).pod();
    }

    /** Returns {@code namespace/name}. */
    public String key() {
        return namespace + "/" + name;
    }

    public boolean has(PodTrait trait) {
        return traits.contains(trait);
    }

    /** Whether its phase is Succeeded or Failed. */
    public boolean finished() {
        return phase == Phase.FINISHED;
    }

    /** Whether its phase is Pending, although it has a node. */
    public boolean starting() {
        return phase == Phase.STARTING;
    }

    /** Whether kube-scheduler has still to find a node for it. */
    public boolean isPending() {
        return node.isEmpty() && !terminating && !finished();
    }

    /** Whether a scheduling gate keeps it away, because somebody parked this member. */
    public boolean isParked() {
        // The label alone proves nothing: anybody may put it on a pod that runs.
        return node.isEmpty() && labels.containsKey(WellKnown.PARKED);
    }

    /** Whether the pod is bound to the node of this name. */
    public boolean isOn(String nodeName) {
        return node.isPresent() && node.get().equals(nodeName);
    }

    /** Returns the nodes that these pods are bound to. */
    public static Set<String> nodesOf(List<PodState> pods) {
        return pods.stream().flatMap(pod -> pod.node().stream()).collect(Collectors.toSet());
    }

    /** Returns a test for pods that are bound to one of these nodes. */
    public static Predicate<PodState> onAnyOf(List<String> nodes) {
        Set<String> names = Set.copyOf(nodes);
        return pod -> pod.node().filter(names::contains).isPresent();
    }

    /**
     * Returns since when kube-scheduler may place the pod: its creation, or the removal of its last
     * scheduling gate. Seconds since the epoch; 0 if that is unknown or still to come.
     */
    public long schedulableSince() {
        if (created == 0 || needs.isGated()) {
            return 0;
        }
        @Nullable String ungated = annotations.get(WellKnown.UNGATED_AT);
        try {
            return ungated == null
                    ? created
                    : Math.max(created, Instant.parse(ungated).getEpochSecond());
        } catch (DateTimeParseException _) {
            return created;
        }
    }

    /** The node that it is on, or that is held for it. */
    public Optional<String> place() {
        return node.or(() -> reservedNode);
    }

    /** The ordinal of a StatefulSet's pod: the number behind the last dash of its name. */
    public Optional<Integer> ordinal() {
        if (owner.isEmpty() || !owner.get().kind().equals("StatefulSet")) {
            return Optional.empty();
        }
        String digits = name.substring(name.lastIndexOf('-') + 1);
        return ORDINAL.matcher(digits).matches()
                ? Optional.of(Integer.parseInt(digits))
                : Optional.empty();
    }

    /** Whether an object of this kind controls it. */
    public boolean isOwnedBy(String kind) {
        return owner.isPresent() && owner.get().kind().equals(kind);
    }

    /**
     * Whether it is a part of its node, and starts on no other: a static pod, or one of a
     * DaemonSet.
     */
    public boolean belongsToNode() {
        return isOwnedBy("Node") || isOwnedBy("DaemonSet");
    }

    /** Whether it holds a hot-plugged disk for KubeVirt, which moves it with its machine. */
    public boolean followsItsMachine() {
        return isOwnedBy("Pod") && "hotplug-disk".equals(labels.get("kubevirt.io"));
    }

    /** Its StatefulSet or Deployment, else the pod itself, as kubectl names them. */
    public String workload() {
        return owner.filter(it -> it.kind().equals("StatefulSet"))
                .map(it -> "statefulset/" + it.name())
                .or(() -> deployment().map(it -> "deployment/" + it))
                .orElse("pod/" + name);
    }

    /** The name of its Deployment, which that of its ReplicaSet tells. */
    public Optional<String> deployment() {
        return aboveReplicaSet(TEMPLATE_HASH);
    }

    /**
     * The name of what replaces it by the pods of another ReplicaSet: its Deployment, or its Argo
     * Rollout.
     */
    public Optional<String> rolledBy() {
        return aboveReplicaSet(templateHashKey());
    }

    /** The label that tells the ReplicaSets of {@link #rolledBy} apart. */
    public String templateHashKey() {
        return labels.containsKey(ROLLOUT_HASH) ? ROLLOUT_HASH : TEMPLATE_HASH;
    }

    private Optional<String> aboveReplicaSet(String hashKey) {
        String hash = "-" + labels.get(hashKey);
        return owner.map(Owner::name)
                .filter(made -> made.endsWith(hash))
                .map(made -> made.substring(0, made.length() - hash.length()));
    }

    /** This pod with some fields changed. */
    public PodState with(Consumer<Fields> change) {
        Fields fields = new Fields(this);
        change.accept(fields);
        return fields.pod();
    }

    /** This pod, supposed to be bound to a node and Ready. */
    public PodState runningOn(String name) {
        return with(pod -> {
            pod.node = Optional.of(name);
            pod.reservedNode = Optional.empty();
            pod.ready = true;
            pod.simulated = true;
        });
    }

    /** This pod as it was created, before it had a node. */
    public PodState madeAnew() {
        return with(pod -> {
            pod.node = Optional.empty();
            pod.reservedNode = Optional.empty();
            pod.ready = false;
            pod.terminating = false;
            pod.created = 0;
            pod.unreadySince = 0;
        });
    }

    /** This pod without the label {@link WellKnown#PARKED}. */
    public PodState withoutParkedLabel() {
        Map<String, String> rest = new HashMap<>(labels);
        return rest.remove(WellKnown.PARKED) == null ? this : with(pod -> pod.labels = rest);
    }

    /** This pod, which may run on one node only. */
    public PodState pinnedTo(String only) {
        NodeAffinity pin = NodeAffinity.only(only);
        List<NodeAffinity.Term> terms =
                constraints.affinity().terms().stream()
                        .map(term ->
                                new NodeAffinity.Term(
                                        term.labels(),
                                        Stream.concat(
                                                        term.fields().stream(),
                                                        pin.terms().getFirst().fields().stream())
                                                .toList()))
                        .toList();
        return with(pod ->
                pod.constraints =
                        new SchedulingConstraints(
                                terms.isEmpty() ? pin : new NodeAffinity(terms),
                                constraints.tolerations()));
    }

    /**
     * This pod of a template with a {@code nodeName}: no scheduler sees it, and it runs on that
     * node or nowhere.
     */
    public PodState namingNode(String name) {
        return pinnedTo(name)
                .with(pod -> {
                    pod.annotations = new HashMap<>(annotations);
                    pod.annotations.put(NAMED_NODE, name);
                });
    }

    /** Returns the node of {@link #namingNode}. */
    public Optional<String> namedNode() {
        return Optional.ofNullable(annotations.get(NAMED_NODE));
    }

    /** This pod, which may run on no node. */
    public PodState withoutNodes() {
        return with(pod ->
                pod.constraints =
                        new SchedulingConstraints(NodeAffinity.NOWHERE, constraints.tolerations()));
    }

    /**
     * Whether a pod made from a new template would need another place than this running pod. This
     * pod may have more labels, tolerations and sidecars, because admission adds those.
     */
    public boolean differsFrom(PodState made) {
        return made.labels.entrySet().stream()
                        .anyMatch(label ->
                                !labels.getOrDefault(label.getKey(), label.getValue())
                                        .equals(label.getValue()))
                || made.needs.requests().entrySet().stream()
                        .anyMatch(one ->
                                one.getValue() > needs.requests().getOrDefault(one.getKey(), 0L))
                || !made.needs.antiAffinity().equals(needs.antiAffinity())
                || !made.needs.affinity().equals(needs.affinity())
                || !needs.hostPorts().containsAll(made.needs.hostPorts())
                || !needs.spread().containsAll(made.needs.spread())
                || !needs.notModelled().containsAll(made.needs.notModelled())
                || !made.constraints.affinity().isEquivalent(constraints.affinity())
                || !constraints.tolerations().containsAll(made.constraints.tolerations());
    }

    /** This pod with a node held for it, or with none. */
    public PodState reservedOn(Optional<String> held) {
        return with(pod -> pod.reservedNode = held);
    }

    /**
     * A pod's {@code status.phase}. The rules treat Running, Unknown and unscheduled pods alike.
     */
    public enum Phase {
        /** Pending, although it has a node. */
        STARTING,
        /** Succeeded or Failed. */
        FINISHED,
        OTHER
    }

    /** Whether a pod was ever Ready, as far as its status tells. */
    public enum Past {
        UNKNOWN,
        NEVER_READY,
        WAS_READY
    }

    /**
     * Whether this pod has certainly never been Ready. One without a node has no status to tell.
     */
    public boolean wasNeverReady() {
        return past == Past.NEVER_READY || (past == Past.UNKNOWN && node.isEmpty());
    }

    /** Returns the labels without those that Holdfast itself writes on members. */
    public Map<String, String> labelsOfOthers() {
        Map<String, String> others = new HashMap<>(labels);
        others.keySet()
                .removeIf(key ->
                        key.equals(WellKnown.POLICY)
                                || key.equals(WellKnown.MARKS)
                                || key.startsWith(WellKnown.DOMAIN));
        return others;
    }

    /** A controlling owner reference. */
    public record Owner(String kind, String name) {}

    /** A volume of the pod that is a claim: the pod's volume name and the claim's name. */
    public record Mount(String volume, String claim) {}

    /** A mutable copy of a pod's components, for {@link PodState#with}. */
    public static final class Fields {
        public String namespace;
        public String name;
        public String uid = "";
        public Map<String, String> labels = Map.of();
        public Map<String, String> annotations = Map.of();
        public Optional<Owner> owner = Optional.empty();
        public Optional<String> node = Optional.empty();
        public Optional<String> reservedNode = Optional.empty();
        public boolean ready;
        public boolean simulated;
        public long readySince;
        public long unreadySince;
        public Past past = Past.UNKNOWN;
        public long created;
        public boolean terminating;
        public Phase phase = Phase.OTHER;
        public List<Mount> claims = List.of();
        public SchedulingConstraints constraints = SchedulingConstraints.NONE;
        public PodScheduled scheduled = PodScheduled.NO_FAILURE;
        public String scheduler = Schedulers.DEFAULT;
        public Set<PodTrait> traits = Set.of();
        public PodNeeds needs = PodNeeds.NONE;
        public Software software = Software.UNREAD;

        private Fields(String namespace, String name) {
            this.namespace = namespace;
            this.name = name;
        }

        private Fields(PodState pod) {
            this(pod.namespace, pod.name);
            uid = pod.uid;
            labels = pod.labels;
            annotations = pod.annotations;
            owner = pod.owner;
            node = pod.node;
            reservedNode = pod.reservedNode;
            ready = pod.ready;
            simulated = pod.simulated;
            readySince = pod.readySince;
            unreadySince = pod.unreadySince;
            past = pod.past;
            created = pod.created;
            terminating = pod.terminating;
            phase = pod.phase;
            claims = pod.claims;
            constraints = pod.constraints;
            scheduled = pod.scheduled;
            scheduler = pod.scheduler;
            traits = pod.traits;
            needs = pod.needs;
            software = pod.software;
        }

        /** Adds a trait or removes it, and leaves the others. */
        public void set(PodTrait trait, boolean present) {
            traits = new HashSet<>(traits);
            if (present) {
                traits.add(trait);
            } else {
                traits.remove(trait);
            }
        }

        private PodState pod() {
            return new PodState(
                    namespace,
                    name,
                    uid,
                    labels,
                    annotations,
                    owner,
                    node,
                    reservedNode,
                    ready,
                    simulated,
                    readySince,
                    unreadySince,
                    past,
                    created,
                    terminating,
                    phase,
                    claims,
                    constraints,
                    scheduled,
                    scheduler,
                    traits,
                    needs,
                    software);
        }
    }
}
