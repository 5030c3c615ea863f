package dev.holdfast.e2e.installed;

import static dev.holdfast.e2e.fixture.NodePool.LOCAL;
import static dev.holdfast.e2e.installed.ClosedZone.DISK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.e2e.fixture.Installed;
import dev.holdfast.e2e.fixture.NodePool;
import dev.holdfast.e2e.fixture.SharedInstallation;
import dev.holdfast.e2e.fixture.WatchedMembers;
import dev.holdfast.e2e.installed.ClosedZone.Victim;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.StatefulSetSpec;
import dev.holdfast.harness.Thorough;
import dev.holdfast.harness.ZonalDisks;
import dev.holdfast.harness.ZonalDisks.Outcome;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * A member's place is final when kube-scheduler has chosen the node for its volume, long before the
 * member is bound. Two instances and two kube-schedulers work at once. The policies have {@code
 * maxWait: Unlimited}, so no two members of a database may ever share a zone.
 */
@SharedInstallation
class VolumesKT {
    private final Cluster cluster;
    private final ZonalDisks disks;
    private final Installed holdfast;
    private final NodePool pool;
    private final String namespace;
    private final WatchedMembers members;

    VolumesKT(Cluster cluster) {
        this.cluster = cluster;
        this.holdfast = Installed.shared(cluster, Installed.Variant.RACING_SCHEDULERS);
        cluster.addStorageClass(LOCAL);
        this.disks = cluster.addZonalDisks(DISK, Duration.ofSeconds(1));
        this.pool = new NodePool(cluster, "shared");
        pool.addLocalVolumes(2);
        this.namespace = cluster.namespace();
        this.members = new WatchedMembers(cluster, holdfast, namespace, "app");
    }

    @AfterEach
    void stopWatching() {
        members.close();
    }

    @Test
    void noVolumeLandsInAUsedZoneWhileTheThirdIsClosedAndInstancesDie() {
        new ClosedZone(cluster, holdfast, List.of(Victim.POD, Victim.INSTANCE)).start(4, 1, 0);
    }

    @Test
    void allClaimsOfAMemberGetOneZoneThatNoOtherMemberHas() {
        holdfast.enforce(namespace, List.of("disks", "mixed"));
        pool.cordon("c");

        cluster.createStatefulSet(database("disks").claiming("log", DISK, "1Gi"));
        cluster.createStatefulSet(database("mixed").claiming("log", LOCAL, "1Gi"));
        members.await(
                () -> members.bound() == 4 && members.decided() == 6,
                "two members of each are bound");
        pool.uncordon("c");

        members.awaitRunning(6);
    }

    @Test
    @Thorough
    void aMemberWhoseDiskIsGivenUpGetsNoUsedZoneInstead() {
        holdfast.enforce(namespace, List.of("db"));
        disks.decide(order ->
                order.zone().equals("c") && givenUp() == 0 ? Outcome.GIVEN_UP : Outcome.MADE);

        cluster.createStatefulSet(database("db"));

        members.awaitRunning(3);
        assertThat(givenUp()).isOne();
    }

    @Test
    void aZoneIsFreeAgainWhenTheDiskOfADeletedPodIsGivenUp() {
        orderADiskInZoneAAndDeleteItsPod();

        disks.decide(
                order -> order.claim().equals("data-first-0") ? Outcome.GIVEN_UP : Outcome.MADE);
        pool.uncordon("b", "c");
        cluster.createStatefulSet(membersOfDb("rest", 3));

        members.awaitRunning(3);
        assertThat(givenUp()).isOne();
    }

    @Test
    void aDiskInTheMakingKeepsItsZoneWhileItsPodIsGone() {
        orderADiskInZoneAAndDeleteItsPod();

        cluster.createStatefulSet(membersOfDb("rest", 2));
        members.await(() -> members.decided() == 2, "kube-scheduler has tried both other members");
        assertThat(members.placed()).as("other members with a disk in zone a").isZero();

        cluster.createStatefulSet(membersOfDb("first", 1));
        disks.decide(_ -> Outcome.MADE);
        pool.uncordon("b", "c");
        members.awaitRunning(3);
    }

    @Test
    void claimsOfPodsWithoutAPolicyCauseNoCall() {
        holdfast.enforce(namespace, List.of("db"));
        double claims = holdfast.calls("claims");
        double volumes = holdfast.calls("volumes");
        cluster.createStatefulSet(membersOfDb("db", 1).claiming("log", LOCAL, "1Gi"));
        members.awaitRunning(1);
        assertThat(holdfast.calls("claims")).as("calls about PVCs").isGreaterThan(claims);
        assertThat(holdfast.calls("volumes")).as("calls about volumes").isGreaterThan(volumes);
        claims = holdfast.calls("claims");
        volumes = holdfast.calls("volumes");

        StatefulSet beside = cluster.createStatefulSet(withoutPolicy(namespace));
        StatefulSet elsewhere =
                cluster.createStatefulSet(
                        withoutPolicy(cluster.namespace()).scheduledBy("holdfast-scheduler"));
        cluster.awaitPlacement(beside);
        cluster.awaitPlacement(elsewhere);

        assertThat(holdfast.calls("claims")).as("calls about PVCs").isEqualTo(claims);
        assertThat(holdfast.calls("volumes")).as("calls about volumes").isEqualTo(volumes);
    }

    /** Zones b and c stay cordoned, and no disk is made until the test says so. */
    private void orderADiskInZoneAAndDeleteItsPod() {
        holdfast.enforce(namespace, List.of("db"));
        pool.cordon("b", "c");
        disks.decide(_ -> Outcome.LATER);
        StatefulSet first = cluster.createStatefulSet(membersOfDb("first", 1));
        members.await(() -> members.waitingForDisks().size() == 1, "the disk is ordered");
        cluster.client().resource(first).delete();
        members.await(() -> members.pods().isEmpty(), "the pod is gone");
    }

    private StatefulSetSpec database(String name) {
        return pool.database(namespace, name).claiming("data", DISK, "1Gi");
    }

    /** Some members of the database db, in a StatefulSet of their own. */
    private StatefulSetSpec membersOfDb(String set, int replicas) {
        return pool.pods(namespace, set, replicas)
                .labelled("app", "db")
                .claiming("data", DISK, "1Gi");
    }

    private StatefulSetSpec withoutPolicy(String in) {
        return pool.pods(in, "web", 1).claiming("data", DISK, "1Gi").claiming("log", LOCAL, "1Gi");
    }

    private long givenUp() {
        return disks.givenUp().stream()
                .filter(order -> order.namespace().equals(namespace))
                .count();
    }
}
