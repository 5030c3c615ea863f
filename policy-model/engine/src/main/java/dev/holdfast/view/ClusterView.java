package dev.holdfast.view;

import dev.holdfast.collection.Memo;
import dev.holdfast.collection.PersistentMap;
import dev.holdfast.policy.DataLocality;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.LabelSelector;
import dev.holdfast.policy.PolicySpec.Enforcement;
import dev.holdfast.view.storage.DiskSpace;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * An immutable snapshot of a cluster: its nodes, pods, claims, volumes and policies. All of
 * Holdfast's rules read the cluster through this class, much as kube-scheduler's plugins read its
 * snapshot.
 *
 * <p>{@link #apply} returns a new view that shares all unchanged parts, so an event about a pod, a
 * claim, a volume or a node's readiness costs the same in a cluster of any size. What-if questions
 * apply made-up changes in the same way. Nodes also have integer ids, for loops over thousands of
 * them.
 *
 * <p>Any thread may read a view. The lists that it returns for a namespace belong to the caller.
 */
public final class ClusterView {
    /** A cluster without objects. */
    public static final ClusterView EMPTY = new ClusterView(new ViewParts());

    /**
     * Up to this number of pods in a namespace, trying a selector on each costs less than an index.
     */
    private static final int FEW_PODS = 150;

    private static final int MOST_ABOUT_NODES = 1_000;

    /** The objects and their indexes. They never change once a view has them. */
    private final ViewParts parts;

    private final Memo memo;

    /**
     * The cache of {@link #shared}, created on demand. Threads that ask at once may each create
     * one.
     */
    private volatile @Nullable Map<Object, Object> answers;

    private ClusterView(ViewParts parts) {
        this(parts, new Memo());
    }

    private ClusterView(ViewParts parts, Memo memo) {
        this.parts = parts;
        this.memo = memo;
    }

    /** A view with all these changes applied in order. */
    public static ClusterView of(Iterable<Change> changes) {
        return EMPTY.applyAll(changes);
    }

    /** Returns a number above all node ids. An id is never reused for another name. */
    public int nodeBound() {
        return parts.nodes.bound();
    }

    /** How many nodes there are. */
    public int nodeCount() {
        return parts.nodes.size();
    }

    /** The id of a node, or -1 when there is none of this name. */
    public int nodeId(String name) {
        return parts.nodes.id(name);
    }

    /** The node of an id, or null when it is gone. */
    public @Nullable NodeState node(int id) {
        return parts.nodes.state(id);
    }

    /** The node of a name, or null. */
    public @Nullable NodeState node(String name) {
        return node(nodeId(name));
    }

    /**
     * Returns the node from which {@code holdfast drain} has evicted a pod, for as long as the
     * node's annotation says so.
     *
     * @param now seconds since the epoch
     */
    public Optional<NodeState> drainedFrom(PodState pod, long now) {
        return parts.nodes.drainedOf(pod.key()).filter(node -> now < node.drained().until());
    }

    /**
     * Whether this view and another are known to have the same nodes in the same states. False
     * proves no difference.
     */
    public boolean sharesNodesWith(ClusterView other) {
        return parts.nodes == other.parts.nodes;
    }

    /** This view as if it had more nodes. Their ids begin at {@link #nodeBound}, in order. */
    public ClusterView withNodes(List<NodeState> more) {
        ViewParts next = new ViewParts(parts);
        next.nodes = parts.nodes.withAll(more);
        return new ClusterView(next);
    }

    /**
     * Returns the view after a {@link Change.PolicyPut} for each policy. It is faster than single
     * changes for many policies in one namespace.
     */
    public ClusterView withPolicies(List<DataPlacementPolicy> policies) {
        ViewParts next = new ViewParts(parts);
        policies.stream()
                .collect(
                        Collectors.groupingBy(
                                DataPlacementPolicy::namespace,
                                LinkedHashMap::new,
                                Collectors.toList()))
                .forEach(next::putAll);
        return new ClusterView(next);
    }

    /**
     * This view with an index of the labels in large namespaces, for questions that try many
     * selectors. The index only grows with later changes, so it is not for a view that lives long.
     */
    public ClusterView indexed() {
        ViewParts next = new ViewParts(parts);
        parts.pods.names().stream()
                .filter(namespace -> parts.pods.size(namespace) > FEW_PODS)
                .forEach(next::search);
        return new ClusterView(next);
    }

    /**
     * Returns this view at a given time, which decides whether a database's report is still fresh.
     * Later views keep the time.
     */
    public ClusterView at(Instant time) {
        if (time.equals(parts.time)) {
            return this;
        }
        ViewParts next = new ViewParts(parts);
        next.time = time;
        return new ClusterView(next, memo);
    }

    /** Returns the time of {@link #at}. By default it is so late that every report is stale. */
    public Instant time() {
        return parts.time;
    }

    /**
     * Returns this view with a record of the objects that could not be read. Later views keep the
     * record.
     */
    public ClusterView lacking(List<Unread> unread) {
        if (unread.equals(parts.unread)) {
            return this;
        }
        ViewParts next = new ViewParts(parts);
        next.unread = List.copyOf(unread);
        return new ClusterView(next);
    }

    /**
     * Returns this view for a caller that limits its own work. Views that are made from it keep the
     * meter.
     *
     * @param meter is told how many members each search for a worst failure has looked at. It may
     *     throw to end the caller's work
     */
    public ClusterView metered(LongConsumer meter) {
        ViewParts next = new ViewParts(parts);
        next.meter = meter;
        return new ClusterView(next);
    }

    /** Returns the meter of {@link #metered}; by default one that does nothing. */
    public LongConsumer meter() {
        return parts.meter;
    }

    /** Returns what could not be read. No answer that may depend on it is a yes. */
    public List<Unread> unread() {
        return parts.unread;
    }

    /** A report, or null. */
    public @Nullable ReportState report(String namespace, String name) {
        return parts.reports.byName().get(namespace, name);
    }

    /** Returns the DataReports that list a pod, sorted by name. */
    public List<ReportState> reportsOf(PodState pod) {
        return parts.reports.of(pod.namespace(), pod.name());
    }

    /** Whether a namespace has a report. */
    public boolean hasReports(String namespace) {
        return parts.reports.byName().size(namespace) > 0;
    }

    /** Every report of every namespace, in no order. */
    public void forEachReport(Consumer<ReportState> consumer) {
        parts.reports.byName().forEach(consumer);
    }

    /**
     * Returns what Holdfast has recognised about the databases of a namespace, from its built-in
     * knowledge of their software.
     */
    public DatabaseFacts facts(String namespace) {
        return Objects.requireNonNullElse(parts.facts.get(namespace), DatabaseFacts.NONE);
    }

    /**
     * Returns the {@link #facts} for the namespace of a policy, which is given as {@code
     * namespace/name}.
     */
    public DatabaseFacts factsOf(String policy) {
        return parts.facts.isEmpty()
                ? DatabaseFacts.NONE
                : facts(policy.substring(0, policy.indexOf('/')));
    }

    /** This view without what presets know. */
    public ClusterView withoutFacts() {
        ViewParts next = new ViewParts(parts);
        next.facts = PersistentMap.empty();
        return new ClusterView(next);
    }

    /**
     * Whether the {@link #facts} about a policy's database are still being read, so that nothing
     * may be allowed yet.
     */
    public boolean awaitsFacts(PolicyMembers policy) {
        return facts(policy.policy().namespace()).pending().contains(policy.policy().key());
    }

    /** This view with the workloads and policies of one namespace only. */
    public ClusterView only(String namespace) {
        ViewParts next = new ViewParts(parts);
        next.keepOnly(namespace);
        return new ClusterView(next);
    }

    /** Returns the failure domains of each node, such as its zone, as a policy defines them. */
    public Topology topology(DataPlacementPolicy policy) {
        return parts.nodes.grouping(policy.spec().domains()).topology();
    }

    /** Whether no node is NotReady. */
    public boolean allReady() {
        return parts.nodes.allReady();
    }

    /** Returns the nodes, grouped into those that a policy cannot tell apart. */
    public NodeClasses classes(DataPlacementPolicy policy) {
        return parts.nodes.grouping(policy.spec().domains()).classes();
    }

    /** The ids of the nodes that an affinity matches, ascending. Not to be changed. */
    public int[] matching(NodeAffinity affinity) {
        return parts.nodes.matching(affinity);
    }

    /**
     * Returns an answer from a small cache of recent questions, or computes it. The answer must not
     * depend on the view's time or its reports.
     *
     * @param compute without side effects
     */
    public <Q, A> A remembered(Class<A> type, Q question, Function<Q, A> compute) {
        return memo.answer(type, question, compute);
    }

    /**
     * Returns an answer that is computed once for this view object, so it may depend on the time
     * and the reports. Use it for the few questions that many databases share.
     */
    public <A> A shared(Class<A> type, Object question, Supplier<A> compute) {
        @Nullable Map<Object, Object> known = answers;
        if (known == null) {
            known = new ConcurrentHashMap<>();
            answers = known;
        }
        // Not computeIfAbsent: one answer may need another.
        @Nullable Object answer = known.get(question);
        if (answer == null) {
            answer = compute.get();
            known.put(question, answer);
        }
        return type.cast(answer);
    }

    /**
     * Returns the answer that {@link #keepAboutNodes} has cached in any view with the same nodes,
     * or null.
     */
    public <A> @Nullable A aboutNodes(Class<A> type, Object question) {
        return type.cast(parts.nodes.answers.get(question));
    }

    /** Caches a small answer that depends only on the nodes, unless the cache is full. */
    public void keepAboutNodes(Object question, Object answer) {
        if (parts.nodes.answers.size() < MOST_ABOUT_NODES) {
            parts.nodes.answers.put(question, answer);
        }
    }

    /** A pod, or null. */
    public @Nullable PodState pod(String namespace, String name) {
        return parts.pods.get(namespace, name);
    }

    /** What the bound pods of a node request, in thousandths of the resource's unit. */
    public long requested(String node, String resource) {
        return parts.bound.requested().on(node, resource);
    }

    /** The pods that are bound to a node, finished ones too, in no order. */
    public List<PodState> podsOn(String node) {
        return parts.bound.on(node);
    }

    /**
     * The bound pods whose required podAntiAffinity may be about pods of a namespace, in no order.
     */
    public List<PodState> keepingAway(String namespace) {
        List<PodState> pods = parts.bound.keepingAway().valuesOf(namespace);
        pods.addAll(parts.bound.keepingAway().valuesOf(PodNeeds.AffinityTerm.ANY_NAMESPACE));
        return pods;
    }

    /** A claim, or null. */
    public @Nullable ClaimState claim(String namespace, String name) {
        return parts.claims.get(namespace, name);
    }

    /** A volume, or null. */
    public @Nullable VolumeState volume(String name) {
        return parts.volumes.get(name);
    }

    /** What the storage system that lists a volume's copies says about itself, or null. */
    public @Nullable StorageSystemState storageSystemOf(@Nullable VolumeState volume) {
        return volume != null && volume.copies() instanceof Copies.Listed listed
                ? parts.storageSystems.get(listed.system())
                : null;
    }

    /**
     * Returns what keeps the objects of a CSI driver's storage system up to date, if that is known.
     */
    public Optional<StorageManagers> managersOf(String driver) {
        return parts.managers.stream().filter(it -> it.driver().equals(driver)).findFirst();
    }

    /** The storage systems that say something about themselves. */
    public List<StorageSystemState> storageSystems() {
        return parts.storageSystems.values();
    }

    /** Whether the view has any StorageClass. If not, the classes may not have been read. */
    public boolean hasStorageClasses() {
        return !parts.storageClasses.isEmpty();
    }

    /** Whether a CSIDriver of this name was read, and has {@code attachRequired: true}. */
    public boolean requiresAttachment(String driver) {
        return parts.attachingDrivers.get(driver) != null;
    }

    /** A StorageClass, or null. */
    public @Nullable StorageClassState storageClass(String name) {
        return parts.storageClasses.get(name);
    }

    /** Every StorageClass, in no order. */
    public List<StorageClassState> storageClasses() {
        return List.copyOf(parts.storageClasses.values());
    }

    /** A StatefulSet, or null. */
    public @Nullable StatefulSetState owner(String namespace, String name) {
        return parts.owners.get(namespace, name);
    }

    /** A policy with its members, or null. */
    public @Nullable PolicyMembers policy(String namespace, String name) {
        return parts.policies.get(namespace, name);
    }

    /** The policy with a key, {@code namespace/name}. */
    public Optional<PolicyMembers> policy(String key) {
        int slash = key.indexOf('/');
        return Optional.ofNullable(policy(key.substring(0, slash), key.substring(slash + 1)));
    }

    /** Returns the claim that is bound to a volume, or null. */
    public @Nullable ClaimState boundClaim(String volume) {
        return parts.claimByVolume.get(volume);
    }

    /** The key ({@code namespace/name}) of the claim bound to a volume, or null. */
    public @Nullable String claimOf(String volume) {
        @Nullable ClaimState claim = parts.claimByVolume.get(volume);
        return claim == null ? null : claim.key();
    }

    /** The names of the pods that mount a claim, in no order. */
    public List<String> podsOf(String namespace, String claim) {
        @Nullable PersistentMap<String, String> names = parts.mounts.get(namespace, claim);
        return names == null ? new ArrayList<>() : names.values();
    }

    /** The pods that mount a volume and have not finished, by name. */
    public List<PodState> usersOf(String volume) {
        @Nullable ClaimState claim = parts.claimByVolume.get(volume);
        return claim == null
                ? List.of()
                : podsOf(claim.namespace(), claim.name()).stream()
                        .sorted()
                        .map(name -> pod(claim.namespace(), name))
                        .filter(Objects::nonNull)
                        .filter(pod -> !pod.finished())
                        .toList();
    }

    /** Every claim of a namespace, in no order. */
    public List<ClaimState> claims(String namespace) {
        return parts.claims.valuesOf(namespace);
    }

    /** Every claim of a namespace that no pod mounts, in no order. */
    public List<ClaimState> idleClaims(String namespace) {
        return parts.idleClaims.valuesOf(namespace);
    }

    /** Visits every claim of every namespace that no pod mounts. */
    public void forEachIdleClaim(Consumer<ClaimState> consumer) {
        parts.idleClaims.forEach(consumer);
    }

    /** Every pod of a namespace's StatefulSets that has ended, in no order. */
    public List<PodState> endedPods(String namespace) {
        return parts.ended.valuesOf(namespace);
    }

    /** The pods of a namespace that wait for a node, in no order. */
    public List<PodState> pendingPods(String namespace) {
        return parts.waiting.valuesOf(namespace);
    }

    /** Returns the namespaces that have a pod without a node, in no order. */
    public List<String> namespacesWithPendingPods() {
        return parts.waiting.names();
    }

    /** Every StatefulSet of a namespace, in no order. */
    public List<StatefulSetState> statefulSets(String namespace) {
        return parts.owners.valuesOf(namespace);
    }

    /** The StatefulSets of a namespace whose templates a selector selects, in no order. */
    public List<StatefulSetState> statefulSets(String namespace, LabelSelector selector) {
        return parts.statefulSets(namespace, selector);
    }

    /** Every StatefulSet of every namespace, in no order. */
    public void forEachStatefulSet(Consumer<StatefulSetState> consumer) {
        parts.owners.forEach(consumer);
    }

    /** Every pod of a namespace, in no order. */
    public List<PodState> pods(String namespace) {
        return parts.pods.valuesOf(namespace);
    }

    /** How many pods a namespace has. It does not look at them. */
    public int podCount(String namespace) {
        return parts.pods.size(namespace);
    }

    /** The pods of a namespace that a selector selects, in no order. */
    public List<PodState> pods(String namespace, LabelSelector selector) {
        return parts.pods(namespace, selector);
    }

    /**
     * The names of a namespace's pods that may differ in another view. If that was made from this
     * one, the work grows only with the changes. The set is the caller's own.
     */
    public Set<String> podsChangedIn(ClusterView other, String namespace) {
        return parts.pods.namesChangedIn(other.parts.pods, namespace);
    }

    /** The namespaces that have a pod, in no order. */
    public List<String> namespaces() {
        return parts.pods.names();
    }

    /** Whether it has a pod of a namespace. */
    public boolean hasPods(String namespace) {
        return parts.pods.size(namespace) > 0;
    }

    /**
     * Whether the view probably has the pods of all namespaces. It has if it has pods of
     * kube-system.
     */
    public boolean hasEveryPod() {
        return hasPods("kube-system");
    }

    /** Every pod of every namespace, in no order. */
    public void forEachPod(Consumer<PodState> consumer) {
        parts.pods.forEach(consumer);
    }

    /** Returns the pods of all namespaces in a new list, in no order. */
    public List<PodState> allPods() {
        List<PodState> all = new ArrayList<>();
        forEachPod(all::add);
        return all;
    }

    /** Every volume, in no order. */
    public void forEachVolume(Consumer<VolumeState> consumer) {
        parts.volumes.values().forEach(consumer);
    }

    /** Every policy, in no order. */
    public void forEachPolicy(Consumer<PolicyMembers> consumer) {
        parts.policies.forEach(consumer);
    }

    /** Returns the policies of all namespaces in a new list, in no order. */
    public List<PolicyMembers> allPolicies() {
        List<PolicyMembers> all = new ArrayList<>();
        forEachPolicy(all::add);
        return all;
    }

    /** The policies of a namespace, sorted by name. */
    public List<PolicyMembers> policies(String namespace) {
        List<PolicyMembers> found = parts.policies.valuesOf(namespace);
        found.sort(Comparator.comparing(members -> members.policy().name()));
        return found;
    }

    /**
     * Returns the mode of a namespace's label {@code holdfast.dev/protect}, under which Holdfast
     * generates policies for its databases. Empty if it is not protected.
     */
    public Optional<Enforcement> protection(String namespace) {
        return Optional.ofNullable(parts.protections.get(namespace));
    }

    /** Whether a namespace has {@link WellKnown#MOVE_BACK} with another value than {@code true}. */
    public boolean optsOutOfMoves(String namespace) {
        return parts.optedOutOfMoves.containsKey(namespace);
    }

    /**
     * Returns whether pods without a policy in a namespace are placed beside their volumes: by its
     * label, or by the installation's default. Empty if neither is known.
     */
    public Optional<DataLocality.Mode> locality(String namespace) {
        return parts.locality.of(namespace);
    }

    /**
     * Returns the value of a namespace's own label {@code holdfast.dev/locality}, without the
     * default.
     */
    public Optional<DataLocality.Mode> ownLocality(String namespace) {
        return Optional.ofNullable(parts.locality.switches().get(namespace));
    }

    /**
     * Every namespace with an {@link #ownLocality}, in no order; the empty name stands for the
     * others.
     */
    public void forEachLocality(BiConsumer<String, DataLocality.Mode> consumer) {
        parts.locality.switches().forEach(consumer);
    }

    /** The further names that Holdfast's kube-scheduler serves, as far as they are known. */
    public Set<String> aliases() {
        return parts.aliases;
    }

    /**
     * Whether the cluster's own kube-scheduler calls Holdfast. Only the views of commands and of
     * the page know this.
     */
    public Schedulers.State schedulerState() {
        return parts.schedulerState;
    }

    /** Returns the facts that commands list once, and that the service does not watch. */
    public ListedFacts listed() {
        return parts.listed;
    }

    /** The other pods of a pod's controller, in no order. Quick where {@link #locality} is on. */
    public List<PodState> siblings(PodState pod) {
        return parts.locality.siblings(pod, parts.pods);
    }

    /** Every protected namespace, in no order. */
    public void forEachProtected(BiConsumer<String, Enforcement> consumer) {
        parts.protections.forEach(consumer);
    }

    /**
     * Whether the view may lack a namespace's {@link #protection}, or pods, claims or StatefulSets
     * of a protected one. Nothing may then be concluded from what is absent.
     */
    public boolean isHalfRead(String namespace) {
        return parts.halfRead.containsKey(namespace) || parts.halfRead.containsKey("");
    }

    /**
     * Returns the generated policies of a namespace, sorted by name. Unlike {@link #policies}, this
     * includes those that a person's policy overrides.
     */
    public List<DataPlacementPolicy> generatedPolicies(String namespace) {
        List<DataPlacementPolicy> found = parts.overridden.valuesOf(namespace);
        parts.policies.valuesOf(namespace).stream()
                .filter(PolicyPrecedence::isGenerated)
                .forEach(members -> found.add(members.policy()));
        found.sort(Comparator.comparing(DataPlacementPolicy::name));
        return found;
    }

    /** This view in which the roles of these policies that only warn have no members. */
    public ClusterView withoutWarningRoles(Collection<PolicyMembers> policies) {
        ViewParts next = new ViewParts(parts);
        for (PolicyMembers given : policies) {
            DataPlacementPolicy policy = given.policy();
            @Nullable PolicyMembers now = policy(policy.namespace(), policy.name());
            if (now != null) {
                next.policies =
                        next.policies.with(
                                policy.namespace(), policy.name(), now.withoutWarningRoles());
            }
        }
        return new ClusterView(next);
    }

    /** The nodes of this view, and nothing else. */
    public ClusterView onlyNodes() {
        ViewParts next = new ViewParts();
        next.nodes = parts.nodes;
        return new ClusterView(next);
    }

    /** Returns the policy of this name that is still loading, or null. */
    public @Nullable PendingPolicy pendingPolicy(String namespace, String name) {
        return parts.pending.get(namespace, name);
    }

    /** Visits every policy that is still loading or cannot be read. */
    public void forEachPending(Consumer<PendingPolicy> consumer) {
        parts.pending.forEach(consumer);
    }

    /**
     * Returns the policies of a namespace that are still loading or cannot be read, in no order.
     */
    public List<PendingPolicy> pending(String namespace) {
        return parts.pending.valuesOf(namespace);
    }

    /**
     * Returns the policies that select a pod, sorted by name. More than one is a mistake of their
     * authors.
     */
    public List<PolicyMembers> policiesOf(PodState pod) {
        List<PolicyMembers> found = parts.policiesOf(pod);
        PolicyPrecedence.among(found);
        return found;
    }

    /**
     * Returns the policies that may place a pod, as a member or as an initializer, sorted by name.
     * The caller checks each one.
     */
    public List<PolicyMembers> candidatePolicies(PodState pod) {
        return KnownInitializer.of(pod).isPresent()
                ? policies(pod.namespace())
                : parts.candidatePolicies(pod);
    }

    /** Whether a namespace has a policy that is in force. */
    public boolean hasPolicies(String namespace) {
        return parts.policies.size(namespace) > 0;
    }

    /** The names of a namespace's policies that may differ in another view, also in a member. */
    public Set<String> policiesChangedIn(ClusterView other, String namespace) {
        return parts.policies.namesChangedIn(other.parts.policies, namespace);
    }

    /**
     * The view after one change; every change may be repeated, and a removal of what is not there
     * changes nothing.
     */
    public ClusterView apply(Change change) {
        ViewParts next = new ViewParts(parts);
        next.apply(change);
        boolean ofReport =
                change instanceof Change.ReportPut || change instanceof Change.ReportGone;
        return new ClusterView(next, ofReport ? memo : new Memo());
    }

    /** Returns the view after some changes, in their order. */
    public ClusterView applyAll(Iterable<? extends Change> changes) {
        return applyEach(changes, change -> change);
    }

    /** Returns the view after one change for each item, in their order. */
    public <T> ClusterView applyEach(Iterable<T> items, Function<? super T, Change> change) {
        ClusterView view = this;
        for (T item : items) {
            view = view.apply(change.apply(item));
        }
        return view;
    }

    /**
     * Whether one view follows from the other by nothing but reports and time. Reports are renewed
     * all the time, and placement does not read them.
     */
    @SuppressWarnings("ReferenceEquality")
    public boolean isSameButForReports(ClusterView other) {
        return memo == other.memo;
    }

    /** Every node, sorted by name. */
    public List<NodeState> nodes() {
        List<NodeState> found = new ArrayList<>(nodeCount());
        nodeIdsByName().forEach(id -> found.add(Objects.requireNonNull(node(id))));
        return found;
    }

    private record ByName(List<Integer> ids) {}

    /** The ids of the {@link #nodes}, in their order. */
    public List<Integer> nodeIdsByName() {
        @Nullable ByName known = aboutNodes(ByName.class, ByName.class);
        if (known == null) {
            known =
                    new ByName(
                            IntStream.range(0, nodeBound())
                                    .filter(id -> node(id) != null)
                                    .boxed()
                                    .sorted(
                                            Comparator.comparing(
                                                    id -> Objects.requireNonNull(node(id)).name()))
                                    .toList());
            keepAboutNodes(ByName.class, known);
        }
        return known.ids;
    }

    /** Returns what a storage system says about the free space on a node, or null. */
    public @Nullable DiskSpace diskSpace(String system, String node) {
        return parts.diskSpace.get(system, node);
    }

    /**
     * Returns the volumes that follow a pod to a node, and whose copy there has not begun, in no
     * order.
     */
    public List<VolumeState> arrivingOn(String node) {
        return parts.arriving.byNode().valuesOf(node);
    }
}
