package dev.holdfast.reporters.databases.rabbitmq;

import static dev.holdfast.policy.PolicyStatus.Result.FAIL;
import static dev.holdfast.policy.PolicyStatus.Result.HOLD;
import static dev.holdfast.reporters.Recorded.ALL;
import static dev.holdfast.reporters.databases.rabbitmq.RabbitMqServersIT.FOUR;
import static dev.holdfast.reporters.databases.rabbitmq.RabbitMqServersIT.THREE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.report.Group;
import dev.holdfast.reporters.Recorded;
import dev.holdfast.reporters.Tape;
import dev.holdfast.reporters.real.Asked;
import dev.holdfast.reporters.real.Layout;
import java.io.IOException;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Replays what RabbitMQ 4.2 and 3.13 said, and changes of it. */
final class RabbitMqTest {
    private static final String QUEUES = "/api/queues?";
    private static final String CHECK = "/api/health/checks/node-is-quorum-critical";

    private static Tape tape(String state) throws IOException {
        return Tape.of("rabbitmq", state, FOUR);
    }

    private static Tape withClassicQueue(String flags) throws IOException {
        String queue =
                "[{'name':'mail','vhost':'/','type':'classic','node':'mq-2@127.41.0.12',"
                        + flags
                        + "},";
        return tape("spread").edit(ALL, QUEUES, it -> queue.replace('\'', '"') + it.substring(1));
    }

    private static String failure(Tape tape) {
        return tape.ask().report().failure().orElseThrow();
    }

    @Test
    void quorumQueuesAndStreamsOnAllNodesSurviveAZone() throws IOException {
        Asked asked = tape("spread").ask();

        assertThat(asked.without("a").writes()).isEqualTo(HOLD);
        assertThat(asked.placed("mq-1@a2").without("a").reads()).isEqualTo(FAIL);
        assertThat(asked.report().groups().getFirst().count()).contains(4);
    }

    @Test
    void aDurableClassicQueueGoesWithItsNode() throws IOException {
        Asked asked =
                withClassicQueue("'durable':true,'exclusive':false,'auto_delete':false").ask();

        assertThat(asked.without("c").reads()).isEqualTo(FAIL);
        assertThat(asked.without("a").reads()).isEqualTo(HOLD);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'durable':false,'exclusive':false,'auto_delete':false",
                "'durable':true,'exclusive':true,'auto_delete':false",
                "'durable':true,'exclusive':false,'auto_delete':true"
            })
    void aQueueThatGoesWithItsClientsDoesNotCount(String flags) throws IOException {
        assertThat(withClassicQueue(flags).ask().without("c").writes()).isEqualTo(HOLD);
    }

    @ParameterizedTest
    @CsvSource({"non-voters, is no voter yet", "stopped replica, follows no leader"})
    void aReplicaThatDoesNotVoteIsNoSafeCopy(String state, String cause) throws IOException {
        Asked asked = tape(state).ask();

        assertThat(asked.without("c").writes()).isEqualTo(FAIL);
        assertThat(asked.without("b").writes()).isEqualTo(HOLD);
        assertThat(asked.toString()).contains(cause);
    }

    @Test
    void withoutTheStatusOfACriticalQueueNoMemberMayGo() throws IOException {
        Asked asked = tape("stopped replica").status(ALL, "/api/queues/quorum", 404).ask();

        assertThat(FOUR.pods())
                .allSatisfy(
                        pod -> assertThat(asked.without(FOUR.node(pod)).drain()).contains(FAIL));
        assertThat(asked.toString()).contains("no further replica may fail");
    }

    @ParameterizedTest
    @CsvSource({"10000, HOLD", "20000, FAIL"})
    void onlyAReplicaThatIsFarBehindCounts(int committed, Result expected) throws IOException {
        String moveOn = "(\"mq-[02]@[^}]*\"Last Written\":)\\d+([^}]*\"Commit Index\":)\\d+";
        Tape tape =
                tape("spread")
                        .edit(
                                ALL,
                                "/api/queues/quorum",
                                it -> it.replaceAll(moveOn, "$1 " + committed + "$2 " + committed));

        assertThat(tape.ask().without("a").writes()).isEqualTo(expected);
    }

    @Test
    void manyQuorumQueuesCostABoundedNumberOfRequests() throws IOException {
        String queue =
                """
                {"name":"q%d","vhost":"/","type":"quorum","durable":true,"exclusive":false,"auto_delete":false,
                 "members":["mq-0@127.41.0.10","mq-1@127.41.0.11","mq-2@127.41.0.12"]}\
                """;
        String all =
                IntStream.range(0, 2000)
                        .mapToObj(queue::formatted)
                        .collect(Collectors.joining(",", "[", "]"));
        Tape tape = tape("spread").edit(ALL, QUEUES, _ -> all);
        Recorded database = tape.database();
        IntStream.range(0, 2000)
                .forEach(i ->
                        database.reply(
                                ALL,
                                "/api/queues/quorum/%2F/q" + i + "/status",
                                404,
                                Map.of(),
                                ""));

        assertThat(tape.ask(database).report().unseen())
                .singleElement()
                .asString()
                .contains("some quorum queues");
        assertThat(database.requests()).hasSizeLessThan(70);
    }

    @Test
    void withOneNodeDownNoOtherMayGo() throws IOException {
        Asked asked = Tape.of("rabbitmq", "one down", FOUR.down("mq-2")).ask();

        assertThat(asked.member("mq-2").because()).contains("is down");
        assertThat(asked.without("a1").drain()).contains(FAIL);
        assertThat(asked.without("c").writes()).isEqualTo(HOLD);
    }

    @Test
    void aNodeWithoutAPodStillCounts() throws IOException {
        Asked asked =
                Tape.of("rabbitmq", "one down", Layout.of("127.41.0", "mq-0@a1", "mq-1@b1")).ask();

        assertThat(asked.report().groups()).flatMap(Group::withoutPod).contains("mq-2@127.41.0.12");
        assertThat(asked.without("a").writes()).isEqualTo(FAIL);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "mq-2 | /api/nodes | (mq-0[^}]*\"running\":)true | $1false | is in a network partition",
                "* | /api/nodes | (mq-2[^}]*\"being_drained\":)false | $1true | is in maintenance mode",
                "* | /api/vhosts | (12\":)\"running\" | $1\"stopped\" | does not run virtual host /",
                "mq-2 | " + CHECK + " | .+ | <html> | cannot check the quorum of its queues"
            })
    void aReadyNodeMayBeOfNoUse(String pod, String path, String find, String put, String cause)
            throws IOException {
        Asked asked = tape("spread").edit(pod, path, it -> it.replaceAll(find, put)).ask();

        assertThat(asked.member("mq-2").because()).contains(cause);
        assertThat(asked.without("a").writes()).isEqualTo(FAIL);
    }

    @Test
    void podsThatFormTwoClustersGiveNoGroups() throws IOException {
        String alone = "[{\"name\":\"mq-2@127.41.0.12\",\"running\":true}]";

        assertThat(failure(tape("spread").edit("mq-2", "/api/nodes", _ -> alone)))
                .contains("do not agree");
    }

    @Test
    void aLoginThatMissesAVirtualHostGivesNoGroups() throws IOException {
        Tape tape =
                tape("spread")
                        .edit(ALL, "/api/exchanges", it -> it.replace(",{\"vhost\":\"shop\"}", ""));

        assertThat(failure(tape)).contains("all virtual hosts");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"durable\":true,",
                "\"type\":\"quorum\",",
                "\"name\":\"orders\",",
                "]$",
                "^.*$"
            })
    void aListOfQueuesWithAGapGivesNoGroups(String gap) throws IOException {
        Tape tape = tape("spread").edit(ALL, QUEUES, it -> it.replaceAll(gap, ""));

        assertThat(tape.ask().report().groups()).isEmpty();
    }

    @Test
    void mirrorsCountOnlyIfTheyAreSynchronisedAndTheirNodesHaveSettled() throws IOException {
        String none = "\"synchronised_slave_nodes\":[]";
        String one = "\"synchronised_slave_nodes\":[\"mq-0@127.42.0.10\"]";
        Tape tape = Tape.of("rabbitmq", "mirrors", THREE);
        assertThat(tape.ask().without("c").reads()).isEqualTo(FAIL);

        tape.edit(ALL, QUEUES, it -> it.replace(none, one));
        tape.edit(
                ALL,
                "/api/nodes?columns",
                it -> it.replaceAll("\"uptime\":\\d+", "\"uptime\":90000"));
        assertThat(tape.ask().without("c").reads()).isEqualTo(HOLD);

        tape.edit(ALL, "/api/nodes?columns", it -> it.replace("90000", "4000"));
        assertThat(tape.ask().without("c").reads()).isEqualTo(FAIL);
    }

    @ParameterizedTest
    @CsvSource({"disabled, HOLD", "enabled, FAIL"})
    void onlyMnesiaCanDoWithoutAMajority(String khepri, Result expected) throws IOException {
        Tape tape = tape("spread").edit(ALL, QUEUES, _ -> "[]");
        Recorded database =
                tape.database()
                        .option("partitionHandling", "autoheal")
                        .reply(
                                ALL,
                                "/api/feature-flags",
                                "[{\"name\":\"khepri_db\",\"state\":\"" + khepri + "\"}]");

        assertThat(tape.ask(database).placed("mq-1@a2").without("a").writes()).isEqualTo(expected);
    }
}
