package dev.holdfast.operations.restart;

import dev.holdfast.cluster.document.Field;
import dev.holdfast.cluster.live.Kinds;
import dev.holdfast.kube.ApiErrors;
import dev.holdfast.kube.ApiResource;
import dev.holdfast.kube.ListRequest;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.policy.document.Printable;
import dev.holdfast.view.PodState;
import io.fabric8.kubernetes.api.model.MicroTime;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.ObjectReferenceBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.events.v1.EventBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The {@link RestartedPods} of a real cluster. The caller closes the client. */
record ApiRestartedPods(KubernetesClient client) implements RestartedPods {
    private static final ApiResource DEPLOYMENT =
            new ApiResource("apps", "v1", "deployments", "Deployment", true);

    private static final DateTimeFormatter MICRO_TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSS'Z'", Locale.ROOT)
                    .withZone(ZoneOffset.UTC);

    @Override
    public Optional<String> announce(PodState evicted) {
        try {
            client.resource(
                            new EventBuilder()
                                    .withNewMetadata()
                                    .withGenerateName("holdfast-move-")
                                    .withNamespace(evicted.namespace())
                                    .endMetadata()
                                    .withEventTime(new MicroTime(MICRO_TIME.format(Instant.now())))
                                    .withType("Normal")
                                    .withReason("MovedToCopies")
                                    .withAction("Evict")
                                    .withNote(note(evicted))
                                    .withReportingController("holdfast.dev/holdfast")
                                    .withReportingInstance("holdfast-move")
                                    .withRegarding(workload(evicted))
                                    .build())
                    .create();
            return Optional.empty();
        } catch (KubernetesClientException e) {
            return Optional.of(ApiErrors.of(e));
        }
    }

    private static String note(PodState pod) {
        return "Holdfast evicted pod %s from node %s, to restart it on a node with a copy of its volumes. To opt out, annotate %s with %s=false"
                .formatted(
                        pod.name(),
                        pod.node().orElseThrow(),
                        pod.isOwnedBy("StatefulSet") || pod.deployment().isPresent()
                                ? pod.workload()
                                : "the workload's pods",
                        WellKnown.MOVE_TO_COPIES);
    }

    /**
     * Finds the pod's workload with its uid, without which {@code kubectl describe} does not show
     * an Event. If the workload is not found, the Event is about the pod.
     */
    private ObjectReference workload(PodState pod) {
        String namespace = pod.namespace();
        Optional<Field> workload =
                pod.isOwnedBy("StatefulSet")
                        ? read(Kinds.STATEFUL_SET, namespace, pod.owner().orElseThrow().name())
                        : pod.deployment().flatMap(name -> read(DEPLOYMENT, namespace, name));
        return workload.map(found ->
                        reference(
                                found.at("apiVersion").text(),
                                found.at("kind").text(),
                                found.at("metadata").at("name").text(),
                                found.at("metadata").at("uid").text()))
                .or(() ->
                        controller(pod)
                                .map(owner ->
                                        reference(
                                                owner.getApiVersion(),
                                                owner.getKind(),
                                                owner.getName(),
                                                owner.getUid())))
                .orElseGet(() -> reference("v1", "Pod", pod.name(), pod.uid()))
                .withNamespace(namespace)
                .build();
    }

    /** Uses the typed client, because {@link ListRequest} drops the uids of owners. */
    private Optional<OwnerReference> controller(PodState pod) {
        return client
                .pods()
                .inNamespace(pod.namespace())
                .withField("metadata.name", pod.name())
                .list()
                .getItems()
                .stream()
                .flatMap(found -> found.getMetadata().getOwnerReferences().stream())
                .filter(owner -> Boolean.TRUE.equals(owner.getController()))
                .findFirst();
    }

    private static ObjectReferenceBuilder reference(
            String apiVersion, String kind, String name, String uid) {
        return new ObjectReferenceBuilder()
                .withApiVersion(apiVersion)
                .withKind(kind)
                .withName(name)
                .withUid(uid);
    }

    @Override
    public Optional<String> whyWaiting(PodState pod) {
        try {
            // Init containers come first: while one waits, the others only say PodInitializing.
            return read(Kinds.POD, pod.namespace(), pod.name()).stream()
                    .flatMap(found ->
                            Stream.of("initContainerStatuses", "containerStatuses")
                                    .flatMap(list -> found.at("status").at(list).items().stream()))
                    .flatMap(container -> trouble(container).stream())
                    .findFirst()
                    .map(Printable::escape);
        } catch (KubernetesClientException _) {
            return Optional.empty();
        }
    }

    private static Optional<String> trouble(Field container) {
        String name = container.at("name").text();
        Field waiting = container.at("state").at("waiting");
        if (waiting.isPresent()) {
            return Optional.of(
                    "container %s waits with %s%s"
                            .formatted(
                                    name,
                                    waiting.at("reason").nonEmptyText().orElse("no reason"),
                                    waiting.at("message")
                                            .nonEmptyText()
                                            .map(": "::concat)
                                            .orElse("")));
        }
        int code = container.at("state").at("terminated").at("exitCode").number(0);
        return code == 0
                ? Optional.empty()
                : Optional.of("container %s has ended with exit code %d".formatted(name, code));
    }

    /** Reads one object by a list, because the CronJob's account has no {@code get}. */
    private Optional<Field> read(ApiResource resource, String namespace, String name) {
        List<Field> found = new ArrayList<>();
        ListRequest.of(resource, namespace)
                .where("metadata.name=" + name)
                .all(client, object -> found.add(Field.root(object)));
        return found.stream().findFirst();
    }
}
