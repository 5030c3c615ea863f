package dev.holdfast.e2e.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Manifests;
import dev.holdfast.app.config.ConfigurationKeys;
import dev.holdfast.app.service.Running;
import dev.holdfast.e2e.fixture.InProcess;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.PemFiles;
import dev.holdfast.harness.Scheduler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The dashboard and the alerts ask for metrics that exist. */
@ControlPlane(scheduler = Scheduler.MANUAL, shared = true)
class MonitoringKT {
    private static final Path ALERTS = Path.of(Manifests.CHART, "files/alerts.yaml");
    private static final Path DASHBOARD = Path.of(Manifests.CHART, "files/dashboard.json");
    private static final Path DEMO = Path.of("../../app/main/src/test/resources/two-pending");
    private static final Pattern METRIC = Pattern.compile("\\bholdfast_[a-z_]+");

    /**
     * Of the webhooks, the scheduler, the certificates, reports, replicated volumes and protected
     * namespaces, which this service lacks.
     */
    private static final Set<String> EXPECTED =
            Set.of(
                    "holdfast_databases",
                    "holdfast_database_eviction_refused",
                    "holdfast_reports_fresh",
                    "holdfast_locality_pods",
                    "holdfast_locality_required_remote_pods",
                    "holdfast_locality_left_remote_pods",
                    "holdfast_autoscaler_kept_nodes",
                    "holdfast_scheduler_mismatch",
                    "holdfast_scheduler_probe_age_seconds",
                    "holdfast_tls_client_certificate_expiry_seconds",
                    "holdfast_generated_left_out",
                    "holdfast_generated_failing",
                    "holdfast_authority_failing",
                    "holdfast_hooks_unreachable",
                    "holdfast_admission_requests_total",
                    "holdfast_admission_request_duration_seconds_bucket");

    @Test
    void everyMetricExists(Cluster cluster, @TempDir Path folder)
            throws IOException, CommandFailed {
        Set<String> asked = names(Files.readString(ALERTS) + Files.readString(DASHBOARD));
        Set<String> there = new TreeSet<>(EXPECTED);
        try (InProcess leader =
                        new InProcess(
                                cluster,
                                withTls(InProcess.settings(cluster.kubeconfig()), folder));
                Running demo = Running.onDump(DEMO.resolve("cluster"))) {
            demo.post(
                    "/extender/filter",
                    Files.readString(DEMO.resolve("requests/cassandra-pending.json")));
            there.addAll(names(demo.get("/metrics").body()));
            leader.running()
                    .await(
                            "a leader's metrics",
                            () -> leader.running().metric("holdfast_leader") == 1);
            leader.namespaceWithSpec("roles: [{replication: {factor: 3}}]");
            leader.running()
                    .await(
                            "the series of a policy",
                            () ->
                                    names(leader.running().get("/metrics").body())
                                            .containsAll(
                                                    Set.of(
                                                            "holdfast_service_level_seconds_total",
                                                            "holdfast_database_routing_conflict")));
            there.addAll(names(leader.running().get("/metrics").body()));
        }

        assertThat(asked).isNotEmpty().isSubsetOf(there);
    }

    private static ConfigurationKeys withTls(ConfigurationKeys settings, Path folder) {
        PemFiles files = PemFiles.make(folder, "server");
        return settings.with("extender.listen.tls.certificate", files.certificate().toString())
                .with("extender.listen.tls.key", files.key().toString());
    }

    private static Set<String> names(String text) {
        return METRIC.matcher(text).results().map(MatchResult::group).collect(Collectors.toSet());
    }
}
