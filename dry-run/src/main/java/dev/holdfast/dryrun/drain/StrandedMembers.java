package dev.holdfast.dryrun.drain;

import static java.util.Objects.requireNonNull;

import dev.holdfast.fit.NodeFit;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.whatif.PodPlaces;
import dev.holdfast.whatif.WhatIf;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The members that a drain leaves without a node. They are placed as {@code plan --drain} places
 * them: with {@link PodPlaces}, one after the other, and after the node's other pods.
 */
final class StrandedMembers {
    private StrandedMembers() {}

    /** Their keys, {@code namespace/name}, sorted. It looks at all pods and nodes of the view. */
    static List<String> of(ClusterView view, List<String> nodes, Instant now) {
        List<NodeState> drained =
                nodes.stream().map(node -> requireNonNull(view.node(node), node)).toList();
        Map<Boolean, List<PodState>> byMembership =
                WhatIf.leaving(view, drained).stream()
                        .collect(Collectors.partitioningBy(pod -> !view.policiesOf(pod).isEmpty()));
        ClusterView after = WhatIf.drained(view, drained);
        NodeFit room = new NodeFit(after);
        room.settle(byMembership.getOrDefault(false, List.of()), after.nodes());
        List<String> stranded = new ArrayList<>();
        for (PodState member : byMembership.getOrDefault(true, List.of())) {
            PodState waiting = WhatIf.waiting(member);
            Optional<NodeState> next = PodPlaces.of(after, room, waiting, now).likely();
            if (next.isPresent()) {
                room.take(waiting, next.get());
                after = after.apply(new Change.PodPut(waiting.runningOn(next.get().name())));
            } else {
                stranded.add(member.key());
            }
        }
        return stranded;
    }
}
