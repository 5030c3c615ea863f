package dev.holdfast.reporters.databases.etcd;

import dev.holdfast.reporters.ask.DatabaseConnection;
import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.ask.Unanswered.Kind;
import dev.holdfast.reporters.targets.Pod;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * The calls of etcd's gRPC gateway, for one round. The gateway leaves out fields that are 0 or
 * false, and writes large numbers as strings.
 */
final class EtcdGateway {
    private static final int PORT = 2379;

    private static final Pattern PEER =
            Pattern.compile(
                    "\netcd_network_active_peers\\{Local=\"\\w{1,16}\",Remote=\"([0-9a-f]{1,16})\"} (\\d)");

    /** The id of nobody. */
    static final String NONE = "0";

    private final DatabaseConnection database;
    private volatile Optional<String> token = Optional.empty();

    EtcdGateway(DatabaseConnection database) {
        this.database = database;
    }

    /**
     * What a member says about itself.
     *
     * @param applied the last entry of the log that it has applied
     * @param errors the alarms of the whole cluster, and its own troubles
     */
    record Status(
            String cluster,
            String id,
            String leader,
            long term,
            long applied,
            boolean learner,
            List<String> errors) {
        boolean leads() {
            return id.equals(leader);
        }
    }

    /**
     * An entry of the member list.
     *
     * @param name empty until the member has started
     * @param hosts of its peer URLs
     */
    record Entry(String id, String name, List<String> hosts, boolean learner) {}

    Status status(Pod pod) throws IOException {
        JsonNode reply = call(pod, "/v3/maintenance/status");
        return new Status(
                id(reply.path("header").path("cluster_id")),
                id(reply.path("header").path("member_id")),
                reply.has("leader") ? id(reply.path("leader")) : NONE,
                number(reply.path("raftTerm")),
                number(reply.path("raftAppliedIndex")),
                flag(reply.path("isLearner")),
                texts(reply.path("errors")));
    }

    List<Entry> members(Pod pod) throws IOException {
        List<Entry> entries = new ArrayList<>();
        for (JsonNode member : call(pod, "/v3/cluster/member/list").path("members")) {
            entries.add(
                    new Entry(
                            id(member.path("ID")),
                            member.path("name").stringValue(""),
                            texts(member.path("peerURLs")).stream()
                                    .map(url -> url.replaceFirst("^\\w+://", "").split("/", -1)[0])
                                    .toList(),
                            flag(member.path("isLearner"))));
        }
        if (entries.stream().map(Entry::id).distinct().count() != entries.size()
                || entries.stream().allMatch(Entry::learner)) {
            throw unreadable();
        }
        return entries;
    }

    /** The ids of the members to which this one has a connection. Only its metrics tell them. */
    Optional<Set<String>> peers(Pod pod) throws IOException {
        DatabaseConnection.Reply reply;
        try {
            reply =
                    database.http(
                            pod,
                            database.port(pod, PORT),
                            new DatabaseConnection.Request(
                                    "/metrics", Optional.empty(), Map.of(), false));
        } catch (Unanswered _) {
            return Optional.empty();
        }
        List<MatchResult> lines =
                PEER.matcher(reply.status() == 200 ? reply.text() : "").results().toList();
        return lines.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        lines.stream()
                                .filter(line -> !line.group(2).equals("0"))
                                .map(line -> new BigInteger(line.group(1), 16).toString())
                                .collect(Collectors.toSet()));
    }

    /** A login goes through Raft and costs a hash, so it is made only when etcd asks for one. */
    private JsonNode call(Pod pod, String path) throws IOException {
        Optional<String> sent = token;
        DatabaseConnection.Reply reply = post(pod, path, "{}", sent);
        if (sent.isEmpty() && says(reply, "user name is empty")) {
            reply = post(pod, path, "{}", signIn(pod));
        }
        if (says(reply, "CommonName of client")) {
            throw new Unanswered(
                    Kind.LOGIN,
                    "with authentication on, etcd's gateway refuses a client certificate that has a common name; use one without");
        }
        if (reply.status() == 404) {
            throw new Unanswered(
                    Kind.SETTINGS,
                    "etcd has no gateway on this port; it must be 3.4 or newer, with enable-grpc-gateway");
        }
        return reply.json();
    }

    /** Not under a lock: a member that is cut off would hang, and keep the others waiting. */
    private Optional<String> signIn(Pod pod) throws IOException {
        DatabaseConnection.Login login =
                database.login()
                        .orElseThrow(() ->
                                new Unanswered(Kind.LOGIN, "etcd asks for a user and a password"));
        String body =
                JsonNodeFactory.instance
                        .objectNode()
                        .put("name", login.user())
                        .put("password", login.password())
                        .toString();
        DatabaseConnection.Reply reply = post(pod, "/v3/auth/authenticate", body, Optional.empty());
        if (says(reply, "authentication failed")) {
            throw new Unanswered(Kind.LOGIN, "etcd refuses the user or the password");
        }
        String given = reply.json().path("token").stringValue("");
        if (!given.matches("[!-~]+")) {
            throw unreadable();
        }
        token = Optional.of(given);
        return Optional.of(given);
    }

    private DatabaseConnection.Reply post(Pod pod, String path, String body, Optional<String> with)
            throws IOException {
        Map<String, String> headers = with.map(it -> Map.of("Authorization", it)).orElse(Map.of());
        return database.http(
                pod,
                database.port(pod, PORT),
                new DatabaseConnection.Request(path, Optional.of(body), headers, false));
    }

    private static boolean says(DatabaseConnection.Reply reply, String error) {
        return reply.status() != 200 && reply.text().contains(error);
    }

    private static String id(JsonNode node) throws Unanswered {
        if (!node.isValueNode() || !node.asString("").matches("[0-9]{1,20}")) {
            throw unreadable();
        }
        return node.asString();
    }

    private static long number(JsonNode node) throws Unanswered {
        try {
            return node.isMissingNode() ? 0 : Long.parseLong(id(node));
        } catch (NumberFormatException _) {
            throw unreadable();
        }
    }

    private static boolean flag(JsonNode node) throws Unanswered {
        if (!(node.isMissingNode() || node.isBoolean())) {
            throw unreadable();
        }
        return node.booleanValue(false);
    }

    private static List<String> texts(JsonNode list) throws Unanswered {
        if (!(list.isMissingNode() || list.isArray())
                || !list.valueStream().allMatch(JsonNode::isString)) {
            throw unreadable();
        }
        return list.valueStream().map(JsonNode::stringValue).toList();
    }

    private static Unanswered unreadable() {
        return new Unanswered(Kind.NONSENSE, "the reply is not one of etcd");
    }
}
