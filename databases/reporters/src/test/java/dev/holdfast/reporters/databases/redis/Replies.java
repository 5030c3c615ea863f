package dev.holdfast.reporters.databases.redis;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.reporters.Recorded;
import dev.holdfast.reporters.ask.Reporter;
import dev.holdfast.reporters.real.Asked;
import dev.holdfast.reporters.real.Layout;
import dev.holdfast.reporters.targets.DatabaseAccess;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Replies of Valkey 9.1, by pod and command. Any other command is refused. INFO and CONFIG GET are
 * cut to the parts about replication. A test changes their JSON into another state.
 */
final class Replies {
    private static final JsonMapper JSON = new JsonMapper();

    private final Map<String, String> byPod = new LinkedHashMap<>();
    private final Map<String, String> options = new HashMap<>();
    private final Map<String, AtomicLong> offsets = new HashMap<>();

    Replies(String file) {
        JSON.readTree(Replies.class.getResourceAsStream(file))
                .forEachEntry((pod, replies) -> byPod.put(pod, replies.toString()));
    }

    /** Replaces a regular expression in the replies of the pods that match one. */
    Replies change(String pods, String pattern, String replacement) {
        Map<String, String> before = Map.copyOf(byPod);
        byPod.replaceAll(
                (pod, text) -> pod.matches(pods) ? text.replaceAll(pattern, replacement) : text);
        assertThat(byPod).as("the replies after replacing %s", pattern).isNotEqualTo(before);
        return this;
    }

    /** These pods refuse connections. */
    Replies silent(String pods) {
        byPod.keySet().removeIf(pod -> pod.matches(pods));
        return this;
    }

    /** Another pod gives these replies. */
    Replies move(String from, String to) {
        byPod.put(to, byPod.remove(from));
        return this;
    }

    /** This replica has applied a little more at each request. */
    Replies advancing(String pod) {
        offsets.put(pod, new AtomicLong());
        return this;
    }

    private String advanced(String pod, String replies) {
        AtomicLong offset = offsets.get(pod);
        return offset == null
                ? replies
                : replies.replaceAll(
                        "slave_repl_offset:\\d+", "slave_repl_offset:" + offset.addAndGet(100));
    }

    Replies option(String name, String value) {
        options.put(name, value);
        return this;
    }

    Asked ask(Reporter reporter, Layout layout) {
        Recorded database =
                new Recorded(Layout.NAMESPACE, layout.target("", "", DatabaseAccess.PLAIN).pods());
        options.forEach(database::option);
        byPod.forEach((pod, replies) ->
                database.server(
                        pod.contains(":") ? pod : pod + ":" + RedisServer.PORT,
                        request -> reply(JSON.readTree(advanced(pod, replies)), request)));
        return new Asked(layout, database.report(reporter));
    }

    /** Gives the pods that match a further reply, as JSON. */
    Replies add(String pods, String command, String reply) {
        byPod.replaceAll((pod, text) ->
                pod.matches(pods)
                        ? ((ObjectNode) JSON.readTree(text))
                                .set(command, JSON.readTree(reply))
                                .toString()
                        : text);
        return this;
    }

    private static byte[] reply(JsonNode replies, ByteBuffer request) {
        String command =
                UTF_8.decode(request)
                        .toString()
                        .lines()
                        .filter(line -> !line.matches("[*$][0-9]+"))
                        .collect(Collectors.joining(" "));
        String otherwise = command.startsWith("CONFIG GET") ? "*0\r\n" : "-NOPERM\r\n";
        return (replies.has(command) ? encode(replies.get(command)) : otherwise).getBytes(UTF_8);
    }

    /** A text that begins with a dash is an error. */
    private static String encode(JsonNode reply) {
        if (reply.isArray()) {
            return "*%d\r\n%s"
                    .formatted(
                            reply.size(),
                            reply.valueStream().map(Replies::encode).collect(Collectors.joining()));
        }
        String text = reply.stringValue();
        return text.startsWith("-")
                ? text + "\r\n"
                : "$%d\r\n%s\r\n".formatted(text.getBytes(UTF_8).length, text);
    }
}
