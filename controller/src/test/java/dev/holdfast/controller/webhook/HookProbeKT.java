package dev.holdfast.controller.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.controller.Coverage;
import dev.holdfast.harness.Cluster;
import dev.holdfast.view.ClusterView;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** What the probe says when no hook answers it. */
final class HookProbeKT extends RunningLeader {
    HookProbeKT(Cluster cluster) {
        super(cluster);
    }

    /** Probes with a clock that runs fast, until the probes fail for good. */
    private HookProbe failingProbe(String namespace) {
        AtomicLong nanos = new AtomicLong();
        HookProbe probe = new HookProbe(client, namespace, nanos::get);
        probe.lead(ClusterView.EMPTY);
        assertThat(probe.confirm(Coverage.COVERED)).isEqualTo(Coverage.UNDECIDED);
        nanos.addAndGet(HookProbe.PATIENCE.toNanos());
        probe.lead(ClusterView.EMPTY);
        return probe;
    }

    @Test
    void aProbeThatNoHookMarksProvesNothing() {
        HookProbe probe = failingProbe(cluster.namespace());

        assertThat(probe.confirm(Coverage.COVERED)).isEqualTo(Coverage.UNPROVEN);
        assertThat(probe.confirm(Coverage.EXCLUDED)).isEqualTo(Coverage.EXCLUDED);
    }

    @Test
    void aHookThatTheApiServerCannotCallIsToldWithoutItsKey() {
        String namespace = cluster.namespace();
        var nowhere = new HookSettings.Address.OfService("nowhere", 443);
        var settings = new HookSettings(namespace, nowhere, true, true, List.of(), Set.of());
        Part part =
                new Webhooks(settings, new HookAccess(authority, KEY), List.of())
                        .mutating("us")
                        .getFirst();
        ConfigurationObjects objects = new ConfigurationObjects(cluster.client());
        objects.keepMutating("unreachable", part.entries());

        cluster.await(
                () -> failingProbe(namespace).confirm(Coverage.COVERED) == Coverage.UNREACHABLE,
                "the API server tries the hook");

        assertThat(failingProbe(namespace).cause())
                .contains("failed calling webhook", "/.../admission/probe")
                .doesNotContain(KEY);
        objects.deleteMutating("unreachable");
    }
}
