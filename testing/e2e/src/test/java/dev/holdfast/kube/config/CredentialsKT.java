package dev.holdfast.kube.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.app.Main;
import dev.holdfast.app.service.Running;
import dev.holdfast.certs.CertifiedKey;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.CommandResult;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.Scheduler;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.WebSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Credential plugins, and credentials that change while Holdfast runs. */
@ControlPlane(scheduler = Scheduler.MANUAL, shared = true)
final class CredentialsKT extends BesideKubectl {
    CredentialsKT(Cluster cluster) {
        super(cluster);
    }

    @Test
    void pluginIsToldTheSame() throws Exception {
        home.plugin(
                "printf '%s\\n' \"$@\" \"$WHO\" >told; echo \"$KUBERNETES_EXEC_INFO\" >info; cat - answer");
        home.kubeconfig(
                direct
                        + ", tls-server-name: localhost, disable-compression: true, extensions:"
                        + " [{name: client.authentication.k8s.io/exec, extension: {audience: [ä, 1]}}]",
                Home.exec(
                        "interactiveMode: IfAvailable, provideClusterInfo: true, env: [{name: WHO,"
                                + " value: $me}], args: ['a$b', '; c \"d\"', '*', '', '${HOME}']"));

        kubectl().orThrow();
        String told = read("told");
        JsonNode info = JSON.readTree(read("info"));
        Files.delete(home.file("told"));
        Files.delete(home.file("info"));
        home.open().token();

        assertThat(read("told")).isEqualTo(told).isEqualTo("a$b\n; c \"d\"\n*\n\n${HOME}\n$me\n");
        assertThat(JSON.readTree(read("info"))).isEqualTo(info);
        assertThat(info.at("/spec/cluster/config/audience/0").asString()).isEqualTo("ä");
    }

    @Test
    void certificateOfAPluginIsShown() throws Exception {
        home.write("answer", Home.answer(certificateOf("carol")));
        home.kubeconfig(direct, Home.EXEC);

        assertThat(sameUser()).isEqualTo("carol");
    }

    @Test
    void pluginRunsAgainWhenItsTokenHasExpired() throws Exception {
        home.write("answer", Home.answer(token(alice) + expiresInAnHour()));
        home.kubeconfig(direct, Home.EXEC);
        Kubeconfig kubeconfig = home.open();
        kubeconfig.client().close();
        try (KubernetesClient client = kubeconfig.client()) {
            home.write("answer", Home.answer(token(bob)));
            home.pass(Duration.ofMinutes(59));
            assertThat(name(client)).isEqualTo(ALICE);

            home.pass(Duration.ofMinutes(2));
            cluster.await(() -> name(client).equals(BOB), "the new token");
            assertThat(home.runs()).isEqualTo(2);
        }
    }

    @Test
    void newCertificateServesRequestsAndWatches() throws Exception {
        home.write("answer", Home.answer(certificateOf("carol") + expiresInAnHour()));
        home.kubeconfig(direct, Home.EXEC);
        try (KubernetesClient client = home.open().client(0)) {
            assertThat(name(client)).isEqualTo("carol");
            assertThatThrownBy(() -> watchNodes(client)).hasStackTraceContaining("403");

            home.write("answer", Home.answer(certificateOf("dave", "system:masters")));
            home.pass(Duration.ofHours(2));
            cluster.await(() -> name(client).equals("dave"), "the new certificate");
            watchNodes(client);
        }
    }

    @Test
    void refusedCredentialIsReplacedWithinTheRequest() throws Exception {
        byte[] damaged = CertifiedKey.certificates(read("admin.crt")).getFirst().getEncoded();
        damaged[damaged.length - 1]++;
        String unsigned =
                "-----BEGIN CERTIFICATE-----\n%s\n-----END CERTIFICATE-----\n"
                        .formatted(Base64.getMimeEncoder().encodeToString(damaged));
        home.kubeconfig(direct, Home.EXEC);
        for (String refused : List.of(token("revoked"), certificate(unsigned, read("admin.key")))) {
            home.write("answer", Home.answer(refused));
            try (KubernetesClient client = home.open().client(0)) {
                home.write("answer", Home.answer(token(bob)));
                assertThat(name(client)).isEqualTo(BOB);
            }
        }
    }

    @Test
    void podUsesItsServiceAccountAndFollowsItsToken() throws Exception {
        home.export("KUBERNETES_SERVICE_HOST=127.0.0.1;KUBERNETES_SERVICE_PORT=" + port);
        home.write("account/ca.crt", read("ca.crt"));
        home.write("account/namespace", "holdfast");
        home.write("account/token", alice);
        Kubeconfig kubeconfig = home.open();
        try (KubernetesClient client = kubeconfig.client()) {
            assertThat(name(client)).isEqualTo(ALICE);
            assertThat(client.getNamespace()).isEqualTo("holdfast");
            assertThat(kubeconfig.namespace()).isEmpty();

            home.write("account/token", bob);
            home.pass(Duration.ofSeconds(61));
            cluster.await(() -> name(client).equals(BOB), "the new token");
        }
    }

    @Test
    void commandLineLetsAPluginAskOnTheTerminal() throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/script")), "script makes the terminal");
        home.plugin(
                """
                echo "Your PIN?" >&2
                read -r pin
                case "$pin $KUBERNETES_EXEC_INFO" in '1234 '*'"interactive":true'*) cat answer ;; esac\
                """);
        try (LoopbackProxy proxy = proxy("")) {
            home.export("HTTPS_PROXY=" + proxy.address() + ";NO_PROXY=*.other.test, 10.0.0.0/8");
            Path file = home.kubeconfig(hidden, Home.exec("interactiveMode: Always"));
            home.export("KUBECONFIG=" + home.file("nope"));
            String holdfast =
                    "'%s/bin/java' -XX:TieredStopAtLevel=1 -cp '%s' %s drain-check"
                            .formatted(
                                    System.getProperty("java.home"),
                                    System.getProperty("java.class.path"),
                                    Main.class.getName());
            String node =
                    cluster.client().nodes().list().getItems().getFirst().getMetadata().getName();

            for (String program : List.of(cluster.kubectlProgram() + " get node", holdfast)) {
                String line =
                        "%s %s --kubeconfig '%s' >'%s'"
                                .formatted(program, node, file, home.file("out"));
                CommandResult terminal =
                        run("1234\n", List.of("script", "-qec", line, "/dev/null"));

                assertThat(terminal.output()).contains("Your PIN?").doesNotContain(bob);
                assertThat(read("out")).as(terminal.output()).contains(node).doesNotContain("PIN");
            }
            assertThat(home.runs()).isEqualTo(2);
        }
    }

    /** The API server believes a token for ten more seconds. */
    @Test
    @Tag("full")
    void serviceOutlivesItsTokenAndAFailingPlugin() throws Exception {
        cluster.applyCrd(
                Files.readString(
                        Path.of("../../manifests/crd/dataplacementpolicies.holdfast.dev.yaml")));
        home.write("answer", Home.answer(token(account(cluster, "erin"))));
        try (LoopbackProxy proxy = proxy("");
                Running service =
                        Running.onCluster(
                                home.kubeconfig(
                                        hidden + ", proxy-url: 'http://" + proxy.address() + "'",
                                        Home.EXEC),
                                0)) {
            double nodes = service.metric("holdfast_view_nodes");
            Files.delete(home.file("answer"));
            cluster.kubectl("delete", "serviceaccount", "erin").orThrow();
            service.await("the plugin runs again", () -> home.runs() > 1);
            proxy.cut();
            cluster.addNodes("b", 1);

            home.write("answer", Home.answer(token(bob)));

            service.await("the new node", () -> service.metric("holdfast_view_nodes") == nodes + 1);
            service.await("ready", () -> service.get("/readyz").statusCode() == 200);
        }
    }

    private static String name(KubernetesClient client) {
        return user(client).getUsername();
    }

    /** fabric8's own watches would hide a refusal: they go on without a WebSocket. */
    private static void watchNodes(KubernetesClient client) {
        client.getHttpClient()
                .newWebSocketBuilder()
                .uri(URI.create(client.getMasterUrl().toString()).resolve("/api/v1/nodes?watch=1"))
                .header("Origin", client.getMasterUrl().toString())
                .buildAsync(new WebSocket.Listener() {})
                .join();
    }

    private String expiresInAnHour() {
        return ", \"expirationTimestamp\": \"" + home.now().plus(Duration.ofHours(1)) + "\"";
    }

    private String certificateOf(String user, String... groups) {
        Config config = Config.fromKubeconfig(cluster.kubeconfigFor(user, groups).toFile());
        return certificate(decoded(config.getClientCertData()), decoded(config.getClientKeyData()));
    }

    private static String certificate(String certificate, String key) {
        return "\"clientCertificateData\": %s, \"clientKeyData\": %s"
                .formatted(JSON.writeValueAsString(certificate), JSON.writeValueAsString(key));
    }
}
