package dev.holdfast.reporters.databases.cassandra;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.datastax.oss.protocol.internal.Compressor;
import com.datastax.oss.protocol.internal.Frame;
import com.datastax.oss.protocol.internal.FrameCodec;
import com.datastax.oss.protocol.internal.Message;
import com.datastax.oss.protocol.internal.request.Options;
import com.datastax.oss.protocol.internal.request.Query;
import com.datastax.oss.protocol.internal.response.Supported;
import com.datastax.oss.protocol.internal.response.result.DefaultRows;
import com.datastax.oss.protocol.internal.response.result.Rows;
import com.datastax.oss.protocol.internal.response.result.RowsMetadata;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.report.Group;
import dev.holdfast.reporters.Conversation;
import dev.holdfast.reporters.Conversation.Exchange;
import dev.holdfast.reporters.real.Asked;
import dev.holdfast.reporters.real.Layout;
import dev.holdfast.reporters.targets.DatabaseAccess;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

/** Replies of Cassandra 5.0.9, as recorded and as changed. Those of ScyllaDB follow its source. */
final class CassandraTest {
    private static final Layout THREE = Layout.of("127.35.1", "db-0@a1", "db-1@b1", "db-2@c1");
    private static final Layout FOUR = THREE.with("db-3@a2");
    private static final FrameCodec<ByteBuffer> SERVER =
            FrameCodec.defaultServer(new Primitives(), Compressor.none());

    /** By a part of the query. */
    private final Map<String, UnaryOperator<List<String>>> changes = new HashMap<>();

    private final Map<String, String> options = new HashMap<>();
    private final List<String> silent = new ArrayList<>();
    private UnaryOperator<byte[]> onTheWire = bytes -> bytes;
    private boolean scylla;

    private Asked ask(Layout layout, String file) {
        List<Exchange> recorded = Conversation.read("/recorded/cassandra/" + file);
        DatabaseAccess access =
                new DatabaseAccess(
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(new DatabaseAccess.Literal("reporter")),
                        Optional.of(new DatabaseAccess.Literal("right")),
                        options);
        List<String> up =
                recorded.stream().map(Exchange::pod).filter(it -> !silent.contains(it)).toList();
        return Conversation.replay(
                "cassandra",
                layout,
                access,
                up,
                (pod, request) -> onTheWire.apply(reply(recorded, pod, request)));
    }

    private byte[] reply(List<Exchange> recorded, String pod, ByteBuffer bytes) {
        Message request = SERVER.decode(bytes.duplicate()).message;
        if (scylla && request instanceof Options) {
            return encode(new Supported(Map.of("SCYLLA_SHARD", List.of("0"))));
        }
        String query = request instanceof Query it ? it.query : "";
        // ScyllaDB's system.peers has the same columns.
        String same = query.replaceFirst("peers$", "peers_v2");
        Optional<ByteBuffer> reply =
                recorded.stream()
                        .filter(it ->
                                query.isEmpty()
                                        ? it.request().equals(bytes)
                                        : SERVER.decode(it.request().duplicate()).message
                                                        instanceof Query old
                                                && old.query.equals(same))
                        .min(Comparator.comparing(it -> !it.pod().equals(pod)))
                        .map(Exchange::reply);
        for (var change : changes.entrySet()) {
            if (query.contains(change.getKey())) {
                var data = new ArrayDeque<List<ByteBuffer>>();
                change.getValue()
                        .apply(reply.map(CassandraTest::rows).orElse(List.of()))
                        .forEach(row -> data.add(List.of(ByteBuffer.wrap(row.getBytes(UTF_8)))));
                return encode(new DefaultRows(new RowsMetadata(1, null, null, null), data));
            }
        }
        return reply.map(ByteBuffer::array)
                .orElseGet(() ->
                        encode(
                                new com.datastax.oss.protocol.internal.response.Error(
                                        0x2200, "no table")));
    }

    private static List<String> rows(ByteBuffer reply) {
        return ((Rows) Cql.FRAMES.decode(reply.duplicate()).message)
                .getData().stream().map(row -> UTF_8.decode(row.getFirst()).toString()).toList();
    }

    private static byte[] encode(Message reply) {
        return SERVER.encode(Frame.forResponse(4, 0, null, Frame.NO_PAYLOAD, List.of(), reply))
                .array();
    }

    private void replace(String table, String regex, String with) {
        changes.put(table, rows -> rows.stream().map(row -> row.replaceAll(regex, with)).toList());
    }

    private void add(String table, String... more) {
        changes.put(
                table,
                rows ->
                        Stream.concat(rows.stream(), Stream.of(more))
                                .map(it -> it.replace('\'', '"'))
                                .toList());
    }

    private void only(String keyspace) {
        changes.put(
                "system_schema",
                rows -> rows.stream().filter(it -> it.contains('"' + keyspace + '"')).toList());
    }

    private static String id(String pod) {
        return Conversation.read("/recorded/cassandra/four.txt").stream()
                .filter(it ->
                        it.pod().equals(pod)
                                && new String(it.request().array(), UTF_8).contains("system.local"))
                .map(it ->
                        new JsonMapper()
                                .readTree(rows(it.reply()).getFirst())
                                .path("host_id")
                                .stringValue())
                .findFirst()
                .orElseThrow();
    }

    @Test
    void eachKeyspaceOfUsersIsARuleThatLeavesItsNeedsToThePolicy() {
        Asked asked = ask(FOUR, "four.txt");

        assertThat(asked.report().groups())
                .extracting(Group::name, it -> it.choose().orElseThrow(), it -> it.racks().size())
                .containsExactly(
                        tuple("keyspace rf1", 1, 4),
                        tuple("keyspace rf2", 2, 4),
                        tuple("keyspace rf3", 3, 4),
                        tuple("keyspace rf4", 4, 4),
                        tuple("keyspace simple3", 3, 0));
        assertThat(asked.report().groups()).allMatch(it -> it.write().isEmpty());
        assertThat(asked.report().unseen().toString()).contains("repaired", "consistency level");
    }

    @ParameterizedTest
    @CsvSource({
        "rf1, a2, FAIL", "rf2, a2, FAIL", "rf3, a2, HOLD", "rf3, a, HOLD",
        "rf4, a2, HOLD", "rf4, a, FAIL", "simple3, a2, HOLD", "simple3, a, FAIL"
    })
    void theFactorAndTheStrategyDecide(String keyspace, String lost, Result writes) {
        only(keyspace);

        assertThat(ask(FOUR, "four.txt").without(lost).writes()).isEqualTo(writes);
    }

    @ParameterizedTest
    @CsvSource({"local_one, rf2, HOLD", "LOCAL_QUORUM, rf2, FAIL", "ALL, rf3, FAIL"})
    void anOptionNamesTheConsistencyLevel(String level, String keyspace, Result writes) {
        options.put("consistency", level);
        only(keyspace);

        assertThat(ask(FOUR, "four.txt").without("a2").writes()).isEqualTo(writes);
    }

    @Test
    void aDeadNodeCountsWhetherItsPodIsReadyOrGone() {
        only("rf3");
        for (Layout layout : List.of(FOUR, THREE)) {
            Asked asked = ask(layout, "one-down.txt");

            assertThat(asked.without("a1").drain()).contains(Result.HOLD);
            assertThat(asked.without("b1").drain()).contains(Result.FAIL);
        }
    }

    @Test
    void aNodeThatOnlyTheReporterCannotReachMayNotGoBesideADeadOne() {
        only("rf3");
        silent.add("db-1");

        assertThat(ask(FOUR, "one-down.txt").without("b1").drain()).contains(Result.FAIL);
    }

    @Test
    void aReadyPodThatMayBeAnyNodeGivesNoReport() {
        replace("peers", "127.35.1.13", "127.35.9.9");

        assertThat(ask(FOUR, "one-down.txt").report().failure().orElseThrow())
                .contains("db-3 does not answer");
    }

    @Test
    void aNodeThatStoppedGossipIsBehindThoughItServesClients() {
        replace("gossip_info", "(127.35.1.13.*)NORMAL", "$1shutdown");

        assertThat(ask(FOUR, "four.txt").member("db-3").because())
                .contains("is down for other nodes");
    }

    @Test
    void aLeavingNodeMakesItsRackHoldTwoCopiesOfAWrite() {
        only("rf3");
        replace("gossip_info", "(127.35.1.13.*)NORMAL", "$1LEAVING");
        Asked asked = ask(FOUR, "four.txt");

        assertThat(asked.without("a").writes()).isEqualTo(Result.FAIL);
        assertThat(asked.without("b").writes()).isEqualTo(Result.HOLD);
    }

    @Test
    void aJoiningNodeIsNoCopyYetAndSystemAuthCountsWithALogin() {
        Asked asked = ask(Layout.of("127.35.2", "db-0@a1", "db-1@b1"), "joining.txt");

        assertThat(asked.member("db-1").because()).contains("is joining the ring");
        assertThat(asked.report().groups())
                .extracting(Group::name, Group::members)
                .containsExactlyInAnyOrder(
                        tuple("keyspace system_auth", List.of("db-0")),
                        tuple("keyspace system_auth", List.of("db-0", "db-1")));
    }

    @Test
    void aLoginThatMayNotReadGossipIsToldSo() {
        assertThat(ask(Layout.of("127.35.2", "db-0@a1"), "login.txt").report().unseen())
                .anyMatch(it -> it.contains("table of gossip"));
    }

    @Test
    void anotherDatacenterIsNotTakenAsDown() {
        only("simple3");
        add(
                "peers",
                "{'peer': '127.35.9.1', 'host_id': 'far', 'data_center': 'dc2', 'rack': 'x', 'tokens': ['7']}");
        Asked asked = ask(FOUR, "four.txt");

        assertThat(asked.without("a2").writes()).isEqualTo(Result.HOLD);
        assertThat(asked.report().unseen())
                .anyMatch(it -> it.startsWith("Datacenters without a pod"));
    }

    @Test
    void aFactorAboveTheNumberOfNodesStillSetsTheQuorum() {
        replace("system_schema", "\"dc1\": \"[1-4]\"", "\"dc1\": \"6\"");

        assertThat(ask(FOUR, "four.txt").report().groups().getFirst())
                .extracting(Group::choose, Group::lacks)
                .containsExactly(Optional.of(4), Optional.of(2));
    }

    @Test
    void aClusterWithoutKeyspacesLosesNothing() {
        only("system");

        assertThat(ask(FOUR, "four.txt").without("a").writes()).isEqualTo(Result.HOLD);
    }

    @Test
    void aTabletOfScyllaCountsAsItIsPlaced() {
        scylla = true;
        only("rf3");
        assertThat(ask(FOUR, "four.txt").without("a").writes()).isEqualTo(Result.HOLD);

        add(
                "system.tablets",
                "{'keyspace_name': 'rf3', 'replicas': null}",
                "{'keyspace_name': 'rf3', 'replicas': [['%s', 0], ['%s', 1], ['%s', 0]]}"
                        .formatted(id("db-0"), id("db-3"), id("db-1")));

        assertThat(ask(FOUR, "four.txt").without("a").writes()).isEqualTo(Result.FAIL);
    }

    @Test
    void aTabletThatMovesNeedsItsNewReplicaToo() {
        scylla = true;
        only("rf3");
        String replicas = "[['%s', 0], ['%s', 0], ['%s', 0]]";
        add(
                "system.tablets",
                "{'keyspace_name': 'rf3', 'replicas': %s, 'new_replicas': %s}"
                        .formatted(
                                replicas.formatted(id("db-0"), id("db-1"), id("db-2")),
                                replicas.formatted(id("db-0"), id("db-3"), id("db-2"))));

        assertThat(ask(FOUR, "four.txt").without("a").writes()).isEqualTo(Result.FAIL);
        assertThat(ask(FOUR, "four.txt").without("c").writes()).isEqualTo(Result.HOLD);
    }

    @Test
    void scyllaTellsTheVotersOfGroupZeroAndWhoIsDown() {
        scylla = true;
        String row =
                "{'group_id': 'g', 'disposition': 'CURRENT', 'server_id': '%s', 'can_vote': %s}";
        add(
                "raft_state",
                FOUR.pods().stream()
                        .map(pod -> row.formatted(id(pod), !pod.equals("db-2")))
                        .toArray(String[]::new));
        add(
                "cluster_status",
                "{'host_id': '%s', 'status': 'NORMAL', 'up': false}".formatted(id("db-1")));
        Asked asked = ask(FOUR, "four.txt");

        assertThat(asked.report().groups().getFirst())
                .extracting(Group::name, Group::members, Group::quorum)
                .containsExactly("Raft group 0", List.of("db-0", "db-1", "db-3"), Optional.of(2));
        assertThat(asked.member("db-1").current()).isFalse();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "system_schema | SimpleStrategy | Own | strategy that is not known",
                "system_schema | \"dc1\": \"3\" | \"dc1\": \"3/1\" | transient replication",
                "system_schema | \"replication\" | \"other\" | has no valid class",
                "system.local | \"host_id\": \"[^\"]+\" | \"host_id\": \"same\" | same host id",
                "system.local | \"test\"(.*\"rack\": \"b\") | \"other\"$1 | different clusters",
                "peers | \"tokens\" | \"other\" | has no tokens",
                "peers | \"rack\": \"\\w\" | \"rack\": null | has no valid rack",
                "peers | .$ | , | not one of CQL"
            })
    void anOddReplyGivesNoReport(String table, String regex, String with, String failure) {
        replace(table, regex, with);

        assertThat(ask(FOUR, "four.txt").report().failure().orElseThrow()).contains(failure);
    }

    @Test
    void aRowOfManyEmptyObjectsIsNotParsed() {
        replace("peers", "\"tokens\": \\[", "\"tokens\": [" + "{},".repeat(1000));

        assertThat(ask(FOUR, "four.txt").report().failure().orElseThrow())
                .contains("not one of CQL");
    }

    @Test
    void aReplyThatIsCutShortOrClaimsBillionsOfRowsGivesNoReport() {
        onTheWire = bytes -> Arrays.copyOf(bytes, bytes.length - 1);
        assertThat(ask(FOUR, "four.txt").report().failure().orElseThrow()).contains("cut short");

        changes.put("system.local", _ -> List.of());
        onTheWire =
                bytes ->
                        bytes[4] == 8
                                ? ByteBuffer.wrap(bytes)
                                        .putInt(bytes.length - 4, 2_000_000_000)
                                        .array()
                                : bytes;
        assertThat(ask(FOUR, "four.txt").report().failure().orElseThrow()).contains("cut short");
    }
}
