package dev.holdfast.operations.report;

import dev.holdfast.cluster.StorageServers;
import dev.holdfast.cluster.rest.RestEndpoint;
import dev.holdfast.cluster.rest.RestRound;
import dev.holdfast.cluster.storage.RestRequests;
import dev.holdfast.cluster.storage.StorageProfile;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.kube.ApiErrors;
import dev.holdfast.kube.config.Kubeconfig;
import dev.holdfast.operations.report.NamedServer.ServiceName;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The option {@code --storage}: asks the REST API of a storage system, such as LINSTOR or Portworx,
 * where the copies of its volumes are. It contacts only servers that the user named, directly or
 * through a port-forward to a Service.
 *
 * @param cluster present if the command has a running cluster, in which a Service can be reached or
 *     suggested
 * @param forDump whether the command is {@code dump}, which has no answer that would say what is
 *     missing
 * @param err is told about each server that could not be asked
 */
public record StorageAsker(
        List<NamedServer> servers, Optional<Kubeconfig> cluster, boolean forDump, PrintWriter err)
        implements StorageServers {

    @Override
    public Optional<Map<String, Object>> ask(StorageProfile profile) throws IOException {
        for (NamedServer server : servers) {
            if (server.endpoint().profile().name().equals(profile.name())) {
                return Optional.of(answers(server));
            }
        }
        return Optional.empty();
    }

    private Map<String, Object> answers(NamedServer server) throws IOException {
        try {
            return server.service().isPresent()
                    ? forwarded(server.endpoint(), server.service().get())
                    : RestRound.once(server.endpoint(), Optional.empty());
        } catch (KubernetesClientException e) {
            throw failed(server, ApiErrors.of(e), e);
        } catch (IOException | CommandFailed e) {
            throw failed(server, String.valueOf(e.getMessage()), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    /**
     * Prints the cause as a warning, and returns an error without it. The cause has the changing
     * port of a tunnel, and a drain would print the same wait again for each new text.
     */
    private IOException failed(NamedServer server, String cause, Exception e) {
        String text =
                server.service()
                                .map(ServiceName::toString)
                                .orElse(server.endpoint().url().toString())
                        + " could not be asked";
        DatabaseAsker.warn(err, server.endpoint().profile().name() + " at " + text + ": " + cause);
        return new IOException(text, e);
    }

    /** Asks a server through a port-forward. TLS still verifies its name inside the cluster. */
    private Map<String, Object> forwarded(RestEndpoint inside, ServiceName service)
            throws IOException, InterruptedException, CommandFailed {
        try (KubernetesClient client = cluster.orElseThrow().client(1);
                PortForwards routes = new PortForwards(client, true, Optional.empty())) {
            InetSocketAddress local = forward(client, routes, service);
            URI url =
                    new URI(
                            inside.url().getScheme(),
                            null,
                            local.getAddress().getHostAddress(),
                            local.getPort(),
                            null,
                            null,
                            null);
            return RestRound.once(
                    new RestEndpoint(
                            inside.profile(),
                            url,
                            inside.token(),
                            inside.tls(),
                            inside.timing(),
                            inside.maxBytes()),
                    Optional.of(inside.url().getHost()));
        } catch (URISyntaxException e) {
            throw new IOException(e);
        }
    }

    /** Chooses a pod of the Service, as {@code kubectl port-forward} does. */
    private static InetSocketAddress forward(
            KubernetesClient client, PortForwards routes, ServiceName name) throws IOException {
        Service service =
                service(client, name)
                        .orElseThrow(() -> new IOException("there is no such Service"));
        IntOrString target =
                port(service, name)
                        .orElseThrow(() -> new IOException("the Service has no such port"))
                        .getTargetPort();
        Map<String, String> selector = service.getSpec().getSelector();
        if (selector.isEmpty()) {
            throw new IOException("the Service has no selector; give a URL");
        }
        for (Pod pod :
                client.pods()
                        .inNamespace(name.namespace())
                        .withLabels(selector)
                        .list()
                        .getItems()) {
            Optional<Integer> port =
                    target == null ? Optional.of(name.port()) : portOf(pod, target);
            if (Readiness.isPodReady(pod) && !pod.isMarkedForDeletion() && port.isPresent()) {
                return routes.to(name.namespace(), pod.getMetadata().getName(), port.get());
            }
        }
        throw new IOException("the Service has no Ready pod");
    }

    private static Optional<Integer> portOf(Pod pod, IntOrString target) {
        return Optional.ofNullable(target.getIntVal())
                .or(() ->
                        pod.getSpec().getContainers().stream()
                                .flatMap(container -> container.getPorts().stream())
                                .filter(port -> target.getStrVal().equals(port.getName()))
                                .map(ContainerPort::getContainerPort)
                                .findFirst());
    }

    private static Optional<Service> service(KubernetesClient client, ServiceName name) {
        return Optional.ofNullable(
                client.services().inNamespace(name.namespace()).withName(name.name()).get());
    }

    private static Optional<ServicePort> port(Service service, ServiceName name) {
        return service.getSpec().getPorts().stream()
                .filter(port -> port.getPort() == name.port())
                .findFirst();
    }

    /**
     * Returns the {@code --storage} option that a user could add for a storage system. A dump has
     * no answer that could suggest it, so it gets a warning here.
     */
    @Override
    public Optional<String> option(StorageProfile profile) {
        String option =
                "--storage "
                        + profile.name()
                        + "="
                        + cluster.flatMap(its -> usual(its, profile))
                                .orElse("NAMESPACE/SERVICE:PORT");
        if (forDump) {
            DatabaseAsker.warn(
                    err, "the dump lacks the copies of " + profile.name() + "; add " + option);
        }
        return Optional.of(option);
    }

    /**
     * Looks for the storage system's usual Service, to suggest it. Only the profile's namespaces
     * count, since any tenant may give a Service that name.
     */
    private static Optional<String> usual(Kubeconfig cluster, StorageProfile profile) {
        try (KubernetesClient client = cluster.client(1)) {
            for (String namespace : profile.namespaces()) {
                for (RestRequests.Service usual : profile.rest().orElseThrow().services()) {
                    ServiceName name = new ServiceName(namespace, usual.name(), usual.port());
                    if (service(client, name).flatMap(service -> port(service, name)).isPresent()) {
                        return Optional.of(
                                name
                                        + (usual.tls().orElse(false)
                                                ? ",ca=FILE,certificate=FILE,key=FILE"
                                                : ""));
                    }
                }
            }
            return Optional.empty();
        } catch (KubernetesClientException | CommandFailed _) {
            return Optional.empty();
        }
    }
}
