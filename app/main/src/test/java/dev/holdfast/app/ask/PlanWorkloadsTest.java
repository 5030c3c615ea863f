package dev.holdfast.app.ask;

import static dev.holdfast.app.ask.PlannedCluster.said;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plans for workloads without a policy, and beside those that nothing knows. */
final class PlanWorkloadsTest {
    private static final String MONGO =
            "app.kubernetes.io/name: percona-server-mongodb, app.kubernetes.io/instance: m, app.kubernetes.io/component: mongod, app.kubernetes.io/replset: rs0";
    private static final String OPERATED =
            "ownerReferences: [{kind: PerconaServerMongoDB, name: m, controller: true}]";
    private static final String[] IN_TURN = {"a1", "b1", "c1", "a2", "b2", "c2", "a3"};
    private static final String CACHE =
            "{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: cache}, spec: {replicas: 3, template: {spec: {containers: [{name: c, resources: {requests: {cpu: %d}}}]}}}}";

    private final PlannedCluster cluster;

    PlanWorkloadsTest(@TempDir Path folder) {
        cluster =
                new PlannedCluster(folder)
                        .add(
                                "{apiVersion: psmdb.percona.com/v1, kind: PerconaServerMongoDB, metadata: {name: m, namespace: db}, spec: {}}");
    }

    private String plan(String arguments) {
        return said(cluster.plan(arguments.split(" ", -1)));
    }

    @Test
    void aStatefulSetThatNothingKnowsIsPlacedAndNotJudged() {
        cluster.nodes(IN_TURN);

        assertThat(said(cluster.apply(CACHE.formatted(1))))
                .startsWith("2 Unknown:")
                .contains("db/cache-0 a1 zone a new", "zone b new", "zone c new")
                .doesNotContain("lint", "selector");
        assertThat(said(cluster.apply(CACHE.formatted(9)))).startsWith("1 No: db/cache-0 has no");
    }

    @Test
    void aSpreadWithAnEmptySelectorDependsOnTheVersionOfKubernetes() {
        String web =
                "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 3, template: {spec: {containers: [{name: c}], topologySpreadConstraints: [{maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule%s}]}}}}";
        cluster.nodes(IN_TURN);

        assertThat(said(cluster.apply(web.formatted("")))).startsWith("0 Yes");
        assertThat(said(cluster.apply(web.formatted(", labelSelector: {}"))))
                .startsWith("2 ")
                .contains("topologySpreadConstraints");
    }

    @Test
    void aChartWithOnlyAnUnknownKindIsUnknown() {
        cluster.nodes(IN_TURN);

        assertThat(
                        said(
                                cluster.apply(
                                        "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: c}}",
                                        "{apiVersion: example.com/v1, kind: Dashboard, metadata: {name: p}}")))
                .startsWith("2 ")
                .contains("which pods come of Dashboard db/p");
    }

    @ParameterizedTest
    @CsvSource({"5,3,0", "7,5,0", "4,3,0", "6,3,0", "7,3,0", "3,2,1", "3,1,1", "5,4,0"})
    void aReplicaSetIsJudgedByItsNewSize(int from, int to, int exitCode) {
        cluster.nodes(IN_TURN).statefulSet("m", MONGO, OPERATED, Arrays.copyOf(IN_TURN, from));

        assertThat(plan("db/m --replicas " + to)).startsWith(exitCode + " ");
    }

    @Test
    void withoutAnOperatorAMajorityMustStayAtOnce() {
        cluster.nodes(IN_TURN).statefulSet("m", MONGO, "", IN_TURN);

        assertThat(plan("db/m --replicas 3")).startsWith("1 No: fewer replicas would not be");
    }

    @Test
    void aScaleUpIsNoOutage() {
        cluster.nodes(IN_TURN).statefulSet("m", MONGO, OPERATED, "a1", "b1", "c1");

        assertThat(plan("db/m --replicas 5")).startsWith("2 Probably:").contains("db/m-4");
    }

    @Test
    void aStopIsAYes() {
        cluster.nodes(IN_TURN).statefulSet("m", MONGO, "", "a1", "b1", "c1");

        assertThat(plan("db/m --replicas 0")).startsWith("0 Yes: the stop of db/m is allowed.");
    }

    @Test
    void everyReasonIsShown() {
        cluster.nodes(IN_TURN).statefulSet("m", MONGO, "", "a1", "a1", "a1");

        assertThat(plan("db/m")).contains("There is 1 more reason. To do: ", "Also: `lose 1");
    }

    @Test
    void aStrangerCountsOnlyWhereTheLossTouchesIt() {
        cluster.nodes(IN_TURN).statefulSet("m", MONGO, "", "a1", "b1", "c1");
        cluster.statefulSet("odd", "app: odd", "", "a2", "b2", "c2");

        assertThat(plan("--lose node=a1")).startsWith("0 Yes:");
        assertThat(plan("--lose node=a2")).startsWith("2 Unknown:").contains("db/odd");
        assertThat(plan("db/m --lose zone=a")).startsWith("0 Yes:").doesNotContain("odd");
    }

    @Test
    void anUncertainPolicyCountsOnlyWhereTheLossTouchesIt() {
        cluster.nodes(IN_TURN).statefulSet("m", MONGO, "", "a1", "b1", "c1");
        cluster.statefulSet("odd", "app: odd", "", "a2", "b2", "c2");
        cluster.add(
                """
                {apiVersion: holdfast.dev/v1alpha1, kind: DataPlacementPolicy, metadata: {name: odd, namespace: db},
                 spec: {selector: {matchLabels: {app: odd}}, roles: [{replication: {factor: 3}, uncertain: {as: Guess, because: nobody knows}}]}}
                """);

        assertThat(plan("--lose node=a1"))
                .startsWith("0 Yes: every database that is affected works")
                .contains("do not count: db/odd");
        assertThat(plan("--drain a3")).startsWith("0 Yes:");
        assertThat(plan("--lose node=a2")).startsWith("2 Unknown: db/odd");
    }

    @Test
    void anApplicationElsewhereDoesNotSpoilADrain() {
        cluster.nodes(IN_TURN).statefulSet("m", MONGO, "", "a1", "b1", "c1");
        cluster.statefulSet("wiki", "app: wiki", "", "a2");

        assertThat(plan("--drain a3"))
                .startsWith("0 Yes:")
                .contains("do not count: db/mongodb-m, db/wiki");
        assertThat(plan("--drain a2")).startsWith("1 No:").contains("db/wiki-0 - no node");
    }

    @Test
    void aPlanForOneDatabaseCountsThoseThatItNeeds(@TempDir Path folder) throws IOException {
        Path preset =
                Files.writeString(
                        folder.resolve("preset.yaml"),
                        """
                        name: queue
                        database: Queue
                        each: [queue]
                        needs: [{what: Keeper, like: keeper, same: [release]}]
                        roles:
                        - assumed: A majority serves.
                          role: {name: all, replication: {factor: <members>}, survive: [{lose: {zone: 1}}]}
                        """);
        cluster.nodes(IN_TURN).statefulSet("q", "queue: q, release: r", "", "a1", "b1", "c1");
        cluster.statefulSet(
                "keeper",
                "app: keeper, release: r",
                "annotations: {holdfast.dev/data: majority}",
                "a2",
                "a3",
                "b2");
        String question = "db/q --preset " + preset;

        assertThat(plan(question)).startsWith("1 No:").contains("it needs Keeper db/keeper");
        assertThat(plan(question + " --lose zone=a")).startsWith("1 No:").contains("db/keeper");
        assertThat(plan(question + " --lose zone=b")).startsWith("0 Yes:");
    }

    @Test
    void withoutZonesTheLossAndTheDrainOfANodeGetAnAnswer() {
        for (String node : IN_TURN) {
            cluster.node(node, "", "");
        }
        cluster.statefulSet("m", MONGO, "", "a1", "b1", "c1");

        assertThat(plan("--lose node=a1")).startsWith("0 Yes:");
        assertThat(plan("--lose node=a1 --lose node=b1")).startsWith("1 No:");
        assertThat(plan("--drain a2")).startsWith("0 Yes:").doesNotContain("zone");
        assertThat(plan("--drain a1"))
                .startsWith("0 Yes: the drain is allowed, but db/m-0 is down meanwhile.");
        assertThat(plan("--drain a1 --drain b1")).startsWith("1 No:");
    }

    @Test
    void withoutZonesAZoneGoalThatNobodyDeclaredIsLeftOut() {
        for (String node : IN_TURN) {
            cluster.node(node, "", "");
        }
        cluster.statefulSet("m", MONGO, "", "a1", "b1", "c1");

        assertThat(plan("db/m")).startsWith("0 Yes:").doesNotContain("zone");
    }
}
