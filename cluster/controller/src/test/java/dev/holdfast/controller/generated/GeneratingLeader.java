package dev.holdfast.controller.generated;

import static java.util.Objects.requireNonNull;

import dev.holdfast.controller.LeaderTask;
import dev.holdfast.controller.event.GenerationEvents;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.PolicySpec.Enforcement;
import dev.holdfast.policy.document.DecodedPolicy;
import dev.holdfast.policy.document.PolicyDecoder;
import dev.holdfast.presets.Presets;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import tools.jackson.databind.node.ObjectNode;

/**
 * A leader at a {@link PolicyServer}. The namespace {@code ns} is enforced, and has an etcd of
 * three.
 */
abstract class GeneratingLeader {
    static final Map<String, String> ETCD =
            Map.of("app.kubernetes.io/name", "etcd", "app.kubernetes.io/instance", "kv");

    final PolicyServer server = new PolicyServer();
    private final KubernetesClient client =
            new KubernetesClientBuilder()
                    .withConfig(
                            new ConfigBuilder(Config.empty()).withMasterUrl(server.url()).build())
                    .build();
    final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    final SmallCluster cluster = new SmallCluster().nodes("a1", "b1", "c1", "a2", "b2");
    PresetResources watched = (_, _) -> Optional.empty();
    private long nanos;
    boolean mayWrite = true;
    GeneratedPolicies task = leader();

    GeneratingLeader() throws IOException {
        protect("ns", Enforcement.Enforce).owner("kv", 3, ETCD);
    }

    @AfterEach
    void close() {
        client.close();
        server.close();
    }

    GeneratedPolicies leader() {
        return new GeneratedPolicies(
                client,
                Presets::builtIn,
                List.of(),
                (kind, namespace) -> watched.in(kind, namespace),
                new GenerationEvents(client, "test", Clock.systemUTC()),
                () -> mayWrite,
                registry,
                () -> nanos);
    }

    SmallCluster protect(String namespace, Enforcement enforcement) {
        return cluster.put(new Change.ProtectionPut(namespace, Optional.of(enforcement)));
    }

    /** The cluster with the policies that the server has. */
    ClusterView view() {
        ClusterView view = cluster.view();
        for (ObjectNode object : server.policies.values()) {
            Map<?, ?> tree = PolicyServer.JSON.convertValue(object, Map.class);
            view =
                    view.apply(
                            new Change.PolicyPut(
                                    ((DecodedPolicy.Ok) PolicyDecoder.decode(tree)).policy()));
        }
        return view;
    }

    void lead(ClusterView view, Duration later) {
        nanos += later.toNanos();
        task.changed(new LeaderTask.Changed(view, view, Set.of(), Set.of("ns", "other"), Set.of()));
        task.lead(view);
    }

    /** Twice, because the leader sees its own writes. */
    void lead() {
        lead(view(), GeneratedPolicies.MIN_INTERVAL);
        lead(view(), GeneratedPolicies.MIN_INTERVAL);
    }

    ObjectNode object() {
        return requireNonNull(server.policies.get("ns/etcd-kv"));
    }

    DataPlacementPolicy policy() {
        return requireNonNull(view().policy("ns", "etcd-kv")).policy();
    }

    int factor() {
        return policy().spec().roles().getFirst().replication().factor();
    }

    void edit(Consumer<ObjectNode> change) {
        change.accept(object());
        server.store(object());
    }
}
