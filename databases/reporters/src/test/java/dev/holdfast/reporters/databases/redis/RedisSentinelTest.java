package dev.holdfast.reporters.databases.redis;

import static dev.holdfast.policy.PolicyStatus.Result.FAIL;
import static dev.holdfast.policy.PolicyStatus.Result.HOLD;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.report.Group;
import dev.holdfast.reporters.real.Answer;
import dev.holdfast.reporters.real.Asked;
import dev.holdfast.reporters.real.Layout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** db-0 is the master, and each pod has a Sentinel. */
final class RedisSentinelTest {
    private static final Layout LAYOUT = Layout.of("127.0.0", "db-0@a1", "db-1@b1", "db-2@c1");
    private static final String SENTINELS = ".*:26379";

    private final Replies replies = new Replies("sentinel.json");

    private Asked ask() {
        return replies.ask(new RedisSentinel(), LAYOUT);
    }

    @Test
    void aMasterHasAGroupOfCopiesAndOneOfItsFailover() {
        Asked asked = ask();

        assertThat(asked.report().groups())
                .extracting(Group::name)
                .containsExactly(
                        "master shop",
                        "the Sentinels of shop",
                        "the failover of shop",
                        "the vote of the Sentinels of shop");
        assertThat(asked.member("db-0").leader()).contains(true);
        assertThat(asked.member("db-2").group()).contains("shop");
        assertThat(asked.report().unseen()).anyMatch(it -> it.contains("asynchronous"));
        assertThat(asked.without("a1").drain()).contains(HOLD);
    }

    @Test
    void aMasterStaysWhileItsReplicasApplyNothing() {
        replies.change("db-0", "master_repl_offset:\\d+", "master_repl_offset:3000");
        Asked asked = ask();

        assertThat(asked.member("db-1").because()).contains("has stalled: it applies no writes");
        assertThat(asked.without("a1").drain()).contains(FAIL);
    }

    @Test
    void serversAreFoundByTheirIdsWhereTheyAnnounceServices() {
        replies.change(".*", "127\\.0\\.0\\.", "127.0.9.");

        assertThat(ask().member("db-0").leader()).contains(true);
        assertThat(ask().without("a").writes()).isEqualTo(HOLD);
    }

    @Test
    void sentinelsThatDoNotTellTheirIdsAreFoundByTheirAddresses() {
        replies.change(SENTINELS, "MYID\":\"\\w+", "MYID\":\"-ERR Unknown sentinel subcommand");

        assertThat(ask().without("a").writes()).isEqualTo(HOLD);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "db-1:26379; tilt:0; tilt:1",
                "db-1:26379; \"flags\",\"master; \"flags\",\"s_down,master",
                "db-1:26379; \"flags\",\"sentinel; \"flags\",\"sentinel,disconnected",
                "db-1:26379; \"quorum\",\"2; \"quorum\",\"3",
                "db-1:26379; other-sentinels\",\"2; other-sentinels\",\"4",
                "db-1:26379; \"flags\",\"slave; \"flags\",\"s_down,slave",
                "db-[12]; slave_priority:100; slave_priority:0",
                "db-[12]; link_status:up; link_status:down",
                "db-[12]; role:slave; role:master"
            })
    void inThisStateTheMasterMustStayAndTheOthersMayGo(String pods, String from, String to) {
        replies.change(pods, from, to);
        Asked asked = ask();

        assertThat(asked.without("a").writes()).isEqualTo(FAIL);
        assertThat(asked.without("a1").drain()).contains(FAIL);
        assertThat(asked.without("b").writes()).isEqualTo(HOLD);
        assertThat(asked.report().members()).filteredOn(it -> it.leader().isPresent()).hasSize(1);
    }

    @Test
    void sentinelsInPodsOfTheirOwnAreInNoGroupOfCopies() {
        Asked asked = withSentinelsApart();

        assertThat(asked.report().groups().getFirst().members())
                .containsExactly("db-0", "db-1", "db-2");
        assertThat(asked.without("a").writes()).isEqualTo(HOLD);
        assertThat(asked.placed("s-1@a3").without("a").writes()).isEqualTo(FAIL);
        assertThat(asked.placed("s-1@c3").without("c").writes()).isEqualTo(HOLD);
    }

    private Asked withSentinelsApart() {
        replies.move("db-0:26379", "s-0:26379")
                .move("db-1:26379", "s-1:26379")
                .move("db-2:26379", "s-2:26379");
        return replies.ask(new RedisSentinel(), LAYOUT.with("s-0@a2", "s-1@b2", "s-2@c2"));
    }

    @Test
    void aDrainKeepsTheQuorumOfTheSentinelsThoughClientsWorkWithoutIt() {
        Asked asked = withSentinelsApart();

        assertThat(asked.without("c2").drain()).contains(HOLD);
        assertThat(asked.placed("s-1@c2").without("c2").drain()).contains(FAIL);
        assertThat(asked.placed("s-1@c2").without("c2").writes()).isEqualTo(HOLD);
    }

    @Test
    void whereAFailoverNeedsAllSentinelsOneMayGoAtATime() {
        replies.change(SENTINELS, "\"quorum\",\"2", "\"quorum\",\"3");

        assertThat(withSentinelsApart().without("c2").drain()).contains(HOLD);
    }

    @Test
    void clientsNeedOneSentinelToFindTheMaster() {
        Answer answer = withSentinelsApart().placed("s-0@c2", "s-1@c2").without("c2");

        assertThat(answer.reads()).isEqualTo(FAIL);
        assertThat(answer.drain()).contains(FAIL);
    }

    @Test
    void eachMonitoredMasterHasItsOwnGroups() {
        // db-2 is now the master "cart", which only its own Sentinel monitors.
        replies.change("db-2", "role:slave", "role:master")
                .change("db-2", "master_replid:", "master_replid:f")
                .change("db-2:26379", "S shop", "S cart")
                .change(
                        "db-2:26379",
                        "\"name\",\"shop\",\"ip\",\"127.0.0.10\",(.*?)\"runid\",\"",
                        "\"name\",\"cart\",\"ip\",\"127.0.0.12\",$1\"runid\",\"f");
        Asked asked = ask();

        assertThat(asked.member("db-2").group()).contains("cart");
        assertThat(asked.member("db-2").leader()).contains(true);
        assertThat(asked.member("db-1").group()).contains("shop");
        assertThat(asked.member("db-1").current()).isTrue();
        assertThat(asked.without("c").writes()).isEqualTo(FAIL);
        assertThat(asked.without("b").writes()).isEqualTo(HOLD);
    }

    @Test
    void aMasterThatNoSentinelKnowsGetsNoWrites() {
        replies.change("db-2", "role:slave", "role:master")
                .change("db-2", "master_replid:", "master_replid:f")
                .change("db-2", "run_id:", "run_id:f")
                .change(SENTINELS, "127.0.0.12", "127.0.0.99");

        assertThat(ask().member("db-2").leader()).isEmpty();
        assertThat(ask().member("db-2").because())
                .contains("is a master that no Sentinel monitors");
    }

    @Test
    void withoutAnAnswerOfASentinelNobodyTakesOver() {
        replies.silent(SENTINELS);

        assertThat(ask().member("db-1").because()).contains("has no Sentinel to promote it");
        assertThat(ask().without("a").reads()).isEqualTo(FAIL);
    }

    @Test
    void whereThereIsNoSentinelTheMasterIsAGroupOfItsOwn() {
        replies.option("sentinels", "none");

        assertThat(ask().report().groups().getLast().members()).containsExactly("db-0");
        assertThat(ask().without("a").reads()).isEqualTo(FAIL);
        assertThat(ask().without("b").writes()).isEqualTo(HOLD);
    }

    @ParameterizedTest
    @CsvSource({"db-0.*", "db-0|.*:26379"})
    void replicasThatLostTheirMasterGiveNoYes(String silent) {
        replies.silent(silent).change("db-[12]", "link_status:up", "link_status:down");

        assertThat(ask().without("c").reads()).isEqualTo(FAIL);
    }

    @Test
    void aSentinelThatRefusesTheLoginIsAFailure() {
        replies.change("db-1:26379", "\"INFO\":\"[^\"]*", "\"INFO\":\"-NOAUTH");

        assertThat(ask().report().failure()).contains("Sentinel: the password is missing or wrong");
    }

    @ParameterizedTest
    @CsvSource({
        "sentinels, no",
        "sentinelPort, 0",
        "sentinelPort, 70000",
        "sentinelPort, sentinel"
    })
    void aWrongOptionIsAFailure(String name, String value) {
        replies.option(name, value);

        assertThat(ask().report().failure().orElseThrow()).startsWith("the option " + name);
    }
}
