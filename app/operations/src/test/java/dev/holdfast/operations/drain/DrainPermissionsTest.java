package dev.holdfast.operations.drain;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.holdfast.exit.CommandFailed;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** A replacement by a user who may drain, but may not query or move every database. */
final class DrainPermissionsTest {
    /**
     * Checks the permissions, and returns what that prints.
     *
     * @param denied tests the JSON of an access review
     */
    private static String printed(Predicate<String> denied, String... databases)
            throws IOException, CommandFailed {
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    String review = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
                    byte[] answer =
                            "{\"status\": {\"allowed\": %b}}"
                                    .formatted(!denied.test(review))
                                    .getBytes(UTF_8);
                    exchange.sendResponseHeaders(201, answer.length);
                    exchange.getResponseBody().write(answer);
                    exchange.close();
                });
        server.start();
        Config config = Config.empty();
        config.setMasterUrl("http://127.0.0.1:" + server.getAddress().getPort());
        StringWriter out = new StringWriter();
        DrainProgress progress = new DrainProgress(new PrintWriter(out), false, Instant::now);
        try (KubernetesClient client = new KubernetesClientBuilder().withConfig(config).build()) {
            DrainPermissions.requireToReplace(
                    new PatientApi(client, Duration.ofMinutes(1), progress),
                    Set.of(databases),
                    List.of(),
                    new TreeSet<>(List.of(databases)),
                    progress);
        } finally {
            server.stop(0);
        }
        return out.toString();
    }

    private static boolean isOfSecretsOrClaims(String review) {
        return review.contains("\"secrets\"") || review.contains("\"persistentvolumeclaims\"");
    }

    @Test
    void oneWarningNamesAllThatIsMissingInEachNamespace() throws Exception {
        assertThat(
                        printed(
                                review ->
                                        isOfSecretsOrClaims(review) && !review.contains("\"own\""),
                                "own",
                                "pay",
                                "shop"))
                .containsOnlyOnce("Warning:")
                .contains(
                        "need to get secrets, get persistentvolumeclaims, delete persistentvolumeclaims (in namespaces pay, shop).");
    }

    @Test
    void permissionsInTheNamespacesOfTheDatabasesAreEnough() throws Exception {
        assertThat(
                        printed(
                                review ->
                                        isOfSecretsOrClaims(review) && !review.contains("\"own\""),
                                "own"))
                .isEmpty();
    }

    @Test
    void nodesWithoutTheDiskOfAMemberNeedNothingMore() throws Exception {
        assertThat(printed(DrainPermissionsTest::isOfSecretsOrClaims)).isEmpty();
    }
}
