package dev.holdfast.operations.report;

import dev.holdfast.kube.ApiErrors;
import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.ask.Unanswered.Kind;
import dev.holdfast.reporters.targets.Pod;
import dev.holdfast.reporters.targets.PodRoutes;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.LocalPortForward;
import io.fabric8.kubernetes.client.utils.Utils;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reaches pods from outside the cluster through the API server, as {@code kubectl port-forward}
 * does. Forwarded ports are reused until the instance is closed.
 */
final class PortForwards implements PodRoutes, AutoCloseable {
    private final KubernetesClient client;
    private final Map<List<Object>, LocalPortForward> open = new HashMap<>();
    private final boolean hostNetwork;
    private final Optional<String> domain;
    private Instant end = Instant.MAX;

    /**
     * @param hostNetwork whether pods on the host's network are allowed. Their ports are the node's
     */
    PortForwards(KubernetesClient client, boolean hostNetwork, Optional<String> domain) {
        this.client = client;
        this.hostNetwork = hostNetwork;
        this.domain = domain;
    }

    @Override
    public String clusterDomain() {
        return domain.orElse(USUAL_DOMAIN);
    }

    /** No further port is forwarded after this time. */
    synchronized void refuseAfter(Instant time) {
        end = time;
    }

    @Override
    public InetSocketAddress to(String namespace, Pod pod, int port) throws IOException {
        if (pod.hostNetwork() && !hostNetwork) {
            throw new Unanswered(
                    Kind.SETTINGS,
                    pod.name() + " is on the host's network; allow that with --allow-host-network");
        }
        return to(namespace, pod.name(), port);
    }

    /** Forwards a port of a pod that the user has named, even if it is on the host's network. */
    InetSocketAddress to(String namespace, String pod, int port) throws IOException {
        List<Object> key = List.of(namespace, pod, port);
        if (!isOpen(key)) {
            checkRight(namespace, pod);
        }
        return new InetSocketAddress(
                InetAddress.getLoopbackAddress(), open(key, namespace, pod, port).getLocalPort());
    }

    private synchronized boolean isOpen(List<Object> key) {
        return open.containsKey(key);
    }

    private synchronized LocalPortForward open(
            List<Object> key, String namespace, String pod, int port) throws IOException {
        if (Instant.now().isAfter(end)) {
            throw new Unanswered(
                    Kind.TIMEOUT,
                    "the other databases took too long; ask for one namespace with -n");
        }
        try {
            return open.computeIfAbsent(
                    key,
                    _ ->
                            client.pods()
                                    .inNamespace(namespace)
                                    .withName(pod)
                                    .portForward(port, InetAddress.getLoopbackAddress(), 0));
        } catch (KubernetesClientException | IllegalStateException e) {
            throw new IOException("no port can be forwarded: " + ApiErrors.of(e), e);
        }
    }

    /** A forwarding that is refused only closes its connections, so a plain request comes first. */
    private void checkRight(String namespace, String pod) throws IOException {
        try {
            client.raw("/api/v1/namespaces/%s/pods/%s/portforward".formatted(namespace, pod));
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
                throw new Unanswered(
                        Kind.SETTINGS,
                        "you may not forward ports; you need get and create on"
                                + " pods/portforward in the namespace "
                                + namespace);
            }
            // The answer to a request that names no port.
            if (e.getCode() != HttpURLConnection.HTTP_BAD_REQUEST) {
                throw new IOException("no port can be forwarded: " + ApiErrors.of(e), e);
            }
        }
    }

    @Override
    public synchronized void close() {
        end = Instant.MIN;
        open.values().forEach(Utils::closeQuietly);
    }
}
