package dev.holdfast.reporters.databases.nats;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.holdfast.reporters.real.Installed;
import dev.holdfast.reporters.real.Layout;
import dev.holdfast.reporters.real.Processes;
import dev.holdfast.reporters.real.SharedLoss.Data;
import dev.holdfast.reporters.real.Wait;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Servers of NATS. Each has its pod's name as a tag, so that a test can place a stream. */
final class NatsServers implements AutoCloseable {
    final Processes processes;
    private final Path installed;
    private final Layout layout;

    NatsServers(String recipe, Layout layout) {
        this.installed = Installed.server(recipe);
        this.layout = layout;
        this.processes = new Processes(recipe + "-" + layout.pods().size());
    }

    void startCluster() {
        String routes =
                layout.pods().stream()
                        .map(pod -> "\"nats://" + layout.address(pod) + ":6222\"")
                        .collect(Collectors.joining(","));
        for (String pod : layout.pods()) {
            start(
                    pod,
                    """
                    http: "%1$s:8222"
                    jetstream {store_dir: %2$s}
                    cluster {name: db, listen: "%1$s:6222", routes: [%3$s]}
                    """
                            .formatted(layout.address(pod), pod, routes));
        }
    }

    void start(String pod, String more) {
        String config =
                "server_name: db-%1$s\nserver_tags: [%1$s]\nlisten: \"%2$s:4222\"\n%3$s"
                        .formatted(pod, layout.address(pod), more);
        Path file = processes.write(pod + ".conf", config);
        processes.start(pod, List.of(installed + "/bin/nats-server", "-c", file.toString()));
    }

    /** A stream with one message. */
    Data stream(String name, String config) {
        return new Data(
                () -> {
                    String all = "{'name':'%s',%s}".formatted(name, config);
                    Wait.until("it has " + name, () -> works("$JS.API.STREAM.CREATE." + name, all));
                    Wait.until(name + " takes a message", () -> works(name, "kept"));
                },
                () -> request("$JS.API.STREAM.DELETE." + name, ""),
                () -> request("$JS.API.STREAM.MSG.GET." + name, "{'seq':1}").has("message"),
                () -> works(name, "more"));
    }

    /**
     * A stream of three with a durable consumer of one, which is recreated until it is on a pod.
     */
    Data consumer(String stream, String pod) {
        Data data = stream(stream, "'num_replicas':3");
        String consumer = stream + ".reader";
        String config =
                "{'stream_name':'%s','config':{'durable_name':'reader','ack_policy':'explicit','num_replicas':1}}";
        return new Data(
                        data.make(),
                        data.remove(),
                        () -> works("$JS.API.CONSUMER.INFO." + consumer, ""),
                        () -> works("$JS.API.CONSUMER.INFO." + consumer, ""))
                .then(() ->
                        Wait.until(
                                "the consumer is on " + pod,
                                () -> {
                                    request("$JS.API.CONSUMER.DELETE." + consumer, "");
                                    return request(
                                                    "$JS.API.CONSUMER.DURABLE.CREATE." + consumer,
                                                    config.formatted(stream))
                                            .at("/cluster/leader")
                                            .asString("")
                                            .equals("db-" + pod);
                                }));
    }

    boolean works(String subject, String body) throws IOException {
        return !request(subject, body).has("error");
    }

    /** One request to the first server. */
    private JsonNode request(String subject, String body) throws IOException {
        try (Socket socket = new Socket(layout.address(layout.pods().getFirst()), 4222)) {
            socket.setSoTimeout(3000);
            String inbox = "_INBOX." + UUID.randomUUID();
            String lines = "CONNECT {\"verbose\":false}\r\nSUB %s 1\r\nPUB %s %s %d\r\n%s\r\n";
            socket.getOutputStream()
                    .write(
                            lines.formatted(
                                            inbox,
                                            subject,
                                            inbox,
                                            body.length(),
                                            body.replace('\'', '"'))
                                    .getBytes(UTF_8));
            BufferedReader in =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                if (line.startsWith("MSG ")) {
                    return JsonMapper.shared().readTree(in.readLine());
                }
            }
            throw new EOFException(subject);
        }
    }

    @Override
    public void close() {
        processes.close();
    }
}
