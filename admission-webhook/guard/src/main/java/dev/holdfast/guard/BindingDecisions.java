package dev.holdfast.guard;

import dev.holdfast.eviction.members.GuardedRoles;
import dev.holdfast.guard.CurrentState.CurrentClaim;
import dev.holdfast.guard.CurrentState.CurrentPod;
import dev.holdfast.placement.NodeFilter;
import dev.holdfast.placement.Placement;
import dev.holdfast.placement.PlacementDecision;
import dev.holdfast.placement.member.AbsentMembers;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.VolumeState;
import dev.holdfast.view.rules.RefusingPolicies;
import java.io.IOException;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides a batch of pod bindings and {@link VolumeChoice}s in one {@link GuardTurn}. Each is
 * checked against the placement rules with the latest state. What is allowed goes into the ledger
 * drafts and the view, so that the next call of the batch counts it.
 */
final class BindingDecisions implements GuardTurn.Judge {
    private final CurrentState current;
    private final LatestView latest;
    private final LatestClaims claims;
    private final LesserNodes lesser;

    /** The pods that the calls are about, by name. Deleted pods are missing. */
    private final Map<String, CurrentPod> asked;

    private BindingDecisions(
            CurrentState current,
            LatestView latest,
            LatestClaims claims,
            Map<String, CurrentPod> asked) {
        this.current = current;
        this.latest = latest;
        this.claims = claims;
        this.lesser = new LesserNodes(current, latest);
        this.asked = asked;
    }

    /**
     * Reads the pods and claims of the calls from the API server.
     *
     * @param asked the pods that earlier attempts of this turn have read; this method adds the rest
     */
    static BindingDecisions read(
            CurrentState current,
            LatestView latest,
            List<GuardCall> calls,
            Map<String, CurrentPod> asked)
            throws IOException {
        String namespace = latest.ledgers().getFirst().stored().namespace();
        Set<String> pods = new HashSet<>();
        Set<String> claims = new HashSet<>();
        for (GuardCall call : calls) {
            pods.add(((GuardCall.Placing) call.question()).pod());
            if (call.question() instanceof GuardCall.Choose(String _, VolumeChoice choice)) {
                claims.add(choice.claim());
            }
        }
        // An entry of another uid may be newer than what was read, and must not be overwritten.
        pods.removeIf(name ->
                asked.containsKey(name)
                        && entries(latest, asked.get(name).pod())
                                .allMatch(
                                        entry -> entry.uid().equals(asked.get(name).pod().uid())));
        latest.readWaiting(namespace, pods);
        for (String name : pods) {
            asked.compute(name, (_, _) -> latest.pod(namespace, name).orElse(null));
        }
        latest.correctMembers();
        return new BindingDecisions(
                current, latest, LatestClaims.read(current, latest, namespace, claims), asked);
    }

    private static Stream<Ledger.Entry> entries(LatestView latest, PodState pod) {
        return latest.ledgers().stream()
                .map(ledger -> ledger.members().get(pod.name()))
                .filter(Objects::nonNull);
    }

    @Override
    public Optional<Verdict> decide(GuardCall call) throws IOException {
        GuardCall.Placing question = (GuardCall.Placing) call.question();
        Verdict verdict =
                switch (question) {
                    case GuardCall.Bind bind -> bind(call, bind);
                    case GuardCall.Choose choose -> choose(call, choose);
                };
        @Nullable CurrentPod pod = asked.get(question.pod());
        if (pod != null && verdict instanceof Verdict.Refused) {
            asked.put(question.pod(), lesser.noteRefusal(pod));
        }
        return Optional.of(verdict);
    }

    private Verdict bind(GuardCall call, GuardCall.Bind bind) throws IOException {
        @Nullable CurrentPod found = asked.get(bind.pod());
        if (found == null || !Guard.waitsForBinding(found.pod(), bind.uid())) {
            return new Verdict.NotAsked();
        }
        PodState pod = found.pod();
        if (!GuardCall.keys(GuardedRoles.enforcing(latest.view(), pod)).equals(call.key())) {
            return new Verdict.Busy();
        }
        Optional<Reason> refusal =
                refusalIfLedgerIsFull(ledger -> ledger.alreadyCounts(pod.name()))
                        .or(() -> refusal(viewWith(pod), pod, bind.node(), call.came()));
        if (refusal.isPresent()) {
            return new Verdict.Refused(List.of(refusal.get()));
        }
        // An earlier binding to another node was allowed, and must be made to fail first.
        if (entries(latest, pod)
                .anyMatch(entry ->
                        entry.uid().equals(pod.uid()) && !entry.node().equals(bind.node()))) {
            Optional<CurrentPod> touched = current.touch(found, WellKnown.LET_TO, bind.node());
            if (touched.isEmpty()) {
                return new Verdict.Busy();
            }
            found = touched.get();
            asked.put(pod.name(), found);
        }
        Ledger.Entry allowed =
                new Ledger.Entry(pod.uid(), bind.node(), latest.now().getEpochSecond(), 0);
        latest.ledgers().forEach(ledger -> ledger.put(pod.name(), allowed));
        latest.place(pod, bind.node());
        latest.markRecentlyPlaced(pod.namespace(), pod.name());
        return new Verdict.Allowed(pod, found.version(), List.of());
    }

    private Verdict choose(GuardCall call, GuardCall.Choose choose) throws IOException {
        VolumeChoice choice = choose.choice();
        Optional<CurrentClaim> claim =
                claims.claim(choice.claim())
                        .filter(found -> found.claim().uid().equals(choice.uid()));
        @Nullable CurrentPod found = asked.get(choose.pod());
        // A volume for a claim that is gone or bound, or for a pod that has its node, decides
        // nothing.
        if (claim.isEmpty()
                || claim.get().claim().volume().isPresent()
                || (found != null
                        && found.pod().node().isPresent()
                        && !found.pod().terminating())) {
            return new Verdict.NotAsked();
        }
        if (found == null || !found.pod().isPending()) {
            return noPod(choice);
        }
        PodState pod = found.pod();
        if (!GuardCall.keys(RefusingPolicies.of(latest.view(), pod)).equals(call.key())
                || !isCurrent(choice, claim.get())) {
            return new Verdict.Busy();
        }
        Optional<Reason> waits =
                earlier(choice)
                        .or(() -> orphan(pod))
                        .or(() ->
                                refusalIfLedgerIsFull(ledger ->
                                        ledger.stored().claims().containsKey(choice.claim())));
        if (waits.isPresent()) {
            return new Verdict.Refused(List.of(waits.get()));
        }
        return place(pod, claim.get().claim(), choice, call.came());
    }

    /**
     * Whether a choice updates the latest version of its claim or volume. An outdated choice will
     * fail anyway, and its ledger entry could replace that of a valid one.
     */
    private boolean isCurrent(VolumeChoice choice, CurrentClaim claim) throws IOException {
        return choice.target() instanceof VolumeChoice.OfVolume(String name)
                ? current.volume(name)
                        .filter(volume -> volume.version().equals(choice.version()))
                        .isPresent()
                : choice.version().equals(claim.version());
    }

    /**
     * Allows and records a choice if the pod may run on its node. The choice of an existing
     * PersistentVolume names no node, so any node that can attach the volume is enough.
     */
    private Verdict place(PodState pod, ClaimState claim, VolumeChoice choice, Instant came) {
        // kube-scheduler nominates a node for every pod that waits for a volume. Those nominations
        // are ignored here, or two members in one zone would refuse each other.
        for (PodState other : latest.groupsOf(pod)) {
            if (other.reservedNode().isPresent()) {
                latest.apply(new Change.PodPut(other.reservedOn(Optional.empty())));
            } else if (mayReturn(other)) {
                latest.apply(new Change.PodPut(other.with(fields -> fields.terminating = false)));
            }
        }
        ClusterView view = viewWith(pod);
        List<String> nodes = nodes(choice);
        Optional<String> allowed =
                nodes.stream().filter(node -> refusal(view, pod, node, came).isEmpty()).findFirst();
        if (allowed.isEmpty()) {
            Reason reason =
                    nodes.stream()
                            .findFirst()
                            .flatMap(node -> refusal(view, pod, node, came))
                            .orElseGet(() ->
                                    Reason.of(
                                            ReasonCode.NODE_UNKNOWN,
                                            "no node of volume "
                                                    + choice.volume()
                                                    + " is known yet"));
            return new Verdict.Refused(List.of(reason));
        }
        if (latest.view().pod(pod.namespace(), pod.name()) == null) {
            latest.apply(new Change.PodPut(pod));
        }
        claims.allow(
                claim,
                new Ledger.ClaimEntry(
                        claim.uid(),
                        pod.name(),
                        allowed.get(),
                        choice.volume(),
                        choice.version(),
                        latest.now().getEpochSecond()));
        return new Verdict.Allowed(pod, "", List.of());
    }

    /**
     * Whether an operator may recreate a terminating pod on its claims. Such a pod still counts,
     * because a volume in the wrong zone cannot be moved later.
     */
    private boolean mayReturn(PodState pod) {
        return pod.terminating()
                && pod.ordinal().isEmpty()
                && AbsentMembers.lastingClaims(latest.view(), pod).findAny().isPresent();
    }

    private List<String> nodes(VolumeChoice choice) {
        ClusterView view = latest.view();
        if (choice.target() instanceof VolumeChoice.OfNode(String name)) {
            return List.of(name);
        }
        @Nullable VolumeState volume = view.volume(choice.volume());
        return volume == null
                ? List.of()
                : Arrays.stream(view.matching(volume.affinity()))
                        .mapToObj(view::node)
                        .filter(Objects::nonNull)
                        .map(NodeState::name)
                        .toList();
    }

    static Verdict noPod(VolumeChoice choice) {
        return new Verdict.Refused(
                List.of(
                        Reason.of(
                                ReasonCode.CHOICE_WAITS,
                                "no pod waits for PVC " + choice.claim(),
                                "create the pod first")));
    }

    /**
     * Cancels a different choice that was allowed for the same claim, and returns why this choice
     * must be retried. Otherwise either of the two could be stored.
     */
    private Optional<Reason> earlier(VolumeChoice choice) throws IOException {
        Ledger.@Nullable ClaimEntry entry = claims.coming(choice.claim()).orElse(null);
        if (entry == null
                || choice.target()
                        .equals(
                                entry.volume().isEmpty()
                                        ? new VolumeChoice.OfNode(entry.node())
                                        : new VolumeChoice.OfVolume(entry.volume()))) {
            return Optional.empty();
        }
        current.cancel(choice.namespace(), choice.claim(), entry);
        return Optional.of(
                Reason.of(
                        ReasonCode.CHOICE_WAITS,
                        "node %2$s was chosen for the volume of PVC %1$s a moment ago"
                                .formatted(choice.claim(), entry.node())));
    }

    private Optional<Reason> orphan(PodState pod) {
        return claims.orphanOfAnotherPod(pod)
                .map(claim ->
                        Reason.of(
                                ReasonCode.CHOICE_WAITS,
                                "PVC "
                                        + claim
                                        + " got a node a moment ago, and its member does not exist"));
    }

    /**
     * Returns a refusal if a ledger is full.
     *
     * @param replaces whether the new entry replaces an existing one, and so needs no space
     */
    private Optional<Reason> refusalIfLedgerIsFull(Predicate<LedgerDraft> replaces) {
        return latest.ledgers().stream()
                .filter(ledger -> ledger.isFull() && !replaces.test(ledger))
                .findFirst()
                .map(ledger ->
                        Reason.of(
                                ReasonCode.POLICY_FULL,
                                "policy %s has %d members and %d PVCs, and its ledger is full"
                                        .formatted(
                                                ledger.stored().policy(),
                                                ledger.members().size(),
                                                ledger.claims().size()),
                                "split the policy"));
    }

    /**
     * Returns the view with the pod as the API server has it, so that its own earlier ledger entry
     * is ignored.
     */
    private ClusterView viewWith(PodState pod) {
        return latest.view().apply(new Change.PodPut(pod));
    }

    /**
     * Returns why a pod may not run on a node. For a member that need not wait for one of the best
     * nodes, {@link LesserNodes} decides about the others.
     */
    private Optional<Reason> refusal(ClusterView view, PodState pod, String node, Instant came) {
        int id = view.nodeId(node);
        if (id < 0) {
            return Optional.of(
                    Reason.of(ReasonCode.NODE_UNKNOWN, "node " + node + " is not known yet"));
        }
        Optional<String> unknown = latest.unknownNodeBeside(pod);
        if (unknown.isPresent()) {
            return Optional.of(
                    Reason.of(
                            ReasonCode.NODE_UNKNOWN,
                            "another member was just placed on node "
                                    + unknown.get()
                                    + ", which is not known yet"));
        }
        PlacementDecision decision = Placement.decide(view, pod, latest.now());
        byte[] verdict = new byte[1];
        decision.objections().verdicts(new int[] {id}, verdict);
        boolean allowed =
                verdict[0] == NodeFilter.ALLOWED
                        && (decision.objections().refusal(id).isEmpty()
                                || lesser.isInformedChoice(pod, came));
        return allowed
                ? Optional.empty()
                : Optional.of(decision.objections().reasons(id).getFirst());
    }
}
