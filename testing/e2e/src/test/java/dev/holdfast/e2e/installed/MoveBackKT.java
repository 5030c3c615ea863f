package dev.holdfast.e2e.installed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.e2e.fixture.Installed;
import dev.holdfast.e2e.fixture.SharedInstallation;
import dev.holdfast.harness.Cluster;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** An installation brings members back to a zone that was lost, where their volumes can follow. */
@SharedInstallation
final class MoveBackKT {
    private static final String MOVE_BACK = "moveBack: {after: 3s}\n";
    private static final String FENCE = "node.kubernetes.io/out-of-service=nodeshutdown:NoExecute";
    private static final String ZONE_A = "--selector=topology.kubernetes.io/zone=a";

    private final Cluster cluster;
    private final Installed holdfast;

    MoveBackKT(Cluster cluster) {
        this.cluster = cluster;
        this.holdfast = Installed.shared(cluster);
    }

    /** Returns its namespace, once all members serve. */
    private String database(String moveBack, int members, String storageClass) {
        String namespace =
                holdfast.namespaceWithSpec(
                        moveBack
                                + "roles: [{replication: {factor: %d}, survive: [{lose: {zone: 1}}]}]"
                                        .formatted(members));
        cluster.createStatefulSet(
                holdfast.members(namespace, members)
                        .parallel()
                        .requesting("cpu", "100m")
                        .claiming("data", storageClass, "1Gi"));
        cluster.in(namespace).awaitServing(members);
        return namespace;
    }

    private List<String> uids(String namespace) {
        return cluster.in(namespace).pods().stream()
                .map(pod -> pod.getMetadata().getUid())
                .toList();
    }

    private Stream<String> moves(String namespace) {
        return cluster.in(namespace)
                .kubectl(
                        "get",
                        "events",
                        "--field-selector=reason=MemberMoved,involvedObject.kind=DataPlacementPolicy",
                        "-o=name")
                .orThrow()
                .output()
                .lines();
    }

    @Test
    void membersReturnToAHealedZoneOnlyWhereAPolicyAsksAndTheirVolumesFollow() {
        cluster.addZones(2);
        cluster.addNetworkDisks("network", Duration.ZERO);
        cluster.addZonalDisks("zonal", Duration.ZERO);
        String six = database(MOVE_BACK, 6, "network");
        holdfast.awaitCondition(six, "Safe", true);

        cluster.kubectl("taint", "nodes", ZONE_A, FENCE).orThrow();
        String tied = database(MOVE_BACK, 3, "zonal");
        String unasked = database("", 3, "network");
        holdfast.awaitStatus(six, "All members run");
        List<List<String>> before = List.of(uids(tied), uids(unasked));

        cluster.in(six)
                .kubectl("create", "pdb", "six", "--selector=app=db", "--min-available=6")
                .orThrow();
        cluster.kubectl("taint", "nodes", ZONE_A, FENCE + "-").orThrow();
        holdfast.awaitStatus(six, "PodDisruptionBudget six");
        assertThat(moves(six)).isEmpty();

        cluster.in(six).kubectl("delete", "pdb", "six").orThrow();
        JsonNode status = holdfast.awaitStatus(six, "NothingToMove").path("status");

        assertThat(status.path("safe").asString()).isEqualTo("yes");
        assertThat(status.path("moveBack").findValuesAsString("gained"))
                .containsExactly("true", "true");
        assertThat(moves(six)).hasSize(2);
        assertThat(holdfast.awaitStatus(tied, "VolumeCannotFollow").toString())
                .contains("holdfast move " + tied + "/db-");
        assertThat(List.of(uids(tied), uids(unasked))).isEqualTo(before);
    }
}
