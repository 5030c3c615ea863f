package dev.holdfast.operations.drain;

import dev.holdfast.exit.CommandFailed;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/**
 * Reads when kubelets last renewed the Leases of their nodes. A user who may not read Leases gets
 * one warning, and the command goes on without them. Safe for concurrent use.
 */
public final class KubeletLeases {
    private static final String LEASES =
            "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/";

    private final PatientApi api;

    private final AtomicBoolean warned = new AtomicBoolean();

    public KubeletLeases(PatientApi api) {
        this.api = api;
    }

    /** Returns the {@code renewTime} of a node's Lease, or empty if that cannot be read. */
    public Optional<String> of(String node) throws CommandFailed {
        PatientApi.Answer answer = api.get(LEASES + node);
        if (answer.code() == HttpURLConnection.HTTP_FORBIDDEN && !warned.getAndSet(true)) {
            api.note(
                    "Warning: you may not get Leases in the namespace kube-node-lease. So Holdfast counts on a failed node until Kubernetes marks it NotReady, which takes about 50 s.");
        }
        return answer.isOk()
                ? answer.body().at("spec").at("renewTime").nonEmptyText()
                : Optional.empty();
    }

    /** Reads the Lease of one node. */
    @FunctionalInterface
    public interface Reader {
        Optional<String> heartbeat(String node) throws CommandFailed;
    }

    /** Reads the Leases of some nodes in parallel, and leaves out those that cannot be read. */
    public static Map<String, Instant> renewals(List<String> nodes, Reader reader)
            throws CommandFailed {
        return ParallelRequests.each(
                        nodes,
                        node ->
                                reader.heartbeat(node)
                                        .map(time -> Map.entry(node, Instant.parse(time))))
                .stream()
                .flatMap(Optional::stream)
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }
}
