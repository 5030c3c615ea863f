package dev.holdfast.reporters.databases.etcd;

import static dev.holdfast.policy.PolicyStatus.Result.FAIL;
import static dev.holdfast.policy.PolicyStatus.Result.HOLD;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.report.Member;
import dev.holdfast.reporters.Recorded;
import dev.holdfast.reporters.real.Asked;
import dev.holdfast.reporters.real.Layout;
import dev.holdfast.reporters.targets.DatabaseAccess;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Recorded replies of three members, of which db-0 leads, and changes of them. */
final class EtcdTest {
    private static final Layout LAYOUT = Layout.of("127.0.0", "db-0@a1", "db-1@b1", "db-2@c1");
    private static final String STATUS = "/v3/maintenance/status";
    private static final String LIST = "/v3/cluster/member/list";

    private final Recorded database =
            new Recorded(Layout.NAMESPACE, LAYOUT.target("", "", DatabaseAccess.PLAIN).pods());
    private ObjectNode replies = recorded("3.7");

    private static ObjectNode recorded(String version) {
        return (ObjectNode)
                new JsonMapper().readTree(EtcdTest.class.getResourceAsStream(version + ".json"));
    }

    private Asked ask() {
        replies.forEachEntry((pod, its) ->
                its.forEachEntry((path, reply) -> database.reply(pod, path, reply.toString())));
        return new Asked(LAYOUT, database.report(new Etcd()));
    }

    private ObjectNode status(String pod) {
        return (ObjectNode) replies.get(pod).get(STATUS);
    }

    private ObjectNode entry(String pod) {
        JsonNode members = replies.get("db-0").get(LIST).get("members");
        return (ObjectNode)
                members.valueStream()
                        .filter(it -> it.get("name").asString().equals(pod))
                        .findAny()
                        .orElseThrow();
    }

    private void assertIsBehind(String because) {
        Asked asked = ask();

        assertThat(asked.member("db-2").because().orElseThrow()).matches(because);
        assertThat(asked.without("a").reads()).isEqualTo(FAIL);
        assertThat(asked.without("c").reads()).isEqualTo(HOLD);
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.4", "3.7"})
    void threeMembersInSyncDoWithoutOne(String version) {
        replies = recorded(version);
        Asked asked = ask();

        assertThat(asked.report().members()).allMatch(Member::current);
        assertThat(asked.member("db-0").leader()).contains(true);
        assertThat(asked.member("db-1").leader()).isEmpty();
        assertThat(asked.without("a1").drain()).contains(HOLD);
        assertThat(database.requests()).hasSize(6);
    }

    @Test
    void aMemberIsBehindBeyondAThreshold() {
        status("db-0").put("raftAppliedIndex", "5000");
        status("db-1").put("raftAppliedIndex", "4000");
        status("db-2").put("raftAppliedIndex", "3999");
        assertIsBehind("is 1001 entries of the log behind");

        database.option("maxLag", "2000");
        assertThat(ask().member("db-2").current()).isTrue();
    }

    @Test
    void aMemberThatIsCutOffIsBehind() {
        status("db-2").put("raftTerm", "99").putArray("errors").add("etcdserver: no leader");
        status("db-2").remove("leader");

        assertIsBehind("does not follow the leader");
    }

    @Test
    void aLeaderOfAnEarlierTermDoesNotLead() {
        status("db-2").put("raftTerm", "1").set("leader", entry("db-2").get("ID"));

        assertIsBehind("does not follow the leader");
        assertThat(ask().member("db-2").leader()).isEmpty();
    }

    @Test
    void anUnknownErrorIsNotQuoted() {
        status("db-2").putArray("errors").add("the disk is on fire");

        assertIsBehind("reports an error in its status");
    }

    @Test
    void aPodWithANewIdIsNotTheMemberOfItsName() {
        status("db-2").withObject("header").put("member_id", "7");

        assertIsBehind("is not in the member list");
        assertThat(ask().report().groups().getFirst().withoutPod())
                .singleElement()
                .asString()
                .startsWith("member db-2");
    }

    @Test
    void aMemberThatNeverStartedIsFoundByItsAddress() {
        entry("db-2").remove("name");
        replies.remove("db-2");

        assertIsBehind("has never joined");
    }

    @Test
    void aLearnerWithoutAPodDoesNotCount() {
        replies.get("db-0")
                .get(LIST)
                .withArray("members")
                .addObject()
                .put("ID", "7")
                .put("isLearner", true);

        assertThat(ask().without("a").writes()).isEqualTo(HOLD);
    }

    @Test
    void withoutALeaderNothingWorksAndNoMemberIsCurrent() {
        replies.propertyNames().forEach(pod -> status(pod).remove("leader"));

        assertThat(ask().report().members()).noneMatch(Member::current).noneMatch(Member::mayLead);
        assertThat(ask().without("c").reads()).isEqualTo(FAIL);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "/v3/cluster/member/list; {}",
                "/v3/cluster/member/list; {\"members\": [{\"ID\": \"1\"}, {\"ID\": \"1\"}]}",
                "/v3/cluster/member/list; {\"members\": [{\"ID\": \"1\", \"isLearner\": \"no\"}]}",
                "/v3/cluster/member/list; {\"members\": [{\"name\": \"db-0\"}]}",
                "/v3/maintenance/status; {}",
                "/v3/maintenance/status; []",
                "/v3/maintenance/status; {\"header\": {\"cluster_id\": \"1\", \"member_id\": \"1\"}, \"raftTerm\": \"99999999999999999999\"}"
            })
    void aReplyThatLacksAFactIsAFailure(String path, String reply) {
        replies.forEach(its -> ((ObjectNode) its).set(path, new JsonMapper().readTree(reply)));

        assertThat(ask().report().failure()).contains("the reply is not one of etcd");
    }

    @Test
    void twoPodsWithOneIdAreAFailure() {
        replies.set("db-2", replies.get("db-1"));

        assertThat(ask().report().failure()).contains("two pods are the same member of etcd");
    }

    @ParameterizedTest
    @CsvSource({
        "404, not found, etcd has no gateway",
        "400, etcdserver: user name is empty, etcd asks for a user and a password",
        "400, CommonName of client sending a request, use one without"
    })
    void aRefusalSaysWhatToChange(int status, String body, String failure) {
        database.reply(Recorded.ALL, STATUS, status, Map.of(), body);

        assertThat(database.report(new Etcd()).failure().orElseThrow()).contains(failure);
    }
}
