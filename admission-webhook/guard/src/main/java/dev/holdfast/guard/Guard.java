package dev.holdfast.guard;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.members.GuardedRoles;
import dev.holdfast.eviction.scaledown.Departure;
import dev.holdfast.eviction.scaledown.Parking;
import dev.holdfast.eviction.storage.StorageDrain;
import dev.holdfast.eviction.volume.StorageNode;
import dev.holdfast.guard.CurrentState.CurrentPod;
import dev.holdfast.placement.member.AbsentMembers;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.ReportState;
import dev.holdfast.view.VolumeState;
import dev.holdfast.view.rules.PolicyWait;
import dev.holdfast.view.rules.RefusingPolicies;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a member of an enforced policy may be bound or evicted. Before it says yes, it
 * writes that decision to the policy's {@link Ledger}, so two calls can never take the same zone or
 * the last spare copy. Any number of instances may do this at once, with views of any age.
 *
 * <p>A method may block for one read, and then queues its call. A caller that gives up cancels the
 * future. After an {@link IOException}, thrown or in the future, nothing may be allowed.
 *
 * <p>Pods and reports are read from the API server again before each eviction, restart and
 * scale-down, with one request for each report. A new report counts as missing until the watch has
 * delivered it. Operators' resources come from the watch alone.
 */
public final class Guard {
    /**
     * Limits the callers that list a namespace's pods at the same time, to find the pod of a claim.
     */
    private static final int MAX_SEARCHES = 2;

    private final CurrentState current;
    private final InstantSource time;
    private final GuardTurn turn;
    private final PolicyQueues queues;
    private final Semaphore searches = new Semaphore(MAX_SEARCHES);

    /**
     * Creates a guard that reads and writes through {@code current}.
     *
     * @param newest gives the newest view that can be trusted, else the one that it is given: a
     *     call may have waited for seconds
     * @param threads run the {@linkplain GuardTurn batches of calls}, which block
     */
    public Guard(
            CurrentState current,
            UnaryOperator<ClusterView> newest,
            InstantSource time,
            Executor threads) {
        this.current = current;
        this.time = time;
        this.turn = new GuardTurn(current, time);
        this.queues =
                new PolicyQueues(
                        calls -> turn.take(calls, newest.apply(calls.getLast().view())),
                        threads,
                        time);
    }

    /**
     * Whether placements wait for so long that kube-scheduler had better send no more for a moment.
     */
    public boolean isCrowded() {
        return queues.isCrowded();
    }

    /**
     * Whether a pod may be bound to a node now.
     *
     * @param uid of the pod that is to be bound; empty when the binding does not say
     */
    public CompletableFuture<Verdict> bind(
            ClusterView view, String namespace, String name, String uid, String node)
            throws IOException {
        @Nullable PodState pod = view.pod(namespace, name);
        if (pod == null || !pod.uid().equals(uid)) {
            pod =
                    current.pod(namespace, name)
                            .map(CurrentPod::pod)
                            .filter(found -> waitsForBinding(found, uid))
                            .orElse(null);
        }
        if (pod != null && PolicyWait.lacksPolicy(view, pod, time.instant())) {
            return completedFuture(policyPending());
        }
        if (pod == null || view.policiesOf(pod).isEmpty()) {
            return completedFuture(new Verdict.NotAsked());
        }
        List<PolicyMembers> policies = GuardedRoles.enforcing(view, pod);
        return policies.isEmpty()
                ? completedFuture(new Verdict.Allowed(pod, "", List.of()))
                : queues.add(
                        new GuardCall(
                                new GuardCall.Bind(name, uid, node),
                                time.instant(),
                                view,
                                policies));
    }

    /** The API server itself refuses the binding of a pod that was recreated, or is bound. */
    static boolean waitsForBinding(PodState pod, String uid) {
        return pod.node().isEmpty() && (uid.isEmpty() || pod.uid().equals(uid));
    }

    /** Decides whether a claim may get a selected node, or be bound to a PersistentVolume. */
    public CompletableFuture<Verdict> choose(ClusterView view, VolumeChoice choice)
            throws IOException {
        @Nullable VolumeState volume = view.volume(choice.volume());
        if (volume != null && volume.affinity().isEmpty()) {
            return completedFuture(new Verdict.NotAsked());
        }
        List<PodState> pods = podsOf(view, choice);
        if (pods.isEmpty()) {
            if (!searches.tryAcquire()) {
                return completedFuture(new Verdict.Busy());
            }
            try {
                pods =
                        current.unbound(choice.namespace()).stream()
                                .map(CurrentPod::pod)
                                .filter(pod ->
                                        pod.claims().stream()
                                                .anyMatch(mount ->
                                                        mount.claim().equals(choice.claim())))
                                .toList();
            } finally {
                searches.release();
            }
        }
        for (PodState pod : pods) {
            if ((RefusingPolicies.areLoading(view, pod) && RefusingPolicies.of(view, pod).isEmpty())
                    || PolicyWait.lacksPolicy(view, pod, time.instant())) {
                return completedFuture(policyPending());
            }
            if (!RefusingPolicies.of(view, pod).isEmpty()) {
                return queues.add(
                        new GuardCall(
                                new GuardCall.Choose(pod.name(), choice),
                                time.instant(),
                                view,
                                RefusingPolicies.of(view, pod)));
            }
        }
        return completedFuture(
                pods.isEmpty() && hasMembersLabels(view, choice)
                        ? BindingDecisions.noPod(choice)
                        : new Verdict.NotAsked());
    }

    /**
     * Returns the pods that mount a claim, pending ones first, or else the pod that a StatefulSet
     * will create for it.
     */
    private static List<PodState> podsOf(ClusterView view, VolumeChoice choice) {
        List<PodState> pods =
                view.podsOf(choice.namespace(), choice.claim()).stream()
                        .map(name -> view.pod(choice.namespace(), name))
                        .filter(pod -> pod != null && !pod.finished())
                        .sorted(Comparator.comparing(pod -> !pod.isPending()))
                        .toList();
        return pods.isEmpty()
                ? AbsentMembers.podFor(view, choice.namespace(), choice.claim()).stream().toList()
                : pods;
    }

    private static boolean hasMembersLabels(ClusterView view, VolumeChoice choice) {
        @Nullable ClaimState claim = view.claim(choice.namespace(), choice.claim());
        return claim != null
                && view.policies(choice.namespace()).stream()
                        .anyMatch(policy ->
                                policy.isEnforced()
                                        && policy.policy()
                                                .spec()
                                                .selector()
                                                .matches(claim.labels()));
    }

    /**
     * Whether a pod may be evicted now: a member, or a storage system's pod that serves copies.
     *
     * @param uid on whose condition it is evicted; empty for any pod of that name
     * @param dryRun leaves no trace
     */
    public CompletableFuture<Verdict> evict(
            ClusterView view, String namespace, String name, String uid, boolean dryRun)
            throws IOException {
        // The API server itself refuses a late request for a pod that was replaced.
        Optional<CurrentPod> found =
                current.pod(namespace, name)
                        .filter(pod -> uid.isEmpty() || pod.pod().uid().equals(uid));
        return leave(new Departure.Evicted(), view, found, dryRun, queues::add);
    }

    /**
     * Decides whether a pod may be deleted that its controller recreates at once, as in a rolling
     * update.
     */
    public CompletableFuture<Verdict> restart(
            ClusterView view, String namespace, String name, boolean dryRun) throws IOException {
        return leave(
                new Departure.Restarted(), view, current.pod(namespace, name), dryRun, queues::add);
    }

    /**
     * Decides whether a pod may be deleted with all others of its StatefulSet, for the strategy
     * {@code Recreate}.
     */
    public CompletableFuture<Verdict> recreate(
            ClusterView view, String namespace, String name, String revision, boolean dryRun)
            throws IOException {
        return leave(
                new Departure.Recreated(revision),
                view,
                current.pod(namespace, name),
                dryRun,
                queues::add);
    }

    /**
     * Decides whether an annotation may park members of a StatefulSet, which keeps them stopped. No
     * ledger is written, because each member's eviction is decided later.
     */
    public Verdict park(ClusterView view, Parking.Request request) throws IOException {
        List<String> warnings = new ArrayList<>(request.warnings(view));
        Optional<Reason> problem = request.problem();
        if (problem.isPresent()) {
            return request.mayBeRefused(view)
                    ? new Verdict.Refused(List.of(problem.get()))
                    : new Verdict.Warned(List.of(Reason.withFixes(List.of(problem.get()))));
        }
        ClusterView then = view;
        List<String> allowed = new ArrayList<>();
        List<String> ofAllowed = List.of();
        Optional<Verdict> exempted = Optional.empty();
        for (PodState pod : request.stops(view)) {
            switch (park(then, pod, allowed)) {
                case Verdict.Allowed verdict -> {
                    allowed.add(pod.name());
                    ofAllowed = verdict.warnings();
                }
                case Verdict.Exempted verdict -> {
                    exempted = Optional.of(verdict);
                    then = then.apply(new Change.PodPut(pod.with(gone -> gone.terminating = true)));
                }
                case Verdict.Refused verdict -> {
                    return verdict;
                }
                case Verdict.Busy verdict -> {
                    return verdict;
                }
                case Verdict.NotAsked _, Verdict.Warned _ -> {
                    // The pod is gone, or is no member.
                }
            }
        }
        warnings.addAll(ofAllowed);
        return exempted.orElse(new Verdict.Warned(warnings));
    }

    /** Skips the queue, because the view holds members that only count as gone for this request. */
    private Verdict park(ClusterView view, PodState pod, List<String> with) throws IOException {
        return await(
                leave(
                        new Departure.Parked(with),
                        view,
                        current.pod(pod.namespace(), pod.name()),
                        true,
                        call -> {
                            var _ = turn.take(List.of(call), view);
                            return call.verdict();
                        }));
    }

    /** Waits for a verdict. */
    public static Verdict await(CompletableFuture<Verdict> verdict) throws IOException {
        try {
            return verdict.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof IOException cause) {
                throw cause;
            }
            throw e;
        }
    }

    private CompletableFuture<Verdict> leave(
            Departure departure,
            ClusterView view,
            Optional<CurrentPod> found,
            boolean dryRun,
            Function<GuardCall, CompletableFuture<Verdict>> decide) {
        if (found.isEmpty()) {
            return completedFuture(new Verdict.NotAsked());
        }
        PodState pod = found.get().pod();
        Optional<StorageNode> storage = found.get().storageNode();
        List<PolicyMembers> policies =
                storage.isPresent()
                        ? StorageDrain.enforcedOn(view, storage.get()).policies()
                        : withReportedPeers(view, pod);
        if (storage.isEmpty() && policies.isEmpty()) {
            return completedFuture(warned(departure, view, pod, time.instant()));
        }
        return decide.apply(
                new GuardCall(
                        new GuardCall.Leave(departure, found.get(), dryRun),
                        time.instant(),
                        view,
                        policies));
    }

    /**
     * The enforced policies of a member, and of those that share a reported group with it. Two
     * members of one group then meet in a ledger, even if their policies differ.
     */
    private static List<PolicyMembers> withReportedPeers(ClusterView view, PodState pod) {
        Map<String, PolicyMembers> policies = new TreeMap<>();
        Consumer<PodState> add =
                member ->
                        GuardedRoles.enforcing(view, member)
                                .forEach(policy -> policies.put(policy.policy().key(), policy));
        add.accept(pod);
        if (!policies.isEmpty()) {
            ReportState.peersOf(view, pod).forEach(add);
        }
        return List.copyOf(policies.values());
    }

    /**
     * Allows the departure of a pod without an enforced policy, with the objections as warnings.
     */
    private static Verdict warned(
            Departure departure, ClusterView view, PodState pod, Instant now) {
        if (RefusingPolicies.areLoading(view, pod)) {
            return policyPending();
        }
        if (view.policiesOf(pod).isEmpty()) {
            return new Verdict.NotAsked();
        }
        EvictionAnswer answer = departure.ask(view.apply(new Change.PodPut(pod)), pod, now);
        List<String> warnings = new ArrayList<>(EvictionDecisions.warnings(answer, view, pod));
        answer.reasons().forEach(reason -> warnings.add(reason.toString()));
        return new Verdict.Allowed(pod, "", warnings);
    }

    private static Verdict policyPending() {
        return new Verdict.Refused(
                List.of(
                        Reason.of(
                                ReasonCode.POLICY_PENDING,
                                "a policy of this namespace is not fully loaded yet",
                                "try again")));
    }
}
