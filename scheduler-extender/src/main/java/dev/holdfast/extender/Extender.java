package dev.holdfast.extender;

import static java.util.Objects.requireNonNull;

import dev.holdfast.eviction.Eviction;
import dev.holdfast.placement.PlacementDecision;
import dev.holdfast.policy.document.Printable;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.replica.PodLocality;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyWait;
import dev.holdfast.view.ViewState;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.BitSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The verbs of a kube-scheduler extender, from body to answer. May be called from any thread and
 * any number of times. What a body does wrong is answered with 400, never thrown.
 */
public final class Extender {
    private final Supplier<ViewState> views;
    private final PlacementRules rules;
    private final Preemption preemption;
    private final FailurePolicy failurePolicy;
    private final InstantSource clock;
    private final ClosedNodes closedNodes;
    private final Optional<ViewLag> lag;
    private final RecentChoices choices = new RecentChoices();
    private final PodMemory pods = new PodMemory();
    private volatile NodeTable table = NodeTable.of(ClusterView.EMPTY);

    /**
     * @param views the cluster as far as it is known at the time of a call
     * @param clock tells how long a pod has waited, and how long a node has been NotReady
     */
    public Extender(Supplier<ViewState> views, InstantSource clock, FailurePolicy failurePolicy) {
        this(views, clock, failurePolicy, ClosedNodes.NONE, Optional.empty());
    }

    /**
     * The same beside other schedulers.
     *
     * @param lag present for a watched cluster
     */
    public Extender(
            Supplier<ViewState> views,
            InstantSource clock,
            FailurePolicy failurePolicy,
            ClosedNodes closedNodes,
            Optional<ViewLag> lag) {
        this(
                views,
                (view, pod, effort) -> effort.decide(view, pod, clock.instant()),
                (view, victims) -> Eviction.mayPreempt(view, victims, clock.instant()),
                failurePolicy,
                clock,
                closedNodes,
                lag);
    }

    /** With other rules than the engine's, for tests of the protocol. */
    Extender(
            Supplier<ViewState> views,
            PlacementRules rules,
            VictimCheck victims,
            FailurePolicy failurePolicy) {
        this(
                views,
                rules,
                victims,
                failurePolicy,
                InstantSource.system(),
                ClosedNodes.NONE,
                Optional.empty());
    }

    private Extender(
            Supplier<ViewState> views,
            PlacementRules rules,
            VictimCheck victims,
            FailurePolicy failurePolicy,
            InstantSource clock,
            ClosedNodes closedNodes,
            Optional<ViewLag> lag) {
        this.clock = clock;
        this.lag = lag;
        this.closedNodes = closedNodes;
        this.views = views;
        this.rules = rules;
        this.preemption = new Preemption(victims, failurePolicy);
        this.failurePolicy = failurePolicy;
    }

    /** ExtenderArgs to ExtenderFilterResult: which of the nodes the pod may run on. */
    public ExtenderAnswer filter(byte[] body) {
        return filter(body, WorkLimit.FULL).orElseThrow();
    }

    /** The same; empty if the decision takes more than this effort. */
    public Optional<ExtenderAnswer> filter(byte[] body, WorkLimit effort) {
        ViewState state = views.get();
        NodeTable names = tableOf(state);
        ExtenderArgs args;
        try {
            args = ArgsReader.read(body, names, pods);
        } catch (BadRequest e) {
            return Optional.of(ExtenderAnswer.badRequest("filter", e));
        }
        if (isBehind(state, args.pod())) {
            return afterWait(args.pod(), effort, () -> filter(body, effort));
        }
        Optional<ExtenderAnswer> answer =
                switch (state) {
                    case ViewState.Ready(ClusterView view) when isHeld(args.pod()) ->
                            Optional.of(hold(names, args, view));
                    case ViewState.Ready(ClusterView view) ->
                            rules.decide(view, args.pod(), effort)
                                    .map(decision ->
                                            filter(
                                                    names,
                                                    args,
                                                    view,
                                                    decision,
                                                    closed(view, args, body)));
                    case ViewState.Incomplete(String reason) ->
                            Optional.of(notReady(text(ReasonCode.VIEW_INCOMPLETE, reason), args));
                    case ViewState.Stale stale -> Optional.of(filterOnStaleView(args, stale));
                };
        return answer.map(args::filtered);
    }

    private boolean isBehind(ViewState state, PodState pod) {
        return state instanceof ViewState.Ready && lag.filter(its -> its.isBehind(pod)).isPresent();
    }

    private Optional<ExtenderAnswer> afterWait(
            PodState pod, WorkLimit effort, Supplier<Optional<ExtenderAnswer>> again) {
        if (effort == WorkLimit.QUICK) {
            return Optional.empty();
        }
        lag.orElseThrow().await(pod);
        return again.get();
    }

    private boolean isHeld(PodState pod) {
        return PolicyWait.heldUntil(pod, clock.instant()).isPresent();
    }

    /**
     * The leader wakes a refused pod only if it watches the namespace. After an error,
     * kube-scheduler tries again by itself.
     */
    private static ExtenderAnswer hold(NodeTable names, ExtenderArgs args, ClusterView view) {
        return view.protection(args.pod().namespace()).isPresent()
                ? FilterAnswer.none(names, args, ReasonCode.AWAITS_POLICY)
                : notReady(ReasonCode.AWAITS_POLICY.text(), args);
    }

    private ExtenderAnswer filterOnStaleView(ExtenderArgs args, ViewState.Stale stale) {
        boolean free = !isHeld(args.pod()) && mayRunAnywhere(args.pod(), stale.policies());
        return failurePolicy == FailurePolicy.Ignore || free
                ? FilterAnswer.all(ExtenderOutcome.UNCHECKED, args)
                : notReady(text(ReasonCode.VIEW_STALE, stale.reason()), args);
    }

    /**
     * What filter says to a body above the limit. kube-scheduler shows the texts of answers with
     * status 200 only, and whole nodes are the reason why a body is that long.
     */
    public static ExtenderAnswer filterTooLong() {
        return FilterAnswer.error(
                        ExtenderOutcome.MISCONFIGURED, ReasonCode.CALL_TOO_LONG.text(), "", 0)
                .because("too_large");
    }

    /** The ids of the offered nodes that are closed to the pod. */
    private BitSet closed(ClusterView view, ExtenderArgs args, byte[] body) {
        BitSet ids = new BitSet();
        for (String node : closedNodes.of(view, body, Set.of())) {
            int id = view.nodeId(node);
            if (id >= 0 && args.nodes().has(id)) {
                ids.set(id);
            }
        }
        return ids;
    }

    private ExtenderAnswer filter(
            NodeTable names,
            ExtenderArgs args,
            ClusterView view,
            PlacementDecision decision,
            BitSet closed) {
        if (isPending(decision, view, args.pod())) {
            return failurePolicy == FailurePolicy.Ignore
                    ? FilterAnswer.all(ExtenderOutcome.UNCHECKED, args)
                    : notReady(ReasonCode.POLICY_PENDING.text(), args);
        }
        ExtenderAnswer answer =
                decision.enforced() || !closed.isEmpty()
                        ? FilterAnswer.judged(names, args, decision, closed, failurePolicy)
                        : FilterAnswer.all(
                                decision.applies() ? ExtenderOutcome.OK : ExtenderOutcome.NO_POLICY,
                                args);
        return answer.with(sampling(args, decision, view), decision.refusedVolume());
    }

    /** Policies that warn refuse nothing, whatever else is not known. */
    private boolean mayRunAnywhere(PodState pod, Optional<ClusterView> policies) {
        return policies.map(view ->
                        !view.mayRefuse(pod)
                                && !PodLocality.isRequired(view, pod)
                                && !PolicyWait.lacksPolicy(view, pod, clock.instant()))
                .orElse(false);
    }

    /** Whether no policy applies to the pod only because one cannot be applied yet. */
    private boolean isPending(PlacementDecision decision, ClusterView view, PodState pod) {
        return !decision.applies()
                && (view.awaitsPolicy(pod) || PolicyWait.lacksPolicy(view, pod, clock.instant()));
    }

    /** A nominated node is asked about alone, which says nothing about what is offered. */
    private static Optional<Sampling> sampling(
            ExtenderArgs args, PlacementDecision decision, ClusterView view) {
        int[] dataNodes = decision.dataNodes();
        boolean nominated = args.pod().reservedNode().isPresent() && args.nodes().count() == 1;
        if (dataNodes.length == 0 || nominated) {
            return Optional.empty();
        }
        int found = 0;
        for (int id : dataNodes) {
            found += args.nodes().has(id) ? 1 : 0;
        }
        return Optional.of(
                new Sampling(
                        args.pod(),
                        dataNodes.length,
                        found,
                        args.nodes().count(),
                        view.nodeCount()));
    }

    private static String text(ReasonCode code, String cause) {
        return code.text() + ": " + Printable.escape(cause);
    }

    private static ExtenderAnswer notReady(String text, ExtenderArgs args) {
        return FilterAnswer.error(
                ExtenderOutcome.NOT_READY, text, args.pod().key(), args.nodes().count());
    }

    /**
     * ExtenderArgs to HostPriorityList: 0 to 10 for each node, higher is better. Nodes without an
     * entry count as 0, so there is none where nothing is known.
     */
    public ExtenderAnswer prioritize(byte[] body) {
        return prioritize(body, WorkLimit.FULL).orElseThrow();
    }

    /** The same; empty if the decision takes more than this effort. */
    public Optional<ExtenderAnswer> prioritize(byte[] body, WorkLimit effort) {
        ViewState state = views.get();
        NodeTable names = tableOf(state);
        ExtenderArgs args;
        try {
            args = ArgsReader.read(body, names, pods);
        } catch (BadRequest e) {
            return Optional.of(ExtenderAnswer.badRequest("prioritize", e));
        }
        if (isBehind(state, args.pod())) {
            return afterWait(args.pod(), effort, () -> prioritize(body, effort));
        }
        return state instanceof ViewState.Ready(ClusterView view)
                ? rules.decide(
                                choices.applied(view, args.pod(), clock.instant()),
                                args.pod(),
                                effort)
                        .map(decision -> args.scored(prioritize(names, args, view, decision)))
                : Optional.of(PrioritizeAnswer.none(ExtenderOutcome.NOT_READY, args));
    }

    private ExtenderAnswer prioritize(
            NodeTable names, ExtenderArgs args, ClusterView view, PlacementDecision decision) {
        return isPending(decision, view, args.pod())
                ? PrioritizeAnswer.none(ExtenderOutcome.NOT_READY, args)
                : PrioritizeAnswer.of(
                        names,
                        args,
                        decision,
                        best -> {
                            if (lag.isPresent()
                                    && decision.locality()
                                            .filter(its -> its.abstention().isEmpty())
                                            .isPresent()) {
                                choices.add(
                                        args.pod(),
                                        requireNonNull(view.node(best)).name(),
                                        clock.instant());
                            }
                        });
    }

    /**
     * ExtenderPreemptionArgs to ExtenderPreemptionResult: the nodes where the victims may die for
     * the pod. A node that filter would refuse is dropped, or victims would die for nothing.
     */
    public ExtenderAnswer preempt(byte[] body) {
        PreemptionArgs args;
        try {
            args = PreemptionArgsReader.read(body);
        } catch (BadRequest e) {
            return ExtenderAnswer.badRequest("preempt", e);
        }
        return switch (views.get()) {
            case ViewState.Ready _ when isHeld(args.pod()) ->
                    Preemption.none(args, ReasonCode.AWAITS_POLICY);
            case ViewState.Ready(ClusterView view) ->
                    preempt(args, view, closedNodes.of(view, body, args.victims()));
            case ViewState.Incomplete(String reason) ->
                    unavailable(text(ReasonCode.VIEW_INCOMPLETE, reason), args);
            case ViewState.Stale(String reason, var _) ->
                    unavailable(text(ReasonCode.VIEW_STALE, reason), args);
        };
    }

    private ExtenderAnswer preempt(PreemptionArgs args, ClusterView view, Set<String> closed) {
        PlacementDecision decision = rules.decide(view, args.pod(), WorkLimit.FULL).orElseThrow();
        return isPending(decision, view, args.pod())
                ? unavailable(ReasonCode.POLICY_PENDING.text(), args)
                : preemption.answer(args, view, decision, closed);
    }

    /**
     * The result has no field for an error. No pod is preempted on a guess, whatever the
     * failurePolicy.
     */
    private static ExtenderAnswer unavailable(String text, PreemptionArgs args) {
        return new ExtenderAnswer(
                503,
                (text + "\n").getBytes(StandardCharsets.UTF_8),
                ExtenderOutcome.NOT_READY,
                "",
                args.pod().key(),
                args.candidates().size(),
                Map.of());
    }

    private NodeTable tableOf(ViewState state) {
        NodeTable current = table;
        if (!(state instanceof ViewState.Ready(ClusterView view))) {
            return current;
        }
        NodeTable moved = current.moveTo(view);
        if (moved != current) {
            table = moved;
        }
        return moved;
    }
}
