package dev.holdfast.guard;

import dev.holdfast.eviction.Departure;
import dev.holdfast.eviction.DisruptionBudget;
import dev.holdfast.eviction.Eviction;
import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.EvictionResult;
import dev.holdfast.eviction.NodeLeases;
import dev.holdfast.eviction.SilentNodes;
import dev.holdfast.eviction.StoppedCopies;
import dev.holdfast.eviction.StorageDrain;
import dev.holdfast.eviction.StorageNode;
import dev.holdfast.guard.CurrentState.CurrentPod;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.reason.Remedy;
import dev.holdfast.reason.StorageRemedy;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.DatabaseNeed;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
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
import org.jspecify.annotations.Nullable;

/**
 * Decides the evictions and restarts of one turn. A member that was let go counts as down although
 * it still runs, and so do the copies on a node whose storage system's pod was let go.
 */
final class EvictionDecisions implements GuardTurn.Judge {
    /**
     * For at most so long the copies on a node count as down after its storage system's pod was let
     * go. By then the pod is gone, and the storage system has said which copies are current.
     */
    private static final Duration STORAGE_KNOWS = Duration.ofMinutes(5);

    /** More pods than these are listed, not read one by one. */
    private static final int MOST_BY_NAME = 16;

    private final CurrentState current;
    private final LatestView latest;

    /** By node and policy, when the storage there came back, or {@link StoppedCopies#NOT_BACK}. */
    private final Map<String, Map<String, Long>> drained = new TreeMap<>();

    /** By namespace. No eviction of a turn changes them before the turn has ended. */
    private final Map<String, List<DisruptionBudget>> budgets = new HashMap<>();

    private NodeLeases.Found silent = NodeLeases.Found.NONE;

    private EvictionDecisions(CurrentState current, LatestView latest) {
        this.current = current;
        this.latest = latest;
    }

    /** Reads what these calls need. */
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

    /** The members whose state decides about these pods, as the view has them. */
    private Collection<PodState> concerned(List<CurrentPod> asked) {
        Map<String, PodState> pods = new HashMap<>();
        if (asked.stream().anyMatch(pod -> pod.storageNode().isPresent())) {
            latest.policies()
                    .forEach(policy ->
                            StorageDrain.members(policy).forEach(pod -> pods.put(pod.key(), pod)));
            return pods.values();
        }
        for (CurrentPod pod : asked) {
            latest.groupsOf(pod.pod()).forEach(other -> pods.put(other.key(), other));
            latest.view().reportedWith(pod.pod()).forEach(other -> pods.put(other.key(), other));
            pods.put(pod.pod().key(), pod.pod());
        }
        return pods.values();
    }

    /** A few replica groups of a large policy are read by name, all else with one list. */
    private void readMembers(List<CurrentPod> asked) throws IOException {
        Collection<PodState> concerned = concerned(asked);
        for (PolicyMembers policy : latest.policies()) {
            int all = policy.roles().stream().mapToInt(role -> role.all().size()).sum();
            if (concerned.size() > MOST_BY_NAME || all <= MOST_BY_NAME) {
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

    /** A large one, such as Ceph, counts as the watch has it: no list may grow with the cluster. */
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
                    latest.view().judging(need).policy(need.policy()).stream()
                            .flatMap(needed -> StorageDrain.members(needed).stream())
                            .distinct()
                            .toList();
            if (members.size() <= MOST_BY_NAME) {
                latest.readReports(members);
                latest.read(need.namespace(), members.stream().map(PodState::name).toList());
                latest.refreshFacts(latest.view().judging(need), need.policy());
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
                        : latest.isWithin(STORAGE_KNOWS, entry.evictedAt())
                                || (policy != null && StorageDrain.isSilent(latest.view(), policy));
        if (down && policy != null) {
            long back =
                    latest.pod(namespace, name)
                            .map(CurrentPod::pod)
                            .filter(next ->
                                    pod.isEmpty()
                                            && next.ready()
                                            && !next.terminating()
                                            && next.node().equals(Optional.of(entry.node())))
                            .map(next -> Math.max(next.created(), entry.evictedAt() + 1))
                            .orElse(StoppedCopies.NOT_BACK);
            // The entry stays: the watch of another instance may still show the copies as they were
            // before.
            hold(entry.node(), policy, back);
        } else {
            ledger.forgetMember(key);
        }
    }

    private void hold(String node, PolicyMembers policy, long back) {
        drained.computeIfAbsent(node, _ -> new HashMap<>())
                .merge(policy.policy().key(), back, Math::max);
    }

    /**
     * The Ready nodes that the members of these pods' groups need: for themselves, or for copies.
     */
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
            // The request may take another pod of that name.
            return Optional.of(new Verdict.Busy());
        }
        if (latest.policies().stream().anyMatch(latest.view()::awaitsFacts)) {
            return Optional.of(new Verdict.Busy());
        }
        Optional<String> own = found.storageNode().map(StorageNode::name);
        Set<String> held = new TreeSet<>();
        ClusterView view = withoutStorage(own, held).apply(new Change.PodPut(found.pod()));
        Function<ClusterView, EvictionAnswer> ask =
                state ->
                        Eviction.ofEnforcedRoles(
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
                        ? new Verdict.Allowed(found.pod(), found.version(), answer.warnings())
                        : Verdict.refusedUnless(
                                found.exemption(),
                                found.pod(),
                                explained(answer.reasons(), found, held),
                                latest.now());
        return Optional.of(
                verdict instanceof Verdict.Refused ? verdict : grant(leave, found, verdict));
    }

    private EvictionAnswer ask(Departure departure, ClusterView view, CurrentPod pod) {
        return pod.storageNode()
                .map(node -> StorageDrain.enforcedOn(view, node).ofPod(node, latest.now()))
                .orElseGet(() -> departure.ask(view, pod.pod(), latest.now()));
    }

    /**
     * The view without the drained copies, but for those on the node that is asked about.
     *
     * @param held gets the nodes for which that makes a difference
     */
    private ClusterView withoutStorage(Optional<String> asked, Set<String> held) {
        ClusterView view = latest.view();
        for (Map.Entry<String, Map<String, Long>> node : drained.entrySet()) {
            for (PolicyMembers policy : latest.policies()) {
                @Nullable Long back = node.getValue().get(policy.policy().key());
                if (back != null && asked.filter(node.getKey()::equals).isEmpty()) {
                    ClusterView before = view;
                    view = StoppedCopies.withoutPod(view, policy, node.getKey(), back);
                    if (!view.equals(before)) {
                        held.add(node.getKey());
                    }
                }
            }
        }
        return view;
    }

    /** Reasons for people, who cannot see that copies count as down. */
    private static List<Reason> explained(
            List<Reason> reasons, CurrentPod asked, Set<String> held) {
        List<Reason> all = new ArrayList<>(reasons);
        if (asked.storageNode().isPresent()) {
            all.replaceAll(reason -> withOverride(reason, asked.pod()));
        }
        if (!held.isEmpty()) {
            all.add(
                    Reason.of(
                            ReasonCode.QUORUM_LOST,
                            "the copies of volumes on "
                                    + String.join(", ", held)
                                    + " count as down: the storage there was drained a moment ago",
                            "wait until the storage system reports them as rebuilt, or %d minutes after that drain"
                                    .formatted(STORAGE_KNOWS.toMinutes())));
        }
        return all;
    }

    /** The engine judges a storage node, and does not know the pod to exempt. */
    private static Reason withOverride(Reason reason, PodState storage) {
        List<Remedy> remedies = new ArrayList<>(reason.remedies());
        if (remedies.stream().anyMatch(StorageRemedy.CheckVolumes.class::isInstance)) {
            remedies.add(new Remedy.Exempt(storage.namespace(), storage.name()));
        }
        return new Reason(reason.code(), reason.message(), reason.field(), remedies);
    }

    /** Notes that a pod may go, unless a PodDisruptionBudget keeps it. */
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
                        .forEach(policy -> hold(node.name(), policy, StoppedCopies.NOT_BACK)));
        countAsDown(pod.namespace(), pod.name(), pod.uid());
        return verdict;
    }

    /**
     * The API server looks at PodDisruptionBudgets after its webhooks. What it refuses then would
     * count as down for {@link Ledger#PENDING}, again and again, and no other member could go.
     */
    private Optional<Verdict> budgetAgainst(PodState pod) throws IOException {
        @Nullable List<DisruptionBudget> there = budgets.get(pod.namespace());
        if (there == null) {
            there = current.budgets(pod.namespace());
            budgets.put(pod.namespace(), there);
        }
        return DisruptionBudget.against(pod, there)
                .map(reason -> new Verdict.Refused(List.of(reason)));
    }
}
