package dev.holdfast.app.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.app.Run;
import dev.holdfast.app.config.Configuration;
import dev.holdfast.certs.Authority;
import dev.holdfast.certs.CertifiedKey;
import dev.holdfast.controller.LeaderTask;
import dev.holdfast.controller.LeaderWork;
import dev.holdfast.controller.certificate.ExtenderSecret;
import dev.holdfast.controller.certificate.OwnCertificates;
import dev.holdfast.controller.certificate.SecretStore;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.Scheduler;
import dev.holdfast.harness.Thorough;
import dev.holdfast.serving.Endpoint;
import dev.holdfast.serving.ListenAt;
import dev.holdfast.serving.ListenerLimits;
import dev.holdfast.serving.Reply;
import dev.holdfast.serving.ServerShell;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhookConfiguration;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhookConfigurationBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Test;

/** Certificates of our own authority, with a real API server as their keeper and as a caller. */
@Thorough
@ControlPlane(scheduler = Scheduler.MANUAL)
class CertificatesKT {
    private static final String SECRET = "holdfast-ca";
    private static final char[] PASSWORD = "changeit".toCharArray();

    private final Cluster cluster;
    private final String namespace;

    CertificatesKT(Cluster cluster) {
        this.cluster = cluster;
        this.namespace = cluster.namespace();
    }

    /** The data of a Secret as text; empty when there is none. */
    private Map<String, String> secret(String name) {
        return new SecretStore(cluster.client(), namespace, name).read().data();
    }

    private Run certs(String command) {
        return Run.of(
                "certs", command, "-n", namespace, "--kubeconfig", cluster.kubeconfig().toString());
    }

    private ValidatingWebhookConfiguration hook(int port, String bundle) {
        return new ValidatingWebhookConfigurationBuilder()
                .withNewMetadata()
                .withName("zz-holdfast-test")
                .endMetadata()
                .addNewWebhook()
                .withName("test.holdfast.dev")
                .withNewClientConfig()
                .withUrl("https://" + cluster.hostAddress() + ":" + port + "/review")
                .withCaBundle(
                        Base64.getEncoder().encodeToString(bundle.getBytes(StandardCharsets.UTF_8)))
                .endClientConfig()
                .withFailurePolicy("Fail")
                .withSideEffects("None")
                .withAdmissionReviewVersions("v1")
                .withNewNamespaceSelector()
                .addToMatchLabels("kubernetes.io/metadata.name", namespace)
                .endNamespaceSelector()
                .addNewRule()
                .withApiGroups("")
                .withApiVersions("v1")
                .withOperations("CREATE")
                .withResources("configmaps")
                .endRule()
                .endWebhook()
                .build();
    }

    private static Endpoint allowing(AtomicInteger calls) {
        return new Endpoint(
                "admission",
                "review",
                "/review",
                body -> {
                    calls.incrementAndGet();
                    String text = new String(body, StandardCharsets.UTF_8);
                    String uid = text.replaceFirst("(?s).*?\"uid\":\"([^\"]+)\".*", "$1");
                    String answer =
                            """
                            {"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview",
                             "response": {"uid": "%s", "allowed": true}}
                            """
                                    .formatted(uid);
                    return Reply.json(answer.getBytes(StandardCharsets.UTF_8), "ok");
                });
    }

    @Test
    void rotationIsNotNoticedByAWebhookThatIsCalledAHundredTimesASecond() throws Exception {
        AtomicReference<Optional<String>> readBack = new AtomicReference<>(Optional.empty());
        AtomicInteger calls = new AtomicInteger();
        try (ServerShell shell = new ServerShell()) {
            OwnCertificates tls =
                    OwnCertificates.of(
                            cluster.client(),
                            new OwnCertificates.Settings(
                                    namespace,
                                    SECRET,
                                    List.of("holdfast." + namespace + ".svc", "127.0.0.1")),
                            Optional.of(readBack::get));
            ManagedTls listener = new ManagedTls(tls, false);
            assertThat(tls.notReady().orElseThrow()).contains("no certificate yet");
            int port =
                    shell.openCalls(
                            new ListenAt(cluster.hostAddress(), 0, Optional.of(listener)),
                            ListenerLimits.DEFAULT,
                            "admission",
                            List.of(allowing(calls)));
            LeaderTask webhooks =
                    _ -> {
                        Optional<String> bundle = tls.authority().map(Authority::bundle);
                        if (bundle.isPresent() && !bundle.equals(readBack.get())) {
                            cluster.client()
                                    .resource(hook(port, bundle.get()))
                                    .forceConflicts()
                                    .serverSideApply();
                            readBack.set(bundle);
                        }
                    };
            List<LeaderTask> tasks = new ArrayList<>(tls.tasks());
            tasks.add(webhooks);
            try (LeaderWork work = LeaderWork.start("test-leader", () -> true, tasks)) {
                assertThat(work).isNotNull();
                cluster.await(() -> readBack.get().isPresent(), "the webhook exists");
                cluster.await(() -> created().isEmpty() && calls.get() > 0, "it is called");
                rotateUnderLoad(listener);
            }
            assertThat(certs("status").exitCode()).as(certs("status").out()).isEqualTo(ExitCode.OK);

            cluster.client().resource(hook(port, "")).forceConflicts().serverSideApply();
            Run foreign = certs("status");
            assertThat(foreign.exitCode()).isEqualTo(ExitCode.NO);
            assertThat(foreign.out()).contains("zz-holdfast-test does not trust");
        } finally {
            cluster.client().resource(hook(1, "")).delete();
        }
    }

    private void rotateUnderLoad(ManagedTls listener) throws Exception {
        Queue<String> errors = new ConcurrentLinkedQueue<>();
        AtomicInteger requests = new AtomicInteger();
        Semaphore free = new Semaphore(8);
        String before = listener.current().certificate().toString();
        try (ScheduledExecutorService pace = Executors.newSingleThreadScheduledExecutor();
                ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor()) {
            var _ =
                    pace.scheduleAtFixedRate(
                            () -> {
                                // A slow machine gets fewer requests, not a queue of them.
                                if (free.tryAcquire()) {
                                    callers.execute(() -> {
                                        created().ifPresent(errors::add);
                                        requests.incrementAndGet();
                                        free.release();
                                    });
                                }
                            },
                            0,
                            10,
                            TimeUnit.MILLISECONDS);
            assertThat(certs("rotate").exitCode()).isEqualTo(ExitCode.OK);
            cluster.await(() -> "2".equals(secret(SECRET).get("epoch")), "the next root");
            int atRotation = requests.get();
            cluster.await(
                    () ->
                            !listener.current().certificate().toString().equals(before)
                                    && requests.get() > atRotation + 200,
                    "requests with the new certificate");
            pace.shutdownNow();
        }
        assertThat(errors).isEmpty();
        assertThat(requests.get()).isGreaterThan(300);
    }

    /** Why the API server did not accept an object that the webhook is asked about. */
    private Optional<String> created() {
        ConfigMap any =
                new ConfigMapBuilder()
                        .withNewMetadata()
                        .withNamespace(namespace)
                        .withGenerateName("any-")
                        .endMetadata()
                        .build();
        try {
            cluster.client().resource(any).dryRun().create();
            return Optional.empty();
        } catch (KubernetesClientException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    @Test
    void theExtenderAcceptsOnlyTheTenYearClientCertificate() throws Exception {
        cluster.applyCrd(
                Files.readString(
                        Path.of("../../manifests/crd/dataplacementpolicies.holdfast.dev.yaml")));
        Configuration configuration =
                Running.settingsFor(cluster.kubeconfig())
                        .with("leader.namespace", namespace)
                        .with("certificates.secret", SECRET)
                        .with("certificates.names", List.of("127.0.0.1"))
                        .with("certificates.extender", true)
                        .configuration();
        try (Running running = Running.configured(configuration)) {
            running.await("ready", () -> running.get("/readyz").statusCode() == 200);
            cluster.await(() -> !secret(ExtenderSecret.NAME).isEmpty(), "the client's certificate");
            Map<String, String> files = new HashMap<>(secret(ExtenderSecret.NAME));
            files.putAll(secret(SECRET));

            int port = running.service().extenderPort();
            // A listener looks for its certificate every second.
            cluster.await(() -> isTrusted(port, files), "the certificate served");
            assertThat(filter(port, files, true).statusCode()).isNotEqualTo(404);
            assertThatThrownBy(() -> filter(port, files, false))
                    .isInstanceOf(java.io.IOException.class);
        }
    }

    private static boolean isTrusted(int port, Map<String, String> files) {
        try {
            return filter(port, files, true).statusCode() > 0;
        } catch (Exception _) {
            return false;
        }
    }

    private static HttpResponse<String> filter(int port, Map<String, String> files, boolean shows)
            throws Exception {
        KeyStore trusted = emptyStore();
        for (X509Certificate root :
                CertifiedKey.certificates(files.getOrDefault("bundle.crt", ""))) {
            trusted.setCertificateEntry(root.getSerialNumber().toString(), root);
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(trusted);
        KeyStore keys = emptyStore();
        if (shows) {
            CertifiedKey own =
                    CertifiedKey.read(
                            files.getOrDefault("client.crt", ""),
                            files.getOrDefault("client.key", ""));
            keys.setKeyEntry("own", own.key(), PASSWORD, new Certificate[] {own.certificate()});
        }
        KeyManagerFactory managers = KeyManagerFactory.getInstance("SunX509");
        managers.init(keys, PASSWORD);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(managers.getKeyManagers(), trust.getTrustManagers(), null);
        try (HttpClient http = HttpClient.newBuilder().sslContext(context).build()) {
            return http.send(
                    HttpRequest.newBuilder(
                                    URI.create("https://127.0.0.1:" + port + "/extender/filter"))
                            .POST(HttpRequest.BodyPublishers.ofString("{}"))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
        }
    }

    private static KeyStore emptyStore() throws Exception {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }
}
