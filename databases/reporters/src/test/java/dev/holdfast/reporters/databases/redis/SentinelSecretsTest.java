package dev.holdfast.reporters.databases.redis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.reporters.Recorded;
import dev.holdfast.reporters.run.Round;
import dev.holdfast.reporters.targets.DatabaseAccess;
import dev.holdfast.reporters.targets.Pod;
import dev.holdfast.reporters.targets.Target;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A server and a Sentinel in pods of their own, and a reporter that may read no Secret. */
final class SentinelSecretsTest {
    private static Pod pod(String name, int port) {
        return new Pod(
                name,
                name,
                true,
                0,
                List.of("127.0.0.1"),
                false,
                name,
                "",
                Map.of(),
                Map.of("port", port));
    }

    private static Optional<String> failure(
            Optional<DatabaseAccess.Text> password, Map<String, String> options)
            throws IOException {
        try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            DatabaseAccess access =
                    new DatabaseAccess(
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty(),
                            password,
                            options);
            List<Pod> pods = List.of(pod("db-0", 6379), pod("s-0", 26379));
            Round round =
                    new Round(
                            (_, _, _) -> (InetSocketAddress) server.getLocalSocketAddress(),
                            (_, name) -> {
                                throw new IOException("Secret " + name + " may not be read");
                            },
                            () -> Recorded.NOW);
            Target target =
                    new Target(
                            "db",
                            "db",
                            "Redis",
                            "redis-sentinel",
                            pods,
                            access,
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty());
            return round.ask(target, Optional.empty()).spec().failure();
        }
    }

    @Test
    void theSecretOfTheServersIsNamed() throws IOException {
        DatabaseAccess.Text password =
                new DatabaseAccess.InSecret("servers", "password", Optional.empty());

        assertThat(failure(Optional.of(password), Map.of()))
                .contains("Secret servers may not be read");
    }

    @Test
    void theSecretOfTheSentinelsIsNamed() throws IOException {
        assertThat(failure(Optional.empty(), Map.of("sentinelPassword", "sentinels/password")))
                .contains("Secret sentinels may not be read");
    }
}
