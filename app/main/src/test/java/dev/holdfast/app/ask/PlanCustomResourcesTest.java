package dev.holdfast.app.ask;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * {@code plan -f} with the resources of Zalando's operator, of the Prometheus operator, and of
 * others.
 */
final class PlanCustomResourcesTest {
    private static final String CLUSTER =
            "src/test/resources/field/gitops/prometheus-with-one-zonal-disk/cluster.yaml";
    private static final String WEB =
            object(
                    "apps/v1",
                    "Deployment",
                    "{template: {spec: {containers: [{name: c, image: 'web:1'}]}}}");
    private static final String CLAIM =
            "storage: {volumeClaimTemplate: {spec: {storageClassName: disk, resources: {requests: {storage: 1Gi}}}}}";
    private static final String SPREAD =
            "topologySpreadConstraints: [{maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, %s}]";

    @TempDir private Path folder;

    private static String object(String version, String kind, String spec) {
        return "---\napiVersion: %s\nkind: %s\nmetadata: {name: main, namespace: shop}\nspec: %s\n"
                .formatted(version, kind, spec);
    }

    private static String zalando(String fields) {
        return object(
                "acid.zalan.do/v1",
                "postgresql",
                "{teamId: shop, volume: {size: 1Gi, storageClass: disk}, %s}".formatted(fields));
    }

    private static String monitoring(String kind, String fields) {
        return object("monitoring.coreos.com/v1", kind, "{%s}".formatted(fields));
    }

    private String ask(int exitCode, String... command) {
        Run run = Run.of(command);
        assertThat(run.exitCode()).as("%s", run).isEqualTo(exitCode);
        return run.out().replaceAll("\\s+", " ");
    }

    private String plan(int exitCode, String manifest) throws IOException {
        return ask(
                exitCode,
                "plan",
                "--state",
                CLUSTER,
                "-f",
                Files.writeString(folder.resolve("new.yaml"), manifest).toString());
    }

    @Test
    void theAdviceForZalandoLeadsToAYes() throws IOException {
        assertThat(plan(1, zalando("numberOfInstances: 1")))
                .contains("raise spec.numberOfInstances of postgresql shop/main");
        assertThat(plan(2, zalando("numberOfInstances: 2")))
                .contains(
                        "Probably",
                        "add spec.topologySpreadConstraints for the pods of postgresql shop/main");
        assertThat(
                        plan(
                                0,
                                zalando(
                                        "numberOfInstances: 2, "
                                                + SPREAD.formatted(
                                                        "labelSelector: {matchLabels: {cluster-name: main}}"))))
                .contains("shop/main-0", "shop/main-1");
    }

    @Test
    void zalandoHasItsRequestsAndItsNodeAffinity() throws IOException {
        assertThat(plan(1, zalando("numberOfInstances: 2, resources: {requests: {cpu: '999'}}")))
                .contains("Do all pods get a node? No", "cpu");
        assertThat(
                        plan(
                                1,
                                zalando(
                                        "numberOfInstances: 2, nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: pool, operator: Exists}]}]}}")))
                .contains("Do all pods get a node? No");
    }

    @Test
    void eachShardOfPrometheusIsSpreadByItself() throws IOException {
        String shards = "replicas: 2, shards: 2, " + CLAIM + ", ";

        assertThat(
                        plan(
                                0,
                                monitoring(
                                        "Prometheus",
                                        shards
                                                + SPREAD.formatted(
                                                        "additionalLabelSelectors: OnShard"))))
                .contains("prometheus-main-0", "prometheus-main-shard-1-1");
        assertThat(
                        plan(
                                2,
                                monitoring(
                                        "Prometheus",
                                        shards
                                                + SPREAD.formatted(
                                                        "additionalLabelSelectors: OnResource"))))
                .contains("Probably");
    }

    @Test
    void aContainerOfTheResourceChangesThatOfTheOperator() throws IOException {
        assertThat(
                        plan(
                                1,
                                monitoring(
                                        "Alertmanager",
                                        "replicas: 3, containers: [{name: config-reloader, resources: {requests: {memory: 9Ti}}}]")))
                .contains("Do all pods get a node? No", "alertmanager-main-0", "memory");
    }

    @ParameterizedTest
    @CsvSource({
        "opensearch.opster.io/v1, OpenSearchCluster",
        "vault.banzaicloud.com/v1alpha1, Vault",
        "kubevirt.io/v1, VirtualMachine"
    })
    void aDatabaseThatIsNotPlannedIsUnknownWhateverItsFields(String version, String kind)
            throws IOException {
        assertThat(plan(2, WEB + object(version, kind, "{size: 3}")))
                .contains("Unknown: " + kind + " shop/main is not planned");
    }

    @Test
    void anotherUnknownKindIsNamedAndDecidesNothing() throws IOException {
        String unknown = object("example.com/v1", "Widget", "{replicas: 3, storage: {size: 1Gi}}");

        assertThat(plan(0, WEB + unknown))
                .contains("as far as they are planned", "Not planned: Widget shop/main");
        assertThat(plan(2, unknown))
                .contains("Holdfast does not know which pods come of Widget shop/main");
        assertThat(plan(0, WEB + monitoring("ServiceMonitor", ""))).contains("Of no concern: 1");
    }

    @Test
    void theAdviceNamesEachWorkloadThatMustChange() throws IOException {
        assertThat(
                        plan(
                                2,
                                zalando("numberOfInstances: 2")
                                        + monitoring("Prometheus", "replicas: 2, " + CLAIM)))
                .contains("pods of postgresql shop/main", "pods of Prometheus shop/main");
    }

    @Test
    void tooFewSynchronousStandbysAreNamedAsTheCause() throws IOException {
        String six =
                "numberOfInstances: 6, "
                        + SPREAD.formatted("labelSelector: {matchLabels: {cluster-name: main}}")
                        + ", patroni: {synchronous_mode: true, synchronous_node_count: %d}";

        assertThat(plan(1, zalando(six.formatted(1))))
                .contains("acknowledged writes", "keep 2 synchronous standbys");
        assertThat(plan(0, zalando(six.formatted(2)))).contains("survives the loss of any 1 zone");
    }
}
