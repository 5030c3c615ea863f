package dev.holdfast.reporters.databases.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import dev.holdfast.reporters.real.Asked;
import dev.holdfast.reporters.real.JsonApi;
import dev.holdfast.reporters.real.Layout;
import dev.holdfast.reporters.real.Members;
import dev.holdfast.reporters.real.PresetFacts;
import dev.holdfast.reporters.real.Processes;
import dev.holdfast.reporters.real.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** Three members of etcd. A member without data is removed and added again, as charts do it. */
final class EtcdMembers implements Members {
    private static final String PREFIX = "id/";

    private final EtcdServers servers;

    EtcdMembers(Path installed) {
        servers = new EtcdServers(installed, "a1 b1 c1");
    }

    @Override
    public void start() {
        servers.withPreVote().startWired();
    }

    @Override
    public Processes processes() {
        return servers.processes();
    }

    @Override
    public Layout layout() {
        return servers.layout();
    }

    @Override
    public PresetFacts preset() {
        return PresetFacts.majority(PresetFacts.Leader.EXISTS);
    }

    @Override
    public Asked ask(Layout pods) {
        return Asked.by("etcd", pods);
    }

    @Override
    public boolean leads(String pod) throws IOException {
        JsonNode status = servers.post(pod, "/v3/maintenance/status", "{}");
        return status.path("leader").equals(status.at("/header/member_id"));
    }

    @Override
    public boolean passesProbe(String pod) throws IOException {
        JsonApi api = new JsonApi("http://%s:2379".formatted(layout().address(pod)), Map.of());
        return api.get("/health").path("health").asString().equals("true");
    }

    @Override
    public void write(String leader, List<Integer> keys) throws IOException {
        String puts =
                keys.stream()
                        .map(key ->
                                "{\"requestPut\": {\"key\": \"%s\"}}"
                                        .formatted(encode(PREFIX + key)))
                        .collect(joining(","));
        servers.post(leader, "/v3/kv/txn", "{\"success\": [%s]}".formatted(puts));
    }

    @Override
    public Set<Integer> read(String leader) throws IOException {
        String range =
                "{\"key\": \"%s\", \"range_end\": \"%s\"}"
                        .formatted(encode(PREFIX), encode(PREFIX + "z"));
        return servers.post(leader, "/v3/kv/range", range)
                .path("kvs")
                .valueStream()
                .map(it -> new String(Base64.getDecoder().decode(it.path("key").asString()), UTF_8))
                .map(key -> Integer.valueOf(key.substring(PREFIX.length())))
                .collect(toSet());
    }

    private static String encode(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    @Override
    public Fault lag(String pod, String leader) throws IOException {
        servers.wires().cut(pod, leader);
        return servers.wires()::mend;
    }

    @Override
    public void wipe(String pod) throws Exception {
        Members.super.wipe(pod + ".etcd");
    }

    @Override
    public Fault startEmpty(String pod, String leader) {
        String peer = "http://%s:2380".formatted(layout().address(pod));
        Wait.until(
                pod + " is a new member",
                () -> {
                    for (JsonNode member :
                            servers.post(leader, "/v3/cluster/member/list", "{}").path("members")) {
                        if (member.path("peerURLs").toString().contains(peer)) {
                            String id = "{\"ID\": %s}".formatted(member.path("ID"));
                            servers.post(leader, "/v3/cluster/member/remove", id);
                        }
                    }
                    String body = "{\"peerURLs\": [\"%s\"]}".formatted(peer);
                    return servers.post(leader, "/v3/cluster/member/add", body).has("member");
                });
        servers.launchAsNew(pod);
        return Fault.NONE;
    }

    @Override
    public void close() {
        servers.close();
    }
}
