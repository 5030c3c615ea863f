package dev.holdfast.app.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.holdfast.app.Run;
import dev.holdfast.certs.Authority;
import dev.holdfast.certs.CertificateLifetimes;
import dev.holdfast.certs.CertifiedKey;
import dev.holdfast.certs.RotationRules;
import dev.holdfast.cluster.document.UnreadableDocumentException;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.serving.ServerShell;
import dev.holdfast.serving.TlsMaterial;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands that ask a running Holdfast with {@code --server}. */
final class ServerOptionIT {
    private final ReviewingApiServer server = new ReviewingApiServer();
    private final ServedPage page = new ServedPage(server.access(false), ServedPage.DEMO);

    ServerOptionIT() throws IOException, ServerShell.OpenFailed, UnreadableDocumentException {}

    @AfterEach
    void close() {
        page.close();
        server.close();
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
                        "survive --fail-on unknown --require declared -o junit",
                        "plan --lose zone=a --require declared",
                        "drain-check db/pay-1 --require declared",
                        "why db/pay-3",
                        "drain-check",
                        "drain-check a1",
                        "drain-check c1 c3 --replace -o json",
                        "waves --max 2 --require declared",
                        "waves -l topology.kubernetes.io/zone!=a --replace -o yaml",
                        "drain-check cassandra/dc1-r1-sts-0 -o yaml",
                        "plan --lose zone=a",
                        "plan db/pay --drain a1 -o json",
                        "plan -n db -f " + candidate,
                        "plan -f ../../manifests/examples/store.yaml --replicas 5 -o yaml")) {
            String[] words = question.split(" ", -1);
            List<String> local = new ArrayList<>(List.of(words));
            local.addAll(List.of("--state", ServedPage.DEMO.toString()));

            Run remote = command(folder, "admin", words);

            assertThat(remote).isEqualTo(Run.of(local.toArray(String[]::new)));
            assertThat(remote.out()).isNotEmpty();
        }
    }

    @Test
    void aNamespaceWithoutPodsMayBeUnwatchedAndNoOtherIsNamed(@TempDir Path folder)
            throws IOException {
        Run run = command(folder, "admin", "locality", "-n", "casandra");

        assertThat(run.out().replaceAll("\\s+", " "))
                .startsWith(
                        "Holdfast sees no pod in namespace casandra. It may not watch that namespace")
                .doesNotContain("cassandra");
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
        assertThat(command(folder, "dba", "waves").err()).contains("answered 403");
        assertThat(command(folder, "dba", "drain-check", "nowhere").err()).contains("answered 403");
        assertThat(command(folder, "admin", "survive", "-n", "web").err())
                .contains("there is no database in namespace web; a running Holdfast knows");
        assertThat(nobody.err()).contains("answered 401", "--token-file FILE");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "99.0.0"})
    void theYesOfAnotherVersionIsNoAnswer(String version, @TempDir Path folder) throws IOException {
        byte[] yes =
                """
                {"apiVersion": "review.holdfast.dev/v1alpha1", "kind": "PlacementReview", "status": {"verdict": "yes", "summary": "Yes."}}
                """
                        .getBytes(UTF_8);
        HttpServer older =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        older.createContext(
                "/",
                exchange -> {
                    if (!version.isEmpty()) {
                        exchange.getResponseHeaders().add("Holdfast-Version", version);
                    }
                    exchange.sendResponseHeaders(200, yes.length);
                    exchange.getResponseBody().write(yes);
                    exchange.close();
                });
        older.start();
        try {
            Run run =
                    Run.of(
                            "plan",
                            "db/store",
                            "--server=http://127.0.0.1:" + older.getAddress().getPort(),
                            "--token-file=" + Files.writeString(folder.resolve("token"), "t"));

            assertThat(run.exitCode()).as(run.out()).isEqualTo(ExitCode.DATA);
            assertThat(run.err()).contains("use the command of that version", version);
        } finally {
            older.stop(0);
        }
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
                Files.readString(Path.of("../../manifests/examples/store.yaml"))
                        .replace("namespace: db", "namespace: cassandra"));

        Run mine = command(folder, "dba", "plan", "-f", store.toString());
        Run all = command(folder, "dba", "plan", "--lose", "zone=a");

        assertThat(mine.fromVerdict())
                .as(mine.err())
                .startsWith("Yes: ")
                .contains("cassandra/store-0");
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
        Run stranger = Run.of("plan", "--server", server.url());

        assertThat(nobody.exitCode()).isEqualTo(ExitCode.DATA);
        assertThat(nobody.err()).contains("answered 422: ", "there is no StatefulSet db/nobody");
        assertThat(policy.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(policy.err()).contains("against the policies there; leave out --policy, --now");
        assertThat(stranger.exitCode()).isEqualTo(ExitCode.DATA);
        assertThat(stranger.err()).contains("or another program");
    }

    @Test
    void aServerWhoseAuthorityNobodyTrustsGetsNoToken(@TempDir Path folder)
            throws IOException, ServerShell.OpenFailed, UnreadableDocumentException {
        Instant now = Instant.now();
        RotationRules rules = new RotationRules(CertificateLifetimes.DEFAULT, List.of("localhost"));
        Authority authority = rules.created(0, now);
        CertifiedKey leaf = rules.leaf(Optional.empty(), authority, now);
        TlsMaterial tls =
                new TlsMaterial(
                        Buffer.buffer(leaf.certificatePem()),
                        Buffer.buffer(leaf.keyPem()),
                        Optional.empty());
        Path token = Files.writeString(folder.resolve("token"), "admin");
        Path trusted = Files.writeString(folder.resolve("ca.crt"), authority.bundle());
        try (ServedPage secure =
                new ServedPage(server.access(true), ServedPage.DEMO, Optional.of(() -> tls))) {
            String[] question = {
                "survive", "--server", secure.url(""), "--token-file", token.toString()
            };
            String[] trusting = Arrays.copyOf(question, question.length + 2);
            trusting[question.length] = "--certificate-authority";
            trusting[question.length + 1] = trusted.toString();

            Run stranger = Run.of(question);

            assertThat(stranger.exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
            assertThat(stranger.err()).contains("cannot be asked: ");
            assertThat(server.asked()).isEmpty();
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
}
