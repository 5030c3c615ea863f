package dev.holdfast.reporters.databases.nats;

import static dev.holdfast.policy.PolicyStatus.Result.FAIL;
import static dev.holdfast.policy.PolicyStatus.Result.HOLD;
import static dev.holdfast.reporters.Recorded.ALL;
import static dev.holdfast.reporters.databases.nats.NatsServersIT.NEW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.report.Group;
import dev.holdfast.report.Member;
import dev.holdfast.reporters.Tape;
import dev.holdfast.reporters.real.Asked;
import dev.holdfast.reporters.real.Layout;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Replays what NATS 2.15 and 2.9 said, and changes of it. */
final class NatsTest {
    private static Tape spread() throws IOException {
        return Tape.of("nats", "nats spread", NEW);
    }

    private static List<String> groups(Tape tape) {
        return tape.ask().report().groups().stream().map(Group::name).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"nats", "nats-old"})
    void streamsOfThreeSurviveAZone(String version) throws IOException {
        Asked asked = Tape.of("nats", version + " spread", NEW).ask();

        assertThat(asked.without("a").writes()).isEqualTo(HOLD);
        assertThat(asked.placed("nats-1@a2").without("a").writes()).isEqualTo(FAIL);
        assertThat(asked.report().members()).filteredOn(it -> it.leader().orElse(false)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"nats", "nats-old"})
    void aDurableConsumerOfOneGoesWithItsServer(String version) throws IOException {
        Asked asked = Tape.of("nats", version + " consumer", NEW).ask();

        assertThat(asked.without("c").reads()).isEqualTo(FAIL);
        assertThat(asked.without("a").reads()).isEqualTo(HOLD);
    }

    @Test
    void anEphemeralConsumerDoesNotCount() throws IOException {
        Tape tape =
                Tape.of("nats", "nats consumer", NEW)
                        .edit(
                                ALL,
                                "/jsz",
                                it ->
                                        it.replace(
                                                "\"durable_name\":\"reader\"",
                                                "\"inactive_threshold\":5"));

        assertThat(tape.ask().without("c").reads()).isEqualTo(HOLD);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'current':false,'active':900,'lag':40 | HOLD",
                "'current':false,'active':900,'lag':4000 | FAIL",
                "'current':false,'active':0,'lag':40 | FAIL",
                "'current':true,'active':6000000000 | FAIL",
                "'current':true,'active':900,'offline':true | FAIL",
                "'current':true,'active':900,'pending':true | FAIL"
            },
            quoteCharacter = '`')
    void aReplicaIsBehindBeyondAThreshold(String facts, Result expected) throws IOException {
        String fields = facts.replace('\'', '"');
        Tape tape =
                spread().edit(
                                ALL,
                                "/jsz",
                                it -> it.replaceAll("\"current\":\\w+,\"active\":\\d+", fields));

        assertThat(tape.ask().without("b").writes()).isEqualTo(expected);
    }

    @Test
    void aGroupWithoutALeaderHasNoSafeCopy() throws IOException {
        Asked asked =
                spread().edit(ALL, "/jsz", it -> it.replaceAll("\"leader\":\"[^\"]+\",", "")).ask();

        assertThat(asked.without("a").writes()).isEqualTo(FAIL);
        assertThat(asked.toString()).contains("it has no leader");
    }

    @Test
    void aStreamInMemoryIsAGroupOfItsOwn() throws IOException {
        Tape tape =
                spread().edit(
                                ALL,
                                "/jsz",
                                it -> it.replace("\"storage\":\"file\"", "\"storage\":\"memory\""));

        assertThat(tape.ask().report().groups())
                .filteredOn(group -> group.inMemory().orElse(false))
                .extracting(Group::name)
                .containsExactly("stream orders");
    }

    @Test
    void aServerThatMayHideStreamsMustBeBackBeforeAnotherGoes() throws IOException {
        String off = "{\"server_id\":\"N\",\"disabled\":true}";

        for (Tape tape :
                List.of(
                        spread().silent("nats-2"),
                        spread().status("nats-2", "/healthz", 503),
                        spread().edit("nats-2", "/jsz", _ -> off))) {
            assertThat(groups(tape)).contains("the streams that only nats-2 may have");
            assertThat(tape.ask().without("a1").drain()).contains(FAIL);
        }
    }

    @Test
    void serversThatLackARouteToEachOtherDoNotSpareTheThird() throws IOException {
        Asked asked =
                spread().edit("nats-1", "/varz", it -> it.replace("\"remotes\":2", "\"remotes\":1"))
                        .edit("nats-2", "/varz", it -> it.replace("\"remotes\":2", "\"remotes\":1"))
                        .ask();

        assertThat(asked.without("a1").drain()).contains(FAIL);
        assertThat(asked.toString()).contains("has no route to some servers");
    }

    @Test
    void aNewPodThatIsInNoGroupMayBeSilent() throws IOException {
        Asked asked = Tape.of("nats", "nats spread", NEW.with("nats-3@a2").down("nats-3")).ask();

        assertThat(asked.without("a").writes()).isEqualTo(HOLD);
    }

    @Test
    void aServerWithoutAPodStillCounts() throws IOException {
        Asked asked =
                Tape.of("nats", "nats spread", Layout.of("127.43.0", "nats-0@a1", "nats-1@b1"))
                        .ask();

        assertThat(asked.without("a").writes()).isEqualTo(FAIL);
        assertThat(asked.report().unseen()).singleElement().asString().contains("have no pod");
    }

    @Test
    void serversWithoutJetStreamHoldNoData() throws IOException {
        Asked asked =
                spread().edit(ALL, "/jsz", _ -> "{\"server_id\":\"N\",\"disabled\":true}").ask();

        assertThat(asked.report().members()).allMatch(Member::current);
        assertThat(asked.report().groups().getFirst().data()).contains(0);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "stream_detail | other",
                "num_replicas | other",
                "\"total\":\\d+ | \"total\":9",
                "^.*$ | {}",
                ".$ | ''"
            })
    void aReplyWithAGapGivesNoYes(String find, String put) throws IOException {
        Tape tape = spread().edit("nats-1", "/jsz", it -> it.replaceAll(find, put));

        assertThat(tape.ask().without("a1").drain().orElseThrow()).isNotEqualTo(HOLD);
    }
}
