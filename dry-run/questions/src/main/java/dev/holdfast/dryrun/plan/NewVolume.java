package dev.holdfast.dryrun.plan;

import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Copies;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StorageClassState;
import dev.holdfast.view.VolumeLayout;
import dev.holdfast.view.VolumeState;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An unbound claim and its first pod. Only a replicated volume has hosts.
 *
 * @param unknown why its copies may be anywhere else
 */
record NewVolume(
        PodState pod,
        ClaimState claim,
        StorageClassState storageClass,
        NewClaimVolumes.Kind kind,
        Optional<String> unknown,
        Optional<NewVolumeChecks> checks) {
    Optional<CopyHosts> hosts() {
        return checks.filter(_ -> unknown.isEmpty()).map(NewVolumeChecks::hosts);
    }

    boolean needsPodNear() {
        return hosts().filter(its -> its.layout().has(VolumeLayout.Trait.ONLY_BESIDE_COPY))
                .isPresent();
    }

    Optional<NodeState> home(ClusterView view) {
        return Optional.ofNullable(view.pod(pod.namespace(), pod.name()))
                .flatMap(PodState::node)
                .map(view::node);
    }

    /**
     * Binds the claim to the volume that its class would provision for the pod's node.
     *
     * @param zones orders the zones for the second copy of a regional disk, the first choice first
     * @param order returns the candidate nodes for the copies, the first choice first
     */
    ClusterView boundIn(
            ClusterView view,
            StepLimit stepLimit,
            boolean atBest,
            Comparator<String> zones,
            BiFunction<CopyHosts, NodeState, List<NodeState>> order) {
        @Nullable NodeState home = home(view).orElse(null);
        if (home == null) {
            return view;
        }
        if (unknown.isPresent()) {
            return NewClaimVolumes.withUnknownCopies(view, claim, storageClass, unknown.get());
        }
        if (hosts().isPresent()) {
            CopyHosts hosts = hosts().get();
            stepLimit.spend(20 + hosts.possible().size() / 4);
            Copies.Listed copies = hosts.choose(order.apply(hosts, home), home, atBest);
            NodeAffinity affinity = hosts.affinity(view, copies, storageClass);
            Copies expected =
                    copies.withData().count() < hosts.needed()
                            ? new Copies.Unknown("too few nodes take a copy")
                            : copies;
            return NewClaimVolumes.bound(
                    view, claim, VolumeState.planned(claim, storageClass, affinity, expected));
        }
        if (atBest && kind == NewClaimVolumes.Kind.UNKNOWN) {
            // At worst the claim stays unbound, which counts as a volume on the pod's node.
            return NewClaimVolumes.bound(
                    view,
                    claim,
                    VolumeState.planned(
                            claim,
                            storageClass,
                            storageClass.affinity(),
                            new Copies.Elsewhere("driver " + storageClass.provisioner())));
        }
        @Nullable String own = home.labels().get(NewClaimVolumes.labelOf(storageClass, kind));
        if (own == null) {
            return view;
        }
        return switch (kind) {
            case ZONAL, DATA_CENTRE ->
                    NewClaimVolumes.inPlaces(view, claim, storageClass, kind, List.of(own));
            case TWO_ZONES -> {
                stepLimit.spend(view.nodeCount());
                Stream<String> other =
                        NewClaimVolumes.placesOf(view, storageClass, kind).stream()
                                .filter(zone -> !zone.equals(own))
                                .min(zones)
                                .stream();
                yield NewClaimVolumes.inPlaces(
                        view,
                        claim,
                        storageClass,
                        kind,
                        Stream.concat(Stream.of(own), other).toList());
            }
            case WITH_POD, ALL_ZONES, UNKNOWN, REPLICATED, NETWORK -> view;
        };
    }
}
