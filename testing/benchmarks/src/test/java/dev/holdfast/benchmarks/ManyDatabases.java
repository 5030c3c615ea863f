package dev.holdfast.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.Component;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.Scheduler;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Resident memory and writes of {@code holdfast report -A}, with many databases at a real API
 * server. Not a test: no build runs it but {@code testing/benchmarks/reporters}.
 */
@ControlPlane(scheduler = Scheduler.MANUAL)
@Timeout(value = 1, unit = TimeUnit.HOURS)
class ManyDatabases {
    private static final Path CRD = Path.of("../../manifests/crd/datareports.holdfast.dev.yaml");
    private static final int DATABASES = Integer.getInteger("holdfast.benchmark.databases", 200);
    private static final int SECONDS = Integer.getInteger("holdfast.benchmark.seconds", 240);

    /** Until then, first reports are written. */
    private static final Duration WARM_UP = Duration.ofSeconds(30).plusMillis(100L * DATABASES);

    private static final String ACCOUNT =
            """
            {"apiVersion": "v1", "kind": "ServiceAccount",\
             "metadata": {"name": "store", "namespace": "%s"}}\
            """;
    private static final String SECRET =
            """
            {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "tls", "namespace": "%s"},\
             "stringData": {"ca": "%s"}}\
            """;
    private static final String ANNOTATIONS =
            """
            "annotations": {"holdfast.dev/reporter": "etcd", "holdfast.dev/report-port": "cql",\
             "holdfast.dev/report-authority-secret": "tls/ca",\
             "holdfast.dev/report-server-name": "member"},\
            """;

    @Test
    void measure(Cluster cluster, @TempDir Path folder) throws Exception {
        cluster.applyCrd(Files.readString(CRD));
        // It would delete the pods, whose node does not exist.
        cluster.stop(Component.CONTROLLER_MANAGER);
        try (MockEtcd members = new MockEtcd(folder)) {
            create(cluster, members);
            try (ServiceProcess reporter =
                    ServiceProcess.report(
                            "../../holdfast", folder.resolve("report.log"), cluster.kubeconfig())) {
                reporter.ready();
                Thread.sleep(WARM_UP);
                print(reporter);
            }
        }
    }

    private static void create(Cluster cluster, MockEtcd members)
            throws IOException, InterruptedException {
        List<String> settings = new ArrayList<>();
        List<String> pods = new ArrayList<>();
        for (int database = 0; database < DATABASES; database++) {
            String namespace = "team-" + database;
            // The text before the certificate gives each database a context of TLS of its own.
            String authority = namespace + "\n" + members.authority();
            settings.add(ACCOUNT.formatted(namespace));
            settings.add(SECRET.formatted(namespace, authority.replace("\n", "\\n")));
            settings.add(statefulSet(namespace));
            for (int ordinal = 0; ordinal < MockEtcd.MEMBERS; ordinal++) {
                pods.add(pod(namespace, ordinal, members.port(ordinal)));
            }
        }
        try (ObjectsOfDump objects = new ObjectsOfDump(cluster.client())) {
            for (List<String> lines : List.of(settings, pods)) {
                objects.create(
                        new BufferedReader(new StringReader("[\n" + String.join("\n", lines))));
            }
        }
    }

    private static String statefulSet(String namespace) {
        return Templates.filled(
                        "statefulset.json",
                        Map.of("APP", "store", "NAMESPACE", namespace, "UID", "", "SIZE", "3"))
                .strip()
                .replace("\"generation\"", ANNOTATIONS + "\"generation\"");
    }

    private static String pod(String namespace, int ordinal, int port) {
        return Templates.runningPod(
                        Map.of(
                                "NAME",
                                "store-" + ordinal,
                                "APP",
                                "store",
                                "NAMESPACE",
                                namespace,
                                "UID",
                                "",
                                "RACK",
                                "r1",
                                "ORDINAL",
                                Integer.toString(ordinal),
                                "CLAIM",
                                "data-store-" + ordinal,
                                "NODE",
                                "absent"))
                .replace("\n", "")
                .replace("\"containerPort\":9042", "\"containerPort\":" + port)
                .replaceFirst("\"podIP\":\"[^\"]*\"", "\"podIP\":\"127.0.0.1\"");
    }

    private static void print(ServiceProcess reporter) throws IOException, InterruptedException {
        String before = reporter.metrics();
        Duration cpu = reporter.cpu();
        Thread.sleep(Duration.ofSeconds(SECONDS));
        String after = reporter.metrics();
        cpu = reporter.cpu().minus(cpu);
        double rounds = sum(after, "rounds_total", "ok") - sum(before, "rounds_total", "ok");
        double writes = sum(after, "writes_total", "ok") - sum(before, "writes_total", "ok");
        double failed = sum(after, "rounds_total", ".*") - sum(after, "rounds_total", "ok");
        double minutes = DATABASES * SECONDS / 60.0;
        System.out.printf("databases\t%d%n", DATABASES);
        System.out.printf("good rounds a minute, each\t%.1f%n", rounds / minutes);
        System.out.printf("failed rounds since the start\t%.0f%n", failed);
        System.out.printf("writes a minute, each\t%.2f%n", writes / minutes);
        System.out.printf("cores\t%.2f%n", cpu.toMillis() / 1000.0 / SECONDS);
        System.out.printf("peak MiB\t%d%n", reporter.kibibytes("VmHWM") / 1024);
        System.out.printf("last MiB\t%d%n", reporter.kibibytes("VmRSS") / 1024);
        assertThat(sum(after, "databases", "ok")).isGreaterThanOrEqualTo(DATABASES);
    }

    private static double sum(String metrics, String name, String result) {
        String series = "holdfast_reporter_%s\\{.*result=\"%s\".*".formatted(name, result);
        return metrics.lines()
                .filter(line -> line.matches(series))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }
}
