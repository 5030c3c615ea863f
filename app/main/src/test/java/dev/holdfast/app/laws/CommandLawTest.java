package dev.holdfast.app.laws;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.dryrun.PodName;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.dryrun.drain.DrainCheck;
import dev.holdfast.eviction.volume.CopyMoves;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.Remedy;
import dev.holdfast.reason.RiskRemedy;
import dev.holdfast.reason.StorageRemedy;
import dev.holdfast.testkit.Effort;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each refusal names what ends it, and a printed command does what it says. */
final class CommandLawTest {
    private static final Set<Class<?>> TYPED = new HashSet<>();

    private interface Question {
        DrainCheck ask(Questions cluster) throws Unanswerable;
    }

    @AfterAll
    static void theUsualCommandsWereTyped() {
        assertThat(TYPED).isNotEmpty();
        if (Effort.IS_WHOLE) {
            assertThat(TYPED)
                    .contains(
                            Remedy.Exempt.class,
                            RiskRemedy.AcceptPause.class,
                            StorageRemedy.CordonToMove.class,
                            RiskRemedy.AcceptLossWithPod.class);
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("dev.holdfast.app.laws.Recorded#some")
    void theReasonIsGoneAfterItsCommand(Recorded cluster) throws Unanswerable {
        Questions before = cluster.questions();
        List<Question> questions = new ArrayList<>();
        before.situation()
                .view()
                .nodes()
                .forEach(node -> questions.add(state -> state.drain(node.name())));
        before.situation()
                .view()
                .forEachPod(pod -> {
                    if (!pod.claims().isEmpty()) {
                        questions.add(
                                state -> state.evict(new PodName(pod.namespace(), pod.name())));
                    }
                });
        Collections.shuffle(questions, cluster.random());
        Set<Object> tried = new HashSet<>();
        for (Question question : questions.stream().limit(12).toList()) {
            DrainCheck answer = question.ask(before);
            for (Reason reason : answer.answer().reasons()) {
                assertThat(reason.remedies()).as("what ends %s", reason).isNotEmpty();
                for (Remedy remedy : reason.remedies()) {
                    if (remedy.command().isPresent()
                            && !alsoWaits(remedy)
                            && tried.add(List.of(answer.subject().kind(), remedy.getClass()))) {
                        Optional<Recorded> after =
                                new Typist(cluster, before.situation().now())
                                        .type(remedy.command().get());
                        if (after.isPresent()) {
                            TYPED.add(remedy.getClass());
                            assertThat(
                                            question.ask(withMovedCopies(after.get().questions()))
                                                    .answer()
                                                    .reasons())
                                    .as("%s after %s", answer.subject().name(), remedy.text())
                                    .matches(
                                            left ->
                                                    Refusals.hasEnded(
                                                            reason,
                                                            answer.answer().reasons(),
                                                            List.copyOf(left)),
                                            "is without " + reason);
                        }
                    }
                }
            }
        }
    }

    /**
     * These say that a pod must start, or a reporter must act, after the command. The stories let
     * pods start.
     */
    private static boolean alsoWaits(Remedy remedy) {
        return remedy instanceof Remedy.UncordonFor || remedy instanceof Remedy.StopReport;
    }

    /** What a storage system does after a cordon. */
    private static Questions withMovedCopies(Questions cluster) {
        ClusterView view = cluster.situation().view();
        return cluster.supposing(
                CopyMoves.afterCordon(
                        view,
                        view.nodes().stream()
                                .filter(node -> !node.schedulable())
                                .map(NodeState::name)
                                .collect(Collectors.toSet())));
    }
}
