package dev.holdfast.controller.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.controller.Scene;
import dev.holdfast.policy.PolicyStatus;
import dev.holdfast.policy.PolicyStatus.NewMember;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Which members the leader lists as new. */
final class ScaleUpsTest extends StatusScene {
    private static final ClusterView THREE = scaled(withMembers("n-a", "n-b", "n-c"), 3);
    private static final ClusterView WAITING = put(scaled(THREE, 5), "db-3", Optional.empty());

    private static ClusterView scaled(ClusterView view, int replicas) {
        return view.apply(
                new Change.StatefulSetPut(
                        SmallCluster.statefulSet("db", "db", replicas, 0, SmallCluster.DB)));
    }

    private static ClusterView put(ClusterView view, String name, Optional<String> node) {
        return view.apply(
                new Change.PodPut(Scene.member(name, node).with(pod -> pod.claims = List.of())));
    }

    private PolicyStatus after(ClusterView view) {
        seconds.addAndGet(PolicyStatuses.GAP.toSeconds());
        lead(view);
        return store.written.getLast();
    }

    @Test
    void aScaleUpKeepsTheDataSafeUntilAMemberWasReady() {
        after(THREE);

        assertThat(after(WAITING).newMembers())
                .containsExactly(
                        new NewMember("db-3", Optional.of("uid-db-3")),
                        new NewMember("db-4", Optional.empty()));
        assertThat(store.written)
                .allMatch(status -> status.state().equals(Optional.of(Result.HOLD)));

        PolicyStatus later = after(withUnready(put(WAITING, "db-3", Optional.of("n-a")), "db-3"));

        assertThat(later.newMembers()).extracting(NewMember::name).containsExactly("db-4");
        assertThat(later.state()).contains(Result.FAIL);
    }

    @Test
    void aScaleUpThatIsTakenBackLeavesNobodyListed() {
        after(THREE);
        after(WAITING);

        assertThat(after(scaled(WAITING, 3)).state()).contains(Result.HOLD);
        assertThat(after(THREE).newMembers()).isEmpty();
    }

    @Test
    void aScaleUpThatNobodySawIsUnknown() {
        PolicyStatus status = after(WAITING);

        assertThat(status.newMembers()).isEmpty();
        assertThat(status.state()).contains(Result.UNKNOWN);
    }

    @Test
    void aMemberThatComesBackToItsVolumeIsNotNew() {
        ClusterView left =
                Scene.withMember(THREE, "db-3", Optional.empty())
                        .apply(new Change.PodGone("db", "db-3"));
        after(left);

        assertThat(after(scaled(left, 4)).newMembers()).isEmpty();
    }

    @Test
    void theNextLeaderKeepsThoseWhosePodIsNamed() {
        NewMember named = new NewMember("db-3", Optional.of("uid-db-3"));
        List<NewMember> listed = List.of(named, new NewMember("db-4", Optional.empty()));

        assertThat(new ScaleUps().of(WAITING, WAITING.policies("db").getFirst(), listed))
                .containsExactly(named);
    }
}
