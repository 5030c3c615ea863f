package dev.holdfast.app.drain;

import static java.net.HttpURLConnection.HTTP_CONFLICT;
import static java.net.HttpURLConnection.HTTP_FORBIDDEN;
import static java.net.HttpURLConnection.HTTP_NOT_FOUND;

import dev.holdfast.app.exit.CommandFailed;
import dev.holdfast.app.exit.ExitCode;
import dev.holdfast.cluster.object.Field;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.view.PodState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The cluster behind an API server.
 *
 * @param keepsNodes whether the nodes are to come back, so that no autoscaler may delete them
 */
record ApiCluster(Api api, Watched watched, Reader reader, boolean keepsNodes) implements Cluster {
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
        Api.sleep(time);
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
    public Map<String, Node> nodes() {
        return watched.nodes();
    }

    @Override
    public List<Occupant> pods(String node) {
        return watched.pods(node);
    }

    @Override
    public List<Occupant> podsOf(String workload) {
        return watched.podsOf(workload);
    }

    @Override
    public boolean isReady(String pod) {
        return watched.isReady(pod);
    }

    @Override
    public Optional<Node> read(String node) throws CommandFailed {
        return object(node).map(this::node);
    }

    private Optional<Field> object(String node) throws CommandFailed {
        Api.Answer answer = api.get("/api/v1/nodes/" + node);
        return answer.code() == HTTP_NOT_FOUND ? Optional.empty() : Optional.of(answer.required());
    }

    private Node node(Field object) {
        @Nullable Node seen = nodes().get(object.at("metadata").at("name").text());
        return Documents.node(object, seen == null ? 0 : seen.outages());
    }

    @Override
    public List<Occupant> readPods(String node) throws CommandFailed {
        return api
                .get("/api/v1/pods?fieldSelector=spec.nodeName%3D" + node)
                .required()
                .at("items")
                .items()
                .stream()
                .map(Documents::occupant)
                .toList();
    }

    @Override
    public Optional<String> heartbeat(String node) throws CommandFailed {
        Api.Answer answer =
                api.get("/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/" + node);
        return answer.isOk()
                ? answer.body().at("spec").at("renewTime").nonEmptyText()
                : Optional.empty();
    }

    @Override
    public Optional<Node> change(String name, UnaryOperator<Node> change) throws CommandFailed {
        Instant start = now();
        for (int attempt = 0; ; attempt++) {
            Optional<Field> object = object(name);
            if (object.isEmpty()) {
                return Optional.empty();
            }
            Node from = node(object.get());
            Node to = change.apply(from);
            if (to.equals(from)) {
                return Optional.of(from);
            }
            Api.Answer answer =
                    api.send(
                            "PATCH",
                            "/api/v1/nodes/" + name + "?fieldManager=" + Documents.MANAGER,
                            Documents.patch(object.get(), from, to, keepsNodes));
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
    public Optional<String> evict(Occupant pod) throws CommandFailed {
        // One attempt: a later one needs a new yes of the engine.
        Api.Answer answer =
                api.once(
                        "POST",
                        "/api/v1/namespaces/%s/pods/%s/eviction"
                                .formatted(pod.namespace(), pod.name()),
                        Map.of(
                                "apiVersion",
                                "policy/v1",
                                "kind",
                                "Eviction",
                                "metadata",
                                Map.of("namespace", pod.namespace(), "name", pod.name()),
                                "deleteOptions",
                                Map.of("preconditions", Map.of("uid", pod.uid()))));
        if (answer.isOk() || answer.code() == HTTP_NOT_FOUND) {
            return Optional.empty();
        }
        List<Field> causes = answer.body().at("details").at("causes").items();
        boolean terminating =
                answer.code() == HTTP_FORBIDDEN
                        && causes.stream()
                                .anyMatch(cause ->
                                        cause.at("reason").text().equals("NamespaceTerminating"));
        // A 500 also comes while the guard's own pod moves, and a 409 when the pod is another one.
        if (!answer.isPassing() && answer.code() != HTTP_CONFLICT && !terminating) {
            throw new CommandFailed(
                    ExitCode.UNAVAILABLE, pod.key() + " cannot be evicted: " + answer.message());
        }
        return Optional.of(
                Stream.concat(
                                Stream.of(answer.message()),
                                causes.stream().map(cause -> cause.at("message").text()))
                        .distinct()
                        .collect(Collectors.joining(" ")));
    }
}
