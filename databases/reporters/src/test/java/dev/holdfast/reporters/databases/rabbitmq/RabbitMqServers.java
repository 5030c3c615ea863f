package dev.holdfast.reporters.databases.rabbitmq;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.holdfast.reporters.real.Installed;
import dev.holdfast.reporters.real.JsonApi;
import dev.holdfast.reporters.real.Layout;
import dev.holdfast.reporters.real.Processes;
import dev.holdfast.reporters.real.SharedLoss.Data;
import dev.holdfast.reporters.real.TlsFiles;
import dev.holdfast.reporters.real.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A cluster of RabbitMQ whose management API listens with and without TLS. */
final class RabbitMqServers implements AutoCloseable {
    static final String PASSWORD = "carrots-4-all";

    final Processes processes;
    final TlsFiles tls;
    private final Path installed;
    private final Layout layout;

    RabbitMqServers(String recipe, Layout layout) {
        this.installed = Installed.server(recipe);
        this.layout = layout;
        this.processes = new Processes(recipe);
        this.tls = new TlsFiles(processes);
    }

    void start() {
        String addresses =
                layout.pods().stream().map(layout::address).collect(Collectors.joining(","));
        processes.start(
                "epmd",
                List.of(installed + "/bin/epmd", "-port", epmdPort(), "-address", addresses));
        for (String pod : layout.pods()) {
            processes.start(
                    pod, List.of(installed + "/lib/rabbitmq/sbin/rabbitmq-server"), settings(pod));
        }
        awaitAll();
    }

    /** Waits until all nodes have joined, and take clients. */
    void awaitAll() {
        for (String pod : layout.pods()) {
            Wait.until(
                    pod + " listens",
                    () -> api(pod).get("health/checks/protocol-listener/amqp").has("status"));
            Wait.until(
                    pod + " has joined",
                    () ->
                            api(pod).get("nodes?disable_stats=true")
                                            .valueStream()
                                            .filter(node -> node.path("running").asBoolean())
                                            .count()
                                    == layout.pods().size());
        }
    }

    /** It also listens on 127.0.0.1, so each cluster has a port of its own. */
    private String epmdPort() {
        return "144" + layout.address(layout.pods().getFirst()).split("\\.", -1)[1];
    }

    private Map<String, String> settings(String pod) {
        TlsFiles.Issued issued = tls.member(layout, pod);
        StringBuilder config =
                new StringBuilder(
                        """
                        listeners.tcp.1 = %1$s:5672
                        distribution.listener.interface = %1$s
                        management.tcp.ip = %1$s
                        management.tcp.port = 15672
                        management.ssl.ip = %1$s
                        management.ssl.port = 15671
                        management.ssl.cacertfile = %2$s
                        management.ssl.certfile = %3$s
                        management.ssl.keyfile = %4$s
                        default_user = admin
                        default_pass = %5$s
                        cluster_partition_handling = pause_minority
                        cluster_formation.peer_discovery_backend = classic_config
                        """
                                .formatted(
                                        layout.address(pod),
                                        tls.authority(),
                                        issued.certificate(),
                                        issued.key(),
                                        PASSWORD));
        for (String peer : layout.pods()) {
            config.append(
                    "cluster_formation.classic_config.nodes.%s = %s\n".formatted(peer, node(peer)));
        }
        Path home = processes.directory().resolve(pod);
        Map<String, String> settings = new HashMap<>(erlang());
        settings.put("RABBITMQ_NODENAME", node(pod));
        settings.put("RABBITMQ_DIST_PORT", "" + (25690 + layout.pods().indexOf(pod)));
        settings.put(
                "RABBITMQ_CONFIG_FILE", "" + processes.write(pod + "/rabbitmq.conf", "" + config));
        settings.put(
                "RABBITMQ_ENABLED_PLUGINS_FILE",
                "" + processes.write(pod + "/plugins", "[rabbitmq_management]."));
        settings.put("RABBITMQ_MNESIA_BASE", home + "/data");
        settings.put("RABBITMQ_LOG_BASE", home + "/log");
        settings.put("RABBITMQ_LOGS", "-");
        settings.put(
                "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS",
                "+S 1:1 +sbwt none +sbwtdcpu none +sbwtdio none");
        return settings;
    }

    private Map<String, String> erlang() {
        return Map.of(
                "PATH",
                installed + "/bin:" + System.getenv("PATH"),
                "HOME",
                processes.directory().toString(),
                "ERL_EPMD_PORT",
                epmdPort(),
                "RABBITMQ_USE_LONGNAME",
                "true",
                "RABBITMQ_ERLANG_COOKIE",
                "tests");
    }

    String node(String pod) {
        return pod + "@" + layout.address(pod);
    }

    JsonApi api(String pod) {
        String login = Base64.getEncoder().encodeToString(("admin:" + PASSWORD).getBytes(UTF_8));
        return new JsonApi(
                "http://" + layout.address(pod) + ":15672/api/",
                Map.of("Authorization", "Basic " + login));
    }

    /** That of the member which is never killed. */
    JsonApi api() {
        return api(layout.pods().getFirst());
    }

    /** Has a node evaluate Erlang, for what the API cannot do. */
    void eval(String pod, String expression) {
        List<String> command =
                new ArrayList<>(List.of(installed + "/lib/rabbitmq/sbin/rabbitmqctl"));
        command.addAll(List.of("--longnames", "-n", node(pod), "eval", expression));
        processes.run("rabbitmqctl", command, erlang());
    }

    /**
     * A durable queue with one message, whose first replica is on a pod.
     *
     * @param path the virtual host, encoded, and the name
     */
    Data queue(String path, String pod, String type, String arguments) {
        String declare =
                "{'durable':true,'arguments':{'x-queue-type':'%s'%s}}".formatted(type, arguments);
        return new Data(
                () -> {
                    Wait.until(
                            "it has " + path,
                            () -> api(pod).send("PUT", "queues/" + path, declare) != null);
                    Wait.until(path + " takes a message", () -> publish(path, "kept"));
                },
                () -> api().send("DELETE", "queues/" + path, ""),
                // The API cannot read a stream. A confirm shows that a majority has its log.
                () -> type.equals("stream") ? publish(path, "more") : hasItsMessage(path),
                () -> publish(path, "more"));
    }

    private boolean publish(String path, String text) throws IOException {
        String[] parts = path.split("/", -1);
        String message =
                "{'properties':{'delivery_mode':2},'routing_key':'%s','payload':'%s','payload_encoding':'string'}";
        return api().send(
                        "POST",
                        "exchanges/" + parts[0] + "/amq.default/publish",
                        message.formatted(parts[1], text))
                .path("routed")
                .asBoolean();
    }

    private boolean hasItsMessage(String path) throws IOException {
        String all = "{'count':100,'ackmode':'ack_requeue_true','encoding':'auto'}";
        return api().send("POST", "queues/" + path + "/get", all).toString().contains("\"kept\"");
    }

    @Override
    public void close() {
        processes.close();
    }
}
