package dev.holdfast.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.Component;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.PemFiles;
import dev.holdfast.harness.Scheduler;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Many calls over TLS while pods change, the leader changes and the certificate is renewed: is each
 * answered rightly, and does memory stay as it is? Not a test: no build runs it but {@code
 * testing/benchmarks/soak}, which reads what is written to the file {@code
 * holdfast.benchmark.report}, and makes the file {@code holdfast.benchmark.stop} to end it early.
 */
@ControlPlane(
        scheduler = Scheduler.MANUAL,
        apiServerFlags = "--disable-admission-plugins=ServiceAccount,TaintNodesByCondition")
@Timeout(value = 12, unit = TimeUnit.HOURS)
class Soak {
    private static final long CALLS = Long.getLong("holdfast.benchmark.calls", 10_000_000L);
    private static final Path REPORT =
            Path.of(System.getProperty("holdfast.benchmark.report", "target/soak.txt"));
    private static final Path STOP =
            Path.of(System.getProperty("holdfast.benchmark.stop", "target/soak.stop"));
    private static final int NODES = 100;
    private static final long TURN_MILLIS = 100;
    private static final long RENEWED_SECONDS = 20;
    private static final long LEADS_SECONDS = 60;
    private static final long REPORT_SECONDS = 60;

    private final Set<String> leaders = new HashSet<>();
    private long renewals;

    @TempDir private Path folder;

    @Test
    void everyCallIsAnsweredAndMemoryStays(Cluster cluster) throws Exception {
        MadeUpDump made = fill(cluster);
        List<PemFiles> certificates =
                List.of(PemFiles.make(folder, "one"), PemFiles.make(folder, "other"));
        PemFiles served = PemFiles.make(folder, "served");
        certificates.getFirst().writeTo(served);
        int admissionPort = ServiceProcess.freePort();
        String kubeconfig = "--kubeconfig=" + cluster.kubeconfig();
        try (ServiceProcess service =
                        ServiceProcess.serve(
                                "../../holdfast",
                                folder.resolve("called.log"),
                                List.of(
                                        kubeconfig,
                                        "--config=" + configuration(served, admissionPort)));
                ServiceProcess other =
                        ServiceProcess.serve(
                                "../../holdfast",
                                folder.resolve("other.log"),
                                List.of(kubeconfig));
                Callers callers =
                        new Callers(
                                made,
                                NODES,
                                trusting(certificates),
                                service.port(),
                                admissionPort,
                                CALLS)) {
            service.ready();
            other.ready();
            callers.start();
            disturb(cluster, service, callers, certificates, served);
            assertThat(callers.lost()).isEmpty();
        }
    }

    private Path configuration(PemFiles served, int admissionPort) throws IOException {
        String tls =
                "tls: {certificate: %s, key: %s}".formatted(served.certificate(), served.key());
        return Files.writeString(
                folder.resolve("holdfast.yaml"),
                """
                extender: {listen: {%s}}
                admission: {listen: {host: 127.0.0.1, port: %d, %s}}
                """
                        .formatted(tls, admissionPort, tls));
    }

    private MadeUpDump fill(Cluster cluster) throws IOException, InterruptedException {
        try (var files = Files.list(Path.of("../../manifests/crd"))) {
            for (Path crd :
                    files.filter(file -> file.toString().contains("holdfast.dev")).toList()) {
                cluster.applyCrd(Files.readString(crd));
            }
        }
        cluster.stop(Component.CONTROLLER_MANAGER);
        MadeUpDump made = MadeUpDump.of(NODES, 100, 3);
        Path dump = folder.resolve("dump.json");
        made.write(dump);
        try (ObjectsOfDump objects = new ObjectsOfDump(cluster.client());
                BufferedReader lines = Files.newBufferedReader(dump)) {
            objects.create(lines);
        }
        return made;
    }

    private static SSLContext trusting(List<PemFiles> certificates)
            throws IOException, GeneralSecurityException {
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        for (PemFiles each : certificates) {
            try (InputStream file = Files.newInputStream(each.certificate())) {
                trusted.setCertificateEntry(
                        each.certificate().toString(),
                        CertificateFactory.getInstance("X.509").generateCertificate(file));
            }
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }

    private void disturb(
            Cluster cluster,
            ServiceProcess service,
            Callers callers,
            List<PemFiles> certificates,
            PemFiles served)
            throws IOException, InterruptedException {
        Files.deleteIfExists(REPORT);
        long start = System.nanoTime();
        long elections = 0;
        long reports = 0;
        for (long turn = 0; callers.areCalling() && !Files.exists(STOP); turn++) {
            cluster.setPodReady("team-0", "store-0-0", turn % 2 == 0);
            Thread.sleep(TURN_MILLIS);
            long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start);
            if (seconds / RENEWED_SECONDS > renewals) {
                renewals = seconds / RENEWED_SECONDS;
                certificates.get((int) (renewals % certificates.size())).writeTo(served);
            }
            if (seconds / LEADS_SECONDS > elections) {
                elections = seconds / LEADS_SECONDS;
                elect(cluster);
            }
            if (seconds / REPORT_SECONDS > reports) {
                reports = seconds / REPORT_SECONDS;
                report(service, callers, seconds);
            }
        }
        callers.close();
        report(service, callers, TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start));
    }

    /** Without its Lease a leader ends its term, and the instances choose again. */
    private void elect(Cluster cluster) {
        var lease = cluster.client().leases().inNamespace("default").withName("holdfast");
        @Nullable Lease now = lease.get();
        if (now != null) {
            leaders.add(now.getSpec().getHolderIdentity() + now.getSpec().getAcquireTime());
            lease.delete();
        }
    }

    private void report(ServiceProcess service, Callers callers, long seconds)
            throws IOException, InterruptedException {
        List<String> lost = callers.lost();
        String line =
                "calls %d, a second %d, lost %d, live heap %d KiB, resident %d KiB, terms of leaders %d, certificates %d%n"
                        .formatted(
                                callers.answered(),
                                callers.answered() / Math.max(1, seconds),
                                lost.size(),
                                service.liveBytes() / 1024,
                                service.kibibytes("VmRSS"),
                                leaders.size(),
                                renewals + 1);
        Files.writeString(REPORT, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        lost.stream().limit(3).forEach(text -> System.out.println("lost: " + text));
    }
}
