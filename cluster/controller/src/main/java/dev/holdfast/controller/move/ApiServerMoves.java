package dev.holdfast.controller.move;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.cluster.document.Field;
import dev.holdfast.cluster.live.Kinds;
import dev.holdfast.cluster.object.PodReader;
import dev.holdfast.kube.ApiErrors;
import dev.holdfast.kube.Evictions;
import dev.holdfast.kube.ObjectTree;
import dev.holdfast.kube.PodRef;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.PodState;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceList;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatus;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.FilterWatchListDeletable;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The {@link MoveApi} of a real API server. The caller closes the client. */
record ApiServerMoves(KubernetesClient client) implements MoveApi {
    /**
     * The Lease of {@code holdfast drain} is renewed by a workstation, whose clock may differ by
     * this much.
     */
    private static final Duration SKEW = Duration.ofMinutes(1);

    /** The API server answers this from its cache, which has an index of pods by node. */
    @Override
    public List<PodState> podsOn(String node) {
        return pods(all -> all.withField("spec.nodeName", node));
    }

    @Override
    public List<PodState> podsWith(Map<String, String> labels) {
        return pods(all -> all.withLabels(labels));
    }

    private List<PodState> pods(
            UnaryOperator<
                            FilterWatchListDeletable<
                                    GenericKubernetesResource,
                                    GenericKubernetesResourceList,
                                    Resource<GenericKubernetesResource>>>
                    filter) {
        return filter
                .apply(client.genericKubernetesResources(Kinds.POD.context()).inAnyNamespace())
                .list(new ListOptionsBuilder().withResourceVersion("0").build())
                .getItems()
                .stream()
                .map(pod -> PodReader.read(Field.root(ObjectTree.of(Kinds.POD, pod))))
                .toList();
    }

    /** Revisions do not tell: with OnDelete, currentRevision stays behind for ever. */
    @Override
    public boolean rollsOut(String namespace, String name) {
        @Nullable StatefulSet set =
                client.apps().statefulSets().inNamespace(namespace).withName(name).get();
        if (set == null) {
            return false;
        }
        @Nullable StatefulSetStatus status = set.getStatus();
        int wanted = requireNonNullElse(set.getSpec().getReplicas(), 1);
        return status == null
                || set.isMarkedForDeletion()
                || requireNonNullElse(status.getObservedGeneration(), 0L)
                        < requireNonNullElse(set.getMetadata().getGeneration(), 0L)
                || requireNonNullElse(status.getReplicas(), 0) != wanted
                || requireNonNullElse(status.getUpdatedReplicas(), 0) != wanted;
    }

    @Override
    public boolean drains(Instant now) {
        @Nullable Lease lease =
                client.leases()
                        .inNamespace(WellKnown.DRAIN_LEASE_NAMESPACE)
                        .withName(WellKnown.DRAIN_LEASE)
                        .get();
        @Nullable LeaseSpec held = lease == null ? null : lease.getSpec();
        return held != null
                && !requireNonNullElse(held.getHolderIdentity(), "").isEmpty()
                && held.getRenewTime() != null
                && held.getRenewTime()
                        .toInstant()
                        .plusSeconds(requireNonNullElse(held.getLeaseDurationSeconds(), 0))
                        .plus(SKEW)
                        .isAfter(now);
    }

    @Override
    public Optional<String> evict(PodState pod, boolean dryRun) {
        PodRef ref = PodRef.of(pod);
        Evictions.Outcome outcome;
        try {
            outcome = dryRun ? Evictions.dryRun(client, ref) : Evictions.evict(client, ref);
        } catch (KubernetesClientException e) {
            return Optional.of(
                    Optional.of(ApiErrors.message(e))
                            .filter(Evictions::isDenial)
                            .orElseThrow(() -> e));
        }
        return switch (outcome) {
            case Evictions.Outcome.Evicted _ -> Optional.empty();
            case Evictions.Outcome.Gone _ -> Optional.of("it is gone");
            case Evictions.Outcome.Refused(String why) -> Optional.of(why);
        };
    }
}
