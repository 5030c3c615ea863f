package dev.holdfast.reporters.databases.elasticsearch;

import dev.holdfast.reporters.ask.DatabaseConnection;
import dev.holdfast.reporters.ask.DatabaseConnection.Login;
import dev.holdfast.reporters.ask.DatabaseConnection.Reply;
import dev.holdfast.reporters.ask.DatabaseConnection.Request;
import dev.holdfast.reporters.ask.ReplyFields;
import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.targets.Pod;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** The REST API of one node. All requests need only the cluster privilege {@code monitor}. */
record ElasticsearchApi(DatabaseConnection database, Pod pod) {
    /** A node without a master would wait 30 seconds for one. */
    private static final String OF_ALL_INDICES = "?master_timeout=2s&expand_wildcards=all";

    private static final String STATE =
            String.join(
                    ",",
                    "master_node",
                    "nodes.*.name",
                    "nodes.*.transport_address",
                    "nodes.*.attributes",
                    "metadata.cluster_coordination",
                    "metadata.indices.*.state",
                    "metadata.indices.*.settings.index.number_of_shards",
                    "metadata.indices.*.settings.index.write.wait_for_active_shards",
                    "metadata.indices.*.settings.index.store.type",
                    "routing_table.indices.*.shards.*.state",
                    "routing_table.indices.*.shards.*.primary",
                    "routing_table.indices.*.shards.*.node",
                    "routing_table.indices.*.shards.*.searchOnly",
                    "routing_table.indices.*.shards.*.recovery_source.type");

    /** The names of the node and of its cluster. */
    JsonNode identity() throws IOException {
        JsonNode identity = get("/?filter_path=name,cluster_uuid").json();
        ReplyFields.text(identity, "name");
        return identity;
    }

    JsonNode state() throws IOException {
        String parts = "/_cluster/state/master_node,nodes,metadata,routing_table";
        return ofMaster(parts + OF_ALL_INDICES + "&filter_path=" + STATE);
    }

    /** The roles of all nodes. The cluster state of OpenSearch does not have them. */
    JsonNode roles() throws IOException {
        return get("/_nodes/_all/process?timeout=2s&filter_path=nodes.*.roles")
                .json()
                .path("nodes");
    }

    long activePrimaries() throws IOException {
        String field = "active_primary_shards";
        return ReplyFields.number(
                ofMaster("/_cluster/health" + OF_ALL_INDICES + "&filter_path=" + field), field);
    }

    private JsonNode ofMaster(String path) throws IOException {
        Reply reply = get(path);
        if (reply.status() == 503) {
            throw noMaster();
        }
        return reply.json();
    }

    static Unanswered noMaster() {
        return new Unanswered(Unanswered.Kind.UNREACHABLE, "the cluster has no elected master");
    }

    /** A password without a user is an API key. */
    private Reply get(String path) throws IOException {
        Optional<Login> key = database.login().filter(login -> login.user().isEmpty());
        Map<String, String> headers =
                key.map(it -> Map.of("Authorization", "ApiKey " + it.password())).orElse(Map.of());
        Request request = new Request(path, Optional.empty(), headers, key.isEmpty());
        return database.http(pod, database.port(pod, 9200), request);
    }
}
