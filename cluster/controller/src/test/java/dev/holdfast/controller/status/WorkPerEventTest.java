package dev.holdfast.controller.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.holdfast.controller.LeaderTask;
import dev.holdfast.controller.LeaderTask.Changed;
import dev.holdfast.controller.WebhookCoverage;
import dev.holdfast.controller.metrics.DatabaseGauges;
import dev.holdfast.controller.metrics.ServiceLevels;
import dev.holdfast.policy.PolicyStatus;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.policy.document.DecodedPolicy;
import dev.holdfast.policy.document.PolicyDecoder;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.Schedulers;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Work is counted in statuses and in bytes allocated, which a busy machine does not change. */
final class WorkPerEventTest {
    private static final int SMALL = MemberCommands.MOST_NODES + 1;
    private static final int EVENTS = 30;

    /**
     * A leader of a cluster with as many nodes as databases. Each has two members in one zone, so
     * its status looks for a fix.
     */
    private static final class Leader implements PolicyStatuses.Store {
        final PolicyStatuses statuses =
                new PolicyStatuses(
                        this,
                        Map::of,
                        Optional.of(_ -> WebhookCoverage.COVERED.with(Optional.empty())),
                        () -> Schedulers.of(""),
                        (_, _, _, _) -> true,
                        (_, _, _, _, _) -> true,
                        () -> true,
                        () -> this.nanos,
                        () -> Instant.EPOCH);
        final Set<String> judged = new HashSet<>();
        final List<LeaderTask> tasks =
                List.of(
                        statuses,
                        new DatabaseGauges(statuses.judged()),
                        new ServiceLevels(statuses::judged, this::newlyJudged, () -> 0));
        ClusterView view = ClusterView.EMPTY;
        long nanos;

        Leader(int size) {
            ClusterView full =
                    ClusterView.of(
                            IntStream.range(0, size)
                                    .boxed()
                                    .flatMap(Leader::nodeAndDatabase)
                                    .toList());
            change(full, Set.copyOf(IntStream.range(0, size).mapToObj(i -> "db-" + i).toList()));
            nanos += Duration.ofMinutes(1).toNanos();
            change(view, Set.of());
        }

        private static Stream<Change> nodeAndDatabase(int i) {
            Map<String, Object> policy =
                    Map.of(
                            "apiVersion",
                            "holdfast.dev/v1alpha1",
                            "kind",
                            "DataPlacementPolicy",
                            "metadata",
                            Map.of("name", "db", "namespace", "db-" + i),
                            "spec",
                            Map.of(
                                    "selector",
                                    Map.of("matchLabels", Map.of("app", "db")),
                                    "roles",
                                    List.of(
                                            Map.of(
                                                    "replication",
                                                    Map.of("factor", 3),
                                                    "survive",
                                                    List.of(Map.of("lose", Map.of("zone", 1)))))));
            return Stream.of(
                    new Change.NodePut(
                            NodeState.ready(
                                    "n" + i, Map.of("topology.kubernetes.io/zone", "z" + i % 3))),
                    new Change.PolicyPut(
                            ((DecodedPolicy.Ok) PolicyDecoder.decode(policy)).policy()),
                    member(i, 0, 0),
                    member(i, 1, 0),
                    member(i, 3, 0));
        }

        static Change member(int database, int node, long readySince) {
            return new Change.PodPut(
                    PodState.pending("db-" + database, "db-" + node)
                            .runningOn("n" + node)
                            .with(pod -> {
                                pod.labels = Map.of("app", "db");
                                pod.readySince = readySince;
                            }));
        }

        private Set<String> newlyJudged() {
            Set<String> keys = statuses.takeNewlyJudged();
            judged.addAll(keys);
            return keys;
        }

        void change(ClusterView now, Set<String> namespaces) {
            Changed change = new Changed(view, now, namespaces, namespaces, Set.of());
            view = now;
            for (LeaderTask task : tasks) {
                task.changed(change);
                task.lead(now);
            }
        }

        /** The least that one event allocates, each in another database. */
        long bytesOfAnEvent() {
            ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
            long least = Long.MAX_VALUE;
            for (int i = 0; i < EVENTS; i++) {
                judged.clear();
                long before = threads.getCurrentThreadAllocatedBytes();
                change(view.apply(member(i, 0, 1)), Set.of("db-" + i));
                least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
                assertThat(judged).containsExactly("db-" + i + "/db");
            }
            return least;
        }

        @Override
        public Optional<PolicyStatus> read(String namespace, String name) {
            return Optional.empty();
        }

        @Override
        public void write(
                String namespace, String name, PolicyStatus status, Optional<String> checkedAt) {
            assertThat(status.state()).contains(Result.FAIL);
        }
    }

    @Test
    void anEventAndItsStatusCostTheSameInAClusterTenTimesAsLarge() {
        Leader small = new Leader(SMALL);
        Leader large = new Leader(10 * SMALL);

        assertThat(large.bytesOfAnEvent()).isLessThan(small.bytesOfAnEvent() * 3 / 2);
    }
}
