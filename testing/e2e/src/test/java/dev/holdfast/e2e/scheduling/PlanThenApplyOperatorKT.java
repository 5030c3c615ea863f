package dev.holdfast.e2e.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.harness.CloudNativePg;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.Thorough;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/**
 * Plans edits of a running Cluster, and applies them to the real CloudNativePG; see {@link
 * UpdateTrial}.
 *
 * <p>{@code -Dholdfast.edits=N} and {@code -Dholdfast.seed=N} choose other edits.
 */
@Thorough
@ControlPlane(nodeMonitorGracePeriodSeconds = 300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class PlanThenApplyOperatorKT {
    private final Cluster cluster;

    PlanThenApplyOperatorKT(Cluster cluster) {
        this.cluster = cluster;
        cluster.addZones(1);
        cluster.addZonalDisks("zonal", Duration.ZERO);
        CloudNativePg.forCluster(cluster).startBesideSimulatedPods();
    }

    @Test
    void newStorageOfAMissingClassGetsNoYes() {
        UpdateTrial.Outcome outcome =
                new UpdateTrial(cluster, RunningWorkload.postgres())
                        .replacing(
                                "  env:",
                                "  walStorage: {size: 1Gi, storageClass: missing}\n  env:");

        assertThat(outcome.fault()).contains("the update does not end");
        assertThat(outcome.summary()).startsWith("No:").contains("StorageClass missing");
    }

    @Test
    void anUpdateThatWaitsForAMemberGetsNoYes() {
        UpdateTrial.Outcome outcome =
                new UpdateTrial(cluster, RunningWorkload.postgres("db-2"))
                        .replacing("value: info", "value: debug");

        assertThat(outcome.fault()).contains("the update does not end");
        assertThat(outcome.verdict()).as(outcome.summary()).isNotEqualTo("yes");
    }

    @Test
    @Timeout(value = 60, unit = TimeUnit.MINUTES)
    void noRandomEditGetsAFalseYes() {
        long first = Long.getLong("holdfast.seed", 1);
        UpdateTrial.ofSeeds(
                cluster,
                LongStream.range(first, first + Long.getLong("holdfast.edits", 20)),
                random ->
                        random.nextInt(5) == 0
                                ? RunningWorkload.postgres("db-2")
                                : RunningWorkload.postgres());
    }
}
