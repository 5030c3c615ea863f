package dev.holdfast.guard;

import dev.holdfast.eviction.Eviction;
import dev.holdfast.guard.CurrentState.CurrentClaim;
import dev.holdfast.guard.CurrentState.CurrentPod;
import dev.holdfast.placement.AbsentMembers;
import dev.holdfast.placement.Placement;
import dev.holdfast.placement.PlacementDecision;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.VolumeState;
import java.io.IOException;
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

/** Decides the bindings and the choices of volumes' places of one turn. */
final class BindingDecisions implements GuardTurn.Judge {
    private final CurrentState current;
    private final LatestView latest;
    private final LatestClaims claims;

    /** The pods that are asked about, by name; not those that are gone. */
    private final Map<String, CurrentPod> asked;

    private BindingDecisions(
            CurrentState current,
            LatestView latest,
            LatestClaims claims,
            Map<String, CurrentPod> asked) {
        this.current = current;
        this.latest = latest;
        this.claims = claims;
        this.asked = asked;
    }

    /**
     * Reads what these calls need.
     *
     * @param asked the pods that earlier attempts have read; gets the others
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
        return Optional.of(
                switch ((GuardCall.Placing) call.question()) {
                    case GuardCall.Bind bind -> bind(call, bind);
                    case GuardCall.Choose choose -> choose(call, choose);
                });
    }

    private Verdict bind(GuardCall call, GuardCall.Bind bind) throws IOException {
        @Nullable CurrentPod found = asked.get(bind.pod());
        if (found == null || !Guard.waitsForBinding(found.pod(), bind.uid())) {
            return new Verdict.NotAsked();
        }
        PodState pod = found.pod();
        if (!GuardCall.keys(Eviction.enforcing(latest.view(), pod)).equals(call.key())) {
            return new Verdict.Busy();
        }
        Optional<Reason> refusal =
                noRoom(ledger -> ledger.hasRoomFor(pod.name())).or(() -> refusal(pod, bind.node()));
        if (refusal.isPresent()) {
            return new Verdict.Refused(List.of(refusal.get()));
        }
        // A binding to another node may still come.
        if (entries(latest, pod)
                .anyMatch(entry ->
                        entry.uid().equals(pod.uid()) && !entry.node().equals(bind.node()))) {
            Optional<CurrentPod> touched = current.touch(found, bind.node());
            if (touched.isEmpty()) {
                return new Verdict.Busy();
            }
            found = touched.get();
            asked.put(pod.name(), found);
        }
        Ledger.Entry let =
                new Ledger.Entry(pod.uid(), bind.node(), latest.now().getEpochSecond(), 0);
        latest.ledgers().forEach(ledger -> ledger.put(pod.name(), let));
        latest.place(pod, bind.node());
        latest.addNews(pod.namespace(), pod.name());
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
        if (!GuardCall.keys(latest.view().placing(pod)).equals(call.key())
                || !isCurrent(choice, claim.get())) {
            return new Verdict.Busy();
        }
        Optional<Reason> waits =
                earlier(choice)
                        .or(() -> orphan(pod))
                        .or(() ->
                                noRoom(ledger ->
                                        ledger.stored().claims().containsKey(choice.claim())));
        if (waits.isPresent()) {
            return new Verdict.Refused(List.of(waits.get()));
        }
        return place(pod, claim.get().claim(), choice);
    }

    /**
     * The entry of a choice of an outdated object would look withdrawn, and may replace a live one.
     */
    private boolean isCurrent(VolumeChoice choice, CurrentClaim claim) throws IOException {
        return choice.target() instanceof VolumeChoice.OfVolume(String name)
                ? current.volume(name)
                        .filter(volume -> volume.version().equals(choice.version()))
                        .isPresent()
                : choice.version().equals(claim.version());
    }

    /** A volume that exists does not say which of its nodes was chosen: any of them will do. */
    private Verdict place(PodState pod, ClaimState claim, VolumeChoice choice) {
        // kube-scheduler nominates all who wait for a volume. Two in one zone would refuse each
        // other.
        for (PodState other : latest.groupsOf(pod)) {
            if (other.reservedNode().isPresent()) {
                latest.apply(new Change.PodPut(other.reservedOn(Optional.empty())));
            } else if (mayReturn(other)) {
                latest.apply(new Change.PodPut(other.with(fields -> fields.terminating = false)));
            }
        }
        ClusterView view = withAsked(pod);
        List<String> nodes = nodes(choice);
        Optional<String> allowed =
                nodes.stream().filter(node -> refusal(view, pod, node).isEmpty()).findFirst();
        if (allowed.isEmpty()) {
            Reason reason =
                    nodes.stream()
                            .findFirst()
                            .flatMap(node -> refusal(view, pod, node))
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

    /** Nobody knows whether an operator makes a pod again, and a wrong volume stays for ever. */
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
                                "no pod waits for claim " + choice.claim(),
                                "create the pod first")));
    }

    /** Of two choices for a claim either may arrive. So the first is cancelled before the next. */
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
                        "node %2$s was chosen for the volume of claim %1$s a moment ago"
                                .formatted(choice.claim(), entry.node())));
    }

    private Optional<Reason> orphan(PodState pod) {
        return claims.orphanBeside(pod)
                .map(claim ->
                        Reason.of(
                                ReasonCode.CHOICE_WAITS,
                                "claim "
                                        + claim
                                        + " got a node a moment ago, and its member does not exist"));
    }

    /**
     * Why the ledgers take no further entry.
     *
     * @param replaces whether the entry takes room that is counted already
     */
    private Optional<Reason> noRoom(Predicate<LedgerDraft> replaces) {
        return latest.ledgers().stream()
                .filter(ledger -> ledger.isFull() && !replaces.test(ledger))
                .findFirst()
                .map(ledger ->
                        Reason.of(
                                ReasonCode.POLICY_FULL,
                                "policy %s has %d members and %d claims, and its ledger has no room for more"
                                        .formatted(
                                                ledger.stored().policy(),
                                                ledger.members().size(),
                                                ledger.claims().size()),
                                "split the policy"));
    }

    /** What the ledgers say of the pod that is asked about does not count. */
    private ClusterView withAsked(PodState pod) {
        return latest.view().apply(new Change.PodPut(pod));
    }

    private Optional<Reason> refusal(PodState pod, String node) {
        return refusal(withAsked(pod), pod, node);
    }

    /**
     * Why a pod may not run on a node. kube-scheduler chose from the nodes that it can use, and
     * after {@code maxWait} the best of those is enough. If it may not have known where another
     * member is, the node must be as good as any that is available. It asks again, and by then it
     * knows.
     */
    private Optional<Reason> refusal(ClusterView view, PodState pod, String node) {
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
        decision.verdicts(new int[] {id}, verdict);
        boolean allowed =
                verdict[0] == PlacementDecision.ALLOWED
                        && (decision.refusal(id).isEmpty()
                                || latest.groupsOf(pod).stream().noneMatch(latest::isNews));
        return allowed ? Optional.empty() : Optional.of(decision.reasons(id).getFirst());
    }
}
