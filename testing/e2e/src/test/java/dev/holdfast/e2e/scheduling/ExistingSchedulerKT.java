package dev.holdfast.e2e.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.e2e.fixture.Holdfast;
import dev.holdfast.e2e.fixture.InProcess;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.PemFiles;
import dev.holdfast.harness.Scheduler;
import dev.holdfast.harness.SchedulerOptions;
import dev.holdfast.harness.StatefulSetSpec;
import dev.holdfast.view.PolicyMembers;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * The cluster's own kube-scheduler with the part that {@code scheduler-config --existing} adds,
 * over TLS with a client certificate.
 */
@ControlPlane(scheduler = Scheduler.MANUAL, shared = true)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ExistingSchedulerKT {
    private static final String STRANGER = "stranger";

    private final Cluster cluster;
    private final InProcess holdfast;
    private final Path authorities;
    private final PemFiles serving;
    private final PemFiles client;
    private final Path folder;

    ExistingSchedulerKT(Cluster cluster, @TempDir Path folder) throws IOException {
        this.cluster = cluster;
        this.folder = folder;
        cluster.addZones(2);
        serving = PemFiles.make(folder, "serving");
        client = PemFiles.make(folder, "scheduler");
        authorities = Files.copy(serving.certificate(), folder.resolve("authorities.pem"));
        this.holdfast =
                new InProcess(
                        cluster,
                        InProcess.settings(cluster.kubeconfig())
                                .with(
                                        "extender.listen.tls.certificate",
                                        serving.certificate().toString())
                                .with("extender.listen.tls.key", serving.key().toString())
                                .with(
                                        "extender.listen.tls.clientCa",
                                        client.certificate().toString()));
    }

    @BeforeAll
    void addThePrintedPartToTheScheduler() {
        cluster.startScheduler(
                with(
                        InProcess.schedulerConfig(
                                "--existing",
                                "--url=" + holdfast.url(),
                                "--ca-file=" + authorities,
                                "--cert-file=" + client.certificate(),
                                "--key-file=" + client.key())));
    }

    private static SchedulerOptions with(String part) {
        return SchedulerOptions.standard()
                .adding(part)
                .withFlags("--feature-gates=SchedulerPopFromBackoffQ=false");
    }

    @AfterAll
    void close() {
        cluster.stopScheduler();
        holdfast.close();
    }

    private static String policy(int factor) {
        return """
        roles:
        - replication: {factor: %d}
          survive: [{lose: {zone: 1}}]
        """
                .formatted(factor);
    }

    private static StatefulSetSpec members(String namespace) {
        return StatefulSetSpec.of(namespace, "db", 1).marked();
    }

    @Test
    void aSetGrowsFromThreeToFiveInPlace() {
        String namespace = holdfast.namespaceWithSpec(policy(3));
        StatefulSet set = holdfast.grown(members(namespace), namespace, 3);
        assertThat(holdfast.membersByZone(set)).isEqualTo(Map.of("a", 1L, "b", 1L, "c", 1L));
        Map<String, String> three = uids(namespace);

        holdfast.apply(namespace, Holdfast.policy("db", policy(5)));
        holdfast.awaitView(
                view -> factor(view.policy(namespace, "db")) == 5, "the policy with five");
        cluster.client().resource(set).scale(4);
        holdfast.awaitBound(namespace, "db-3");
        cluster.client().resource(set).scale(5);

        assertThat(holdfast.membersByZone(set).values()).containsExactlyInAnyOrder(2L, 2L, 1L);
        assertThat(uids(namespace)).containsAllEntriesOf(three).hasSize(5);
    }

    private static int factor(@Nullable PolicyMembers policy) {
        return policy == null
                ? 0
                : policy.policy().spec().roles().getFirst().replication().factor();
    }

    /** Pod to UID: equal for a pod that nobody touched. */
    private Map<String, String> uids(String namespace) {
        return cluster.client().pods().inNamespace(namespace).list().getItems().stream()
                .collect(
                        Collectors.toMap(
                                pod -> pod.getMetadata().getName(),
                                pod -> pod.getMetadata().getUid()));
    }

    @Test
    void aRenewedServingCertificateIsServedWithoutARestart() throws IOException {
        PemFiles next = PemFiles.make(folder, "next");
        String series = "holdfast_tls_renewals_total{listener=\"extender\",result=\"renewed\"}";
        double before = holdfast.metric(series);
        next.writeTo(serving);
        holdfast.running().await("renewed", () -> holdfast.metric(series) > before);

        // Now kube-scheduler trusts nobody else, and asks on a new connection.
        Files.writeString(authorities, Files.readString(next.certificate()));
        cluster.stopScheduler();
        cluster.startScheduler();
        String namespace = holdfast.namespaceWithSpec(policy(3));

        assertThat(cluster.awaitPlacement(cluster.createStatefulSet(members(namespace))))
                .hasSize(1);
    }

    @Test
    void aSchedulerWithoutCertificateGetsNoAnswerAndItsMembersWait() throws IOException {
        cluster.startScheduler(
                with(InProcess.schedulerConfig(
                                "--existing",
                                "--url=" + holdfast.url(),
                                "--ca-file=" + authorities))
                        .named(STRANGER)
                        .adding("profiles:\n- schedulerName: " + STRANGER));
        String namespace = holdfast.namespaceWithSpec(policy(3));
        StatefulSet set = cluster.createStatefulSet(members(namespace).scheduledBy(STRANGER));

        cluster.in(namespace).awaitMessage("db-0", "certificate");
        assertThat(cluster.placement(set)).isEmpty();
        cluster.stopScheduler(STRANGER);
    }
}
