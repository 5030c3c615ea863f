package dev.holdfast.kube.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.exit.CommandFailed;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.CommandResult;
import io.fabric8.kubernetes.api.model.authentication.SelfSubjectReview;
import io.fabric8.kubernetes.api.model.authentication.UserInfo;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import javax.net.ServerSocketFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * What the tests of kubeconfigs share. They run Holdfast beside kubectl: with the same files and
 * variables the API server takes both for the same user, or both fail.
 */
abstract class BesideKubectl {
    /**
     * Only the proxy knows this name. Its first label is longer than DNS allows, so not even a
     * client that ignores the proxy can send a query for it.
     */
    static final String HIDDEN = "a".repeat(64) + ".corp.test";

    static final String ALICE = "system:serviceaccount:default:alice";
    static final String BOB = "system:serviceaccount:default:bob";
    static final String ADMIN = "client-certificate: admin.crt, client-key: admin.key";
    static final JsonMapper JSON = new JsonMapper();

    static String alice;
    static String bob;

    final Cluster cluster;
    final int port;
    final String direct;
    final String hidden;

    @TempDir Path folder;
    Home home;

    BesideKubectl(Cluster cluster) {
        this.cluster = cluster;
        this.port = URI.create(cluster.client().getConfiguration().getMasterUrl()).getPort();
        this.direct = "certificate-authority: ca.crt, server: 'https://127.0.0.1:" + port + "'";
        this.hidden =
                "certificate-authority: ca.crt, tls-server-name: localhost, server: 'https://%s:6443'"
                        .formatted(HIDDEN);
    }

    @BeforeAll
    static void accounts(Cluster cluster) {
        cluster.addNodes("a", 1);
        cluster.kubectl(
                        "create",
                        "clusterrolebinding",
                        "accounts",
                        "--clusterrole=cluster-admin",
                        "--group=system:serviceaccounts:default")
                .orThrow();
        alice = account(cluster, "alice");
        bob = account(cluster, "bob");
    }

    static String account(Cluster cluster, String name) {
        cluster.kubectl("create", "serviceaccount", name).orThrow();
        return cluster.kubectl("create", "token", name).orThrow().output().strip();
    }

    @BeforeEach
    void files() throws IOException {
        home = new Home(folder);
        Config admin = cluster.client().getConfiguration();
        home.write("ca.crt", decoded(admin.getCaCertData()));
        home.write("admin.crt", decoded(admin.getClientCertData()));
        home.write("admin.key", decoded(admin.getClientKeyData()));
        home.write("admin.pem", decoded(admin.getClientCertData()) + read("admin.key"));
        home.write("alice", alice + "\n");
        home.plugin("cat answer");
        home.write("answer", Home.answer(token(bob)));
    }

    /** The user's name, after all that the API server says of the user has been compared. */
    String sameUser() throws Exception {
        JsonNode expected = JSON.readTree(kubectl().orThrow().output()).at("/status/userInfo");
        assertThat(whoAmI()).isEqualTo(expected);
        return expected.path("username").asString();
    }

    /** What Holdfast says. */
    String bothFail() throws Exception {
        assertThat(kubectl().exitCode()).isNotZero();
        try {
            throw new AssertionError("Holdfast is " + whoAmI());
        } catch (CommandFailed e) {
            return String.valueOf(e.getMessage());
        }
    }

    JsonNode whoAmI() throws CommandFailed {
        Kubeconfig kubeconfig = home.open();
        try (KubernetesClient client = kubeconfig.client(0)) {
            return JSON.readTree(client.getKubernetesSerialization().asJson(user(client)));
        } catch (KubernetesClientException e) {
            throw kubeconfig.unavailable(e);
        }
    }

    static UserInfo user(KubernetesClient client) {
        return client.resource(new SelfSubjectReview()).create().getStatus().getUserInfo();
    }

    CommandResult kubectl() throws Exception {
        return run("", List.of(cluster.kubectlProgram(), "auth", "whoami", "-o", "json"));
    }

    CommandResult run(String input, List<String> command) throws Exception {
        ProcessBuilder builder =
                new ProcessBuilder(command)
                        .redirectInput(home.write("stdin", input).toFile())
                        .redirectOutput(home.file("stdout").toFile())
                        .redirectError(home.file("stderr").toFile());
        builder.environment().keySet().retainAll(List.of("PATH"));
        builder.environment().put("HOME", folder.toString());
        builder.environment().putAll(home.variables());
        return new CommandResult(builder.start().waitFor(), read("stdout"), read("stderr"));
    }

    LoopbackProxy proxy(String login) throws IOException {
        return new LoopbackProxy(ServerSocketFactory.getDefault(), port, login);
    }

    String read(String name) throws IOException {
        return Files.readString(home.file(name));
    }

    static String token(String token) {
        return "\"token\": \"" + token + "\"";
    }

    static String decoded(String base64) {
        return new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
    }
}
