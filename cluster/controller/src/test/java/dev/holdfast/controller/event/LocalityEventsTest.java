package dev.holdfast.controller.event;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.controller.LeaderTask;
import dev.holdfast.policy.Amount;
import dev.holdfast.policy.DataLocality;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.testkit.Answers;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Copy;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.Schedulers;
import dev.holdfast.view.pod.PodTrait;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The events of a pod whose only copy is on a1. */
final class LocalityEventsTest {
    private final SmallCluster cluster =
            new SmallCluster()
                    .nodes("a1", "b1")
                    .db("db-0")
                    .change("db-0", pod -> pod.scheduler = WellKnown.SCHEDULER)
                    .replicated("db-0", Amount.Word.One, "a1")
                    .put(new Change.LocalityPut("ns", Optional.of(DataLocality.Mode.Preferred)));
    private final List<String> notes = new ArrayList<>();
    private Instant now = Answers.NOW;
    private ClusterView before = ClusterView.EMPTY;
    private Schedulers schedulers = Schedulers.of(WellKnown.SCHEDULER);
    private Optional<Schedulers.State> probed = Optional.of(Schedulers.State.UNWATCHED);
    private final LocalityEvents events =
            new LocalityEvents(
                    (_, warning) -> notes.add(warning.note()),
                    () -> schedulers,
                    _ -> probed,
                    () -> now);

    private void pass() {
        events.changed(
                new LeaderTask.Changed(before, cluster.view(), Set.of(), Set.of("ns"), Set.of()));
        before = cluster.view();
        now = now.plusSeconds(3);
        events.lead(before);
    }

    private void start(String node) {
        pass();
        cluster.change("db-0", pod -> pod.node = Optional.of(node));
        pass();
        cluster.change("db-0", pod -> pod.ready = true);
        pass();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "missed Holdfast's webhook",
                "scheduler volcano does not ask",
                "on a1, the node is cordoned",
                "another pod of its workload",
                "no node was known",
                "kube-scheduler found no free capacity"
            })
    void aRemotePodGetsOneEventWithItsCause(String cause) {
        switch (cause.split(" ", -1)[0]) {
            case "missed" -> cluster.change("db-0", pod -> pod.scheduler = Schedulers.DEFAULT);
            case "scheduler" -> cluster.change("db-0", pod -> pod.scheduler = "volcano");
            case "on" -> cluster.change(NodeState::cordoned, "a1");
            case "another" -> cluster.db("db-1@a1");
            case "no" -> cluster.copy("db-0", "a1", Copy.State.Unknown);
            default -> {}
        }
        start("b1");

        assertThat(notes).singleElement().asString().contains(cause, "holdfast locality -n ns");
    }

    @Test
    void aVolumeThatIsPlacedAfterItsPodIsNamedOnceItHasCopies() {
        cluster.change("db-0", pod -> pod.claims = List.of())
                .storageClass("late", false)
                .unbound("db-0", "late");
        start("b1");
        assertThat(notes).isEmpty();

        cluster.change("db-0", pod -> pod.claims = List.of())
                .replicated("db-0", Amount.Word.One, "a1");
        pass();

        assertThat(notes).singleElement().asString().contains("WaitForFirstConsumer", "Immediate");
    }

    @Test
    void aPodBesideItsCopyAndOneThatRanBeforeGetNone() {
        cluster.db("old@b1").replicated("old", Amount.Word.One, "a1");
        start("a1");

        assertThat(notes).isEmpty();
    }

    @Test
    void theCauseWaitsForAProbeAndIsNoLackOfRoomIfNobodyHasAsked() {
        schedulers = Schedulers.of("").in(Schedulers.State.ASKING);
        probed = Optional.empty();
        cluster.change(
                "db-0",
                pod -> {
                    pod.scheduler = Schedulers.DEFAULT;
                    pod.set(PodTrait.MEMBER_RESOURCE, true);
                });
        start("b1");
        assertThat(notes).isEmpty();

        probed = Optional.of(Schedulers.State.NOT_ASKING);
        pass();

        assertThat(notes)
                .singleElement()
                .asString()
                .contains("did not ask Holdfast")
                .doesNotContain("room");
    }

    @Test
    void aPodThatWasLeftUnmarkedIsNotSaidToHaveMissedTheWebhook() {
        schedulers = Schedulers.of("").in(Schedulers.State.MISSING);
        cluster.change("db-0", pod -> pod.scheduler = Schedulers.DEFAULT);
        start("b1");

        assertThat(notes)
                .singleElement()
                .asString()
                .contains("its calls fail")
                .doesNotContain("webhook");
    }
}
