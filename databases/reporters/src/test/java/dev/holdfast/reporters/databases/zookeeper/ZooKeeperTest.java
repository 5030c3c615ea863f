package dev.holdfast.reporters.databases.zookeeper;

import static dev.holdfast.policy.PolicyStatus.Result.FAIL;
import static dev.holdfast.policy.PolicyStatus.Result.HOLD;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.reporters.Recorded;
import dev.holdfast.reporters.databases.lag.Replies;
import dev.holdfast.reporters.real.Asked;
import dev.holdfast.reporters.real.Layout;
import dev.holdfast.reporters.targets.DatabaseAccess;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The replies have the form of those of ZooKeeper 3.9. zk-0 leads. */
final class ZooKeeperTest {
    private Layout layout = Layout.of("127.0.0", "zk-0@a1", "zk-1@b1", "zk-2@c1");

    private final Map<String, String> modes =
            new HashMap<>(Map.of("zk-0", "leader", "zk-1", "follower", "zk-2", "follower"));
    private final Map<String, String> zxids = new HashMap<>();
    private Optional<String> voters =
            Optional.of(
                    "server.0=zk-0:2888:3888:participant\nserver.1=zk-1:2888:3888:participant\nserver.2=0.0.0.0:2888:3888:participant\n");

    private String onlyOfFollowers = "";

    private Asked ask() {
        Recorded database =
                new Recorded(Layout.NAMESPACE, layout.target("", "", DatabaseAccess.PLAIN).pods());
        modes.keySet()
                .forEach(pod ->
                        database.server(
                                pod + ":2181",
                                request ->
                                        reply(pod, UTF_8.decode(request).toString())
                                                .getBytes(UTF_8)));
        return new Asked(layout, database.report(new ZooKeeper(Replies.AT_ONCE)));
    }

    private String reply(String pod, String word) {
        if (word.equals("srvr")) {
            return "Zookeeper version: 3.9.6\nZxid: 0x%s\nMode: %s\nNode count: 5\n"
                    .formatted(zxids.getOrDefault(pod, "200010000"), modes.get(pod));
        }
        return voters.filter(_ -> word.equals("conf"))
                .map(it ->
                        "serverId="
                                + pod.substring(3)
                                + "\nmembership: \n"
                                + it
                                + (pod.equals("zk-0") ? "" : onlyOfFollowers))
                .orElse(word + " is not executed because it is not in the whitelist.\n");
    }

    @Test
    void threeVotersSpareOne() {
        assertThat(ask().member("zk-0").leader()).contains(true);
        assertThat(ask().without("a1").drain()).contains(HOLD);
        assertThat(ask().placed("zk-1@a2").without("a").reads()).isEqualTo(FAIL);
    }

    @Test
    void aSilentServerGivesNoVote() {
        modes.remove("zk-2");

        assertThat(ask().member("zk-2").silent()).contains(true);
        assertThat(ask().without("b1").drain()).contains(FAIL);
    }

    @Test
    void anObserverGivesNoVoteWhetherOrNotConfIsAllowed() {
        modes.put("zk-2", "observer");
        voters =
                voters.map(it ->
                        it.replace("0.0.0.0:2888:3888:participant", "0.0.0.0:2888:3888:observer"));
        assertThat(ask().without("b").writes()).isEqualTo(FAIL);
        assertThat(ask().without("c").writes()).isEqualTo(HOLD);

        voters = Optional.empty();
        assertThat(ask().without("b").writes()).isEqualTo(FAIL);
        assertThat(ask().report().unseen()).anyMatch(it -> it.contains("Without the word conf"));
    }

    @Test
    void aVoterWithoutAPodCounts() {
        voters = voters.map(it -> it + "server.3=zk-3:2888:3888:participant\n");

        assertThat(ask().without("b1").drain()).contains(FAIL);
    }

    @Test
    void aFollowerThatAppliesNothingIsBehind() {
        zxids.put("zk-2", "200000010");

        assertThat(ask().member("zk-2").because()).contains("has not applied 65520 changes");
    }

    @Test
    void twoLeadersOrNoneThatAnswersAreAFailure() {
        modes.put("zk-1", "leader");
        assertThat(ask().report().failure().orElseThrow())
                .contains("both say that they are the leader");

        modes.remove("zk-0");
        modes.put("zk-1", "follower");
        assertThat(ask().report().failure().orElseThrow()).contains("the leader does not answer");
    }

    @Test
    void theLeaderStaysWhileItsFollowersCountMoreVoters() {
        onlyOfFollowers = "server.3=zk-3:2888:3888\nserver.4=zk-4:2888:3888\n";
        assertThat(ask().without("a1").drain()).contains(FAIL);
        assertThat(ask().without("b1").drain()).contains(HOLD);
    }

    @Test
    void theLeaderRestartsLastInAScaleUp() {
        layout = layout.with("zk-3@b1", "zk-4@c1");
        modes.putAll(Map.of("zk-3", "follower", "zk-4", "follower"));
        onlyOfFollowers = "server.3=zk-3:2888:3888\nserver.4=zk-4:2888:3888\n";
        assertThat(ask().without("a1").drain()).contains(HOLD);
    }

    @Test
    void observersOfAnEnsembleElsewhereAreAHealthyStandby() {
        modes.replaceAll((_, _) -> "observer");
        assertThat(ask().without("a1").drain()).contains(HOLD);
        assertThat(ask().toString()).contains("standby cluster");
    }
}
