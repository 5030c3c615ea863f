package dev.holdfast.reporters.databases.elasticsearch;

import static dev.holdfast.policy.PolicyStatus.Result.FAIL;
import static dev.holdfast.policy.PolicyStatus.Result.HOLD;
import static dev.holdfast.reporters.Recorded.ALL;
import static dev.holdfast.reporters.databases.elasticsearch.ElasticsearchServersIT.LAYOUT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.report.Group;
import dev.holdfast.reporters.Recorded;
import dev.holdfast.reporters.Tape;
import dev.holdfast.reporters.ask.Observation;
import dev.holdfast.reporters.real.Asked;
import java.io.IOException;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Replays what OpenSearch 3.5 said, and changes of it. The index pair is on es-1 and es-2. */
final class ElasticsearchTest {
    private static final String STATE = "/_cluster/state";
    private static final String PAIR = "/metadata/indices/pair/settings/index";
    private static final String COPIES = "/routing_table/indices/pair/shards/0";

    private static Tape tape(String state) throws IOException {
        return Tape.of("elasticsearch", state, LAYOUT);
    }

    private static Tape changed(String state, Consumer<ObjectNode> change) throws IOException {
        return tape(state)
                .edit(
                        ALL,
                        STATE,
                        text -> {
                            ObjectNode tree = (ObjectNode) JsonMapper.shared().readTree(text);
                            change.accept(tree);
                            return tree.toString();
                        });
    }

    private static String idOf(JsonNode state, String pod) {
        return state.path("nodes").properties().stream()
                .filter(node -> node.getValue().path("name").asString().equals(pod))
                .findAny()
                .orElseThrow()
                .getKey();
    }

    /** Lets the copy on es-2 be the primary, and changes the other. */
    private static Tape withReplica(Consumer<ObjectNode> change) throws IOException {
        return changed(
                "spread",
                state -> {
                    for (JsonNode copy : state.at(COPIES)) {
                        boolean primary = copy.path("node").asString().equals(idOf(state, "es-2"));
                        ((ObjectNode) copy).put("primary", primary);
                        if (!primary) {
                            change.accept((ObjectNode) copy);
                        }
                    }
                });
    }

    private static String failure(Tape tape) {
        return tape.ask().report().failure().orElseThrow();
    }

    @Test
    void shardsWithAReplicaInAnotherZoneSurviveAZone() throws IOException {
        Asked asked = tape("spread").ask();

        assertThat(asked.without("c").writes()).isEqualTo(HOLD);
        assertThat(asked.placed("es-1@c2").without("c").reads()).isEqualTo(FAIL);
        assertThat(asked.report().groups())
                .flatMap(it -> it.role().stream().toList())
                .containsExactly("masters");
        assertThat(asked.report().members()).filteredOn(it -> it.leader().orElse(false)).hasSize(1);
    }

    @Test
    void aShardWhoseReplicaIsUnassignedGoesWithItsNode() throws IOException {
        Asked asked = tape("unassigned").ask();

        assertThat(asked.without("c1").drain()).contains(FAIL);
        assertThat(asked.without("a1").drain()).contains(HOLD);
    }

    @ParameterizedTest
    @CsvSource({"RELOCATING, HOLD", "INITIALIZING, FAIL", "UNASSIGNED, FAIL", "NEW_IN_TEN, FAIL"})
    void onlyAnActiveCopyIsSafe(String state, Result expected) throws IOException {
        Asked asked = withReplica(copy -> copy.put("state", state)).ask();

        assertThat(asked.without("c").reads()).isEqualTo(expected);
    }

    @Test
    void aSearchReplicaCannotTakeOver() throws IOException {
        Asked asked = withReplica(copy -> copy.put("searchOnly", true)).ask();

        assertThat(asked.without("c").writes()).isEqualTo(FAIL);
    }

    @ParameterizedTest
    @CsvSource({"1, HOLD", "2, FAIL", "all, FAIL"})
    void writesWaitForActiveShards(String copies, Result expected) throws IOException {
        Tape tape =
                changed(
                        "spread",
                        it -> it.withObject(PAIR + "/write").put("wait_for_active_shards", copies));

        assertThat(tape.ask().without("c").writes()).isEqualTo(expected);
        assertThat(tape.ask().without("c").reads()).isEqualTo(HOLD);
    }

    @Test
    void anotherNodeOfItsTierMountsASearchableSnapshot() throws IOException {
        String store = "/metadata/indices/yellow/settings/index/store";
        Asked asked =
                changed("unassigned", it -> it.withObject(store).put("type", "snapshot")).ask();

        assertThat(asked.without("c").reads()).isEqualTo(HOLD);
        assertThat(asked.report().unseen()).anyMatch(it -> it.contains("searchable snapshot"));
    }

    @Test
    void aNodeThatOnlyVotesCannotBeMaster() throws IOException {
        String voter = "\"roles\":[\"master\",\"voting_only\",\"data\"]";
        Tape tape =
                tape("spread")
                        .edit(
                                ALL,
                                "/_nodes",
                                it ->
                                        it.replaceAll("\"roles\":\\[[^]]*]", voter)
                                                .replaceFirst("\"voting_only\",", ""));

        assertThat(tape.ask().report().groups())
                .filteredOn(group -> group.role().orElse("").equals("electable"))
                .flatMap(Group::members)
                .hasSize(1);
    }

    @Test
    void aVoterThatHasLeftStillCounts() throws IOException {
        Asked asked = Tape.of("elasticsearch", "one down", LAYOUT.down("es-2")).ask();

        assertThat(asked.member("es-2").because()).contains("is not in the cluster");
        assertThat(asked.without("a").writes()).isEqualTo(FAIL);
    }

    @Test
    void bothVotingConfigurationsNeedAMajorityWhileTheyChange() throws IOException {
        Tape tape =
                changed(
                        "spread",
                        it ->
                                it.withObject("/metadata/cluster_coordination")
                                        .putArray("last_accepted_config")
                                        .add(idOf(it, "es-0")));

        assertThat(tape.ask().without("a").writes()).isEqualTo(FAIL);
    }

    @Test
    void aMemberThatHangsIsBehindBeforeTheMasterDropsIt() throws IOException {
        assertThat(tape("spread").silent("es-1").ask().without("c").reads()).isEqualTo(FAIL);
    }

    @Test
    void aStateThatHidesAnIndexGivesNoGroups() throws IOException {
        Tape tape =
                changed(
                        "unassigned",
                        it -> {
                            it.withObject("/metadata/indices").remove("yellow");
                            it.withObject("/routing_table/indices").remove("yellow");
                        });

        assertThat(failure(tape)).contains("see all indices");
    }

    @Test
    void separateClustersAndAClusterWithoutAMasterGiveNoGroups() throws IOException {
        String other = "{\"name\":\"es-2\",\"cluster_uuid\":\"other\"}";

        assertThat(failure(tape("spread").edit("es-2", "/?", _ -> other)))
                .contains("2 separate clusters");
        assertThat(failure(tape("spread").status(ALL, "/_cluster", 503)))
                .contains("no elected master");
    }

    @ParameterizedTest
    @ValueSource(strings = {"master_node", "nodes", "metadata", "routing_table"})
    void aStateWithAGapGivesNoGroups(String part) throws IOException {
        assertThat(changed("spread", it -> it.remove(part)).ask().report().groups()).isEmpty();
    }

    @Test
    void nodesWithoutRolesGiveNoGroups() throws IOException {
        assertThat(failure(tape("spread").edit(ALL, "/_nodes", _ -> "{}"))).contains("roles");
    }

    @Test
    void aPasswordWithoutAUserIsAnApiKey() throws IOException {
        Tape tape = tape("spread");
        Recorded database = tape.database().login("", "a2V5");

        assertThat(tape.ask(database).report().failure()).isEmpty();
        assertThat(database.requests())
                .allMatch(it ->
                        !it.basic() && it.headers().equals(Map.of("Authorization", "ApiKey a2V5")));
    }

    @Test
    void theZonesOfTheNodesAreTheirRacks() throws IOException {
        Tape zoned =
                changed(
                        "spread",
                        state ->
                                ((ObjectNode) state.at("/nodes/" + idOf(state, "es-1")))
                                        .putObject("attributes")
                                        .put("rack_id", "r1")
                                        .put("zone", "b"));
        Observation seen = new Observation();

        Elasticsearch.ask(zoned.database(), seen);

        assertThat(seen).extracting("racks").isEqualTo(Map.of("es-1", "b"));
    }
}
