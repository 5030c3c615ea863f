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
import dev.holdfast.fit.NodeFit;
import dev.holdfast.fit.Successor;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.reason.Remedy;
import dev.holdfast.replica.HostData;
import dev.holdfast.replica.UsableNodes;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.PodState;
import dev.holdfast.whatif.PodOutcome;
import dev.holdfast.whatif.Simulation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * A drain may stop a database that needs all its members, such as a single pod, because that pod
 * starts elsewhere. This class checks that it does. For one thread.
 */
public final class StoppedApplications {
    private final Situation situation;
    private final ClusterView view;
    private final Simulation.Surroundings surroundings;
    private final NodeFit room;
    private final Map<List<Object>, EvictionAnswer> known = new HashMap<>();

    StoppedApplications(
            Situation situation, ClusterView view, Simulation.Surroundings surroundings) {
        this.situation = situation;
        this.view = view;
        this.surroundings = surroundings;
        this.room = new NodeFit(view);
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
                || fitsElsewhere(member, nodes)
                || Eviction.of(view, member, PodAction.DRAIN, situation.now())
                        .outages()
                        .isEmpty()) {
            return EvictionAnswer.ALLOWED;
        }
        PodOutcome outcome =
                Simulation.ofDrain(
                                view,
                                nodes.stream()
                                        .map(node -> requireNonNull(view.node(node)))
                                        .toList(),
                                surroundings,
                                situation.now())
                        .get(member.key());
        if (!(outcome instanceof PodOutcome.Pending)) {
            return EvictionAnswer.ALLOWED;
        }
        Reason reason =
                Reason.of(
                        ReasonCode.STAYS_PENDING,
                        "%s would stay Pending, and its workload would be down until the drain is over (%s)"
                                .formatted(member.key(), DrainOutcomes.cause(outcome)),
                        List.of(
                                new Remedy.InWords(
                                        "add a node that %s can run on, or make room for it on one"
                                                .formatted(member.key())),
                                AcceptedPauses.remedy(view, member)));
        return new EvictionAnswer(EvictionResult.REFUSED, List.of(reason), List.of());
    }

    /** Spares nearly all pods the simulation, which looks at every node. */
    private boolean fitsElsewhere(PodState member, List<String> nodes) {
        PodState next = Successor.of(view, member);
        NodeAffinity ofVolume =
                UsableNodes.volumeAffinities(view, next).stream()
                        .findFirst()
                        .orElse(NodeAffinity.ANYWHERE);
        return IntStream.of(view.matching(ofVolume))
                .mapToObj(id -> requireNonNull(view.node(id)))
                .anyMatch(node -> !nodes.contains(node.name()) && room.takes(next, node));
    }
}
