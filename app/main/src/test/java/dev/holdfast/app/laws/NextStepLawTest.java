package dev.holdfast.app.laws;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.FieldCase;
import dev.holdfast.app.Run;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.plan.Manifests;
import dev.holdfast.dryrun.plan.PlacementReview.Conclusion;
import dev.holdfast.dryrun.plan.PlacementReview.Spec;
import dev.holdfast.dryrun.plan.PlacementReview.Verdict;
import dev.holdfast.view.NodeState;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each no and each "probably" of a plan is followed at once by a step, or says that there is none.
 */
final class NextStepLawTest {
    static Stream<FieldCase> plans() throws IOException {
        return FieldCase.all()
                .filter(one ->
                        one.command().getFirst().equals("plan") && !one.command().contains("-o"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("plans")
    void aStepFollowsTheVerdict(FieldCase one) {
        String answer = Run.of(one.command().toArray(String[]::new)).out().replace("\n  ", " ");

        assertThat(answer).doesNotContainPattern("(?m)^(No|Probably): .*\\n(?!To do: )");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("dev.holdfast.app.laws.Recorded#some")
    void eachNoAboutARunningClusterHasAStep(Recorded cluster) {
        Questions questions = cluster.questions();
        List<NodeState> nodes = questions.situation().view().nodes();
        String node = nodes.get(cluster.random().nextInt(nodes.size())).name();
        for (Spec spec :
                List.of(
                        spec(List.of(), List.of()),
                        spec(List.of(node), List.of()),
                        spec(List.of(), List.of("node=" + node)))) {
            if (questions.plan(Manifests.of(List.of()), spec)
                            instanceof Conclusion.Answered answered
                    && answered.status().verdict() == Verdict.NO) {
                assertThat(answered.status().next())
                        .as("%s", answered.status().summary())
                        .isPresent();
            }
        }
    }

    private static Spec spec(List<String> drain, List<String> lose) {
        return new Spec(
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                drain,
                lose);
    }
}
