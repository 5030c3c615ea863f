package dev.holdfast.app.whole;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an annotation or an option accepts, and what it does not. */
final class AcceptedRisksTest extends Asked {
    private static final String DRAIN = "drain --dry-run a1";
    private static final String MAY_PAUSE = "annotations: {holdfast.dev/may-pause: 'true'}";

    private static Cluster single() {
        return plain().run(
                        Workload.statefulSet("apps/wiki", "wiki").labels("app: wiki").localClaim(),
                        "a1");
    }

    private static Cluster accepted(Cluster cluster) {
        return cluster.edit(
                "kind: StatefulSet, metadata",
                "kind: StatefulSet, metadata: {",
                "kind: StatefulSet, metadata: {" + MAY_PAUSE + ", ");
    }

    private static Cluster prometheus(String nodes) {
        return plain().run(
                        Workload.statefulSet("mon/prometheus", "prometheus")
                                .labels(
                                        "~name: prometheus, operator.prometheus.io/name: k8s, operator.prometheus.io/shard: '0'")
                                .emptyDir(),
                        nodes);
    }

    @Test
    void aSinglePodOnALocalVolumeGoesOnceItsPauseIsAccepted() throws IOException {
        assertThat(ask(single(), DRAIN))
                .startsWith("1 ")
                .contains(
                        "--accept-pause",
                        "kubectl annotate --overwrite statefulset/wiki -n apps holdfast.dev/may-pause=true");
        assertThat(ask(single(), DRAIN + " --accept-pause"))
                .startsWith("0 ")
                .contains("that downtime is accepted");
        for (String command :
                List.of(DRAIN, "waves a1", "drain-check a1", "drain-check apps/wiki-0")) {
            assertThat(ask(accepted(single()), command)).as(command).startsWith("0 ");
        }
    }

    @Test
    void theAnnotationMayStandOnADeploymentOrOnTheOperatorsResourceAndIsKeptInADump()
            throws IOException {
        Cluster cluster =
                plain().run(
                                Workload.deployment("apps/wiki", "wiki")
                                        .labels("app: wiki")
                                        .localClaim(),
                                "a1")
                        .run(
                                new Workload("Cluster", "shop/pg", "postgresql")
                                        .labels("cnpg.io/cluster: pg, cnpg.io/podRole: instance")
                                        .localClaim(),
                                "a1")
                        .add(
                                "{apiVersion: apps/v1, kind: Deployment, metadata: {name: wiki, namespace: apps, annotations: {}}}")
                        .add(
                                "{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: pg, namespace: shop, annotations: {}}, spec: {instances: 1}}");
        assertThat(ask(cluster, "drain-check a1"))
                .startsWith("1 ")
                .contains("deployment/wiki -n apps", "clusters.postgresql.cnpg.io/pg -n shop");

        cluster.edit("kind: Deployment", "annotations: {}", MAY_PAUSE)
                .edit("postgresql.cnpg.io/v1", "annotations: {}", MAY_PAUSE);

        Path dump =
                Files.writeString(
                        folder.resolve("dump.yaml"),
                        Run.of("dump", cluster.write(folder.resolve("all.yaml")).toString()).out());
        assertThat(Run.of("drain-check", "a1", "--state=" + dump).exitCode()).isZero();
    }

    @Test
    void anEmptyDirNeedsItsOwnFlagToo() throws IOException {
        assertThat(ask(prometheus("a1"), DRAIN + " --accept-pause"))
                .startsWith("1 ")
                .contains(
                        "--accept-pause --delete-emptydir-data",
                        "statefulset/prometheus -n mon holdfast.dev/data=none");
        assertThat(ask(prometheus("a1"), DRAIN + " --delete-emptydir-data")).startsWith("1 ");
        assertThat(ask(accepted(prometheus("a1")), "drain-check a1")).startsWith("1 ");
        assertThat(ask(prometheus("a1"), DRAIN + " --accept-pause --delete-emptydir-data"))
                .startsWith("0 ")
                .contains("loses data for good, which is accepted");
    }

    @Test
    void nothingThatIsAcceptedLetsTheLastOfSeveralMembersGo() throws IOException {
        assertThat(
                        ask(
                                prometheus("a1 b1").unready("prometheus-1"),
                                DRAIN + " --accept-pause --delete-emptydir-data"))
                .startsWith("1 ")
                .doesNotContain("--accept");
        assertThat(
                        ask(
                                accepted(
                                                plain().run(
                                                                Workload.statefulSet(
                                                                                "kv/etcd", "etcd")
                                                                        .chart("etcd", "etcd")
                                                                        .localClaim(),
                                                                "a1 b1 c1"))
                                        .unready("etcd-1"),
                                DRAIN + " --accept-pause"))
                .startsWith("1 ");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void replacingTheNodeOfALastCopyNeedsTheNameOfItsPod(boolean dead) throws IOException {
        Cluster cluster = accepted(single());
        if (dead) {
            cluster.unready("wiki-0").edit("kind: Node, metadata: {name: a1,", "'True'", "Unknown");
        }
        String replace = DRAIN + " --replace --accept-pause --delete-emptydir-data";

        assertThat(ask(cluster, replace))
                .startsWith("1 ")
                .contains("--accept-data-loss apps/wiki-0");
        assertThat(ask(cluster, replace + " --accept-data-loss apps/wiki"))
                .startsWith("1 ")
                .contains("apps/wiki accepts nothing");
        assertThat(ask(cluster, replace + " --accept-data-loss apps/wiki-0"))
                .startsWith("0 ")
                .doesNotContain("accepts nothing");
        assertThat(ask(cluster, DRAIN + " --accept-data-loss apps/wiki-0")).startsWith("64 ");
    }

    @Test
    void deadNodesKeepTheirDisksWhileTheOtherMembersAreNoQuorum() throws IOException {
        Cluster cluster =
                plain().run(
                                Workload.statefulSet("kv/etcd", "etcd")
                                        .chart("etcd", "etcd")
                                        .localClaim(),
                                "a1 b1 c1");
        cluster.unready("etcd-2").edit("kind: Node, metadata: {name: c1,", "'True'", "Unknown");
        assertThat(ask(cluster, "drain-check c1 --replace")).startsWith("0 ");
        cluster.unready("etcd-1");
        assertThat(ask(cluster, "drain-check c1 --replace")).startsWith("0 ");

        cluster.edit("kind: Node, metadata: {name: b1,", "'True'", "Unknown");

        assertThat(ask(cluster, "drain-check b1 c1 --replace"))
                .startsWith("1 ")
                .contains("may lose acknowledged writes");
        assertThat(ask(cluster, "drain-check c1 --replace"))
                .startsWith("1 ")
                .contains("--accept-data-loss kv/etcd-2");
        assertThat(ask(cluster, "drain --dry-run c1 --replace --accept-data-loss kv/etcd-2"))
                .startsWith("0 ");
        assertThat(ask(cluster, "drain-check b1 c1")).startsWith("0 ");
        assertThat(ask(cluster, "drain-check a1 --replace"))
                .startsWith("1 ")
                .doesNotContain("--accept");
    }

    @Test
    void onlyDataThatOutlivesARestartIsToldToKeepItsNode() throws IOException {
        assertThat(ask(single(), DRAIN + " --replace")).contains("keep its disks");
        assertThat(ask(prometheus("a1"), DRAIN + " --replace"))
                .contains("move it to a PVC")
                .doesNotContain("keep its disks");
    }

    @Test
    void noPauseIsAcceptedThatWouldNotEnd() throws IOException {
        Cluster chosen =
                accepted(single())
                        .edit(
                                "kind: Node, metadata: {name: a1,",
                                "spec: {}",
                                "spec: {taints: [{key: karpenter.sh/disrupted, effect: NoSchedule}]}");
        Workload onHostPath =
                Workload.statefulSet("apps/wiki", "wiki")
                        .labels("app: wiki")
                        .hostPaths("/srv/wiki");

        assertThat(ask(chosen, "drain-check apps/wiki-0")).startsWith("1 ");
        assertThat(
                        ask(
                                plain().run(onHostPath, "a1"),
                                DRAIN + " --accept-pause --delete-emptydir-data"))
                .startsWith("1 ")
                .doesNotContain("may-pause");
        assertThat(ask(plain().run(onHostPath.pinned(), "a1"), DRAIN + " --accept-pause"))
                .startsWith("0 ");
        assertThat(
                        ask(
                                plain().run(
                                                Workload.statefulSet("apps/wiki", "wiki")
                                                        .labels("app: wiki")
                                                        .claim()
                                                        .pinned(),
                                                "a1"),
                                DRAIN + " --accept-pause --replace"))
                .startsWith("1 ");
    }

    @Test
    void theOptionDoesNotCountWhereTheGuardWouldRefuse() throws IOException {
        Cluster cluster =
                single().add(
                                "{apiVersion: holdfast.dev/v1alpha1, kind: DataPlacementPolicy, metadata: {name: wiki, namespace: apps}, spec: {enforcement: Enforce, selector: {matchLabels: {app: wiki}}, roles: [{replication: {factor: 1}}]}}");

        assertThat(ask(cluster, DRAIN + " --accept-pause"))
                .startsWith("1 ")
                .contains(
                        "holdfast.dev/may-pause=true", "an enforced policy ignores --accept-pause")
                .doesNotContain("give holdfast drain --accept-pause");
        assertThat(ask(cluster, DRAIN + " --replace --accept-data-loss apps/wiki-0"))
                .startsWith("1 ")
                .contains("holdfast.dev/may-pause=true");
        assertThat(ask(accepted(cluster), DRAIN)).startsWith("0 ");
    }

    @Test
    void aPodThatCanMoveIsNotPausedForALargerWave() throws IOException {
        Cluster cluster =
                plain().run(
                                Workload.statefulSet("apps/wiki", "wiki")
                                        .labels("app: wiki")
                                        .claim(),
                                "a1");

        assertThat(ask(cluster, "drain --dry-run a1 a2 --accept-pause"))
                .startsWith("0 2 nodes may be drained in 2 waves");
    }

    @Test
    void theLossOfADeploymentsDataIsAcceptedByItsOwnNameWhichItsNextPodHasToo() throws IOException {
        Cluster cluster =
                plain().run(
                                Workload.deployment("apps/wiki", "wiki")
                                        .labels("app: wiki")
                                        .localClaim(),
                                "a1");

        assertThat(ask(cluster, DRAIN + " --replace")).contains("--accept-data-loss apps/wiki ");
        assertThat(ask(cluster, DRAIN + " --replace --accept-data-loss apps/wiki"))
                .startsWith("0 ");
    }

    @Test
    void theNodeWithTheOnlyCopyOfASinglePodGoesOnceItsPauseIsAccepted() throws IOException {
        Cluster cluster =
                withDns(new Cluster(Cluster.Storage.LONGHORN).workers("a1 b1 c1"))
                        .run(
                                Workload.statefulSet("apps/wiki", "wiki")
                                        .labels("app: wiki")
                                        .claim(),
                                "b1")
                        .edit("kind: Replica", "nodeID: b1", "nodeID: a1")
                        .edit("kind: Replica", "nodeID: c1", "nodeID: a1");

        assertThat(ask(cluster, DRAIN)).startsWith("1 ").contains("--accept-pause");
        assertThat(ask(cluster, DRAIN + " --accept-pause")).startsWith("0 ");
        assertThat(ask(cluster, DRAIN + " --accept-pause --replace")).startsWith("1 ");
    }
}
