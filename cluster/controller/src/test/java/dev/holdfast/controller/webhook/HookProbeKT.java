package dev.holdfast.controller.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.controller.WebhookCoverage;
import dev.holdfast.harness.Cluster;
import dev.holdfast.view.ClusterView;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** What the probe says when no webhook answers it. */
final class HookProbeKT extends RunningLeader {
    HookProbeKT(Cluster cluster) {
        super(cluster);
    }

    /** Probes with a clock that runs fast, until the probes fail for good. */
    private WebhookProbe failingProbe(String namespace) {
        AtomicLong nanos = new AtomicLong();
        WebhookProbe probe = new WebhookProbe(client, namespace, nanos::get);
        probe.lead(ClusterView.EMPTY);
        assertThat(probe.confirm(WebhookCoverage.COVERED)).isEqualTo(WebhookCoverage.UNDECIDED);
        nanos.addAndGet(WebhookProbe.FAILURE_THRESHOLD.toNanos());
        probe.lead(ClusterView.EMPTY);
        return probe;
    }

    @Test
    void aProbeThatNoHookMarksProvesNothing() {
        WebhookProbe probe = failingProbe(cluster.namespace());

        assertThat(probe.confirm(WebhookCoverage.COVERED)).isEqualTo(WebhookCoverage.UNPROVEN);
        assertThat(probe.confirm(WebhookCoverage.EXCLUDED)).isEqualTo(WebhookCoverage.EXCLUDED);
    }

    @Test
    void aHookThatTheApiServerCannotCallIsToldWithoutItsKey() {
        String namespace = cluster.namespace();
        var nowhere = new WebhookSettings.Address.OfService("nowhere", 443);
        var settings =
                new WebhookSettings(
                        namespace,
                        nowhere,
                        true,
                        true,
                        List.of(),
                        Set.of(),
                        Optional.empty(),
                        Optional.empty());
        ConfigurationPart part =
                new Webhooks(settings, new WebhookAccess(authority, KEY), List.of(), Set.of())
                        .mutating("us")
                        .getFirst();
        ConfigurationObjects objects = new ConfigurationObjects(cluster.client(), System::nanoTime);
        objects.reconcileMutating("unreachable", part.entries());

        cluster.await(
                () ->
                        failingProbe(namespace).confirm(WebhookCoverage.COVERED)
                                == WebhookCoverage.UNREACHABLE,
                "the API server tries the webhook");

        assertThat(failingProbe(namespace).cause())
                .contains("failed calling webhook", "/.../admission/probe")
                .doesNotContain(KEY);
        objects.deleteMutating("unreachable");
    }
}
