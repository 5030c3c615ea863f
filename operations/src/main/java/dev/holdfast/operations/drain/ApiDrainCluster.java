package dev.holdfast.operations.drain;

import static java.net.HttpURLConnection.HTTP_CONFLICT;
import static java.net.HttpURLConnection.HTTP_NOT_FOUND;

import dev.holdfast.cluster.object.Field;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.kube.ApiErrors;
import dev.holdfast.kube.ApiFailure;
import dev.holdfast.kube.Evictions;
import dev.holdfast.kube.PodRef;
import dev.holdfast.view.PodState;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The cluster behind an API server.
 *
 * @param keepsNodes whether the nodes are to come back, so that no autoscaler may delete them
 */
record ApiDrainCluster(PatientApi api, DrainWatch watched, Reader reader, boolean keepsNodes)
        implements DrainCluster {
    /** Reads the cluster for the engine, as {@code drain-check} does. */
    @FunctionalInterface
    interface Reader {
        Questions read(Predicate<PodState> about) throws CommandFailed;
    }

    @Override
    public Instant now() {
        return Instant.now();
    }

    @Override
    public void pause(Duration time) throws CommandFailed {
        PatientApi.sleep(time);
    }

    @Override
    public Questions look(Predicate<PodState> about) throws CommandFailed {
        Instant start = now();
        while (true) {
            try {
                return reader.read(about);
            } catch (CommandFailed e) {
                if (e.exitCode() != ExitCode.UNAVAILABLE) {
                    throw e;
                }
                api.away(start, String.valueOf(e.getMessage()));
            }
        }
    }

    @Override
    public Map<String, DrainNode> nodes() {
        return watched.nodes();
    }

    @Override
    public List<DrainPod> pods(String node) {
        return watched.pods(node);
    }

    @Override
    public List<DrainPod> podsOf(String workload) {
        return watched.podsOf(workload);
    }

    @Override
    public boolean isReady(String pod) {
        return watched.isReady(pod);
    }

    @Override
    public Optional<DrainNode> read(String node) throws CommandFailed {
        return object(node).map(this::node);
    }

    private Optional<Field> object(String node) throws CommandFailed {
        PatientApi.Answer answer = api.get("/api/v1/nodes/" + node);
        return answer.code() == HTTP_NOT_FOUND ? Optional.empty() : Optional.of(answer.required());
    }

    private DrainNode node(Field object) {
        @Nullable DrainNode seen = nodes().get(object.at("metadata").at("name").text());
        return DrainObjects.node(object, seen == null ? 0 : seen.outages());
    }

    @Override
    public List<DrainPod> readPods(String node) throws CommandFailed {
        return api
                .get("/api/v1/pods?fieldSelector=spec.nodeName%3D" + node)
                .required()
                .at("items")
                .items()
                .stream()
                .map(DrainObjects::occupant)
                .toList();
    }

    @Override
    public Optional<String> heartbeat(String node) throws CommandFailed {
        PatientApi.Answer answer =
                api.get("/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/" + node);
        return answer.isOk()
                ? answer.body().at("spec").at("renewTime").nonEmptyText()
                : Optional.empty();
    }

    @Override
    public Optional<DrainNode> change(String name, UnaryOperator<DrainNode> change)
            throws CommandFailed {
        Instant start = now();
        for (int attempt = 0; ; attempt++) {
            Optional<Field> object = object(name);
            if (object.isEmpty()) {
                return Optional.empty();
            }
            DrainNode from = node(object.get());
            DrainNode to = change.apply(from);
            if (to.equals(from)) {
                return Optional.of(from);
            }
            PatientApi.Answer answer =
                    api.send(
                            "PATCH",
                            "/api/v1/nodes/" + name + "?fieldManager=" + DrainObjects.MANAGER,
                            DrainObjects.patch(object.get(), from, to, keepsNodes));
            if (answer.code() != HTTP_CONFLICT && answer.code() != HTTP_NOT_FOUND) {
                return Optional.of(node(answer.required()));
            }
            // Kubernetes itself writes a node just after a cordon, so a few conflicts are usual.
            if (attempt > 5) {
                api.away(start, answer.message());
            }
        }
    }

    @Override
    public Optional<String> evict(DrainPod pod) throws CommandFailed {
        try {
            return Evictions.evict(api.client(), new PodRef(pod.namespace(), pod.name(), pod.uid()))
                    .refusal();
        } catch (KubernetesClientException e) {
            // A 500 also comes while the guard's own pod moves.
            if (ApiFailure.of(e) == ApiFailure.TEMPORARY) {
                return Optional.of(ApiErrors.message(e));
            }
            throw new CommandFailed(
                    ExitCode.UNAVAILABLE,
                    pod.key() + " cannot be evicted: " + ApiErrors.message(e));
        }
    }
}
