package dev.holdfast.e2e.installed;

import static dev.holdfast.e2e.fixture.Holdfast.ONE_EACH;
import static dev.holdfast.e2e.fixture.Holdfast.ZONES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Run;
import dev.holdfast.e2e.fixture.Holdfast;
import dev.holdfast.e2e.fixture.Installed;
import dev.holdfast.e2e.fixture.SharedInstallation;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.Namespaced;
import dev.holdfast.harness.StatefulSetSpec;
import dev.holdfast.harness.Thorough;
import dev.holdfast.harness.longhorn.LonghornModel;
import dev.holdfast.harness.longhorn.LonghornObjects;
import dev.holdfast.harness.longhorn.SimulatedLonghorn;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Databases on Longhorn volumes with one replica and {@code dataLocality: best-effort}. */
@SharedInstallation
final class FollowingCopiesKT {
    private static final String CLASS = "following";

    private final Cluster cluster;
    private final Installed holdfast;
    private final List<String> nodes;
    private final SimulatedLonghorn longhorn;

    FollowingCopiesKT(Cluster cluster) {
        this.cluster = cluster;
        this.holdfast = Installed.shared(cluster);
        this.nodes = cluster.addZones(2);
        this.longhorn = cluster.addFollowingLonghorn(CLASS);
    }

    @AfterEach
    void leaveNoDrain() {
        cluster.client().leases().inNamespace("kube-system").withName("holdfast-drain").delete();
    }

    private StatefulSet create(String namespace, String database) {
        return cluster.createStatefulSet(
                StatefulSetSpec.of(namespace, database, 3)
                        .labelled("app", database)
                        .parallel()
                        .claiming("data", CLASS, "1Gi"));
    }

    private String nodeOf(String namespace, String pod) {
        return cluster.in(namespace).pod(pod).getSpec().getNodeName();
    }

    private void awaitLocalCopy(String namespace, String pod) {
        cluster.await(
                () ->
                        longhorn.withLastWrite(namespace, "data-" + pod)
                                .equals(List.of(nodeOf(namespace, pod))),
                "the only copy of " + pod + " is on its node");
    }

    private String startOne() {
        String namespace = holdfast.namespaceWithRole(ONE_EACH);
        create(namespace, "db");
        cluster.in(namespace).awaitServing(3);
        List.of("db-0", "db-1", "db-2").forEach(pod -> awaitLocalCopy(namespace, pod));
        holdfast.awaitCondition(namespace, "BesideData", true);
        return namespace;
    }

    @Test
    void twentyParallelDatabasesStartInThreeZonesEach() {
        // kube-scheduler alone would avoid the fuller zone.
        Namespaced others = cluster.in(cluster.namespace());
        for (String node : nodes.subList(4, 6)) {
            others.kubectl(
                            "run",
                            "filler-" + node,
                            "--image=filler",
                            """
                            --overrides={"spec": {"nodeName": "%s", "containers": [{"name": "main", "image": "filler",
                              "resources": {"requests": {"cpu": "12", "memory": "48Gi"}}}]}}
                            """
                                    .formatted(node))
                    .orThrow();
        }
        String namespace = cluster.namespace();
        List<String> databases = IntStream.range(0, 20).mapToObj(i -> "db" + i).toList();
        holdfast.enforce(namespace, databases);

        List<StatefulSet> sets = databases.stream().map(name -> create(namespace, name)).toList();

        assertThat(sets)
                .allSatisfy(set -> assertThat(holdfast.membersByZone(set)).containsOnlyKeys(ZONES));
    }

    @Test
    void aDrainWaitsForTheCopyThatFollowsItsMember() {
        String namespace = startOne();
        String node = nodeOf(namespace, "db-0");

        Run drain = holdfast.run("drain", node, "--timeout=2m");

        assertThat(drain.exitCode()).as(drain.out() + drain.err()).isZero();
        awaitLocalCopy(namespace, "db-0");
        assertThat(nodeOf(namespace, "db-0")).isNotEqualTo(node).startsWith(Holdfast.zone(node));
    }

    @Test
    @Thorough
    void withoutLonghornsBudgetItStillWaitsAndEndsAtItsTimeout() {
        String namespace = startOne();
        String node = nodeOf(namespace, "db-0");
        longhorn.change(model -> model.set(LonghornModel.DrainPolicy.ALWAYS_ALLOW));
        longhorn.rebuilds(false);

        Run drain = holdfast.run("drain", node, "--timeout=10s");

        assertThat(drain.exitCode()).as(drain.out() + drain.err()).isNotZero();
        assertThat(drain.out() + drain.err())
                .contains("the copy of PVC " + namespace + "/data-db-0 follows its pod");
        assertThat(cluster.in(LonghornObjects.NAMESPACE).pod(LonghornObjects.MANAGER + node))
                .matches(Namespaced::serves);
    }

    @Test
    void moveReplacesAMemberWhoseOnlyCopyIsLost() {
        String namespace = startOne();
        String node = nodeOf(namespace, "db-0");
        longhorn.change(model -> model.loseDisk(node));
        cluster.setPodReady(namespace, "db-0", false);

        Run move =
                holdfast.run(
                        "move",
                        namespace + "/db-0",
                        "--trust=" + namespace + "/db",
                        "--yes",
                        "--timeout=2m");

        assertThat(move.exitCode()).as(move.out() + move.err()).isZero();
        awaitLocalCopy(namespace, "db-0");
        assertThat(nodeOf(namespace, "db-0")).isNotEqualTo(node).startsWith(Holdfast.zone(node));
    }
}
