package dev.holdfast.controller.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.holdfast.controller.LeaderTask;
import dev.holdfast.controller.LeaderTask.Changed;
import dev.holdfast.controller.Scene;
import dev.holdfast.controller.WebhookCoverage;
import dev.holdfast.controller.webhook.WebhookSettings.Address;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PendingPolicy;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** What the leader writes, against an API server that stores the objects and may refuse some. */
final class WebhookConfigurationsIT {
    private static final JsonMapper JSON = new JsonMapper();
    private static final String SECRET = "0123456789abcdef";

    private final Map<String, Object> stored = new ConcurrentHashMap<>();
    private final Set<String> refused = ConcurrentHashMap.newKeySet();
    private final AtomicInteger requests = new AtomicInteger();
    private final AtomicLong seconds = new AtomicLong(1000);
    private final HttpServer server =
            HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 8);
    private final KubernetesClient client;
    private final WebhookConfigurations configurations;
    private WebhookAccess access = new WebhookAccess("PEM", "/" + SECRET);

    WebhookConfigurationsIT() throws IOException {
        stored.put("zz-holdfast-pods", List.of());
        stored.put("zz-holdfast-policies", List.of());
        server.createContext("/", this::answer);
        server.start();
        client =
                new KubernetesClientBuilder()
                        .withConfig(
                                new ConfigBuilder()
                                        .withMasterUrl(
                                                "http://127.0.0.1:" + server.getAddress().getPort())
                                        .withRequestRetryBackoffLimit(0)
                                        .build())
                        .build();
        configurations =
                new WebhookConfigurations(
                        new ConfigurationObjects(client, System::nanoTime),
                        Optional.empty(),
                        new WebhookSettings(
                                "holdfast",
                                new Address.OfService("holdfast", 443),
                                true,
                                true,
                                List.of(),
                                Set.of(),
                                Optional.empty(),
                                Optional.empty()),
                        () -> Optional.of(access),
                        () -> seconds.get() * 1_000_000_000);
    }

    @AfterEach
    void close() {
        client.close();
        server.stop(0);
    }

    private void answer(HttpExchange exchange) throws IOException {
        requests.incrementAndGet();
        String path = exchange.getRequestURI().getPath();
        String name = path.substring(path.lastIndexOf('/') + 1);
        byte[] body = exchange.getRequestBody().readAllBytes();
        if (path.endsWith("selfsubjectreviews")) {
            say(exchange, 201, Map.of("status", Map.of("userInfo", Map.of("username", "us"))));
        } else if (!exchange.getRequestMethod().equals("GET") && refused.contains(name)) {
            String message = "invalid: " + new String(body, StandardCharsets.UTF_8);
            say(exchange, 422, Map.of("kind", "Status", "code", 422, "message", message));
        } else {
            if (!exchange.getRequestMethod().equals("GET")) {
                stored.put(
                        name,
                        Objects.requireNonNullElse(
                                JSON.readValue(body, Map.class).get("webhooks"), List.of()));
            }
            say(
                    exchange,
                    stored.containsKey(name) ? 200 : 404,
                    Map.of(
                            "kind",
                            path.contains("mutating")
                                    ? "MutatingWebhookConfiguration"
                                    : "ValidatingWebhookConfiguration",
                            "apiVersion",
                            "admissionregistration.k8s.io/v1",
                            "metadata",
                            Map.of("name", name, "uid", name, "resourceVersion", "1"),
                            "webhooks",
                            stored.getOrDefault(name, List.of())));
        }
    }

    private static void say(HttpExchange exchange, int status, Map<String, ?> object)
            throws IOException {
        try (exchange) {
            byte[] answer = JSON.writeValueAsBytes(object);
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(status, answer.length);
            exchange.getResponseBody().write(answer);
        }
    }

    private void lead(ClusterView view) {
        configurations.lead(view);
        seconds.addAndGet(WebhookConfigurations.RETRY_DELAY.toSeconds());
        configurations.lead(view);
    }

    @Test
    void bundleIsTrustedOnceItWasReadBackAndOnlyWhileThisInstanceLeads() {
        ClusterView view = Scene.empty("Enforce", "Off");
        TrustedBundle trusted = new TrustedBundle();
        LeaderTask readBack = trusted.readBackFrom(configurations);

        readBack.lead(view);
        assertThat(trusted.get()).isEmpty();

        lead(view);
        readBack.lead(view);
        assertThat(trusted.get()).contains("PEM");

        readBack.standBy(view);
        assertThat(trusted.get()).isEmpty();
    }

    @Test
    void entriesOfUnchangedPoliciesGetANewBundleAndANewSecret() {
        ClusterView view = Scene.empty("Enforce", "Off");
        lead(view);

        access = new WebhookAccess("RENEWED", "/another");
        lead(view);

        assertThat(configurations.readBack()).contains("RENEWED");
        assertThat(String.valueOf(stored.get("zz-holdfast-pods")))
                .contains("/another")
                .doesNotContain(SECRET);
    }

    @Test
    void theGuardStandsASecondAfterItsEntriesWereWrittenAndOnlyForEnforcedPolicies() {
        ClusterView view =
                new SmallCluster()
                        .enforce("replication: {factor: 3}")
                        .policy(
                                "warns",
                                "{selector: {matchLabels: {a: b}}, roles: [{replication: {factor: 3}}]}")
                        .view();
        refused.add("zz-holdfast-pods");
        lead(view);
        seconds.addAndGet(WebhookConfigurations.RETRY_DELAY.toSeconds());
        assertThat(configurations.coverage().guards("ns/p")).isFalse();

        refused.clear();
        configurations.lead(view);
        assertThat(configurations.coverage().guards("ns/p")).isFalse();
        seconds.addAndGet(PolicyCoverage.PROPAGATION_DELAY.toSeconds());
        assertThat(configurations.coverage().guards("ns/p")).isTrue();
        assertThat(configurations.coverage().guards("ns/warns")).isFalse();

        configurations.standBy(view);
        assertThat(configurations.coverage().guards("ns/p")).isFalse();
    }

    @Test
    void objectThatCannotBeWrittenKeepsNoOtherWaitingAndTheSecretOutOfTheLog() {
        ClusterView view = Scene.empty("Enforce", "Off");
        refused.add("zz-holdfast-policies");
        lead(view);

        assertThat(configurations.coverage().covers("db/db")).isTrue();
        assertThat(configurations.readBack()).isEmpty();
        assertThat(String.valueOf(stored.get("zz-holdfast-pods"))).contains(SECRET);
        assertThat(configurations.problem())
                .contains("zz-holdfast-policies", "invalid", "/admission/evictions")
                .doesNotContain(SECRET);

        refused.clear();
        lead(view);
        assertThat(configurations.problem()).isEmpty();
        assertThat(configurations.readBack()).contains("PEM");

        refused.add("zz-holdfast-pods");
        configurations.standBy(view);
        stored.put("zz-holdfast-pods", List.of());
        lead(view);
        assertThat(configurations.coverage().covers("db/db")).isFalse();
    }

    @Test
    void aNewLeaderSaysThatAnEntryIsMissingOnlyAfterItHasLookedOrTriedForLong() {
        ClusterView view = Scene.empty("Enforce", "Off");
        configurations.lead(view);
        assertThat(configurations.coverage().of("db/db")).isEqualTo(WebhookCoverage.UNDECIDED);

        lead(view);
        assertThat(configurations.coverage().of("db/db")).isEqualTo(WebhookCoverage.COVERED);
        assertThat(configurations.coverage().of("db/other")).isEqualTo(WebhookCoverage.MISSING);
        assertThat(configurations.coverage().of("kube-system/db"))
                .isEqualTo(WebhookCoverage.EXCLUDED);

        configurations.standBy(view);
        refused.add("zz-holdfast-pods");
        stored.put("zz-holdfast-pods", List.of());
        lead(view);
        assertThat(configurations.coverage().of("db/db")).isEqualTo(WebhookCoverage.UNDECIDED);

        seconds.addAndGet(PolicyCoverage.FIRST_READ_GRACE.toSeconds());
        lead(view);
        assertThat(configurations.coverage().of("db/db")).isEqualTo(WebhookCoverage.MISSING);
    }

    @Test
    void onlyPoliciesThatChangeCauseALookAlsoThoseThatCannotBeFollowedYet() {
        ClusterView view = Scene.empty("Enforce", "Off");
        lead(view);
        int before = requests.get();

        ClusterView busy = Scene.withMember(view, "db-0", Optional.of("n-a"));
        configurations.changed(new Changed(view, busy, Set.of("db"), Set.of("db"), Set.of()));
        configurations.lead(busy);
        assertThat(requests).hasValue(before);

        DataPlacementPolicy policy =
                WebhooksTest.policy("new", "pg", "selector: {matchLabels: {app: db}}");
        ClusterView pending =
                busy.apply(
                        new Change.PolicyPending(
                                new PendingPolicy("new", "pg", Optional.of(policy))));
        configurations.changed(new Changed(busy, pending, Set.of(), Set.of("new"), Set.of()));
        lead(pending);
        assertThat(String.valueOf(stored.get("zz-holdfast-pods")))
                .contains("pg.new.pods.holdfast.dev");
        assertThat(configurations.coverage().covers("new/pg")).isTrue();

        DataPlacementPolicy other =
                WebhooksTest.policy("new", "pg", "selector: {matchLabels: {app: pg}}");
        ClusterView selecting =
                pending.apply(
                        new Change.PolicyPending(
                                new PendingPolicy("new", "pg", Optional.of(other))));
        configurations.changed(new Changed(pending, selecting, Set.of(), Set.of("new"), Set.of()));
        assertThat(configurations.coverage().covers("new/pg")).isFalse();
        lead(selecting);
        assertThat(configurations.coverage().covers("new/pg")).isTrue();
    }
}
