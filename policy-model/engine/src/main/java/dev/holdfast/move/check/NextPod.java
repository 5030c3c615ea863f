package dev.holdfast.move.check;

import dev.holdfast.fit.NodeFit;
import dev.holdfast.fit.Successor;
import dev.holdfast.move.check.MoveDecision.Cause;
import dev.holdfast.move.check.MoveDecision.Refused;
import dev.holdfast.placement.PlacementDecision;
import dev.holdfast.reason.PolicyRemedy;
import dev.holdfast.reason.ToDo;
import dev.holdfast.status.Wording;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.Schedulers;
import dev.holdfast.whatif.PodPlaces;
import dev.holdfast.whatif.PodPlaces.OfNode;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Where kube-scheduler may put the next pod of a member. */
final class NextPod {
    private final ClusterView view;
    private final PodState pod;
    private final PodPlaces places;
    private final boolean steered;
    private final List<OfNode> possible;

    NextPod(ClusterView view, NodeFit room, PodState pod, Instant now) {
        this.view = view;
        this.pod = pod;
        NodeFit left = room.in(view, pod.namespace());
        PodState waiting = Successor.of(view, pod);
        this.places = PodPlaces.of(view, left, waiting, now).byPolicies();
        this.steered =
                places.decision() instanceof PlacementDecision.ScoresAndRefusals
                        && Schedulers.usualIn(view).willAskAbout(pod);
        this.possible =
                places.nodes().stream()
                        .filter(one ->
                                (!steered || one.allowedByPolicy())
                                        && one.obstacle().isEmpty()
                                        && !left.skews(waiting, one.node()))
                        .sorted(places.byScore().reversed())
                        .toList();
    }

    /** The nodes, the best first. */
    List<String> nodes() {
        return possible.stream().map(one -> one.node().name()).toList();
    }

    /** Whether Kubernetes itself takes it nowhere, whatever a policy allows after its wait. */
    boolean fitsNowhere() {
        return places.nodes().stream().allMatch(one -> one.obstacle().isPresent());
    }

    /** Whether the policy allows each of the nodes. */
    boolean isWellPlaced() {
        return possible.stream().allMatch(OfNode::allowedByPolicy);
    }

    /** Why it would stay pending; empty if a node that its policy allows takes it. */
    Optional<Refused> withoutRoom() {
        if (possible.stream().anyMatch(OfNode::allowedByPolicy)) {
            return Optional.empty();
        }
        return Optional.of(
                Refused.of(
                        Cause.NO_ROOM,
                        "no better node has free capacity for " + pod.name(),
                        places.toDo(Set.copyOf(pod.node().stream().toList())).stream()
                                .toArray(ToDo[]::new)));
    }

    /** Why it may get a node that is no good; empty if it cannot. */
    Optional<Refused> unless(Predicate<OfNode> good) {
        List<String> bad =
                possible.stream().filter(good.negate()).map(one -> one.node().name()).toList();
        if (bad.isEmpty()) {
            return Optional.empty();
        }
        String why =
                pod.node().filter(bad::contains).isPresent()
                        ? "%s may return to %s".formatted(pod.name(), pod.node().get())
                        : "%s may get a node that is no better: %s"
                                .formatted(pod.name(), Wording.names(bad));
        if (steered) {
            return Optional.of(Refused.of(Cause.NO_BETTER_PLACE, why));
        }
        return Optional.of(
                places.decision() instanceof PlacementDecision.ScoresAndRefusals
                        ? Refused.of(
                                Cause.UNSTEERED,
                                "%s, since scheduler %s does not ask Holdfast"
                                        .formatted(why, pod.scheduler()))
                        : Refused.of(
                                Cause.UNSTEERED,
                                why + ", since no policy is enforced for it",
                                ToDo.of(
                                        PolicyRemedy.toEnforce(
                                                view.policiesOf(pod).stream()
                                                        .map(PolicyMembers::policy),
                                                "give it a policy with enforcement: Enforce"))));
    }
}
