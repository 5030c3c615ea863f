package dev.holdfast.kube;

import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.Preconditions;
import io.fabric8.kubernetes.api.model.StatusCause;
import io.fabric8.kubernetes.api.model.policy.v1.Eviction;
import io.fabric8.kubernetes.api.model.policy.v1.EvictionBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The Eviction API. Each call is one attempt: a later one needs a new answer of the engine. */
public final class Evictions {
    /** The API server waits for up to 30 s for a webhook. */
    private static final Duration TIMEOUT = Duration.ofSeconds(40);

    private static final int TOO_MANY_REQUESTS = 429;
    private static final Pattern DENIAL =
            Pattern.compile("^admission webhook \"[^\"]*(?<!holdfast\\.dev)\" denied the request");

    private Evictions() {}

    /** How an attempt ended. */
    public sealed interface Outcome {
        /** The pod is being deleted. In a dry run: it would be. */
        record Evicted() implements Outcome {}

        /** The pod was gone already. */
        record Gone() implements Outcome {}

        /** The guard or a budget says no for now. */
        record Refused(String why) implements Outcome {}

        /** Empty if the pod is gone, or on its way. */
        default Optional<String> refusal() {
            return this instanceof Refused(String why) ? Optional.of(why) : Optional.empty();
        }
    }

    /**
     * Evicts a pod.
     *
     * @throws KubernetesClientException for any other answer. After a {@linkplain
     *     ApiFailure#TEMPORARY temporary} failure the pod may be evicted all the same
     */
    public static Outcome evict(KubernetesClient client, PodRef pod) {
        return send(client, pod, false);
    }

    /** The same, but it only asks. */
    public static Outcome dryRun(KubernetesClient client, PodRef pod) {
        return send(client, pod, true);
    }

    /**
     * Whether the API server's message is the denial of another webhook than Holdfast's. Strimzi's
     * Drain Cleaner denies an eviction, and has its operator restart the pod instead. A webhook
     * chooses its status code, so only the message's prefix tells.
     */
    public static boolean isDenial(String message) {
        return DENIAL.matcher(message).find();
    }

    private static Outcome send(KubernetesClient client, PodRef pod, boolean dryRun) {
        KubernetesClient once =
                client.newClient(
                                new RequestConfigBuilder(
                                                client.getConfiguration().getRequestConfig())
                                        .withRequestRetryBackoffLimit(0)
                                        .withRequestTimeout((int) TIMEOUT.toMillis())
                                        .build())
                        .adapt(KubernetesClient.class);
        try {
            // Webhooks learn of a dry run only from the query, and not from the body.
            String path = pod.path() + "/eviction" + (dryRun ? "?dryRun=All" : "");
            // The client's own method drops the reason of a refusal.
            return once.raw(path, "POST", eviction(pod, dryRun)) == null
                    ? new Outcome.Gone()
                    : new Outcome.Evicted();
        } catch (KubernetesClientException e) {
            return switch (ApiFailure.of(e)) {
                case GONE -> new Outcome.Gone();
                // A budget that changes all the time gives a conflict too.
                case CONFLICT -> pod.isGone(once) ? new Outcome.Gone() : refused(e);
                case TEMPORARY, UNAUTHORIZED, FORBIDDEN, DENIED -> {
                    if (e.getCode() == TOO_MANY_REQUESTS
                            || causes(e)
                                    .anyMatch(cause ->
                                            "NamespaceTerminating".equals(cause.getReason()))) {
                        yield refused(e);
                    }
                    throw e;
                }
            };
        }
    }

    /** The causes name the budget. */
    private static Outcome refused(KubernetesClientException failure) {
        return new Outcome.Refused(
                Stream.concat(
                                Stream.of(ApiErrors.message(failure)),
                                causes(failure).map(StatusCause::getMessage))
                        .filter(Objects::nonNull)
                        .distinct()
                        .collect(Collectors.joining(" ")));
    }

    private static Stream<StatusCause> causes(KubernetesClientException failure) {
        return failure.getStatus() == null || failure.getStatus().getDetails() == null
                ? Stream.empty()
                : failure.getStatus().getDetails().getCauses().stream();
    }

    private static Eviction eviction(PodRef pod, boolean dryRun) {
        return new EvictionBuilder()
                .withNewMetadata()
                .withNamespace(pod.namespace())
                .withName(pod.name())
                .endMetadata()
                .withDeleteOptions(
                        new DeleteOptionsBuilder()
                                .withPreconditions(new Preconditions(null, pod.uid()))
                                .withDryRun(dryRun ? List.of("All") : List.of())
                                .build())
                .build();
    }
}
