package dev.holdfast.placement.score;

import dev.holdfast.placement.nodes.NodeSites;
import dev.holdfast.placement.nodes.NodeTrait;
import dev.holdfast.placement.siblings.CurrentCopies;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntPredicate;

/** Prefers the racks where more of the pod's volumes have a current copy, and then such zones. */
final class CopiesNearby implements Criterion<CopiesNearby.Shares> {
    /** The share of the pod's volumes with a current copy in a node's rack, and in its zone. */
    record Shares(double inRack, double inZone) implements Comparable<Shares> {
        @Override
        public int compareTo(Shares other) {
            int byRack = Double.compare(inRack, other.inRack);
            return byRack == 0 ? Double.compare(inZone, other.inZone) : byRack;
        }
    }

    @Override
    public Measure<Shares> measure(ScoredPod pod) {
        CurrentCopies copies = pod.copies();
        NodeSites sites = pod.sites();
        return new Measure<>(
                List.of(
                        pod.nodeSite(),
                        NodeTrait.eachOf(copies.volumes().stream().flatMap(List::stream).toList())),
                node -> {
                    IntPredicate inRack = copy -> copy == node || sites.shareRack(node, copy);
                    return new Shares(
                            copies.share(inRack),
                            copies.share(inRack.or(copy -> sites.shareZone(node, copy))));
                });
    }

    @Override
    public Optional<Preference> reason(Shares value, Shares other) {
        if (value.inRack > other.inRack) {
            return Optional.of(Preference.DATA_IN_RACK);
        }
        return value.inZone > other.inZone
                ? Optional.of(Preference.DATA_IN_ZONE)
                : Optional.empty();
    }

    @Override
    public Shares none() {
        return new Shares(0, 0);
    }

    @Override
    public OptionalInt lead(ScoredPod pod) {
        return Points.leadOfCopies(pod);
    }
}
