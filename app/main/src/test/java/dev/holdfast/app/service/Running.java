package dev.holdfast.app.service;

import dev.holdfast.app.config.Configuration;
import dev.holdfast.app.config.ConfigurationKeys;
import dev.holdfast.exit.CommandFailed;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A service for a test, and calls to it through its sockets. */
public final class Running implements AutoCloseable {
    private static final Duration BETWEEN_POLLS = Duration.ofMillis(20);
    private static final ConfigurationKeys FREE_PORTS =
            ConfigurationKeys.NONE
                    .with("extender.listen.port", 0)
                    .with("probes.port", 0)
                    .with("dryRun.listen.port", 0)
                    .with("warmUp.requests", 30);

    private final Service service;
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private Running(Service service) {
        this.service = service;
    }

    /** On a dump, on free ports; ready. */
    public static Running onDump(Path... state) throws CommandFailed {
        List<String> files = Stream.of(state).map(Path::toString).toList();
        return ready(FREE_PORTS.with("source.state", files).configuration());
    }

    /** The settings of a service on an API server, on free ports of loopback. */
    public static ConfigurationKeys settingsFor(Path kubeconfig) {
        return FREE_PORTS.with("source.kubeconfig", kubeconfig.toString());
    }

    /** On an API server, on loopback; ready. */
    public static Running onCluster(Path kubeconfig, int extenderPort) throws CommandFailed {
        return ready(
                settingsFor(kubeconfig).with("extender.listen.port", extenderPort).configuration());
    }

    /** As configured, ready or not. */
    public static Running configured(Configuration configuration) throws CommandFailed {
        return new Running(Service.start(configuration));
    }

    /** As configured; ready. */
    public static Running ready(Configuration configuration) throws CommandFailed {
        Running running = configured(configuration);
        running.await("ready", () -> running.get("/readyz").statusCode() == 200);
        return running;
    }

    /** The running service. */
    public Service service() {
        return service;
    }

    /** A condition that reads from sockets. */
    public interface Condition {
        /** Whether it holds now. */
        boolean holds() throws IOException;
    }

    /** Polls until the condition holds, at most for three minutes: the machine may be busy. */
    public void await(String what, Condition condition) {
        long end = System.nanoTime() + Duration.ofMinutes(3).toNanos();
        try {
            while (!condition.holds()) {
                if (System.nanoTime() > end) {
                    throw new AssertionError("not within three minutes: " + what);
                }
                LockSupport.parkNanos(BETWEEN_POLLS.toNanos());
            }
        } catch (IOException e) {
            throw new AssertionError(what, e);
        }
    }

    /** POST to the extender. */
    public HttpResponse<String> post(String path, HttpRequest.BodyPublisher body)
            throws IOException {
        return send(service.extenderPort(), path, builder -> builder.POST(body));
    }

    /** POST to the extender. */
    public HttpResponse<String> post(String path, String body) throws IOException {
        return post(path, HttpRequest.BodyPublishers.ofString(body));
    }

    /** GET from the probes' listener. */
    public HttpResponse<String> get(String path) throws IOException {
        return send(service.probesPort(), path, HttpRequest.Builder::GET);
    }

    /** GET from the page's listener. */
    public HttpResponse<String> page(String path) throws IOException {
        return send(service.pagePort(), path, HttpRequest.Builder::GET);
    }

    /** The value of a metric's line that starts so; 0 when there is none. */
    public double metric(String start) throws IOException {
        return get("/metrics")
                .body()
                .lines()
                .filter(line -> line.startsWith(start))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    private HttpResponse<String> send(
            int port, String path, UnaryOperator<HttpRequest.Builder> method) throws IOException {
        try {
            HttpRequest.Builder builder =
                    HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                            .timeout(Duration.ofSeconds(10));
            return client.send(method.apply(builder).build(), HttpResponse.BodyHandlers.ofString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
    }

    @Override
    public void close() {
        client.close();
        service.close();
    }
}
