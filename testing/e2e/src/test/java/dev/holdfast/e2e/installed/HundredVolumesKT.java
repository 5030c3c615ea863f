package dev.holdfast.e2e.installed;

import dev.holdfast.e2e.fixture.Installed;
import dev.holdfast.e2e.fixture.NodePool;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The long form of {@link VolumesKT}; {@code -Dholdfast.databases=20} makes it shorter.
 *
 * <p>100 databases on zonal disks and 100 on local volumes start while a zone is cordoned or full
 * and processes are killed. No two members of a database get one zone, and all run in the end.
 * {@code -Dholdfast.seed=2} kills other processes.
 */
@Tag("full")
@Tag("old-kubernetes")
@ControlPlane(nodeMonitorGracePeriodSeconds = 120)
class HundredVolumesKT {
    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void noVolumeLandsInAUsedZoneWhoeverDiesMeanwhile(Cluster cluster) {
        cluster.addStorageClass(NodePool.LOCAL);
        cluster.addZonalDisks(ClosedZone.DISK, Duration.ofSeconds(4));

        new ClosedZone(
                        cluster,
                        Installed.optimizingInto(cluster, Installed.Variant.RACING_SCHEDULERS),
                        List.of(ClosedZone.Victim.values()))
                .start(Integer.getInteger("holdfast.databases", 100), 6, 3);
    }
}
