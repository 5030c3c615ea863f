package dev.holdfast.whatif;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.testkit.SmallCluster;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class ScaleUpTest {
    private static List<String> warnings(String replication, int replicas) {
        SmallCluster cluster =
                new SmallCluster("db")
                        .nodes("a1", "a2", "b1", "b2", "c1", "c2")
                        .db("db-0@a1", "db-1@b1", "db-2@c1")
                        .storageClass("disks", false, "a", "b", "c")
                        .claimingOwner(true, "disks")
                        .enforce(
                                "replication: {%s}, survive: [{lose: {zone: 1}}]"
                                        .formatted(replication));
        cluster.zonal("db-0", "a").zonal("db-1", "b").zonal("db-2", "c");
        return ScaleUp.warnings(
                cluster.view(),
                Objects.requireNonNull(cluster.view().owner("db", "db")),
                replicas,
                Instant.EPOCH);
    }

    @Test
    void moreMembersThanZonesBreakTheGoalOfAFactorThatStays() {
        assertThat(warnings("factor: 3", 5))
                .singleElement()
                .asString()
                .contains("with 5 replicas", "the loss of 1 zone", "factor stays 3");
    }

    @Test
    void racksKeepTheGoalAtAnySize() {
        assertThat(warnings("factor: 3, rack: {domain: zone}", 6)).isEmpty();
    }
}
