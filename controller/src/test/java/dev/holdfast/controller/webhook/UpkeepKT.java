package dev.holdfast.controller.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.holdfast.cluster.live.ClusterClient;
import dev.holdfast.cluster.live.LiveOptions;
import dev.holdfast.cluster.live.LiveView;
import dev.holdfast.controller.Coverage;
import dev.holdfast.controller.LeaderWork;
import dev.holdfast.controller.event.PolicyEvents;
import dev.holdfast.controller.member.Members;
import dev.holdfast.controller.status.PolicyStatuses;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.NodeSpec;
import dev.holdfast.harness.PemFiles;
import dev.holdfast.harness.StatefulSetSpec;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Schedulers;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MatchConditionBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhook;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhookConfiguration;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhookConfiguration;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** What the leader keeps up to date, with the rights of the installation, on a real API server. */
@ControlPlane
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class UpkeepKT {
    private static final String PODS = "zz-holdfast-pods";
    private static final String KEY = "/0123456789abcdef";

    private final Cluster cluster;
    private final Set<String> called = new ConcurrentSkipListSet<>();
    private final AtomicReference<LiveView> view = new AtomicReference<>();
    private HttpsServer hooks;
    private KubernetesClient client;
    private WebhookConfigurations configurations;
    private PolicyStatuses statuses;
    private LeaderWork work;
    private String authority;

    UpkeepKT(Cluster cluster) {
        this.cluster = cluster;
    }

    @BeforeAll
    void start(@TempDir Path directory) throws IOException, GeneralSecurityException {
        cluster.kubectl("apply", "-k", "../manifests/install").orThrow();
        PemFiles pem = PemFiles.make(directory, "hooks");
        authority = Files.readString(pem.certificate());
        hooks = served(pem);
        Path kubeconfig =
                cluster.kubeconfigFor(
                        "system:serviceaccount:holdfast:holdfast", "system:serviceaccounts");
        client = ClusterClient.of(Config.fromKubeconfig(kubeconfig.toFile()));
        String url = "https://" + cluster.hostAddress() + ":" + hooks.getAddress().getPort();
        configurations =
                WebhookConfigurations.of(
                        client,
                        new HookSettings(
                                "holdfast",
                                new HookSettings.Address.OfUrl(url),
                                true,
                                true,
                                List.of(),
                                Set.of()),
                        () -> Optional.of(new HookAccess(authority, KEY)));
        statuses =
                PolicyStatuses.of(
                        client,
                        () -> view.get().refused(),
                        Optional.empty(),
                        () -> Schedulers.of(""),
                        new PolicyEvents(client, "upkeep", Clock.systemUTC()));
        work =
                LeaderWork.start(
                        "upkeep",
                        () -> view.get() != null && view.get().notReady().isEmpty(),
                        List.of(
                                configurations,
                                statuses,
                                Members.of(client, configurations::covers)));
        view.set(LiveView.start(client, LiveOptions.defaults(), work));
    }

    @AfterAll
    void stop() {
        view.get().close();
        work.close();
        client.close();
        hooks.stop(0);
    }

    /** Allows everything, and remembers for which objects it was asked. */
    private HttpsServer served(PemFiles pem) throws IOException, GeneralSecurityException {
        HttpsServer server = HttpsServer.create(new InetSocketAddress(cluster.hostAddress(), 0), 8);
        server.setHttpsConfigurator(new HttpsConfigurator(tls(pem)));
        server.createContext(
                KEY + "/admission/",
                exchange -> {
                    try (exchange) {
                        String review =
                                new String(
                                        exchange.getRequestBody().readAllBytes(),
                                        StandardCharsets.UTF_8);
                        called.add(exchange.getRequestURI().getPath() + " " + text(review, "name"));
                        byte[] answer =
                                """
                                {"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview",
                                 "response": {"uid": "%s", "allowed": true}}
                                """
                                        .formatted(text(review, "uid"))
                                        .getBytes(StandardCharsets.UTF_8);
                        exchange.getResponseHeaders().add("Content-Type", "application/json");
                        exchange.sendResponseHeaders(200, answer.length);
                        exchange.getResponseBody().write(answer);
                    }
                });
        server.start();
        return server;
    }

    /** The first value of a field in the text of a review. */
    private static String text(String review, String field) {
        int start = review.indexOf("\"" + field + "\":\"") + field.length() + 4;
        return review.substring(start, review.indexOf('"', start));
    }

    private static SSLContext tls(PemFiles pem) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        String key = Files.readString(pem.key()).replaceAll("-----.*-----", "");
        try (InputStream file = Files.newInputStream(pem.certificate())) {
            Certificate certificate =
                    CertificateFactory.getInstance("X.509").generateCertificate(file);
            PrivateKey parsed =
                    KeyFactory.getInstance(certificate.getPublicKey().getAlgorithm())
                            .generatePrivate(
                                    new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(key)));
            store.setKeyEntry("hooks", parsed, new char[0], new Certificate[] {certificate});
        }
        KeyManagerFactory keys =
                KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, new char[0]);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        return context;
    }

    private void apply(String documents) {
        try {
            Path file = Files.writeString(Files.createTempFile("objects", ".yaml"), documents);
            cluster.kubectl("apply", "-f", file.toString()).orThrow();
            Files.delete(file);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static String policy(String namespace, String name, String enforcement) {
        return """
        apiVersion: holdfast.dev/v1alpha1
        kind: DataPlacementPolicy
        metadata: {name: %s, namespace: %s}
        spec:
          enforcement: %s
          selector: {matchLabels: {db: %s}}
          roles: [{name: db, replication: {factor: 3}, survive: [{lose: {zone: 1}}]}]
        ---
        """
                .formatted(name, namespace, enforcement, name);
    }

    private MutatingWebhookConfiguration podHooks() {
        return configuration(PODS);
    }

    private MutatingWebhookConfiguration configuration(String name) {
        return cluster.client()
                .admissionRegistration()
                .v1()
                .mutatingWebhookConfigurations()
                .withName(name)
                .get();
    }

    private Set<String> entries(String namespace) {
        return podHooks().getWebhooks().stream()
                .map(MutatingWebhook::getName)
                .filter(name -> name.contains("." + namespace + "."))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private void createPod(String namespace, String name, Map<String, String> labels) {
        cluster.client()
                .resource(
                        new PodBuilder()
                                .withNewMetadata()
                                .withNamespace(namespace)
                                .withName(name)
                                .withLabels(labels)
                                .endMetadata()
                                .withNewSpec()
                                .withSchedulerName("nobody")
                                .addNewContainer()
                                .withName("main")
                                .withImage("main")
                                .endContainer()
                                .endSpec()
                                .build())
                .create();
    }

    @Test
    void onlyPodsOfPoliciesCauseACallAndEntriesComeAndGoWithTheirPolicy() {
        String namespace = cluster.namespace();
        apply(policy(namespace, "first", "Enforce"));
        cluster.await(() -> !entries(namespace).isEmpty(), "an entry for the policy");
        apply(
                IntStream.range(1, 50)
                        .mapToObj(i -> policy(namespace, "db-" + i, "Warn"))
                        .collect(Collectors.joining()));
        cluster.await(() -> entries(namespace).size() == 50, "an entry for each policy");

        called.clear();
        IntStream.range(0, 500)
                .parallel()
                .forEach(i -> createPod(namespace, "plain-" + i, Map.of("app", "web")));
        assertThat(called).isEmpty();
        createPod(namespace, "member", Map.of("db", "first"));
        assertThat(called).containsExactly(KEY + "/admission/pods member");

        cluster.kubectl("delete", "dpp", "--all", "-n", namespace).orThrow();
        cluster.await(() -> entries(namespace).isEmpty(), "no entry without its policy");
    }

    /** Whether a dry run of a merge patch makes the API server call a hook. */
    private boolean calls(Path user, String namespace, String object, String patch) {
        called.clear();
        cluster.kubectl(
                        user,
                        "patch",
                        object,
                        "-n",
                        namespace,
                        "--dry-run=server",
                        "--type=merge",
                        "-p",
                        patch)
                .orThrow();
        return !called.isEmpty();
    }

    private static String claim(String namespace, String name, String metadata) {
        return """
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: %s, namespace: %s, %s}
        spec: {accessModes: [ReadWriteOnce], storageClassName: none, resources: {requests: {storage: 1Gi}}}
        ---
        """
                .formatted(name, namespace, metadata);
    }

    private static String volume(String name, String more) {
        return """
        apiVersion: v1
        kind: PersistentVolume
        metadata: {name: %s}
        spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /data}, %s}
        ---
        """
                .formatted(name, more);
    }

    private static String claimRef(String namespace) {
        return "{\"spec\": {\"claimRef\": {\"namespace\": \"%s\", \"name\": \"x\", \"uid\": \"1\"}}}"
                .formatted(namespace);
    }

    @Test
    void onlyTheNewChoiceOfAVolumesNodeCausesACall() {
        String namespace = cluster.namespace();
        String choose =
                "{\"metadata\": {\"annotations\": {\"volume.kubernetes.io/selected-node\": \"n\"}}}";
        String label = "{\"metadata\": {\"labels\": {\"more\": \"x\"}}}";
        String selector =
                "matchLabels: {db: db}, matchExpressions: [{key: tier, operator: NotIn, values: [canary]},"
                        + " {key: role, operator: Exists}, {key: job, operator: DoesNotExist}]";
        apply(
                policy(namespace, "db", "Enforce").replace("matchLabels: {db: db}", selector)
                        + claim(namespace, "member", "labels: {db: db, role: a}")
                        + claim(namespace, "canary", "labels: {db: db, role: a, tier: canary}")
                        + claim(namespace, "plain", "")
                        + claim(
                                namespace,
                                "chosen",
                                "annotations: {volume.kubernetes.io/selected-node: m}")
                        + volume("free", "")
                        + volume(
                                "reserved",
                                "claimRef: {namespace: %s, name: x}".formatted(namespace)));
        Path ours =
                cluster.kubeconfigFor(
                        "system:serviceaccount:holdfast:holdfast", "system:serviceaccounts");
        Path other = cluster.kubeconfig();
        cluster.await(() -> calls(other, namespace, "pvc/member", choose), "a call for the claim");

        assertThat(calls(other, namespace, "pvc/canary", choose)).isFalse();
        assertThat(calls(other, namespace, "pvc/plain", choose)).isFalse();
        assertThat(calls(other, namespace, "pv/free", claimRef(namespace))).isFalse();
        assertThat(calls(ours, namespace, "pvc/plain", choose)).isTrue();
        assertThat(calls(ours, namespace, "pvc/plain", label)).isFalse();
        assertThat(calls(ours, namespace, "pvc/chosen", label)).isFalse();
        assertThat(calls(ours, namespace, "pv/free", claimRef(namespace))).isTrue();
        assertThat(calls(ours, namespace, "pv/reserved", claimRef(namespace))).isTrue();
        assertThat(calls(ours, namespace, "pv/reserved", label)).isFalse();
        assertThat(calls(ours, namespace, "pv/free", label)).isFalse();
        assertThat(calls(ours, namespace, "pv/free", claimRef("default"))).isFalse();
    }

    /** Whether a user's dry run of a deletion makes the API server call a hook. */
    private boolean callsOnDelete(String user, String path, String options) throws IOException {
        Path body =
                Files.writeString(
                        Files.createTempFile("options", ".json"),
                        "{\"apiVersion\": \"v1\", \"kind\": \"DeleteOptions\", \"dryRun\": [\"All\"]%s}"
                                .formatted(options));
        called.clear();
        cluster.kubectl(
                        "delete",
                        "--raw",
                        path,
                        "-f",
                        body.toString(),
                        "--as",
                        user,
                        "--as-group=system:masters")
                .orThrow();
        Files.delete(body);
        return !called.isEmpty();
    }

    @Test
    void whatCleansUpCausesNoCallEvenUnderTheNameOfAllControllers() throws IOException {
        String namespace = cluster.namespace();
        String operator = "system:serviceaccount:" + namespace + ":operator";
        String all = "system:kube-controller-manager";
        apply(
                policy(namespace, "db", "Enforce")
                                .replace("  roles:", "  operators: [{name: operator}]\n  roles:")
                        + policy(namespace, "other", "Enforce")
                                .replace("  roles:", "  operators: [{name: other}]\n  roles:"));
        cluster.addNodes(NodeSpec.of(1).labelled(NodeSpec.ZONE, "c"));
        cluster.createStatefulSet(
                StatefulSetSpec.of(namespace, "db", 1)
                        .labelled("db", "db")
                        .labelled(WellKnown.POLICY, "db"));
        cluster.kubectl("rollout", "status", "-n", namespace, "statefulset/db").orThrow();
        cluster.await(
                () ->
                        configurations.covers(namespace + "/other")
                                && configurations.covers(namespace + "/db"),
                "entries for both");
        String pods = "/api/v1/namespaces/" + namespace + "/pods";
        var pod = cluster.client().pods().inNamespace(namespace).withName("db-0");
        String asTheGarbageCollector =
                ", \"propagationPolicy\": \"Background\", \"preconditions\": {\"uid\": \"%s\"}"
                        .formatted(pod.get().getMetadata().getUid());

        assertThat(callsOnDelete(all, pods + "/db-0", "")).isTrue();
        assertThat(callsOnDelete(all, pods + "/db-0", asTheGarbageCollector)).isFalse();
        assertThat(callsOnDelete(all, pods, "")).as("a namespace is emptied").isFalse();
        assertThat(callsOnDelete(operator, pods + "/db-0", asTheGarbageCollector)).isTrue();
        assertThat(
                        callsOnDelete(
                                "system:serviceaccount:" + namespace + ":other",
                                pods + "/db-0",
                                ""))
                .isFalse();

        cluster.kubectl(
                        "patch",
                        "-n",
                        namespace,
                        "pod/db-0",
                        "--subresource=status",
                        "-p",
                        // Without a recent time, Kubernetes takes the condition back at
                        // once.
                        """
                        {"status": {"conditions": [{"type": "DisruptionTarget", "status": "True", "lastTransitionTime": "%s"}]}}
                        """
                                .formatted(Instant.now().truncatedTo(ChronoUnit.SECONDS)))
                .orThrow();
        assertThat(callsOnDelete(all, pods + "/db-0", "")).as("taint eviction").isFalse();
        assertThat(callsOnDelete(operator, pods + "/db-0", "")).isFalse();
        cluster.kubectl("delete", "dpp,statefulset", "--all", "-n", namespace).orThrow();
    }

    /** With dry runs, because the leader would take the entries away again. */
    @Test
    void theServerTakesTheLongestConditionsAndAddsNothingToAnyEntry() {
        List<DataPlacementPolicy> many =
                IntStream.range(0, 400)
                        .mapToObj(i ->
                                WebhooksTest.policy(
                                        "shop",
                                        "db-" + i,
                                        "enforcement: Enforce, selector: {matchLabels: {app: db-%d}}, operators: [{name: operator-with-a-long-name-that-fills-the-condition}]"
                                                .formatted(i)))
                        .toList();
        for (boolean ownScheduler : List.of(true, false)) {
            Webhooks webhooks =
                    new Webhooks(
                            new HookSettings(
                                    "holdfast",
                                    new HookSettings.Address.OfService("holdfast", 443),
                                    true,
                                    ownScheduler,
                                    List.of(),
                                    Set.of()),
                            new HookAccess(authority, KEY),
                            many);
            MutatingWebhookConfiguration mutating = new MutatingWebhookConfiguration();
            mutating.setMetadata(new ObjectMetaBuilder().withName("trial").build());
            mutating.setWebhooks(webhooks.mutating("o'neil\n").getFirst().entries().subList(0, 8));
            ValidatingWebhookConfiguration validating = new ValidatingWebhookConfiguration();
            validating.setMetadata(mutating.getMetadata());
            validating.setWebhooks(webhooks.validating());

            assertThat(mutating.getWebhooks().toString())
                    .contains(ownScheduler ? "of-a-member" : "volumes-by-others");
            assertThat(cluster.client().resource(mutating).dryRun().create().getWebhooks())
                    .isEqualTo(mutating.getWebhooks());
            assertThat(cluster.client().resource(validating).dryRun().create().getWebhooks())
                    .isEqualTo(validating.getWebhooks());
        }
    }

    @Test
    void whatOthersChangeIsRepairedAndNothingIsWrittenWithoutNeed() {
        String namespace = cluster.namespace();
        apply(policy(namespace, "db", "Enforce"));
        cluster.await(() -> !entries(namespace).isEmpty(), "an entry for the policy");
        cluster.await(
                () -> configurations.readBack().equals(Optional.of(authority)),
                "the authority read back");
        List<MutatingWebhook> before = podHooks().getWebhooks();
        cluster.client()
                .admissionRegistration()
                .v1()
                .mutatingWebhookConfigurations()
                .withName(PODS)
                .edit(object -> {
                    MutatingWebhook entry = object.getWebhooks().getFirst();
                    entry.getClientConfig().setCaBundle(null);
                    entry.setMatchConditions(
                            List.of(
                                    new MatchConditionBuilder()
                                            .withName("never")
                                            .withExpression("false")
                                            .build()));
                    return object;
                });

        cluster.await(() -> podHooks().getWebhooks().equals(before), "the entry as before");
        String version = podHooks().getMetadata().getResourceVersion();
        WebhookConfigurations another =
                WebhookConfigurations.of(
                        client,
                        new HookSettings(
                                "holdfast",
                                new HookSettings.Address.OfUrl(
                                        before.getFirst()
                                                .getClientConfig()
                                                .getUrl()
                                                .replaceAll(KEY + "/admission/.*", "")),
                                true,
                                true,
                                List.of(),
                                Set.of()),
                        () -> Optional.of(new HookAccess(authority, KEY)));
        another.lead(view.get().view());
        assertThat(another.readBack()).contains(authority);
        assertThat(podHooks().getMetadata().getResourceVersion()).isEqualTo(version);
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

    @Test
    void furtherObjectGoesWithTheFirstAndIsDeletedOnceItIsNotNeeded() {
        String second = PODS + "-2";
        new ConfigurationObjects(client).keepMutating(second, List.of());

        assertThat(configuration(second).getMetadata().getOwnerReferences())
                .singleElement()
                .satisfies(owner -> assertThat(owner.getName()).isEqualTo(PODS));
        cluster.await(() -> configuration(second) == null, "no second object");
    }

    @Test
    void fullObjectFitsIntoEtcd() {
        String letters = "v".repeat(60);
        List<DataPlacementPolicy> greedy =
                IntStream.range(0, 400)
                        .mapToObj(i ->
                                WebhooksTest.policy(
                                        "shop",
                                        "db-" + i,
                                        "selector: {matchExpressions: [{key: a, operator: In,"
                                                + " values: [%s]}]}"
                                                        .formatted(
                                                                IntStream.range(100, 160)
                                                                        .mapToObj(n -> letters + n)
                                                                        .collect(
                                                                                Collectors.joining(
                                                                                        ", ")))))
                        .toList();
        Webhooks webhooks =
                new Webhooks(
                        new HookSettings(
                                "holdfast",
                                new HookSettings.Address.OfUrl("https://x"),
                                false,
                                true,
                                List.of(),
                                Set.of()),
                        new HookAccess(authority + authority, KEY),
                        greedy);
        List<Part> parts = webhooks.mutating("us");
        String name = PODS + "-5";

        assertThat(parts).hasSizeGreaterThan(1);
        ConfigurationObjects objects = new ConfigurationObjects(client);
        objects.keepMutating(name, parts.getFirst().entries());
        // The second time the API server stores who manages the fields once more.
        objects.keepMutating(name, parts.get(1).entries());
        assertThat(configuration(name).getWebhooks()).hasSameSizeAs(parts.get(1).entries());
        objects.deleteMutating(name);
    }

    private void member(String namespace, String db, String name, String label, String value) {
        StatefulSetSpec spec =
                StatefulSetSpec.of(namespace, db + "-" + name, 1)
                        .labelled("db", db)
                        .selectingNodes(label, value);
        cluster.createStatefulSet(db.equals("safe") ? spec.marked() : spec);
    }

    private String line(String namespace, String policy) {
        return cluster.kubectl("get", "dpp", "-n", namespace)
                .output()
                .lines()
                .filter(line -> line.startsWith(policy + " "))
                .findFirst()
                .orElse("")
                .replaceAll(" +", " ");
    }

    private void awaitLine(String namespace, String policy, String pattern) {
        AtomicReference<String> last = new AtomicReference<>("");
        try {
            cluster.await(
                    () -> {
                        last.set(line(namespace, policy));
                        return last.get().matches(pattern);
                    },
                    pattern);
        } catch (RuntimeException e) {
            throw new AssertionError("the last line was: " + last.get(), e);
        }
    }

    private void awaitEvent(String namespace, String policy, String reason) {
        cluster.await(
                () ->
                        cluster.kubectl("describe", "dpp", policy, "-n", namespace)
                                .output()
                                .contains(reason),
                reason + " where people look at the policy");
    }

    @Test
    void statusSaysWhetherTheDataIsSafeAndFollowsTheCluster() {
        List.of("a", "b", "c").forEach(zone -> cluster.addNodes(zone, 1));
        cluster.addNodes(NodeSpec.of(1).labelled("zone", "none"));
        String namespace = cluster.namespace();
        for (String zone : List.of("a", "b", "c")) {
            member(namespace, "safe", zone, NodeSpec.ZONE, zone);
        }
        for (int i = 0; i < 3; i++) {
            member(namespace, "close", "" + i, NodeSpec.ZONE, i == 0 ? "b" : "c");
        }
        member(namespace, "blind", "0", NodeSpec.ZONE, "b");
        member(namespace, "blind", "1", NodeSpec.ZONE, "c");
        member(namespace, "blind", "2", "zone", "none");
        for (String name : List.of("safe", "close", "blind")) {
            apply(policy(namespace, name, "Warn"));
        }

        awaitLine(namespace, "safe", "safe yes 3/3 3/3 Warn \\S+ survives the loss of any 1 zone");
        awaitLine(
                namespace,
                "close",
                "close NO 3/3 3/3 Warn \\S+ without zone c, data cannot be read or written");
        awaitLine(namespace, "blind", "blind unknown 3/3 3/3 Warn \\S+ .*zone.*");
        assertThat(statuses.count(Result.FAIL)).isPositive();
        cluster.await(
                () ->
                        cluster.client().pods().inNamespace(namespace).list().getItems().stream()
                                .allMatch(pod ->
                                        Objects.equals(
                                                pod.getMetadata().getLabels().get(WellKnown.POLICY),
                                                pod.getMetadata().getLabels().get("db"))),
                "the label of its policy on each member");

        for (String condition : List.of("Safe", "Accepted", "MembersPrepared")) {
            cluster.kubectl("wait", "--for=condition=" + condition, "dpp/safe", "-n", namespace)
                    .orThrow();
        }
        cluster.kubectl(
                        "wait",
                        "--for=condition=MembersPrepared=False",
                        "dpp/close",
                        "-n",
                        namespace)
                .orThrow();

        cluster.failZone("a");
        awaitLine(namespace, "safe", "safe NO 3/3 2/3 Warn \\S+ .*zone .*");
        awaitEvent(namespace, "safe", "DataAtRisk");
        cluster.healZone("a");
        awaitLine(namespace, "safe", "safe yes .*");
        awaitEvent(namespace, "safe", "DataSafeAgain");
        cluster.kubectl("delete", "dpp", "--all", "-n", namespace).orThrow();
        cluster.await(
                () ->
                        cluster.client().pods().inNamespace(namespace).list().getItems().stream()
                                .noneMatch(pod ->
                                        pod.getMetadata()
                                                .getLabels()
                                                .containsKey(WellKnown.POLICY)),
                "no label without a policy");
    }
}
