package dev.holdfast.harness;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhookConfiguration;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhookConfiguration;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.WebhookClientConfig;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The real operator CloudNativePG, from its Go module, with the permissions of its own manifest.
 */
public final class CloudNativePg {
    /** The kind {@code Cluster}. */
    public static final ResourceDefinitionContext CLUSTERS =
            new ResourceDefinitionContext.Builder()
                    .withGroup("postgresql.cnpg.io")
                    .withVersion("v1")
                    .withKind("Cluster")
                    .withPlural("clusters")
                    .withNamespaced(true)
                    .build();

    static final String NAMESPACE = "cnpg-system";
    static final String IMAGE = "nodes.test/cloudnative-pg:1";

    private static final String DEPLOYMENT = "deployment/cnpg-controller-manager";

    private final Cluster cluster;
    private final Path directory;

    private CloudNativePg(Cluster cluster, Path directory) {
        this.cluster = cluster;
        this.directory = directory;
    }

    /** The first call on a machine builds it. Where it cannot be had, the test is skipped. */
    public static CloudNativePg forCluster(Cluster cluster) {
        Path script =
                Binaries.inClone(Path.of(""), "testing/harness/cloudnative-pg/build").orElseThrow();
        CommandResult built =
                Commands.run(Await.PATIENCE, Binaries.INSTALL_NOTHING, List.of(script.toString()));
        assumeTrue(built.exitCode() == 0, built.errors());
        return new CloudNativePg(cluster, Path.of(built.output().strip()));
    }

    /**
     * Runs the operator as a process in a closed network, as long as the cluster lives. The pods of
     * the present nodes get addresses there, and a stand-in answers for PostgreSQL. Returns when
     * the webhooks answer.
     */
    public void startBesideSimulatedPods() {
        var process = new OperatorProcess(cluster, this);
        cluster.own(process);
        process.start();
        awaitWebhooks(process::requireRunning);
    }

    /** Runs the operator as a pod; returns when its webhooks answer. */
    public void installOnRealNodes() {
        cluster.images().addFiles(IMAGE, directory);
        List<HasMetadata> objects = manifest();
        objects.stream()
                .filter(Deployment.class::isInstance)
                .forEach(object -> adapt(((Deployment) object).getSpec().getTemplate().getSpec()));
        install(objects);
        awaitWebhooks(() -> {});
    }

    /** Starts the operator's pod again on another node than this one; returns when it answers. */
    public void avoid(String node) {
        Namespaced home = cluster.in(NAMESPACE);
        home.kubectl(
                        "patch",
                        DEPLOYMENT,
                        "-p",
                        """
                        spec:
                          template:
                            spec:
                              affinity:
                                nodeAffinity:
                                  preferredDuringSchedulingIgnoredDuringExecution:
                                  - weight: 100
                                    preference:
                                      matchExpressions: [{key: kubernetes.io/hostname, operator: NotIn, values: [%s]}]
                        """
                                .formatted(node))
                .orThrow();
        home.kubectl("rollout", "status", DEPLOYMENT).orThrow();
        awaitWebhooks(() -> {});
    }

    private static void adapt(PodSpec pod) {
        Container manager = pod.getContainers().getFirst();
        manager.setImage(IMAGE);
        manager.setImagePullPolicy("IfNotPresent");
        manager.getEnv()
                .replaceAll(variable ->
                        variable.getName().equals("OPERATOR_IMAGE_NAME")
                                ? new EnvVar(variable.getName(), IMAGE, null)
                                : variable);
        // A tenth of a core would make each step of a test slow.
        manager.getResources().getLimits().remove("cpu");
    }

    Path directory() {
        return directory;
    }

    List<HasMetadata> manifest() {
        try (InputStream file = Files.newInputStream(directory.resolve("manifest.yaml"))) {
            return cluster.client().load(file).items();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Where the API server calls the webhooks that these objects define. */
    static Stream<WebhookClientConfig> webhooks(List<HasMetadata> objects) {
        return objects.stream()
                .flatMap(object ->
                        switch (object) {
                            case MutatingWebhookConfiguration all ->
                                    all.getWebhooks().stream().map(hook -> hook.getClientConfig());
                            case ValidatingWebhookConfiguration all ->
                                    all.getWebhooks().stream().map(hook -> hook.getClientConfig());
                            default -> Stream.empty();
                        });
    }

    void install(List<HasMetadata> objects) {
        objects.forEach(object -> cluster.client().resource(object).create());
    }

    private void awaitWebhooks(Runnable check) {
        String probe =
                """
                apiVersion: postgresql.cnpg.io/v1
                kind: Cluster
                metadata: {name: probe, namespace: default}
                spec: {instances: 1, storage: {size: 1Gi}}
                """;
        cluster.await(
                () -> {
                    check.run();
                    return cluster.kubectlOn(probe, "create", "--dry-run=server").exitCode() == 0;
                },
                "the webhooks of CloudNativePG answer");
    }

    /** The {@code spec} and {@code status} of a {@code Cluster}. */
    public static JsonNode tree(GenericKubernetesResource database) {
        return JsonMapper.shared().valueToTree(database.getAdditionalProperties());
    }
}
