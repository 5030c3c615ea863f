package dev.holdfast.e2e.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Run;
import dev.holdfast.e2e.fixture.Attempts;
import dev.holdfast.e2e.fixture.Helm;
import dev.holdfast.e2e.fixture.Packaged;
import dev.holdfast.e2e.fixture.Terminal;
import dev.holdfast.harness.CloudNativePg;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.LocalVolume;
import dev.holdfast.harness.Namespaced;
import dev.holdfast.harness.Nodes;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * CloudNativePG with real PostgreSQL under real kubelets: three synchronous instances on local
 * disks, and a client that writes all the time. The same steps run without Holdfast, and then with
 * the packaged chart. {@code -Dholdfast.seed=2} gives them another order.
 *
 * <p>PostgreSQL must lose no acknowledged write during drains, with a standby that is behind, and
 * in a power cut. A drain may pause writes for less than 20 s if the primary changes, and otherwise
 * for less than 5 s. The test prints the pauses, and needs root.
 */
@Tag("full")
@ControlPlane(
        nodes = Nodes.REAL,
        nodeMonitorGracePeriodSeconds = 50,
        controllerManagerFlags = {"--node-monitor-period=5s", "--node-eviction-rate=0.1"})
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RealPostgresKT {
    private static final String IMAGE = "nodes.test/postgresql:18.6";

    /**
     * The image has no user for PostgreSQL, so it runs as nobody. Without a request, any pod that
     * starts beside it would take its processor.
     */
    private static final String SPEC =
            """
            imageName: %s
            env: [{name: PATH, value: "%s/bin:/usr/bin"}]
            postgresUID: 65534
            postgresGID: 65534
            postgresql: {synchronous: {method: any, number: 1}}
            resources: {requests: {cpu: 750m}}
            storage: {size: 1Gi, storageClass: local}
            """;

    /** The operator alone needs about 10 s. The rest is for a busy machine. */
    private static final Duration SWITCHOVER = Duration.ofSeconds(20);

    /** While the primary stays, a write may fail once, and the client then connects again. */
    private static final Duration RETRY = Duration.ofSeconds(5);

    /** So many writes take some seconds. */
    private static final int STEADY = 100;

    private record Outcome(Step step, Duration longestPause, boolean primaryChanged) {}

    private enum Step {
        SWITCHOVER,
        DRAIN_ALL,
        TWO_DRAINS,
        STANDBY_BEHIND,
        POWER_CUT
    }

    private final Cluster cluster;
    private final Terminal terminal;
    private final CloudNativePg operator;
    private final Path server;
    private final List<String> nodes;

    RealPostgresKT(Cluster cluster, @TempDir Path folder) {
        this.cluster = cluster;
        this.terminal = Terminal.ofDeveloper(folder);
        this.operator = CloudNativePg.forCluster(cluster);
        this.server = terminal.installed("testing/harness/servers/install", "postgres");
        // Its programs run only at the path that they were installed to.
        cluster.images().add(IMAGE, server, server.toString(), "postgres");
        cluster.addStorageClass("local");
        this.nodes = cluster.addZones(1);
        operator.installOnRealNodes();
    }

    @Test
    @Order(1)
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void theOperatorAloneLosesNoWrite() throws Exception {
        var _ = runSteps(create("alone"), false);

        cluster.kubectl("delete", "namespace", "alone").orThrow();
    }

    @Test
    @Order(2)
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void withHoldfastNoWriteIsLostAndNoDrainPausesWritesForLongerThanASwitchover()
            throws Exception {
        Helm.on(cluster, terminal.folder())
                .run(
                        "install",
                        "holdfast",
                        Packaged.chartFor(cluster, terminal).toString(),
                        "-n=holdfast",
                        "--create-namespace",
                        "--wait",
                        "--set=reporters.enabled=true");
        Database database = create("protected");
        Namespaced here = cluster.in(database.namespace());
        here.kubectl(
                        "create",
                        "role",
                        "reporter",
                        "--verb=get",
                        "--resource=secrets",
                        "--resource-name=pay-server")
                .orThrow();
        here.kubectl(
                        "create",
                        "rolebinding",
                        "reporter",
                        "--role=reporter",
                        "--serviceaccount=holdfast:holdfast-reporter")
                .orThrow();

        List<Outcome> outcomes = runSteps(database, true);

        assertThat(outcomes)
                .filteredOn(outcome -> outcome.step() != Step.POWER_CUT)
                .allSatisfy(outcome ->
                        assertThat(outcome.longestPause())
                                .isLessThan(outcome.primaryChanged() ? SWITCHOVER : RETRY));
    }

    private Database create(String namespace) {
        cluster.addVolumes(
                nodes.stream()
                        .map(node -> LocalVolume.on(node, node + "-" + namespace, "local", "1Gi"))
                        .toList());
        Database database = Database.create(cluster, namespace, SPEC.formatted(IMAGE, server));
        database.awaitHealthy(3);
        return database;
    }

    private void awaitReportedYes(Database database) {
        cluster.in("holdfast").awaitServing(3);
        cluster.await(
                () ->
                        Run.of(
                                                "survive",
                                                "-n",
                                                database.namespace(),
                                                "--require=reported",
                                                "--fail-on=unknown",
                                                "--kubeconfig=" + cluster.kubeconfig())
                                        .exitCode()
                                == 0,
                "the report says that the database survives");
    }

    /** Runs all steps, and asserts after each that no acknowledged write is lost. */
    private List<Outcome> runSteps(Database database, boolean withHoldfast)
            throws IOException, SQLException {
        var random = new Random(Integer.getInteger("holdfast.seed", 1));
        List<Step> steps = new ArrayList<>(List.of(Step.values()));
        Collections.shuffle(steps, random);
        List<Outcome> outcomes = new ArrayList<>();
        try (var client = new PostgresClient(database);
                var writes = new Attempts(Duration.ofMillis(50), client::write)) {
            awaitSteady(writes);
            for (Step step : steps) {
                if (withHoldfast) {
                    awaitReportedYes(database);
                }
                int timeline = database.timeline();
                writes.endPeriod();
                take(step, new Maintenance(database), random, withHoldfast);
                database.awaitHealthy(3);
                awaitSteady(writes);
                Attempts.Period period = writes.endPeriod();
                var outcome =
                        new Outcome(step, period.longestPause(), database.timeline() != timeline);
                System.out.printf(
                        "%s: %s, %d writes%n", database.namespace(), outcome, period.worked());
                assertThat(client.lost()).as("lost by %s", step).isEmpty();
                outcomes.add(outcome);
            }
        }
        return outcomes;
    }

    private void take(Step step, Maintenance maintenance, Random random, boolean withHoldfast) {
        switch (step) {
            case SWITCHOVER -> maintenance.switchOver();
            case DRAIN_ALL -> {
                if (withHoldfast) {
                    maintenance.drainAllByHoldfast();
                } else {
                    maintenance.drainAllByKubectl();
                }
            }
            case TWO_DRAINS -> maintenance.drainTwoAtOnce(random);
            case STANDBY_BEHIND ->
                    assertThat(maintenance.drainWhileAStandbyIsBehind())
                            .as("the drain waited")
                            .isEqualTo(withHoldfast);
            case POWER_CUT -> maintenance.cutThePrimarysPower(operator);
        }
    }

    /** Waits for further writes, so that late effects count for their own step. */
    private void awaitSteady(Attempts writes) {
        int before = writes.worked();
        cluster.await(
                () -> writes.worked() >= before + STEADY && writes.workedInARow() >= STEADY,
                "writes are steady");
    }
}
