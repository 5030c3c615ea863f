package dev.holdfast.extender;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.extender.Fixture.Decision;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.ViewState;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

final class PreemptTest {
    private static final ClusterView VIEW = Fixture.view("n0", "n1", "n2");

    @Test
    void keepsAllCandidatesThatNoPolicyRefuses() {
        byte[] body = Fixture.golden("preempt-request.json");
        ExtenderAnswer answer =
                Fixture.extender(VIEW, new Decision(), FailurePolicy.Fail).preempt(body);

        assertThat(victims(answer))
                .isEqualTo(Fixture.MAPPER.readTree(body).get("NodeNameToMetaVictims"));
        assertThat(answer.pod()).isEqualTo("default/hi-all");
    }

    @Test
    void preemptsNoPodOnANodeThatFilterWouldRefuse() {
        Decision decision = new Decision().refuse(1, ReasonCode.VOLUME_ELSEWHERE);
        ExtenderAnswer answer =
                Fixture.extender(VIEW, decision, FailurePolicy.Fail)
                        .preempt(Fixture.golden("preempt-request.json"));

        assertThat(victims(answer).propertyNames()).containsExactly("n0", "n2");
        assertThat(answer.refused()).containsExactly(Map.entry("HF1003", 1));
    }

    @Test
    void warnDropsNoNodeForThePendingPod() {
        Decision decision = new Decision().refuse(1, ReasonCode.VOLUME_ELSEWHERE).warnOnly();
        ExtenderAnswer answer =
                Fixture.extender(VIEW, decision, FailurePolicy.Fail)
                        .preempt(Fixture.golden("preempt-request.json"));

        assertThat(victims(answer)).hasSize(3);
    }

    @Test
    void dropsAnUnknownNodeOnlyUnderFailurePolicyFail() {
        ClusterView view = Fixture.view("n0");
        byte[] body = Fixture.golden("preempt-request.json");

        ExtenderAnswer strict =
                Fixture.extender(view, new Decision(), FailurePolicy.Fail).preempt(body);
        ExtenderAnswer lenient =
                Fixture.extender(view, new Decision(), FailurePolicy.Ignore).preempt(body);

        assertThat(victims(strict).propertyNames()).containsExactly("n0");
        assertThat(victims(lenient)).hasSize(3);
    }

    @Test
    void wholePodsAreAnsweredAsMetaVictimsAndEmptyVictimListsAreKept() {
        String body =
                """
                {"Pod":{"metadata":{"name":"a","namespace":"b"}},
                 "NodeNameToVictims":{"n0":{"Pods":[{"metadata":{"uid":"u\\"1","name":"x"},
                  "spec":{"containers":[]}}],"NumPDBViolations":2},"n1":{"Pods":null}},
                 "NodeNameToMetaVictims":null}
                """;
        ExtenderAnswer answer =
                Fixture.extender(VIEW, new Decision(), FailurePolicy.Fail)
                        .preempt(Fixture.bytes(body));

        assertThat(Fixture.text(answer))
                .isEqualTo(
                        "{\"NodeNameToMetaVictims\":{\"n0\":{\"Pods\":[{\"UID\":\"u\\\"1\"}],"
                                + "\"NumPDBViolations\":2},\"n1\":{\"Pods\":[],\"NumPDBViolations\":0}}}");
    }

    @Test
    void allDroppedIsAnEmptyMap() {
        Decision decision =
                new Decision()
                        .refuse(0, ReasonCode.SPREAD)
                        .refuse(1, ReasonCode.SPREAD)
                        .refuse(2, ReasonCode.SPREAD);
        ExtenderAnswer answer =
                Fixture.extender(VIEW, decision, FailurePolicy.Fail)
                        .preempt(Fixture.golden("preempt-request.json"));

        assertThat(Fixture.text(answer)).isEqualTo("{\"NodeNameToMetaVictims\":{}}");
        assertThat(answer.outcome()).isEqualTo(ExtenderOutcome.REFUSED_ALL);
    }

    @Test
    void preemptsNoPodWhileTheViewIsIncomplete() {
        Extender extender =
                Fixture.extender(
                        () -> new ViewState.Stale("old", Optional.empty()),
                        Fixture.always(new Decision()),
                        (_, _) -> true,
                        FailurePolicy.Ignore);
        ExtenderAnswer answer = extender.preempt(Fixture.golden("preempt-request.json"));

        assertThat(answer.status()).isEqualTo(503);
        assertThat(Fixture.text(answer)).contains("HF2002");
    }

    @Test
    void oneCallAsksAboutAThousandNodesWithMembersAndNoMore() {
        ClusterView view =
                VIEW.apply(PendingPolicyTest.pending(Optional.of(PendingPolicyTest.policy("Warn"))))
                        .apply(
                                new Change.PodPut(
                                        PodState.pending("db", "u").with(pod -> pod.uid = "u")));
        AtomicInteger asked = new AtomicInteger();
        Extender extender =
                Fixture.extender(
                        () -> new ViewState.Ready(view),
                        Fixture.always(new Decision().noPolicy()),
                        (_, _) -> asked.incrementAndGet() > 0,
                        FailurePolicy.Fail);
        String nodes =
                IntStream.range(0, 1500)
                        .mapToObj("\"n%d\":{\"Pods\":[{\"UID\":\"u\"}]}"::formatted)
                        .collect(Collectors.joining(","));
        ExtenderAnswer answer =
                extender.preempt(
                        Fixture.bytes(
                                "{\"Pod\":{\"metadata\":{\"name\":\"a\",\"namespace\":\"b\"}},\"NodeNameToMetaVictims\":{"
                                        + nodes
                                        + "}}"));

        assertThat(asked).hasValue(1000);
        assertThat(answer.refused()).containsExactly(Map.entry("HF1020", 500));
    }

    private static JsonNode victims(ExtenderAnswer answer) {
        return Fixture.tree(answer).get("NodeNameToMetaVictims");
    }
}
