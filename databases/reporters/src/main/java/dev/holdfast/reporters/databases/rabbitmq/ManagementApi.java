package dev.holdfast.reporters.databases.rabbitmq;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.holdfast.reporters.ask.DatabaseConnection;
import dev.holdfast.reporters.ask.DatabaseConnection.Reply;
import dev.holdfast.reporters.ask.DatabaseConnection.Request;
import dev.holdfast.reporters.ask.ReplyFields;
import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.targets.Pod;
import java.io.IOException;
import java.net.URLEncoder;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * The management API of one node. Statistics are seconds old and cost the broker much, so they are
 * asked only for what nothing else tells.
 */
record ManagementApi(DatabaseConnection database, Pod pod) {
    private static final String NO_STATISTICS = "disable_stats=true";

    /** A queue, or one of the Raft clusters that RabbitMQ runs for itself. */
    record Name(String vhost, String name) {
        static Name ofProcess(String name) {
            return new Name("(not applicable)", name);
        }
    }

    JsonNode overview() throws IOException {
        return get("overview?columns=node,rabbitmq_version&" + NO_STATISTICS).json();
    }

    /** All nodes of the cluster, and whether this one reaches them. */
    JsonNode nodes() throws IOException {
        return list("nodes?" + NO_STATISTICS);
    }

    /** Each node keeps its own statistics, so an uptime is never that of an earlier run. */
    JsonNode uptimes() throws IOException {
        return list("nodes?columns=name,uptime");
    }

    JsonNode vhosts() throws IOException {
        return list("vhosts?" + NO_STATISTICS);
    }

    /** In one reply: a queue that is deleted between two pages would hide another one. */
    Reply queues(boolean withMirrors) throws IOException {
        return get(
                "queues?columns=name,vhost,type,durable,auto_delete,exclusive,node,members"
                        + (withMirrors
                                ? ",slave_nodes,synchronised_slave_nodes"
                                : "&" + NO_STATISTICS));
    }

    /**
     * The virtual hosts whose queues the login sees. Each has this exchange, which cannot be
     * deleted, and the list of exchanges is filtered as that of the queues is.
     */
    Set<String> visibleVhosts() throws IOException {
        Set<String> visible = new HashSet<>();
        for (int page = 1; ; page++) {
            String query = "exchanges?name=amq.direct&columns=vhost&page_size=500&page=" + page;
            JsonNode reply = get(query + "&" + NO_STATISTICS).json();
            int before = visible.size();
            for (JsonNode exchange : ReplyFields.list(reply, "items")) {
                visible.add(ReplyFields.text(exchange, "vhost"));
            }
            if (visible.size() == before || page >= ReplyFields.number(reply, "page_count")) {
                return visible;
            }
        }
    }

    boolean usesKhepri() throws IOException {
        for (JsonNode flag : list("feature-flags?columns=name,state")) {
            if (ReplyFields.text(flag, "name").equals("khepri_db")) {
                return !Set.of("disabled", "unavailable").contains(ReplyFields.text(flag, "state"));
            }
        }
        return false;
    }

    /** What has a replica here and no voter to spare; empty if the node cannot tell. */
    Optional<Set<Name>> critical() throws IOException {
        Reply reply = get("health/checks/node-is-quorum-critical");
        if (reply.status() != 200 && reply.status() != 503) {
            return Optional.empty();
        }
        JsonNode body;
        try {
            body = reply.jsonOfAnyStatus();
        } catch (Unanswered _) {
            return Optional.empty();
        }
        Set<Name> critical = new HashSet<>();
        if (!ReplyFields.text(body, "status").equals("ok")) {
            for (JsonNode queue : ReplyFields.list(body, "queues")) {
                critical.add(
                        new Name(
                                ReplyFields.text(queue, "virtual_host"),
                                ReplyFields.text(queue, "name")));
            }
        }
        return Optional.of(critical);
    }

    /** The replicas of a quorum queue; empty if it is gone, or the version cannot tell. */
    Optional<JsonNode> replicas(Name queue) throws IOException {
        Reply reply =
                get("queues/quorum/%s/%s/status".formatted(path(queue.vhost), path(queue.name)));
        return reply.status() == 200
                ? Optional.of(reply.json()).filter(JsonNode::isArray)
                : Optional.empty();
    }

    private static String path(String segment) {
        return URLEncoder.encode(segment, UTF_8).replace("+", "%20");
    }

    private JsonNode list(String query) throws IOException {
        JsonNode list = get(query).json();
        if (!list.isArray()) {
            throw new Unanswered(Unanswered.Kind.NONSENSE, "a reply is not the list it should be");
        }
        return list;
    }

    private Reply get(String query) throws IOException {
        int port = database.port(pod, database.usesTls() ? 15671 : 15672);
        String prefix = database.option("pathPrefix").orElse("");
        return database.http(pod, port, Request.get(prefix + "/api/" + query));
    }
}
