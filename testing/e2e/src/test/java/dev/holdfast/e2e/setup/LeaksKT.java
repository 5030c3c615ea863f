package dev.holdfast.e2e.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.app.Manifests;
import dev.holdfast.e2e.fixture.Attempts;
import dev.holdfast.e2e.fixture.Helm;
import dev.holdfast.e2e.fixture.Holdfast;
import dev.holdfast.e2e.fixture.HookCaller;
import dev.holdfast.e2e.fixture.Installed;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.LocalPod;
import dev.holdfast.harness.Scheduler;
import dev.holdfast.harness.Thorough;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** What the default installation tells strangers: its metrics, and the path of its webhooks. */
@ControlPlane(scheduler = Scheduler.MANUAL)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LeaksKT {
    private final Cluster cluster;
    private final Installed holdfast;

    LeaksKT(Cluster cluster) {
        this.cluster = cluster;
        this.holdfast = Installed.into(cluster, Installed.Variant.AS_SHIPPED);
    }

    @Test
    void theMetricsNeedATokenThatMayGetThem() {
        LocalPod pod = holdfast.pods().getFirst();
        cluster.kubectl("create", "serviceaccount", "tenant", "-n=default").orThrow();
        String tenant =
                cluster.kubectl("create", "token", "tenant", "-n=default")
                        .orThrow()
                        .output()
                        .strip();

        assertThat(pod.metrics()).contains("holdfast_leader");
        assertThatThrownBy(() -> pod.metrics("http", "probes", Optional.empty()))
                .hasMessageContainingAll("404", "port 9444");
        assertThatThrownBy(() -> pod.metrics("https", "metrics", Optional.empty()))
                .hasMessageContaining("answered 401");
        assertThatThrownBy(() -> pod.metrics("https", "metrics", Optional.of("made-up")))
                .hasMessageContaining("answered 401");
        assertThatThrownBy(() -> pod.metrics("https", "metrics", Optional.of(tenant)))
                .hasMessageContainingAll("answered 403", "default:tenant");
    }

    @Test
    void soDoThoseOfAReporterForOneNamespace(@TempDir Path folder) {
        cluster.apply(
                Helm.on(cluster, folder)
                        .run(
                                "template",
                                "holdfast",
                                Manifests.CHART,
                                "-n=holdfast",
                                "--kube-version=1.37.2",
                                "-s=templates/reporters.yaml",
                                "--set=reporters.enabled=true,reporters.namespace=default"));
        LocalPod pod =
                cluster.runDeployment("holdfast", "holdfast-reporter", Holdfast.program())
                        .getFirst();
        try {
            assertThat(pod.metrics()).contains("holdfast_reporter_");
            assertThatThrownBy(() -> pod.metrics("http", "probes", Optional.empty()))
                    .hasMessageContaining("answered 404");
            assertThatThrownBy(() -> pod.metrics("https", "metrics", Optional.empty()))
                    .hasMessageContaining("answered 401");
        } finally {
            pod.stop();
        }
    }

    @Test
    @Thorough
    void aPathThatAnOutageShowedIsReplacedWithoutAFailedCall()
            throws GeneralSecurityException, IOException {
        holdfast.awaitPolicies(holdfast.namespaceWithRole(Holdfast.ONE_EACH));
        List<HookCaller> instances =
                List.of(
                        new HookCaller(cluster, holdfast.pods().getFirst()),
                        new HookCaller(cluster, holdfast.pods().getLast()));
        // The installation began with an outage, too. Its replacement must not be what is tested.
        holdfast.awaitSettledPath();
        holdfast.kill();
        String shown = instances.getFirst().path();
        assertThatThrownBy(() -> WebhookCalls.call(cluster))
                .hasMessageContaining(shown.replace("/bindings", ""));

        holdfast.start(2);
        try (Attempts calls = WebhookCalls.begin(cluster)) {
            assertThat(instances).allMatch(instance -> instance.accepts(shown));
            cluster.await(
                    () -> instances.stream().noneMatch(instance -> instance.accepts(shown)),
                    Duration.ofMinutes(4),
                    "both instances refuse the path that was shown");

            assertThat(instances).allMatch(instance -> instance.accepts(instance.path()));
            WebhookCalls.assertNoneFailed(calls);
        }
    }
}
