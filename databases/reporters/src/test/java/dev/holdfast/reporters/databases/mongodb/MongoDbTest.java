package dev.holdfast.reporters.databases.mongodb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.report.Member;
import dev.holdfast.report.ReportSpec;
import dev.holdfast.reporters.Recorded;
import dev.holdfast.reporters.databases.lag.Replies;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Replays a healthy replica set of MongoDB 8.3.7, with changes. */
final class MongoDbTest {
    private static final String LAST = "/replSetGetConfig/config/members/2";

    private final Replies replies = new Replies(getClass(), "replica-set.json");

    private ReportSpec report(int pods) {
        MongoCommands commands =
                (_, pod, _, names) ->
                        names.stream()
                                .<JsonNode>map(it ->
                                        replies.at("/" + (it.equals("isMaster") ? pod.name() : it)))
                                .toList();
        return Recorded.of("rs", pods).report(new MongoDb(commands, Replies.AT_ONCE));
    }

    @Test
    void aStalledSecondaryIsBehind() {
        replies.set("/rs-0/lastWrite/opTime/ts/$timestamp", "'t': 6")
                .set("/rs-2/lastWrite/opTime/ts/$timestamp", "'t': 5");

        assertThat(report(3).members())
                .extracting(Member::current)
                .containsExactly(true, true, false);
    }

    @Test
    void votesAndDelaysComeFromTheConfiguration() {
        replies.set(LAST, "'votes': 0, 'priority': 0, 'secondaryDelaySecs': 3600");

        assertThat(report(3).members().getLast())
                .extracting(Member::voteCount, Member::mayLead, Member::current)
                .containsExactly(0, false, false);
    }

    @Test
    void noSecondaryIsCurrentWithoutAPrimaryToCompareItWith() {
        replies.set("/rs-0", "'ismaster': false, 'isWritablePrimary': false, 'secondary': true");

        assertThat(report(3).members()).hasSize(3).noneMatch(Member::current);
    }

    @Test
    void aVoterWithoutAPodIsNamed() {
        assertThat(report(2).groups().getFirst().withoutPod()).containsExactly("127.0.0.12:27017");
    }

    @Test
    void theWriteConcernIsANumberAMajorityOrAFailure() {
        assertThat(report(3).groups().getFirst().write()).contains(2);
        replies.set("/getDefaultRWConcern", "'defaultWriteConcern': {'w': 3}");
        assertThat(report(3).groups().getFirst().write()).contains(3);
        replies.set("/getDefaultRWConcern", "'defaultWriteConcern': {'w': 'twoSites'}");
        assertThat(report(3).failure().orElseThrow()).contains("writeConcern");
    }

    @Test
    void withoutALoginNoVoteOfAPassiveMemberIsClaimed() {
        replies.set("/replSetGetConfig", "'ok': 0, 'code': 13");
        assertThat(report(3).unseen()).anyMatch(it -> it.contains("hidden"));
        replies.set("/rs-0", "'passives': ['127.0.0.13:27017']");
        assertThat(report(3).failure().orElseThrow()).contains("clusterMonitor");
    }

    @Test
    void theDriverRefusesAHugeReplyBeforeItArrives() {
        byte[] header = Arrays.copyOf(new byte[] {0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, 0, 1}, 16);

        assertThat(
                        Recorded.of("rs", 1).stream("rs-0", header)
                                .report(new MongoDb())
                                .failure()
                                .orElseThrow())
                .contains("more than 1 MiB");
    }
}
