package dev.holdfast.benchmarks.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.holdfast.harness.Cluster;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.Executors;

/**
 * An upgrade by {@code holdfast drain}. Its command asks this process to reboot the node, so that
 * both arms reboot in the same way.
 */
final class HoldfastDrain implements AutoCloseable {
    private final Cluster cluster;
    private final Duration reboot;
    private final HttpServer server;

    HoldfastDrain(Cluster cluster, Duration reboot) throws IOException {
        this.cluster = cluster;
        this.reboot = reboot;
        this.server = HttpServer.create(new InetSocketAddress(cluster.hostAddress(), 0), 0);
        server.createContext("/", this::reboot);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.start();
    }

    private void reboot(HttpExchange call) throws IOException {
        try (call) {
            String node = new String(call.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            cluster.rebootNode(node, reboot);
            call.sendResponseHeaders(HttpURLConnection.HTTP_NO_CONTENT, -1);
        }
    }

    /** Returns when the command has ended. What it prints goes to the log. */
    void run(String holdfast) throws IOException, InterruptedException {
        String url = "http://" + cluster.hostAddress() + ":" + server.getAddress().getPort();
        ProcessBuilder command =
                new ProcessBuilder(
                        holdfast, "drain", "--all", "--", "curl", "-fsS", "--data-raw", "{}", url);
        command.environment().put("KUBECONFIG", cluster.kubeconfig().toString());
        command.environment().put("NO_PROXY", cluster.hostAddress());
        command.environment().put("no_proxy", cluster.hostAddress());
        long began = System.nanoTime();
        Process drain = command.redirectErrorStream(true).start();
        try (var output = drain.inputReader(StandardCharsets.UTF_8)) {
            drain.getOutputStream().close();
            output.lines()
                    .forEach(line ->
                            System.out.printf(
                                    "%6.1f s %s%n", (System.nanoTime() - began) / 1e9, line));
            assertThat(drain.waitFor()).as("the exit code of holdfast drain").isZero();
        } finally {
            drain.destroy();
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
