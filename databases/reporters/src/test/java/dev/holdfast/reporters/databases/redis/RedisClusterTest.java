package dev.holdfast.reporters.databases.redis;

import static dev.holdfast.policy.PolicyStatus.Result.FAIL;
import static dev.holdfast.policy.PolicyStatus.Result.HOLD;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.report.Group;
import dev.holdfast.reporters.Recorded;
import dev.holdfast.reporters.real.Asked;
import dev.holdfast.reporters.real.Layout;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** db-0 to db-2 are the masters, and db-3 to db-5 their replicas. */
final class RedisClusterTest {
    private static final Layout LAYOUT =
            Layout.of("127.0.0", "db-0@a1", "db-1@b1", "db-2@c1", "db-3@b2", "db-4@c2", "db-5@a2");

    private final Replies replies = new Replies("cluster.json");

    private Asked ask() {
        return replies.ask(new RedisCluster(), LAYOUT);
    }

    @Test
    void eachShardIsAGroupAndSoAreTheMasters() {
        Asked asked = ask();

        assertThat(asked.report().groups())
                .extracting(Group::name)
                .containsExactly(
                        "the shard of slots 0-5460",
                        "the shard of slots 10923-16383",
                        "the shard of slots 5461-10922",
                        "the vote of the masters");
        assertThat(asked.member("db-1").leader()).contains(true);
        assertThat(asked.member("db-4").leader()).isEmpty();
        assertThat(asked.member("db-4").group())
                .contains("slot-5461")
                .isEqualTo(asked.member("db-1").group());
        assertThat(asked.report().unseen()).singleElement().asString().contains("asynchronous");
        assertThat(asked.without("a").writes()).isEqualTo(HOLD);
        assertThat(asked.placed("db-1@a3").without("a").reads()).isEqualTo(FAIL);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "db-3; sync_in_progress:0; sync_in_progress:1; is in a full sync",
                "db-3; loading:0; loading:1; is in a full sync",
                "db-3; link_status:up; link_status:down; has lost the link to its master",
                "db-3; master_replid:; master_replid:f; replicates another master",
                "db-0; master_repl_offset:\\d+; master_repl_offset:53000000; is 53 MB behind",
                "db-3; myself,slave; myself,slave,nofailover; has cluster-replica-no-failover",
                "db-3; io_seconds_ago:\\d+; io_seconds_ago:161; has not heard of its master within the validity factor",
                "db-3; cluster_state:ok; cluster_state:fail; says that the cluster is down",
                "db-1; (13:6379@16379 slave); $1,fail; is not reached or not known by all masters",
                "db-1; (13:6379@16379 slave) \\w+; $1 -; is not reached or not known by all masters",
                "db-3; myself,; ; does not answer"
            })
    void aReplicaInThisStateIsNoStandIn(String pod, String from, String to, String because) {
        replies.change(pod, from, to == null ? "" : to);
        Asked asked = ask();

        assertThat(asked.member("db-3").because()).contains(because);
        assertThat(asked.without("a").reads()).isEqualTo(FAIL);
        assertThat(asked.without("c").writes()).isEqualTo(HOLD);
    }

    @Test
    void anOptionSetsHowFarAReplicaMayLag() {
        replies.change("db-0", "master_repl_offset:\\d+", "master_repl_offset:53000000");

        replies.option("maxLagBytes", "60000000");
        assertThat(ask().member("db-3").because()).contains("has stalled: it applies no writes");
        replies.advancing("db-3");
        assertThat(ask().member("db-3").current()).isTrue();
        replies.option("maxLagBytes", "60MB");
        assertThat(ask().report().failure())
                .contains("the option maxLagBytes must be a whole number");
    }

    @Test
    void aMasterWithoutAPodCountsAndIsDown() {
        Asked asked = replies.ask(new RedisCluster(), LAYOUT.without("db-0"));

        assertThat(asked.report().groups().getLast().withoutPod()).hasSize(1);
        assertThat(asked.without("c").reads()).isEqualTo(FAIL);
    }

    @Test
    void slotsWithoutAMasterFail() {
        replies.change(".*", " 0-5460", " 0-99 200-5460");

        assertThat(ask().toString()).contains("no master serves slots 100-199");
        assertThat(ask().without("a").reads()).isEqualTo(FAIL);
    }

    @Test
    void aMasterThatClaimsTheSlotsOfALaterOneDoesNotLead() {
        replies.change(
                        "db-3",
                        "myself,slave \\w+ 0 0 1 connected",
                        "myself,master - 0 0 7 connected 0-5460")
                .change("db-3", "role:slave", "role:master");

        assertThat(ask().member("db-0").leader()).isEmpty();
        assertThat(ask().member("db-0").because()).contains("has slots that another master owns");
    }

    @Test
    void aMasterThatImportsItsFirstSlotHasDataAndNoVote() {
        replies.change(
                        "db-3",
                        "myself,slave \\w+ 0 0 1 connected",
                        "myself,master - 0 0 7 connected [5-<-abc]")
                .change("db-3", "role:slave", "role:master");

        assertThat(ask().report().groups())
                .filteredOn(group -> group.members().contains("db-3"))
                .extracting(Group::name)
                .containsExactly("the shard of slots that move");
    }

    @Test
    void withoutConfigTheReplicasThatWritesNeedAreUnknownOnlyIfTheyAreSet() {
        replies.change(
                ".*",
                "\"CONFIG GET min.*?(\"CLUSTER INFO\")",
                "\"CONFIG\": \"-ERR unknown command\", $1");
        assertThat(ask().without("a").writes()).isEqualTo(HOLD);

        replies.change("db-0", "connected_slaves", "min_slaves_good_slaves");
        assertThat(ask().report().failure().orElseThrow()).contains("min-replicas-to-write is set");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "0-5460; 0-99999; the reply is not one of Redis or Valkey",
                "0-5460; 5460-0; the reply is not one of Redis or Valkey",
                "master_link_status; other; the reply is not one of Redis or Valkey",
                "role:; other:; the reply is not one of Redis or Valkey",
                "\"cluster_state[^\"]*; \"-NOPERM secret; the user may not run CLUSTER INFO",
                "\"cluster_state[^\"]*; \"-MOVED 1 127.0.0.10:1; the server refuses CLUSTER INFO",
                "\"cluster_state[^\"]*; \"-ERR This instance has cluster support disabled; the server is no part of a Redis Cluster"
            })
    void anOddReplyIsAFailureThatDoesNotQuoteIt(String from, String to, String failure) {
        replies.change(".*", from, to);

        assertThat(ask().report().failure().orElseThrow()).startsWith(failure);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "$2000000000|; 1; more than 1 MiB",
                "*2000000000|; 1; more than 1 MiB",
                "*1|; 100000; 512 lists",
                "$-7|; 1; not one of Redis",
                "%1|; 1; not one of Redis",
                "HTTP/1.1 400 Bad Request|; 1; not one of Redis",
                ":1|; 1; not one of Redis",
                "$100|role:master; 1; closes the connection",
                "-NOAUTH Authentication required.|; 1; the password is missing or wrong"
            })
    void aStreamThatIsNoReplyIsAFailure(String part, int times, String failure) {
        byte[] stream = part.replace("|", "\r\n").repeat(times).getBytes(UTF_8);

        Optional<String> said =
                Recorded.of("db", 1).stream(Recorded.ALL, stream)
                        .report(new RedisCluster())
                        .failure();

        assertThat(said.orElseThrow()).contains(failure);
    }
}
