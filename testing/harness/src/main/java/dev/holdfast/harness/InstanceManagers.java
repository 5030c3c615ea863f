package dev.holdfast.harness;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Stands in for the program that CloudNativePG runs in each pod. It answers {@code /pg/status},
 * confirms promotions, and makes fenced pods unready. No standby is ever behind.
 */
final class InstanceManagers implements AutoCloseable {
    static final int PORT = 8000;

    private static final Logger LOG = LoggerFactory.getLogger(InstanceManagers.class);
    private static final String POSITION = "0/5000000";

    private final Cluster cluster;
    private final ServerSocket server;

    /**
     * The uids of the pods that fencing has made unready. Those that a test makes unready stay so.
     */
    private final Set<String> fenced = ConcurrentHashMap.newKeySet();

    private final SharedIndexInformer<Pod> pods;
    private final SharedIndexInformer<GenericKubernetesResource> databases;
    private final ScheduledExecutorService steps = Executors.newSingleThreadScheduledExecutor();

    /** A pod and its {@code Cluster}. */
    private record Instance(Pod pod, GenericKubernetesResource database) {
        String name() {
            return pod.getMetadata().getName();
        }

        String namespace() {
            return pod.getMetadata().getNamespace();
        }

        JsonNode status() {
            return CloudNativePg.tree(database).path("status");
        }

        boolean isTarget() {
            return status().path("targetPrimary").asString("").equals(name());
        }

        boolean isPrimary() {
            return isTarget() && status().path("currentPrimary").asString("").equals(name());
        }

        boolean isFenced() {
            return database.getMetadata()
                    .getAnnotations()
                    .getOrDefault("cnpg.io/fencedInstances", "")
                    .contains('"' + name() + '"');
        }

        boolean serves() {
            return Namespaced.serves(pod);
        }
    }

    /**
     * @param server listens on the addresses of all pods
     */
    InstanceManagers(Cluster cluster, ServerSocket server) {
        this.cluster = cluster;
        this.server = server;
        this.pods =
                cluster.client()
                        .pods()
                        .inAnyNamespace()
                        .withLabel("cnpg.io/podRole", "instance")
                        .inform();
        this.databases =
                cluster.client()
                        .genericKubernetesResources(CloudNativePg.CLUSTERS)
                        .inAnyNamespace()
                        .inform();
        var _ =
                steps.scheduleWithFixedDelay(
                        () -> instances().forEach(this::follow), 0, 200, TimeUnit.MILLISECONDS);
        Thread.ofVirtual().start(this::accept);
    }

    private List<Instance> instances() {
        return pods.getStore().list().stream()
                .filter(pod -> "Running".equals(pod.getStatus().getPhase()))
                .flatMap(pod -> database(pod).map(database -> new Instance(pod, database)).stream())
                .toList();
    }

    private Optional<GenericKubernetesResource> database(Pod pod) {
        return Optional.ofNullable(
                databases
                        .getStore()
                        .getByKey(
                                pod.getMetadata().getNamespace()
                                        + "/"
                                        + pod.getMetadata().getLabels().get("cnpg.io/cluster")));
    }

    private void follow(Instance instance) {
        try {
            if (instance.isTarget() && !instance.isPrimary() && instance.serves()) {
                cluster.client()
                        .genericKubernetesResources(CloudNativePg.CLUSTERS)
                        .resource(instance.database())
                        .subresource("status")
                        .patch(
                                PatchContext.of(PatchType.JSON_MERGE),
                                "{\"status\": {\"currentPrimary\": \"%s\"}}"
                                        .formatted(instance.name()));
            }
            String uid = instance.pod().getMetadata().getUid();
            if (instance.isFenced()) {
                fenced.add(uid);
            }
            if (fenced.contains(uid)
                    && instance.isFenced() == instance.serves()
                    && !instance.pod().isMarkedForDeletion()) {
                cluster.setPodReady(instance.namespace(), instance.name(), !instance.isFenced());
            }
            if (!instance.isFenced() && instance.serves()) {
                fenced.remove(uid);
            }
        } catch (KubernetesClientException | ControlPlaneException e) {
            LOG.debug("{} has changed meanwhile", instance.name(), e);
        }
    }

    private void accept() {
        try {
            while (!server.isClosed()) {
                Socket caller = server.accept();
                Thread.ofVirtual().start(() -> serve(caller));
            }
        } catch (IOException e) {
            LOG.debug("the stand-in ends", e);
        }
    }

    /** The address that was called says which pod is meant. */
    private void serve(Socket caller) {
        try (caller) {
            String address = caller.getLocalAddress().getHostAddress();
            Optional<Instance> meant =
                    instances().stream()
                            .filter(each -> address.equals(each.pod().getStatus().getPodIP()))
                            .findFirst();
            if (meant.isPresent()) {
                answer(
                        tls(meant.get()).getSocketFactory().createSocket(caller, null, true),
                        status(meant.get()).toString());
            }
        } catch (IOException | GeneralSecurityException | KubernetesClientException e) {
            LOG.debug("a call of the operator failed", e);
        }
    }

    private static void answer(Socket caller, String body) throws IOException {
        try (var request =
                new BufferedReader(
                        new InputStreamReader(
                                caller.getInputStream(), StandardCharsets.US_ASCII))) {
            var _ = request.lines().filter(String::isEmpty).findFirst();
            caller.getOutputStream()
                    .write(
                            "HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: %d\r\n\r\n%s"
                                    .formatted(body.length(), body)
                                    .getBytes(StandardCharsets.US_ASCII));
        }
    }

    /** With the certificate that the operator made for this database. */
    private SSLContext tls(Instance instance) throws IOException, GeneralSecurityException {
        Map<String, String> secret =
                cluster.client()
                        .secrets()
                        .inNamespace(instance.namespace())
                        .withName(instance.status().at("/certificates/serverTLSSecret").asString())
                        .require()
                        .getData();
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                SSLUtils.keyManagers(
                        secret.get("tls.crt"),
                        null,
                        secret.get("tls.key"),
                        null,
                        "EC",
                        "changeit",
                        null,
                        null),
                null,
                null);
        return context;
    }

    private ObjectNode status(Instance instance) {
        List<Instance> others =
                instances().stream()
                        .filter(other ->
                                other.database()
                                        .getMetadata()
                                        .getUid()
                                        .equals(instance.database().getMetadata().getUid()))
                        .filter(other -> other.serves() && !other.name().equals(instance.name()))
                        .toList();
        ObjectNode status =
                JsonMapper.shared()
                        .createObjectNode()
                        .put("systemID", "1")
                        .put("timeLineID", 1)
                        .put("isPrimary", instance.isPrimary())
                        .put("currentLsn", POSITION)
                        .put("receivedLsn", POSITION)
                        .put("replayLsn", POSITION)
                        .put("isWalReceiverActive", others.stream().anyMatch(Instance::isPrimary))
                        .put("mightBeUnavailable", instance.isFenced())
                        .put("executableHash", "none")
                        .put("sessionID", instance.pod().getMetadata().getUid());
        if (instance.isPrimary()) {
            others.forEach(standby ->
                    status.withArrayProperty("replicationInfo")
                            .addObject()
                            .put("applicationName", standby.name())
                            .put("state", "streaming")
                            .put("syncState", "quorum"));
        }
        return status;
    }

    @Override
    public void close() {
        try (server;
                pods;
                databases) {
            steps.shutdownNow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
