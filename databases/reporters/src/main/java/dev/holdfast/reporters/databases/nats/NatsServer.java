package dev.holdfast.reporters.databases.nats;

import dev.holdfast.reporters.ask.DatabaseConnection;
import dev.holdfast.reporters.ask.DatabaseConnection.Reply;
import dev.holdfast.reporters.ask.DatabaseConnection.Request;
import dev.holdfast.reporters.ask.ReplyFields;
import dev.holdfast.reporters.targets.Pod;
import java.io.IOException;
import tools.jackson.databind.JsonNode;

/**
 * What one server says on its monitoring port.
 *
 * @param cluster its name; empty for a server in none
 * @param remotes the servers to which it has a route
 * @param recovered whether it has found its streams again after its start
 * @param jetStream its own streams and consumers, and its view of their replicas
 */
record NatsServer(
        Pod pod, String name, String cluster, long remotes, boolean recovered, JsonNode jetStream) {
    /** All accounts in one reply: one that goes between two pages would hide another. */
    private static final String ALL =
            "/jsz?accounts=true&streams=true&consumers=true&config=true&limit=1000000";

    static NatsServer ask(DatabaseConnection database, Pod pod) throws IOException {
        JsonNode own = get(database, pod, "/varz").json();
        String name = ReplyFields.text(own, "server_name");
        Reply health = get(database, pod, "/healthz?js-meta-only=true");
        JsonNode jetStream = get(database, pod, ALL).json();
        ReplyFields.text(jetStream, "server_id");
        // Before 2.11 the check goes on to the replicas, of which their leaders tell more.
        boolean recovered =
                health.status() == 200
                        || (jetStream.has("meta_cluster")
                                && health.text().contains("' is not current"));
        NatsServer server =
                new NatsServer(
                        pod,
                        name,
                        own.at("/cluster/name").asString(""),
                        ReplyFields.number(own, "remotes"),
                        recovered,
                        jetStream);
        if (server.hasJetStream()) {
            JsonNode accounts = jetStream.path("account_details");
            boolean listsStreams = accounts.valueStream().anyMatch(it -> it.has("stream_detail"));
            ReplyFields.require(
                    accounts.size() >= jetStream.path("total").asLong(0)
                            && (listsStreams || ReplyFields.number(jetStream, "streams") == 0),
                    "list of accounts");
        }
        return server;
    }

    boolean hasJetStream() {
        return !jetStream.path("disabled").asBoolean(false);
    }

    private static Reply get(DatabaseConnection database, Pod pod, String path) throws IOException {
        String prefix = database.option("pathPrefix").orElse("");
        return database.http(pod, database.port(pod, 8222), Request.get(prefix + path));
    }
}
