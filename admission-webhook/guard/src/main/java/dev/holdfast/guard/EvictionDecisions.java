package dev.holdfast.guard;

import dev.holdfast.eviction.DisruptionBudget;
import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.EvictionResult;
import dev.holdfast.eviction.NodeLeases;
import dev.holdfast.eviction.SilentNodes;
import dev.holdfast.eviction.members.GuardedRoles;
import dev.holdfast.eviction.scaledown.Departure;
import dev.holdfast.eviction.storage.StoppedCopies;
import dev.holdfast.eviction.storage.StorageDrain;
import dev.holdfast.eviction.volume.StorageNode;
import dev.holdfast.guard.CurrentState.CurrentPod;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.reason.Remedy;
import dev.holdfast.reason.StorageRemedy;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.status.UnreadObjects;
import dev.holdfast.view.AssumedPolicy;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.DatabaseNeed;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.ReportState;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides a batch of evictions and restarts in one {@link GuardTurn}: each is allowed only if the
 * database stays available without the pod.
 *
 * <p>A member whose eviction was allowed counts as down at once, although it still runs. When a
 * storage system's pod is evicted, the copies of volumes on its node count as down, too.
 */
final class EvictionDecisions implements GuardTurn.Judge {
    /**
     * How long after the eviction of its pod a storage system is expected to report which copies
     * are current. Until then, the copies on that node count as down.
     */
    private static final Duration STORAGE_REPORT_DELAY = Duration.ofMinutes(5);

    /** Limits the pods that are read one by one. For more, a single list is cheaper. */
    private static final int MAX_READS_BY_NAME = 16;

    private final CurrentState current;
    private final LatestView latest;

    /**
     * Nodes whose storage pod was evicted. By node and policy key: the second at which its
     * replacement was created, or {@link StoppedCopies#NOT_BACK} until that is Ready.
     */
    private final Map<String, Map<String, Long>> drained = new TreeMap<>();

    /** The PodDisruptionBudgets by namespace, read once per turn. */
    private final Map<String, List<DisruptionBudget>> budgets = new HashMap<>();

    private NodeLeases.Found silent = NodeLeases.Found.NONE;

    private EvictionDecisions(CurrentState current, LatestView latest) {
        this.current = current;
        this.latest = latest;
    }

    /** Reads the members, reports and node Leases on which the calls depend from the API server. */
    static EvictionDecisions read(
            CurrentState current, LatestView latest, List<GuardCall> calls, NodeLeases leases)
            throws IOException {
        EvictionDecisions departures = new EvictionDecisions(current, latest);
        List<CurrentPod> asked =
                calls.stream().map(call -> ((GuardCall.Leave) call.question()).pod()).toList();
        latest.readReports(departures.concerned(asked));
        departures.readMembers(asked);
        for (PolicyMembers policy : latest.policies()) {
            latest.refreshFacts(latest.view(), policy.policy().key());
        }
        departures.readNeeded();
        latest.correctMembers();
        for (LedgerDraft ledger : latest.ledgers()) {
            departures.correct(ledger);
        }
        departures.silent =
                leases.among(
                        departures.nodes(asked),
                        latest.now(),
                        nodes -> current.each(nodes, current::leaseRenewed));
        return departures;
    }

    /** Returns the members whose state decides whether these pods may be evicted. */
    private Collection<PodState> concerned(List<CurrentPod> asked) {
        Map<String, PodState> pods = new HashMap<>();
        if (asked.stream().anyMatch(pod -> pod.storageNode().isPresent())) {
            latest.policies()
                    .forEach(policy -> policy.members().forEach(pod -> pods.put(pod.key(), pod)));
            return pods.values();
        }
        for (CurrentPod pod : asked) {
            latest.groupsOf(pod.pod()).forEach(other -> pods.put(other.key(), other));
            ReportState.peersOf(latest.view(), pod.pod())
                    .forEach(other -> pods.put(other.key(), other));
            pods.put(pod.pod().key(), pod.pod());
        }
        return pods.values();
    }

    /**
     * Reads the concerned members: by name if they are a small part of a large policy, and
     * otherwise with one list.
     */
    private void readMembers(List<CurrentPod> asked) throws IOException {
        Collection<PodState> concerned = concerned(asked);
        for (PolicyMembers policy : latest.policies()) {
            int all = policy.roles().stream().mapToInt(role -> role.all().size()).sum();
            if (concerned.size() > MAX_READS_BY_NAME || all <= MAX_READS_BY_NAME) {
                latest.readAll(policy);
            } else {
                String namespace = policy.policy().namespace();
                latest.read(
                        namespace,
                        concerned.stream()
                                .filter(pod -> pod.namespace().equals(namespace))
                                .map(PodState::name)
                                .toList());
            }
        }
        for (CurrentPod pod : asked) {
            latest.read(pod.pod().namespace(), List.of(pod.pod().name()));
        }
    }

    /**
     * Reads the members of the databases that these policies depend on. A large one, such as Ceph,
     * is taken from the watch, because no request may grow with the cluster.
     */
    private void readNeeded() throws IOException {
        Set<String> seen = new HashSet<>();
        List<DatabaseNeed> needs =
                latest.policies().stream()
                        .flatMap(policy ->
                                DatabaseNeed.allOf(latest.view(), policy.policy().key()).stream())
                        .filter(need -> seen.add(need.policy()))
                        .toList();
        for (DatabaseNeed need : needs) {
            List<PodState> members =
                    AssumedPolicy.addIfMissing(latest.view(), need).policy(need.policy()).stream()
                            .flatMap(needed -> needed.members().stream())
                            .distinct()
                            .toList();
            if (members.size() <= MAX_READS_BY_NAME) {
                latest.readReports(members);
                latest.read(need.namespace(), members.stream().map(PodState::name).toList());
                latest.refreshFacts(AssumedPolicy.addIfMissing(latest.view(), need), need.policy());
            }
        }
    }

    private void correct(LedgerDraft ledger) throws IOException {
        Map<String, Ledger.Entry> evicted = new TreeMap<>();
        ledger.members()
                .forEach((name, entry) -> {
                    if (entry.evictedAt() > 0) {
                        evicted.put(name, entry);
                    }
                });
        for (Map.Entry<String, Ledger.Entry> each : evicted.entrySet()) {
            if (Ledger.isOfStorage(each.getKey())) {
                correctStorage(ledger, each.getKey(), each.getValue());
            } else if (latest.isWithin(Ledger.PENDING, each.getValue().evictedAt())) {
                countAsDown(ledger.stored().namespace(), each.getKey(), each.getValue().uid());
            }
        }
    }

    private void countAsDown(String namespace, String name, String uid) {
        @Nullable PodState pod = latest.view().pod(namespace, name);
        if (pod != null && pod.uid().equals(uid)) {
            latest.apply(new Change.PodPut(pod.with(fields -> fields.terminating = true)));
        }
    }

    private void correctStorage(LedgerDraft ledger, String key, Ledger.Entry entry)
            throws IOException {
        String namespace = key.substring(0, key.indexOf('/'));
        String name = key.substring(key.indexOf('/') + 1);
        latest.read(namespace, List.of(name));
        Optional<PodState> pod =
                latest.pod(namespace, name)
                        .map(CurrentPod::pod)
                        .filter(same -> same.uid().equals(entry.uid()));
        @Nullable PolicyMembers policy =
                latest.view().policy(ledger.stored().namespace(), ledger.stored().policy());
        boolean down =
                pod.isPresent()
                        ? pod.get().terminating()
                                || latest.isWithin(Ledger.PENDING, entry.evictedAt())
                        : latest.isWithin(STORAGE_REPORT_DELAY, entry.evictedAt())
                                || (policy != null && StorageDrain.isSilent(latest.view(), policy));
        if (down && policy != null) {
            long back =
                    latest.pod(namespace, name)
                            .map(CurrentPod::pod)
                            .filter(next ->
                                    pod.isEmpty()
                                            && next.ready()
                                            && !next.terminating()
                                            && next.isOn(entry.node()))
                            .map(next -> Math.max(next.created(), entry.evictedAt() + 1))
                            .orElse(StoppedCopies.NOT_BACK);
            // The entry stays: the watch of another instance may still show the copies as they were
            // before.
            countStorageAsDown(entry.node(), policy, back);
        } else {
            ledger.forgetMember(key);
        }
    }

    private void countStorageAsDown(String node, PolicyMembers policy, long back) {
        drained.computeIfAbsent(node, _ -> new HashMap<>())
                .merge(policy.policy().key(), back, Math::max);
    }

    /** Returns the Ready nodes that run a concerned member, or hold a copy of its volumes. */
    private Set<String> nodes(List<CurrentPod> asked) {
        ClusterView view = latest.view();
        Set<Integer> ids = new HashSet<>();
        for (PodState member : concerned(asked)) {
            member.node().map(view::nodeId).ifPresent(ids::add);
            DataVolume.allOf(view, member).forEach(data -> data.listedOn(view).forEach(ids::add));
        }
        return ids.stream()
                .filter(id -> id >= 0)
                .map(view::node)
                .filter(node -> node != null && node.ready())
                .map(NodeState::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Override
    public Optional<Verdict> decide(GuardCall call) throws IOException {
        GuardCall.Leave leave = (GuardCall.Leave) call.question();
        PodState before = leave.pod().pod();
        @Nullable CurrentPod found = latest.pod(before.namespace(), before.name()).orElse(null);
        if (found == null || !found.pod().uid().equals(before.uid())) {
            // The pod was replaced, and the eviction could hit its successor of the same name.
            return Optional.of(new Verdict.Busy());
        }
        if (latest.policies().stream().anyMatch(latest.view()::awaitsFacts)) {
            // The facts come in a moment, and an eviction has time to wait.
            return leave.departure() instanceof Departure.Evicted
                    ? Optional.empty()
                    : Optional.of(new Verdict.Busy());
        }
        Optional<String> own = found.storageNode().map(StorageNode::name);
        Set<String> storageDown = new TreeSet<>();
        ClusterView view = withoutStorage(own, storageDown).apply(new Change.PodPut(found.pod()));
        Function<ClusterView, EvictionAnswer> ask =
                state ->
                        GuardedRoles.ofEnforcedRoles(
                                state,
                                latest.policies(),
                                roles -> ask(leave.departure(), roles, found));
        EvictionAnswer answer = SilentNodes.judge(view, found.pod(), silent.all(), ask);
        if (answer.result() == EvictionResult.NO_POLICY) {
            return Optional.of(new Verdict.NotAsked());
        }
        // An eviction has time to wait for a Lease that only looks old.
        if (answer.result() == EvictionResult.UNKNOWN
                && leave.departure() instanceof Departure.Evicted
                && !silent.overdue().equals(silent.all())
                && SilentNodes.judge(view, found.pod(), silent.overdue(), ask).allowed()) {
            return Optional.empty();
        }
        Verdict verdict =
                answer.allowed()
                        ? new Verdict.Allowed(
                                found.pod(), found.version(), warnings(answer, view, found.pod()))
                        : Verdict.refusedUnless(
                                found.exemption(),
                                found.pod(),
                                explained(answer.reasons(), found, storageDown),
                                latest.now());
        return Optional.of(
                verdict instanceof Verdict.Refused ? verdict : grant(leave, found, verdict));
    }

    /** Returns the warnings of an answer, and those about settings that were assumed for it. */
    static List<String> warnings(EvictionAnswer answer, ClusterView view, PodState pod) {
        return Stream.concat(
                        answer.warnings().stream(),
                        UnreadObjects.against(view, List.of(pod)).stream()
                                .filter(_ -> answer.allowed() && pod.ready())
                                .map(UnreadObjects.OfDatabase::text))
                .toList();
    }

    private EvictionAnswer ask(Departure departure, ClusterView view, CurrentPod pod) {
        return pod.storageNode()
                .map(node -> StorageDrain.enforcedOn(view, node).ofPod(node, latest.now()))
                .orElseGet(() -> departure.ask(view, pod.pod(), latest.now()));
    }

    /**
     * Returns the view in which the copies are down on each node whose storage pod was evicted,
     * except on the node {@code asked}.
     *
     * @param storageDown receives the nodes whose copies were changed
     */
    private ClusterView withoutStorage(Optional<String> asked, Set<String> storageDown) {
        ClusterView view = latest.view();
        for (Map.Entry<String, Map<String, Long>> node : drained.entrySet()) {
            for (PolicyMembers policy : latest.policies()) {
                @Nullable Long back = node.getValue().get(policy.policy().key());
                if (back != null && asked.filter(node.getKey()::equals).isEmpty()) {
                    ClusterView before = view;
                    view = StoppedCopies.withoutPod(view, policy, node.getKey(), back);
                    if (!view.equals(before)) {
                        storageDown.add(node.getKey());
                    }
                }
            }
        }
        return view;
    }

    /**
     * Adds a reason that names the nodes whose copies count as down, which a user cannot see in the
     * cluster.
     */
    private static List<Reason> explained(
            List<Reason> reasons, CurrentPod asked, Set<String> storageDown) {
        List<Reason> all = new ArrayList<>(reasons);
        if (asked.storageNode().isPresent()) {
            all.replaceAll(reason -> withOverride(reason, asked.pod()));
        }
        if (!storageDown.isEmpty()) {
            all.add(
                    Reason.of(
                            ReasonCode.QUORUM_LOST,
                            "the copies of volumes on "
                                    + String.join(", ", storageDown)
                                    + " count as down: the storage there was drained a moment ago",
                            "wait until the storage system reports them as rebuilt, or %d minutes after that drain"
                                    .formatted(STORAGE_REPORT_DELAY.toMinutes())));
        }
        return all;
    }

    /**
     * Adds the advice to exempt the storage pod. The engine cannot give it, since it knows only the
     * node.
     */
    private static Reason withOverride(Reason reason, PodState storage) {
        List<Remedy> remedies = new ArrayList<>(reason.remedies());
        if (remedies.stream().anyMatch(StorageRemedy.CheckVolumes.class::isInstance)) {
            remedies.add(new Remedy.Exempt(storage.namespace(), storage.name()));
        }
        return new Reason(reason.code(), reason.message(), reason.field(), remedies);
    }

    /**
     * Records an allowed eviction in the ledgers, unless it is a dry run or a PodDisruptionBudget
     * refuses it.
     */
    private Verdict grant(GuardCall.Leave leave, CurrentPod found, Verdict verdict)
            throws IOException {
        PodState pod = found.pod();
        Optional<Verdict> budget =
                pod.ready() && leave.departure().meetsBudgets(verdict instanceof Verdict.Exempted)
                        ? budgetAgainst(pod)
                        : Optional.empty();
        if (budget.isPresent() || leave.dryRun()) {
            return budget.orElse(verdict);
        }
        Optional<StorageNode> storage = found.storageNode();
        String entry = storage.isPresent() ? pod.key() : pod.name();
        latest.ledgers().forEach(ledger -> ledger.evict(entry, pod, latest.now().getEpochSecond()));
        storage.ifPresent(node ->
                latest.policies()
                        .forEach(policy ->
                                countStorageAsDown(node.name(), policy, StoppedCopies.NOT_BACK)));
        countAsDown(pod.namespace(), pod.name(), pod.uid());
        return verdict;
    }

    /**
     * Returns the refusal of a PodDisruptionBudget. The API server <a
     * href="https://github.com/kubernetes/kubernetes/blob/v1.37.2/pkg/registry/core/pod/storage/eviction.go">checks
     * budgets</a> after its webhooks. Without this check, each retry of a refused eviction would
     * count the pod as down for {@link Ledger#PENDING}, and block all other members.
     */
    private Optional<Verdict> budgetAgainst(PodState pod) throws IOException {
        @Nullable List<DisruptionBudget> inNamespace = budgets.get(pod.namespace());
        if (inNamespace == null) {
            inNamespace = current.budgets(pod.namespace());
            budgets.put(pod.namespace(), inNamespace);
        }
        return DisruptionBudget.against(pod, inNamespace)
                .map(reason -> new Verdict.Refused(List.of(reason)));
    }
}
