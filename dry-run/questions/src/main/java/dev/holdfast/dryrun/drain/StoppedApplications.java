package dev.holdfast.dryrun.drain;

import static java.util.Objects.requireNonNull;

import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.EvictionResult;
import dev.holdfast.eviction.Exemption;
import dev.holdfast.eviction.members.AcceptedPauses;
import dev.holdfast.eviction.members.Eviction;
import dev.holdfast.eviction.members.PodAction;
import dev.holdfast.eviction.members.Recreation;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.reason.Remedy;
import dev.holdfast.replica.HostData;
import dev.holdfast.replica.UsableNodes;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.whatif.PodOutcome;
import dev.holdfast.whatif.Simulation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Function;

/**
 * A drain may stop a database that needs all its members, such as a single pod, because that pod
 * starts elsewhere. This class checks that it does. For one thread.
 */
public final class StoppedApplications {
    private final Situation situation;
    private final ClusterView view;
    private final Function<List<String>, SortedMap<String, PodOutcome>> drains;
    private final Map<List<Object>, EvictionAnswer> known = new HashMap<>();

    /**
     * @param drains simulates the drain of some nodes
     */
    StoppedApplications(
            Situation situation,
            ClusterView view,
            Function<List<String>, SortedMap<String, PodOutcome>> drains) {
        this.situation = situation;
        this.view = view;
        this.drains = drains;
    }

    /**
     * Refuses if a member that its database needs would stay Pending while some nodes are drained,
     * and nobody accepts that.
     */
    public EvictionAnswer of(PodState member, List<String> nodes) {
        return known.computeIfAbsent(List.of(member.key(), nodes), _ -> judge(member, nodes));
    }

    private EvictionAnswer judge(PodState member, List<String> nodes) {
        // The rules for evictions have judged the pods that their disks tie to a node.
        if (!Recreation.of(view, member).needsNode()
                || member.node().filter(nodes::contains).isEmpty()
                || !member.ready()
                || UsableNodes.volumesFixNode(view, member)
                || HostData.isOnNode(view, member)
                || situation.mayBeDown(view, member)
                || Exemption.holdsFor(member, situation.now())
                || Eviction.of(view, member, PodAction.DRAIN, situation.now()).outages().isEmpty()
                || Simulation.surelyStarts(
                        view,
                        member,
                        nodes.stream().map(node -> requireNonNull(view.node(node))).toList(),
                        situation.now())) {
            return EvictionAnswer.ALLOWED;
        }
        PodOutcome outcome = requireNonNull(drains.apply(nodes).get(member.key()));
        if (outcome.host().isPresent() || outcome instanceof PodOutcome.NeedsNewNode) {
            return EvictionAnswer.ALLOWED;
        }
        boolean unknown = outcome instanceof PodOutcome.Unknown;
        boolean recreated = !(outcome instanceof PodOutcome.NotRecreated);
        Reason reason =
                Reason.of(
                        ReasonCode.STAYS_PENDING,
                        "%s %s stay %s (%s)"
                                .formatted(
                                        member.key(),
                                        unknown ? "may" : "would",
                                        recreated
                                                ? "Pending, and its workload would be down until the drain is over"
                                                : "down, and its workload with it",
                                        DrainOutcomes.cause(outcome)),
                        List.of(
                                new Remedy.InWords(
                                        recreated
                                                ? "add a node that %s can run on, or make room for it on one"
                                                        .formatted(member.key())
                                                : "first get its operator to work again"),
                                AcceptedPauses.remedy(view, member)));
        return new EvictionAnswer(
                unknown ? EvictionResult.UNKNOWN : EvictionResult.REFUSED,
                List.of(reason),
                List.of());
    }
}
