package dev.holdfast.e2e.installed;

import dev.holdfast.e2e.fixture.Holdfast;
import dev.holdfast.e2e.fixture.Installed;
import dev.holdfast.e2e.fixture.NodePool;
import dev.holdfast.e2e.fixture.SharedInstallation;
import dev.holdfast.e2e.fixture.WatchedMembers;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.StatefulSetSpec;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Many members of one policy wait for a node at the same moment, as after a restore or the loss of
 * a node pool. {@code testing/benchmarks/burst} tells how long that takes.
 */
@SharedInstallation
class BurstKT {
    private static final int SHARDS = 30;

    private static final String ROLES =
            """
            maxWait: Unlimited
            roles: [{replication: {by: Labels, labels: [%s], factor: 3}, survive: [{lose: {zone: 1}}]}]
            """
                    .formatted(StatefulSetSpec.SET);

    @Test
    void allMembersAreBoundAndSoIsADatabaseInAnotherNamespace(Cluster cluster) {
        Installed holdfast = Installed.shared(cluster);
        NodePool pool = new NodePool(cluster, "all");
        String crowded = cluster.namespace();
        String quiet = cluster.namespace();
        holdfast.apply(crowded, Holdfast.policy("store", ROLES));
        holdfast.enforce(quiet, List.of("db"));

        try (var crowd = new WatchedMembers(cluster, holdfast, crowded, StatefulSetSpec.SET);
                var neighbour = new WatchedMembers(cluster, holdfast, quiet, "app")) {
            // They wait together, however fast their StatefulSets make them.
            pool.cordon("a", "b", "c");
            for (int shard = 0; shard < SHARDS; shard++) {
                cluster.createStatefulSet(
                        pool.pods(crowded, "shard" + shard, 3).labelled("app", "store"));
            }
            crowd.await(() -> crowd.pods().size() == 3 * SHARDS, "all members wait");
            pool.uncordon("a", "b", "c");
            cluster.createStatefulSet(pool.database(quiet, "db"));

            neighbour.awaitRunning(3);
            crowd.awaitRunning(3 * SHARDS);
        }
    }
}
