package dev.holdfast.controller.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.controller.Scene;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.Change;
import dev.holdfast.view.PodState;
import dev.holdfast.view.Schedulers;
import dev.holdfast.view.StatefulSetState;
import dev.holdfast.view.pod.PodTrait;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Time is in seconds after the epoch. */
final class StrandedPodsTest {
    private static final StatefulSetState ORDERED =
            new StatefulSetState(
                    "db",
                    "db",
                    2,
                    0,
                    PodState.pending("db", StatefulSetState.POD),
                    List.of(),
                    Optional.empty(),
                    false,
                    Optional.empty(),
                    false,
                    0);

    private final List<String> deleted = new ArrayList<>();
    private long seconds = 1000;
    private Schedulers schedulers = Schedulers.of("");
    private final StrandedPods task =
            new StrandedPods(
                    pod -> deleted.add(pod.name()),
                    () -> schedulers,
                    () -> true,
                    () -> Instant.ofEpochSecond(seconds));

    StrandedPodsTest() {
        learnOfTheFailure();
    }

    private void learnOfTheFailure() {
        schedulers = schedulers.in(Schedulers.State.MISSING);
        lead("Warn", List.of(waiting("early", _ -> {})));
        assertThat(deleted)
                .as("while another instance may still mark pods")
                .doesNotContain("early");
        seconds += StrandedPods.SPREAD.toSeconds();
    }

    /** A marked pod of the ReplicaSet web, from before the calls failed. */
    private static PodState waiting(String name, Consumer<PodState.Fields> change) {
        return Scene.member(name, Optional.empty())
                .with(pod -> {
                    pod.uid = name;
                    pod.labels = Map.of(WellKnown.LOCALITY, "Preferred");
                    pod.owner = Optional.of(new PodState.Owner("ReplicaSet", "web"));
                    pod.set(PodTrait.MEMBER_RESOURCE, true);
                    pod.created = 900;
                    pod.scheduler = Schedulers.DEFAULT;
                    change.accept(pod);
                });
    }

    private void lead(String enforcement, List<PodState> pods) {
        seconds++;
        task.lead(
                Scene.empty(enforcement, "Preferred")
                        .apply(new Change.StatefulSetPut(ORDERED))
                        .applyAll(pods.stream().<Change>map(Change.PodPut::new).toList()));
    }

    private static PodState member(int ordinal) {
        return waiting(
                "db-" + ordinal,
                pod -> {
                    pod.labels = Map.of("app", "db");
                    pod.owner = Optional.of(new PodState.Owner("StatefulSet", "db"));
                });
    }

    @Test
    void allPodsOfAControllerThatWereMarkedBeforeAreRecreated() {
        lead("Warn", IntStream.range(0, 10).mapToObj(i -> waiting("web-" + i, _ -> {})).toList());

        assertThat(deleted).hasSize(10);
        assertThat(task.left()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"Warn,1", "Enforce,0"})
    void aMemberIsRecreatedUnlessItIsMeantToWait(String enforcement, int deletions) {
        lead(enforcement, List.of(member(0)));

        assertThat(deleted).hasSize(deletions);
        assertThat(task.left()).isEmpty();
    }

    @Test
    void requiredBoundAndUnmarkedPodsStay() {
        lead(
                "Warn",
                List.of(
                        waiting(
                                "required",
                                pod -> pod.labels = Map.of(WellKnown.LOCALITY, "Required")),
                        waiting("bound", pod -> pod.node = Optional.of("n-a")),
                        waiting("unmarked", pod -> pod.set(PodTrait.MEMBER_RESOURCE, false)),
                        waiting("foreign", pod -> pod.scheduler = "volcano")));

        assertThat(deleted).isEmpty();
        assertThat(task.left()).isEmpty();
    }

    @Test
    void podsThatWouldNotComeBackAreOnlyNamed() {
        lead(
                "Warn",
                List.of(
                        waiting("bare", pod -> pod.owner = Optional.empty()),
                        waiting(
                                "job",
                                pod -> pod.owner = Optional.of(new PodState.Owner("Job", "job"))),
                        waiting(
                                "restored",
                                pod -> pod.labels = Map.of(WellKnown.VELERO_RESTORE, "r")),
                        member(1)));

        assertThat(deleted).isEmpty();
        assertThat(task.left()).containsExactly("db/bare", "db/db-1", "db/job", "db/restored");
    }

    @Test
    void aControllerWhosePodsComeBackMarkedIsGivenUpUntilTheNextFailure() {
        for (int i = 0; i < 10; i++) {
            lead("Warn", List.of(waiting("web-" + i, pod -> pod.created = seconds + 1)));
        }
        assertThat(deleted).hasSize(DeletionLimit.MAX_PODS);
        assertThat(task.left()).containsExactly("db/web-9");

        schedulers = schedulers.in(Schedulers.State.ASKING);
        lead("Warn", List.of(waiting("web-9", _ -> {})));
        assertThat(deleted).hasSize(DeletionLimit.MAX_PODS);
        assertThat(task.left()).isEmpty();

        learnOfTheFailure();
        lead("Warn", List.of(waiting("web-10", pod -> pod.created = seconds + 1)));
        assertThat(deleted).last().isEqualTo("web-10");
    }
}
