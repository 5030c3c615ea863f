package dev.holdfast.app.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.holdfast.app.Run;
import dev.holdfast.app.exit.ExitCode;
import dev.holdfast.certs.Authority;
import dev.holdfast.certs.CertifiedKey;
import dev.holdfast.certs.Rules;
import dev.holdfast.certs.Terms;
import dev.holdfast.certs.Use;
import dev.holdfast.cluster.document.UnreadableDocumentException;
import dev.holdfast.serving.Shell;
import dev.holdfast.serving.TlsMaterial;
import dev.holdfast.web.access.TokenAccess;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Who may see the page of a cluster, as an API server says that answers like a real one. */
final class TokenAccessIT {
    private static final JsonMapper JSON = new JsonMapper();
    private static final String KEY = "00112233445566778899aabbccddeeff";

    private final List<String> asked = new CopyOnWriteArrayList<>();
    private final HttpServer server =
            HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 8);
    private final KubernetesClient client;
    private final ServedPage page;

    TokenAccessIT() throws IOException, Shell.OpenFailed, UnreadableDocumentException {
        server.createContext("/", this::review);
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
        page =
                new ServedPage(
                        new TokenAccess(new ClusterAccounts(client), false, () -> KEY),
                        ServedPage.DEMO);
    }

    @AfterEach
    void close() {
        page.close();
        client.close();
        server.stop(0);
    }

    /** Tokens are names of users; the admin may list all pods, everybody those of "cassandra". */
    private void review(HttpExchange exchange) throws IOException {
        JsonNode review = JSON.readTree(exchange.getRequestBody().readAllBytes());
        String path = exchange.getRequestURI().getPath();
        asked.add(exchange.getRequestMethod() + " " + path);
        String user = review.at("/spec/token").asString("");
        String namespace = review.at("/spec/resourceAttributes/namespace").asString("");
        boolean allowed =
                review.at("/spec/user").asString("").equals("admin")
                        || namespace.equals("cassandra");
        String status =
                path.endsWith("/tokenreviews")
                        ? user.equals("nobody")
                                ? "{\"error\": \"invalid bearer token\"}"
                                : "{\"authenticated\": true, \"user\": {\"username\": \"%s\"}}"
                                        .formatted(user)
                        : "{\"allowed\": %s}".formatted(allowed);
        byte[] body =
                "{\"apiVersion\": \"%s\", \"kind\": \"%s\", \"status\": %s}"
                        .formatted(
                                review.path("apiVersion").asString(),
                                review.path("kind").asString(),
                                status)
                        .getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().add("Content-Type", "application/json");
        exchange.sendResponseHeaders(201, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    private HttpResponse<String> as(String user, String path)
            throws IOException, InterruptedException {
        return page.ask(path, "", "Authorization", "Bearer " + user);
    }

    @Test
    void withoutATokenOfTheClusterPeopleAreAskedForOne() throws IOException, InterruptedException {
        HttpResponse<String> none = page.ask("/nodes", "");

        assertThat(none.statusCode()).isEqualTo(401);
        assertThat(none.body())
                .contains("name=\"token\"", "kubectl create token")
                .doesNotContain("pay-");
        assertThat(as("nobody", "/").statusCode()).isEqualTo(401);
    }

    @Test
    void whoeverMayListThePodsSeesTheAnswer() throws IOException, InterruptedException {
        assertThat(as("admin", "/").statusCode()).isEqualTo(200);
        assertThat(as("admin", "/nodes").statusCode()).isEqualTo(200);
        assertThat(asked).as("a review is believed for some seconds").hasSize(2);
    }

    @Test
    void whoeverMayNotIsToldWhichRightIsMissing() throws IOException, InterruptedException {
        HttpResponse<String> all = as("dba", "/");

        assertThat(all.statusCode()).isEqualTo(403);
        assertThat(all.body())
                .contains(
                        "Dba may not list pods in all namespaces", "--clusterrole=view --user=dba")
                .doesNotContain("pay-");
        assertThat(as("dba", "/database?name=db%2Fpay").body())
                .contains("may not list pods in namespace db");
        assertThat(as("dba", "/?namespace=cassandra").body())
                .contains("cassandra")
                .doesNotContain("name=db%2F");
    }

    /** The command line with the token of a user, asking the server. */
    private Run command(Path folder, String user, String... arguments) throws IOException {
        Path token = Files.writeString(folder.resolve(user), user + "\n");
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--server", page.url("/"), "--token-file", token.toString()));
        return Run.of(all.toArray(String[]::new));
    }

    @Test
    void theCommandLineGetsTheSameAnswerFromTheServer(@TempDir Path folder) throws IOException {
        Path candidate =
                Files.writeString(
                        folder.resolve("candidate.yaml"),
                        """
                        apiVersion: holdfast.dev/v1alpha1
                        kind: DataPlacementPolicy
                        metadata: {name: postgres}
                        spec:
                          selector: {matchLabels: {cnpg.io/cluster: pay}}
                          roles: [{replication: {factor: 3}, survive: [{lose: {zone: 2}}]}]
                        """);
        for (String question :
                List.of(
                        "survive",
                        "survive --exposure -o json",
                        "why db/pay-3",
                        "drain-check cassandra/dc1-r1-sts-0 -o yaml",
                        "plan --lose zone=a",
                        "plan db/pay --drain a1 -o json",
                        "plan -n db -f " + candidate,
                        "plan -f ../manifests/examples/store.yaml --replicas 5 -o yaml")) {
            String[] words = question.split(" ", -1);
            List<String> local = new ArrayList<>(List.of(words));
            local.addAll(List.of("--state", ServedPage.DEMO.toString()));

            Run remote = command(folder, "admin", words);

            assertThat(remote).isEqualTo(Run.of(local.toArray(String[]::new)));
            assertThat(remote.out()).isNotEmpty();
        }
    }

    @Test
    void theCommandLineSeesNoMoreThanItsTokenMay(@TempDir Path folder) throws IOException {
        Run all = command(folder, "dba", "survive");
        Run some = command(folder, "dba", "survive", "-n", "cassandra");
        Run nobody = command(folder, "nobody", "survive");

        assertThat(all.exitCode()).isEqualTo(ExitCode.DATA);
        assertThat(all.out()).isEmpty();
        assertThat(all.err()).contains("answered 403: dba may not list pods in all namespaces");
        assertThat(some.out()).contains("cassandra/cassandra: ").doesNotContain("db/");
        assertThat(command(folder, "dba", "why", "db/pay-3").err()).contains("answered 403");
        assertThat(command(folder, "admin", "survive", "-n", "web").err())
                .contains("there is no database in namespace web; a running Holdfast knows");
        assertThat(nobody.err()).contains("answered 401", "--token-file FILE");
    }

    @Test
    void aTokenOfAnOptionNeedsNoKubeconfig(@TempDir Path folder) throws IOException {
        Path broken = Files.writeString(folder.resolve("kubeconfig"), "current-context: gone");

        Run run = command(folder, "admin", "survive", "--kubeconfig", broken.toString());

        assertThat(run.out()).contains("cassandra/cassandra: ");
    }

    @Test
    void aPlanForOneDatabaseNeedsTheRightToSeeItsNamespaceOnly(@TempDir Path folder)
            throws IOException {
        Path store = folder.resolve("store.yaml");
        Files.writeString(
                store,
                Files.readString(Path.of("../manifests/examples/store.yaml"))
                        .replace("namespace: db", "namespace: cassandra"));

        Run mine = command(folder, "dba", "plan", "-f", store.toString());
        Run all = command(folder, "dba", "plan", "--lose", "zone=a");

        assertThat(mine.out()).as(mine.err()).startsWith("Yes: ").contains("cassandra/store-0");
        assertThat(all.exitCode()).isEqualTo(ExitCode.DATA);
        assertThat(all.err()).contains("answered 403: dba may not list pods in all namespaces");
    }

    @Test
    void aPlanDoesNotTellWhereThePodsOfOtherNamespacesAre(@TempDir Path folder) throws IOException {
        Path spy = folder.resolve("spy.yaml");
        Files.writeString(
                spy,
                """
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: spy, namespace: cassandra}
                spec:
                  replicas: 1
                  selector: {matchLabels: {app: spy}}
                  template:
                    metadata: {labels: {app: spy}}
                    spec:
                      containers: [{name: c, image: i}]
                      affinity:
                        podAntiAffinity:
                          requiredDuringSchedulingIgnoredDuringExecution:
                          - topologyKey: kubernetes.io/hostname
                            namespaces: [db]
                            labelSelector: {matchLabels: {app: pay}}
                """);

        assertThat(command(folder, "dba", "plan", "-f", spy.toString()).err())
                .contains("answered 403: dba may not list pods in namespace db");
    }

    @Test
    void aPlanThatTheServerCannotMakeIsExplained(@TempDir Path folder) throws IOException {
        Run nobody = command(folder, "admin", "plan", "sts/nobody", "-n", "db");
        Run policy =
                command(
                        folder,
                        "admin",
                        "plan",
                        "--policy",
                        "p.yaml",
                        "--now",
                        "2026-01-01T00:00:00Z");
        Run stranger =
                Run.of("plan", "--server", "http://127.0.0.1:" + server.getAddress().getPort());

        assertThat(nobody.exitCode()).isEqualTo(ExitCode.DATA);
        assertThat(nobody.err()).contains("answered 422: ", "there is no StatefulSet db/nobody");
        assertThat(policy.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(policy.err()).contains("by the policies there; leave out --policy, --now");
        assertThat(stranger.exitCode()).isEqualTo(ExitCode.DATA);
        assertThat(stranger.err()).contains("is no Holdfast of this version");
    }

    @Test
    void aServerWhoseAuthorityNobodyTrustsGetsNoToken(@TempDir Path folder)
            throws IOException, Shell.OpenFailed, UnreadableDocumentException {
        Instant now = Instant.now();
        Rules rules = new Rules(Terms.DEFAULT, List.of("localhost"));
        Authority authority = rules.created(0, now);
        CertifiedKey leaf = rules.leaf(Use.SERVER, Optional.empty(), authority, now);
        TlsMaterial tls =
                new TlsMaterial(
                        Buffer.buffer(leaf.certificatePem()),
                        Buffer.buffer(leaf.keyPem()),
                        Optional.empty());
        Path token = Files.writeString(folder.resolve("token"), "admin");
        Path trusted = Files.writeString(folder.resolve("ca.crt"), authority.bundle());
        try (ServedPage secure =
                new ServedPage(
                        new TokenAccess(new ClusterAccounts(client), true, () -> KEY),
                        ServedPage.DEMO,
                        Optional.of(() -> tls))) {
            String[] question = {
                "survive", "--server", secure.url(""), "--token-file", token.toString()
            };
            String[] trusting = Arrays.copyOf(question, question.length + 2);
            trusting[question.length] = "--certificate-authority";
            trusting[question.length + 1] = trusted.toString();

            Run stranger = Run.of(question);

            assertThat(stranger.exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
            assertThat(stranger.err()).contains("cannot be asked: ");
            assertThat(asked).isEmpty();
            assertThat(Run.of(trusting).out()).contains("cassandra/cassandra: ");
        }
    }

    @Test
    void aTokenIsNotSentInTheClear(@TempDir Path folder) throws IOException {
        Path token = Files.writeString(folder.resolve("token"), "admin");

        Run run =
                Run.of(
                        "survive",
                        "--server",
                        "http://holdfast.example",
                        "--token-file",
                        token.toString());

        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run.err()).contains("must begin with https://");
    }

    @Test
    void aBrowserGetsACookieThatIsNoToken() throws IOException, InterruptedException {
        HttpResponse<String> signedIn = page.ask("/sign-in", "token=admin&to=%2Fnodes");
        String cookie = signedIn.headers().firstValue("set-cookie").orElseThrow();

        assertThat(signedIn.statusCode()).isEqualTo(303);
        assertThat(signedIn.headers().firstValue("location")).contains("/nodes");
        assertThat(cookie).contains("; HttpOnly", "; SameSite=Strict").doesNotContain("admin");
        String mine = cookie.replaceFirst(";.*", "");
        assertThat(page.ask("/", "", "Cookie", "other=1; " + mine).statusCode()).isEqualTo(200);

        assertThat(
                        page.ask("/sign-out", "x=", "Cookie", mine)
                                .headers()
                                .firstValue("set-cookie")
                                .orElseThrow())
                .startsWith("holdfast=;")
                .endsWith("; Max-Age=0");
    }

    @Test
    void whoeverSignedInAtOneInstanceIsKnownToTheOthers()
            throws IOException,
                    InterruptedException,
                    Shell.OpenFailed,
                    UnreadableDocumentException {
        String cookie =
                page.ask("/sign-in", "token=admin")
                        .headers()
                        .firstValue("set-cookie")
                        .orElseThrow()
                        .replaceFirst(";.*", "");
        try (ServedPage other =
                        new ServedPage(
                                new TokenAccess(new ClusterAccounts(client), false, () -> KEY),
                                ServedPage.DEMO);
                ServedPage stranger =
                        new ServedPage(
                                new TokenAccess(
                                        new ClusterAccounts(client), false, () -> "0".repeat(32)),
                                ServedPage.DEMO)) {
            assertThat(other.ask("/", "", "Cookie", cookie).statusCode()).isEqualTo(200);
            assertThat(stranger.ask("/", "", "Cookie", cookie).statusCode()).isEqualTo(401);
        }
    }

    @Test
    void aTokenThatTheClusterDoesNotKnowIsNotKept() throws IOException, InterruptedException {
        HttpResponse<String> nobody = page.ask("/sign-in", "token=nobody&to=%2Fnodes");
        HttpResponse<String> tooLong = page.ask("/sign-in", "token=" + "x".repeat(20_000));

        assertThat(nobody.statusCode()).isEqualTo(401);
        assertThat(nobody.body())
                .contains("The cluster does not know this token", "value=\"/nodes\"");
        assertThat(nobody.headers().firstValue("set-cookie")).isEmpty();
        assertThat(tooLong.statusCode()).isEqualTo(401);
        assertThat(tooLong.headers().firstValue("set-cookie")).isEmpty();
        assertThat(asked).as("only the short one is a question to the API server").hasSize(1);
    }

    @Test
    void nobodySignsInFromOrToAnotherSite() throws IOException, InterruptedException {
        assertThat(page.ask("/sign-in", "token=admin", "Sec-Fetch-Site", "cross-site").statusCode())
                .isEqualTo(403);
        for (String elsewhere :
                List.of("//evil.example", "https://evil.example", "/\\evil", "/%5Cx", "/x?%00")) {
            assertThat(
                            page.ask("/sign-in", "token=admin&to=" + elsewhere)
                                    .headers()
                                    .firstValue("location"))
                    .as(elsewhere)
                    .contains("/");
        }
    }

    @Test
    void nothingIsShownWhileNobodyCanCheckTokens() throws IOException, InterruptedException {
        server.stop(0);

        HttpResponse<String> answer = as("admin", "/");

        assertThat(answer.statusCode()).isEqualTo(503);
        assertThat(answer.body()).doesNotContain("pay-");
    }

    @Test
    void theRolesAllowWhatIsAsked() throws IOException, InterruptedException {
        as("admin", "/");

        String roles = Files.readString(Path.of("../manifests/install/holdfast.yaml"));
        assertThat(asked)
                .containsExactly(
                        "POST /apis/authentication.k8s.io/v1/tokenreviews",
                        "POST /apis/authorization.k8s.io/v1/subjectaccessreviews");
        for (String path : asked) {
            String[] parts = path.split("/", -1);
            assertThat(roles)
                    .contains(
                            "- apiGroups: [%s]\n  resources: [%s]\n  verbs: [create]\n"
                                    .formatted(parts[2], parts[4]));
        }
    }
}
