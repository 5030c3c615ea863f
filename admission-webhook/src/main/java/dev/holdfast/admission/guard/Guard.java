package dev.holdfast.admission.guard;

import dev.holdfast.admission.guard.CurrentState.CurrentPod;
import dev.holdfast.eviction.Eviction;
import dev.holdfast.eviction.ScaleDown;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.StatefulSetState;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Asks the engine about a state that holds what others were allowed just now, and writes what it
 * allows before it says so. The state is the view, corrected by the ledger: a member that was let
 * onto a node counts as running there although no watch has shown it yet, and one that was let go
 * counts as down. Any number of instances may do this at once, with views of any age.
 */
public final class Guard {
    /**
     * For so long what was allowed may still happen: the API server ends requests after a minute
     * ({@code --request-timeout}), and clocks may be a minute apart.
     */
    static final Duration PENDING = Duration.ofMinutes(2);

    /** What was allowed in this time may be new to whoever chose the node. */
    static final Duration RECENT = Duration.ofSeconds(5);

    /**
     * For so long the copies on a node count as down after its storage system's pod was let go. By
     * then the pod is gone, and the storage system has said which copies are current.
     */
    static final Duration STORAGE_KNOWS = Duration.ofMinutes(5);

    /** How often a decision is made anew because another one came first. */
    private static final int ATTEMPTS = 8;

    private final CurrentState current;

    /** Reads and writes there. */
    public Guard(CurrentState current) {
        this.current = current;
    }

    /**
     * Whether a pod may be bound to a node now.
     *
     * @param view may be old
     * @param uid of the pod that is to be bound; empty when the binding does not say
     * @throws IOException when the API server does not answer; then nothing may be allowed
     */
    public Verdict bind(
            ClusterView view, String namespace, String name, String uid, String node, Instant now)
            throws IOException {
        @Nullable PodState seen = view.pod(namespace, name);
        if (seen != null && seen.uid().equals(uid) && !isEnforced(view, seen)) {
            return unguarded(view, seen);
        }
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Optional<CurrentPod> found = current.pod(namespace, name);
            // The API server itself refuses what is gone, made anew or bound.
            if (found.isEmpty()
                    || found.get().pod().node().isPresent()
                    || (!uid.isEmpty() && !found.get().pod().uid().equals(uid))) {
                return new Verdict.NotAsked();
            }
            PodState pod = found.get().pod();
            if (!isEnforced(view, pod)) {
                return unguarded(view, pod);
            }
            // That saves a call. The write fails if the ledger has changed since.
            boolean fromMemory = attempt == 0;
            LatestView latest =
                    new LatestView(
                            current,
                            fromMemory ? current::recentLedger : current::ledger,
                            view,
                            enforced(view, pod),
                            found.get(),
                            false,
                            now);
            Optional<Reason> refusal = latest.refusal(pod, node);
            if (refusal.isPresent() && fromMemory) {
                continue;
            }
            if (refusal.isPresent()) {
                return new Verdict.Refused(List.of(refusal.get()));
            }
            Ledger.Entry let = new Ledger.Entry(pod.uid(), node, now.getEpochSecond(), 0);
            Optional<CurrentPod> alone =
                    latest.wasLetElsewhere(pod, node) ? current.touch(found.get(), node) : found;
            if (alone.isPresent() && latest.write(ledger -> ledger.with(pod.name(), let))) {
                return new Verdict.Allowed(pod, alone.get().version(), List.of());
            }
        }
        return new Verdict.Busy();
    }

    /** No policy of the pod refuses anything. */
    private static Verdict unguarded(ClusterView view, PodState pod) {
        return view.policiesOf(pod).isEmpty()
                ? new Verdict.NotAsked()
                : new Verdict.Allowed(pod, "", List.of());
    }

    private static boolean isEnforced(ClusterView view, PodState pod) {
        return !enforced(view, pod).isEmpty();
    }

    /**
     * Whether a pod may be evicted now: a member, or a storage system's pod that serves copies.
     *
     * @param view may be old
     * @param dryRun leaves no trace
     * @throws IOException when the API server does not answer; then nothing may be allowed
     */
    public Verdict evict(
            ClusterView view, String namespace, String name, boolean dryRun, Instant now)
            throws IOException {
        return take(Way.EVICTION, view, namespace, name, dryRun, now);
    }

    /** The same for a pod that its StatefulSet starts again at once. */
    public Verdict restart(
            ClusterView view, String namespace, String name, boolean dryRun, Instant now)
            throws IOException {
        return take(Way.RESTART, view, namespace, name, dryRun, now);
    }

    /** Whether a member may stay away from now on; leaves no trace. */
    public Verdict park(ClusterView view, String namespace, String name, Instant now)
            throws IOException {
        return take(Way.PARKING, view, namespace, name, true, now);
    }

    /** How a pod goes. */
    private enum Way {
        EVICTION,
        RESTART,
        PARKING;

        /** Who accepts the outage of a parked member deletes its pod, which no budget keeps. */
        boolean asksBudgets(Verdict verdict) {
            return this == EVICTION || (this == PARKING && verdict instanceof Verdict.Allowed);
        }

        Eviction.Answer ask(ClusterView view, PodState pod, Instant now) {
            if (this == PARKING) {
                return away(Eviction.of(view, pod, now));
            }
            // It starts again on its node only if that takes pods.
            int id = pod.node().map(view::nodeId).orElse(-1);
            @Nullable NodeState node = id < 0 ? null : view.node(id);
            boolean takesIt =
                    node != null
                            && node.schedulable()
                            && pod.constraints().tolerates(node.taints());
            return this == EVICTION || !takesIt
                    ? Eviction.of(view, pod, now)
                    : Eviction.restart(view, pod, now);
        }
    }

    /** A warning says what is down until the member runs again, which it is not to. */
    private static Eviction.Answer away(Eviction.Answer answer) {
        if (!answer.allowed() || answer.warnings().isEmpty()) {
            return answer;
        }
        List<Reason> reasons =
                answer.warnings().stream()
                        .map(warning ->
                                Reason.of(
                                        ReasonCode.PARKING,
                                        warning,
                                        "add a member first, or accept the outage with an annotation on"
                                                + " the pod"))
                        .toList();
        return new Eviction.Answer(Eviction.Result.REFUSED, reasons, List.of());
    }

    private Verdict take(
            Way way, ClusterView view, String namespace, String name, boolean dryRun, Instant now)
            throws IOException {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Optional<CurrentPod> found = current.pod(namespace, name);
            if (found.isEmpty()) {
                return new Verdict.NotAsked();
            }
            PodState pod = found.get().pod();
            Optional<StorageNode> storage = StorageNode.of(found.get());
            List<PolicyMembers> policies =
                    storage.isPresent() ? storage.get().policies(view) : enforced(view, pod);
            if (storage.isEmpty() && policies.isEmpty()) {
                return warned(way, view, pod, now);
            }
            LatestView latest =
                    new LatestView(
                            current, current::ledger, view, policies, found.get(), true, now);
            Eviction.Answer answer =
                    storage.isPresent()
                            ? storage.get().mayGo(latest.view(), now)
                            : way.ask(latest.view(), pod, now);
            if (answer.result() == Eviction.Result.NO_POLICY) {
                return new Verdict.NotAsked();
            }
            Verdict verdict =
                    answer.allowed()
                            ? new Verdict.Allowed(pod, found.get().version(), answer.warnings())
                            : refused(
                                    latest.explained(answer.reasons()),
                                    found.get().exemption(),
                                    now);
            if (verdict instanceof Verdict.Refused) {
                return verdict;
            }
            Optional<Verdict> budget =
                    pod.ready() && way.asksBudgets(verdict) ? budgetAgainst(pod) : Optional.empty();
            if (budget.isPresent()) {
                return budget.get();
            }
            String entry = storage.isPresent() ? pod.key() : pod.name();
            if (dryRun
                    || latest.write(ledger -> ledger.evicted(entry, pod, now.getEpochSecond()))) {
                return verdict;
            }
        }
        return new Verdict.Busy();
    }

    /**
     * The API server looks at PodDisruptionBudgets after its hooks. What it refuses then would
     * count as down for {@link #PENDING}, again and again, and no other member could go.
     */
    private Optional<Verdict> budgetAgainst(PodState pod) throws IOException {
        return current.budgetAgainst(pod)
                .map(budget ->
                        new Verdict.Refused(
                                List.of(
                                        Reason.of(
                                                ReasonCode.BUDGET,
                                                "PodDisruptionBudget "
                                                        + budget
                                                        + " allows no eviction now",
                                                "wait until more of its pods are Ready, or change"
                                                        + " it; if there are two, remove one"))));
    }

    /**
     * Whether a StatefulSet may have fewer replicas.
     *
     * @throws IOException when the API server does not answer; then nothing may be allowed
     */
    public Verdict scaleDown(
            ClusterView view, String namespace, String name, int replicas, Instant now)
            throws IOException {
        @Nullable StatefulSetState statefulSet = view.owner(namespace, name);
        if (statefulSet == null) {
            return new Verdict.Refused(
                    List.of(
                            Reason.of(
                                    ReasonCode.EVICTION_UNKNOWN,
                                    "StatefulSet " + name + " is not known yet",
                                    "try again")));
        }
        List<PodState> leaving =
                ScaleDown.leaving(view, statefulSet, replicas).stream()
                        .filter(pod -> isEnforced(view, pod))
                        .toList();
        if (leaving.isEmpty()) {
            return new Verdict.NotAsked();
        }
        ClusterView latest = view;
        for (PolicyMembers policy : enforced(view, leaving.getFirst())) {
            latest = LatestView.withMembers(latest, current, policy);
        }
        List<PodState> all = withOthersLeaving(latest, statefulSet, leaving);
        Eviction.Answer answer = ScaleDown.of(latest, statefulSet, replicas, all, now);
        Verdict verdict = new Verdict.Allowed(leaving.getFirst(), "", answer.warnings());
        if (!answer.allowed()) {
            // Each of them needs an exemption.
            for (PodState pod : leaving) {
                Optional<Exemption> exemption =
                        current.pod(namespace, pod.name()).flatMap(CurrentPod::exemption);
                verdict = refused(answer.reasons(), exemption, now);
                if (verdict instanceof Verdict.Refused) {
                    return verdict;
                }
            }
        }
        return verdict;
    }

    /** These and all members of the same policies that other scale-downs take, maybe slowly. */
    private static List<PodState> withOthersLeaving(
            ClusterView view, StatefulSetState statefulSet, List<PodState> leaving) {
        List<PolicyMembers> policies = enforced(view, leaving.getFirst());
        List<PodState> all = new ArrayList<>(leaving);
        view.statefulSets(statefulSet.namespace())
                .forEach(other -> {
                    if (!other.name().equals(statefulSet.name())) {
                        ScaleDown.leaving(view, other, other.replicas()).stream()
                                .filter(pod ->
                                        enforced(view, pod).stream().anyMatch(policies::contains))
                                .forEach(all::add);
                    }
                });
        return all;
    }

    /** What a policy says that refuses nothing. */
    private static Verdict warned(Way way, ClusterView view, PodState pod, Instant now) {
        if (view.awaitsPolicy(pod)) {
            return new Verdict.Refused(
                    List.of(
                            Reason.of(
                                    ReasonCode.POLICY_PENDING,
                                    "a policy of this namespace is not known well enough yet",
                                    "try again")));
        }
        if (view.policiesOf(pod).isEmpty()) {
            return new Verdict.NotAsked();
        }
        Eviction.Answer answer = way.ask(view.apply(new Change.PodPut(pod)), pod, now);
        List<String> warnings = new ArrayList<>(answer.warnings());
        answer.reasons().forEach(reason -> warnings.add(reason.toString()));
        return new Verdict.Allowed(pod, "", warnings);
    }

    /** A refusal, unless an exemption is in force. */
    private static Verdict refused(
            List<Reason> reasons, Optional<Exemption> exemption, Instant now) {
        if (exemption.isEmpty()) {
            return new Verdict.Refused(reasons);
        }
        Optional<String> problem = exemption.get().problem(now);
        if (problem.isEmpty()) {
            return new Verdict.Exempted(exemption.get().reason(), reasons);
        }
        List<Reason> all = new ArrayList<>(reasons);
        all.add(Reason.of(ReasonCode.EXEMPTION_INVALID, problem.get()));
        return new Verdict.Refused(all);
    }

    private static List<PolicyMembers> enforced(ClusterView view, PodState pod) {
        return view.policiesOf(pod).stream()
                .filter(policy -> policy.isEnforced() && !policy.rolesOf(pod).isEmpty())
                .toList();
    }
}
