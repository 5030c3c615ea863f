package dev.holdfast.placement.score;

import dev.holdfast.placement.member.MemberToPlace;
import dev.holdfast.placement.member.OtherMembers;
import dev.holdfast.placement.member.OwnGroup;
import dev.holdfast.placement.nodes.NodeTrait;
import dev.holdfast.placement.score.DistanceFromSiblings.Near;
import dev.holdfast.policy.Replication;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import dev.holdfast.view.Topology;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the first {@code factor} pods of a StatefulSet apart, because a scale-down removes the
 * highest ordinals and leaves those.
 *
 * <p>One of the first pods prefers the zone with the fewest others of them. A later pod that is
 * placed before them prefers the zone with the most, and so leaves the other zones to them.
 *
 * <p>With {@code podManagementPolicy: Parallel}, each of the first pods prefers a different zone
 * from the start.
 */
final class FirstOrdinals implements Criterion<FirstOrdinals.Apart> {
    /**
     * @param near the first pods around a node; negative for a later pod, which seeks them
     * @param ownZone whether the node is in the pod's {@link #ownZone}
     */
    record Apart(Near near, boolean ownZone) implements Comparable<Apart> {
        @Override
        public int compareTo(Apart other) {
            int byNear = near.compareTo(other.near);
            return byNear == 0 ? Boolean.compare(ownZone, other.ownZone) : byNear;
        }
    }

    @Override
    public Measure<Apart> measure(ScoredPod pod) {
        if (pod.member().isEmpty() || pod.pod().ordinal().isEmpty()) {
            return Measure.always(none());
        }
        MemberToPlace member = pod.member().get().facts();
        OwnGroup group = member.groups().getFirst();
        int members = membersOfFactor(group.context().role().replication());
        @Nullable StatefulSetState set = StatefulSetState.of(pod.view(), pod.pod()).orElse(null);
        if (set == null || set.replicas() <= members) {
            return Measure.always(none());
        }
        Predicate<PodState> isFirst =
                each ->
                        set.owns(each)
                                && each.ordinal().orElseThrow() < set.firstOrdinal() + members;
        List<OtherMembers.Placed> first =
                group.others().placed().stream()
                        .filter(other -> isFirst.test(other.pod()))
                        .toList();
        if (first.size() == members) {
            return Measure.always(none());
        }
        Map<Integer, Integer> firstByNode = new HashMap<>();
        for (OtherMembers.Placed other : first) {
            if (other.spot() instanceof OtherMembers.Spot.OnNode(int node)) {
                firstByNode.merge(node, 1, Integer::sum);
            }
        }
        int sign = isFirst.test(pod.pod()) ? 1 : -1;
        OptionalInt ownZone = sign > 0 ? ownZone(member, set, first) : OptionalInt.empty();
        return new Measure<>(
                List.of(member.nodeClass(), new NodeTrait.Holds(firstByNode)),
                node -> {
                    Near near =
                            DistanceFromSiblings.members(List.of(group), node, _ -> true, isFirst);
                    return new Apart(
                            new Near(sign * near.onNode(), sign * near.around()),
                            ownZone.isPresent()
                                    && ownZone.getAsInt()
                                            == group.context().topology().value(0, node));
                });
    }

    /**
     * Gives each of the first pods of a {@code Parallel} StatefulSet one of the free zones. Such
     * pods are scored before Holdfast sees each other's bindings, and could otherwise all take the
     * emptiest zone. The result stays the same when another pod is seen in its own zone.
     */
    private static OptionalInt ownZone(
            MemberToPlace member, StatefulSetState set, List<OtherMembers.Placed> first) {
        OwnGroup group = member.groups().getFirst();
        Topology topology = group.context().topology();
        if (!set.parallel() || topology.labelled() == 0) {
            return OptionalInt.empty();
        }
        List<Integer> zones =
                Arrays.stream(member.nodes().cellsOf(member.pod()))
                        .filter(cell -> cell >= 0)
                        .mapToObj(cell -> topology.valueOfCell(0, cell))
                        .distinct()
                        .sorted(Comparator.comparing(zone -> topology.name(0, zone)))
                        .collect(Collectors.toCollection(ArrayList::new));
        // Otherwise the first pod of each StatefulSet, often the primary, would be in one zone.
        Collections.rotate(zones, (set.namespace() + "/" + set.name()).hashCode());
        int ordinal = member.pod().ordinal().orElseThrow();
        int turn = ordinal - set.firstOrdinal();
        for (OtherMembers.Placed other : first) {
            zones.remove(Integer.valueOf(group.siteOf(0, other.spot())));
            if (other.pod().ordinal().orElseThrow() < ordinal) {
                turn--;
            }
        }
        return zones.size() < 2
                ? OptionalInt.empty()
                : OptionalInt.of(zones.get(Math.floorMod(turn, zones.size())));
    }

    private static int membersOfFactor(Replication replication) {
        return Math.ceilDiv(
                replication.factor() - replication.external(), replication.unitsPerMember());
    }

    @Override
    public Optional<Preference> reason(Apart value, Apart other) {
        return value.compareTo(other) > 0
                ? Optional.of(Preference.FIRST_ORDINALS)
                : Optional.empty();
    }

    @Override
    public Apart none() {
        return new Apart(new Near(0, 0), false);
    }
}
