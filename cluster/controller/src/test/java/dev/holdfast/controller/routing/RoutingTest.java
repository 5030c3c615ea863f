package dev.holdfast.controller.routing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.controller.LeaderTask.Changed;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Which labels the leader writes, and in which order. No write may leave a group two leaders. */
final class RoutingTest {
    private static final Instant START = Instant.parse("2026-01-02T03:04:05Z");
    private static final String LEADS = "current: true, leader: true";
    private static final String FOLLOWS = "current: true";

    private final SmallCluster cluster =
            new SmallCluster().nodes("a1").db("db-0@a1", "db-1@a1", "db-2@a1");
    private final Map<String, RoutingLabels> stored = new HashMap<>();
    private final List<String> writes = new ArrayList<>();
    private final Set<String> failing = new HashSet<>();
    private boolean watchWorks = true;
    private long second;
    private ClusterView last = ClusterView.EMPTY;
    private final Routing routing =
            new Routing(
                    new StoredPods(),
                    () -> true,
                    () -> second * 1_000_000_000,
                    () -> START.plusSeconds(second));

    private final class StoredPods implements Routing.Pods {
        @Override
        public Map<String, RoutingLabels> leaders(String namespace) {
            return stored.entrySet().stream()
                    .filter(each -> each.getValue().leads())
                    .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        }

        @Override
        public boolean label(PodState pod, RoutingLabels route) throws IOException {
            if (failing.contains(pod.name())) {
                throw new IOException("refused");
            }
            stored.put(pod.uid(), route);
            writes.add(pod.name());
            assertThat(leaders("ns").values())
                    .extracting(RoutingLabels::group)
                    .doesNotHaveDuplicates();
            if (watchWorks) {
                cluster.change(pod.name(), fields -> fields.labels = route.among(fields.labels));
            }
            return true;
        }
    }

    RoutingTest() {
        policy(true);
    }

    private void policy(boolean routes) {
        cluster.policy(
                "p",
                "{routing: %s, selector: {matchLabels: {app: db}}, roles: [{name: db, replication: {factor: 3}}]}"
                        .formatted(routes));
    }

    private void report(String name, String first, String next, String third) {
        cluster.report(
                name,
                """
                observedAt: "%s"
                members: [{pod: db-0, uid: db-0, %s}, {pod: db-1, uid: db-1, %s}, {pod: db-2, uid: db-2, %s}]
                groups: [{name: all, members: [db-0, db-1, db-2]}]
                """
                        .formatted(START.plusSeconds(second), first, next, third));
    }

    /** The labels of the three members after a look. */
    private List<String> look() {
        second += 3;
        writes.clear();
        routing.changed(new Changed(last, cluster.view(), Set.of("ns"), Set.of(), Set.of()));
        last = cluster.view();
        routing.lead(last);
        return Stream.of("db-0", "db-1", "db-2")
                .map(uid -> stored.getOrDefault(uid, RoutingLabels.NONE))
                .map(route ->
                        Stream.of(route.role(), route.current(), route.group())
                                .flatMap(value -> value.stream())
                                .collect(Collectors.joining(" ")))
                .toList();
    }

    private void ledByTheLast() {
        report("r", FOLLOWS, FOLLOWS, LEADS);
        assertThat(look()).containsExactly("follower true", "follower true", "leader true");
    }

    @Test
    void theOldLeaderLosesItsLabelFirst() {
        ledByTheLast();
        report("r", LEADS, FOLLOWS, "current: false");

        assertThat(look()).containsExactly("leader true", "follower true", "follower false");
        assertThat(writes).containsExactly("db-2", "db-0");
    }

    @Test
    void nobodyIsPromotedUntilTheOldLeaderCouldBeWritten() {
        ledByTheLast();
        failing.add("db-2");
        report("r", LEADS, FOLLOWS, FOLLOWS);
        assertThat(look()).containsExactly("follower true", "follower true", "leader true");
        assertThat(routing.failed()).isEqualTo(1);

        failing.clear();
        assertThat(look()).containsExactly("leader true", "follower true", "follower true");
    }

    @Test
    void aLeaderWithAnotherPolicyLosesItsLabelFirstToo() {
        cluster.change("db-2", pod -> pod.labels = Map.of("app", "other"))
                .policy(
                        "q",
                        "{routing: true, selector: {matchLabels: {app: other}}, roles: [{name: db, replication: {factor: 1}}]}");
        ledByTheLast();
        failing.add("db-2");
        report("r", LEADS, FOLLOWS, FOLLOWS);

        assertThat(look()).containsExactly("follower true", "follower true", "leader true");

        failing.clear();
        look();

        assertThat(look()).containsExactly("leader true", "follower true", "follower true");
    }

    @Test
    void aLeaderThatTheViewDoesNotShowYetLosesItsLabelToo() {
        watchWorks = false;
        ledByTheLast();
        report("r", LEADS, FOLLOWS, FOLLOWS);

        assertThat(look()).containsExactly("leader true", "follower true", "follower true");
    }

    @Test
    void anOldLeaderThatRestartedSinceTheReportLosesOnlyItsRole() {
        ledByTheLast();
        report("r", LEADS, FOLLOWS, "current: false");
        cluster.change("db-2", pod -> pod.readySince = START.getEpochSecond() + second + 1);

        assertThat(look()).containsExactly("leader true", "follower true", "true");
    }

    @Test
    void twoLeadersInOneReportChangeNoLeader() {
        ledByTheLast();
        report("r", LEADS, FOLLOWS, LEADS);

        assertThat(look()).containsExactly("true", "follower true", "leader true");
        assertThat(routing.conflicts()).isEqualTo(1);
    }

    @Test
    void reportsThatDisagreeChangeNoLeaderUntilOneIsStale() {
        ledByTheLast();
        second = 60;
        report("other", LEADS, FOLLOWS, FOLLOWS);
        assertThat(look()).containsExactly("true", "follower true", "leader true");
        look();

        second = 91;
        routing.lead(last);
        assertThat(writes).containsExactly("db-2", "db-0");
        assertThat(routing.conflicts()).isZero();
    }

    @Test
    void eachShardHasALeaderAndAWitnessHasNoLabel() {
        report(
                "r",
                LEADS + ", group: s0",
                LEADS + ", group: s1",
                FOLLOWS + ", group: s0, witness: true");

        assertThat(look()).containsExactly("leader true s0", "leader true s1", "");
    }

    @Test
    void aMemberThatIsBehindInOneGroupIsNotCurrent() {
        cluster.report(
                "r",
                """
                observedAt: "%s"
                members: [{pod: db-0, uid: db-0, current: true}, {pod: db-1, uid: db-1, current: true}]
                groups: [{name: one, members: [db-0, db-1], behind: [db-1]}, {name: two, members: [db-1]}]
                """
                        .formatted(START));

        assertThat(look()).containsExactly("follower true", "follower false", "");
    }

    @Test
    void aStaleOrDeletedReportChangesNothing() {
        ledByTheLast();
        report("r", LEADS, FOLLOWS, FOLLOWS);
        second += 100;
        assertThat(look()).containsExactly("follower true", "follower true", "leader true");

        cluster.put(new Change.ReportGone("ns", "r"));
        assertThat(look()).containsExactly("follower true", "follower true", "leader true");
    }

    @Test
    void aNewPodOfTheLeadersNameGetsNoLabelFromTheOldReport() {
        cluster.change("db-2", pod -> pod.uid = "new");
        report("r", FOLLOWS, FOLLOWS, LEADS);
        look();

        assertThat(writes).containsExactly("db-0", "db-1");
    }

    @Test
    void withoutRoutingOnlyOurLabelsGo() {
        ledByTheLast();
        assertThat(cluster.pod("db-2").labels()).containsEntry(WellKnown.ROLE, "leader");
        policy(false);

        assertThat(look()).containsOnly("");
        assertThat(cluster.pod("db-2").labels()).isEqualTo(SmallCluster.DB);
    }

    @Test
    void theLabelsGoWithTheLastPolicyOfANamespace() {
        ledByTheLast();
        look();
        watchWorks = false;
        cluster.put(new Change.PolicyGone("ns", "p"));
        List.of("db-0", "db-1", "db-2").forEach(pod -> cluster.put(new Change.PodGone("ns", pod)));

        assertThat(look()).containsOnly("");
    }
}
