package dev.holdfast.e2e.installed;

import static dev.holdfast.e2e.fixture.Holdfast.ONE_EACH;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.e2e.fixture.Holdfast;
import dev.holdfast.e2e.fixture.Installed;
import dev.holdfast.e2e.fixture.SharedInstallation;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.CommandResult;
import dev.holdfast.harness.Namespaced;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What follows from a DataReport that an operator writes about three members. */
@SharedInstallation
final class ReportsKT {
    private static final String GROUPS =
            "groups: [{name: topic orders, members: [db-0, db-1, db-2], read: 1, write: 2}]";
    private static final String CURRENT = "current: true";

    private final Cluster cluster;
    private final Installed holdfast;
    private final String namespace;
    private final Namespaced in;

    ReportsKT(Cluster cluster) {
        this.cluster = cluster;
        this.holdfast = Installed.shared(cluster);
        this.namespace = cluster.namespace();
        this.in = cluster.in(namespace);
        cluster.addZones(1);
    }

    /** A report of now, with these fields of the three members. */
    private void report(String... members) {
        report(Instant.now(), GROUPS, members).orThrow();
    }

    private CommandResult report(Instant observed, String furtherFields, String... members) {
        StringJoiner listed = new StringJoiner(", ");
        for (int i = 0; i < members.length; i++) {
            listed.add("{pod: db-%d, uid: '%s', %s}".formatted(i, uid("db-" + i), members[i]));
        }
        String report =
                """
                apiVersion: holdfast.dev/v1alpha1
                kind: DataReport
                metadata: {name: db}
                spec: {observedAt: "%s", members: [%s], %s}
                """
                        .formatted(observed, listed, furtherFields);
        return cluster.kubectlOn(report, "apply", "--server-side", "-n", namespace);
    }

    private String uid(String pod) {
        return in.pod(pod).getMetadata().getUid();
    }

    private String refusal() {
        return holdfast.tryEviction(namespace, "db-0").errors();
    }

    @Test
    void theNextMemberGoesOnlyWhenAFreshReportSaysThatTheOthersAreCurrent() {
        holdfast.apply(
                namespace,
                Holdfast.policy("db", "roles: [{%s, reports: Required}]".formatted(ONE_EACH)));
        holdfast.startThreeMembers(namespace);
        String[] all = {CURRENT, CURRENT, CURRENT};
        assertThat(report(Instant.now(), GROUPS + ", lag: 1", all).errors()).contains("lag");
        assertThat(report(Instant.now(), "database: Kafka", all).errors())
                .contains("a report needs groups");
        assertThat(refusal()).contains("requires a DataReport");

        report(Instant.now().minusSeconds(100), GROUPS, all).orThrow();
        holdfast.awaitStatus(namespace, "report db is stale");
        assertThat(refusal()).contains("denied the request");

        report(CURRENT, "current: false, because: is 53 MB behind", CURRENT);
        holdfast.awaitStatus(namespace, "db-1 is 53 MB behind");
        assertThat(refusal()).contains("db-1 is 53 MB behind");

        String failing = ", failure: two members lead, databaseFailedAt: '" + Instant.now() + "'";
        report(Instant.now(), GROUPS + failing, all).orThrow();
        assertThat(refusal()).contains("the database is failing: two members lead");

        report(all);
        in.deletePod("db-1", "--now");
        in.awaitServing(3);
        assertThat(refusal()).contains("db-1 has restarted since");

        report(all);
        holdfast.awaitStatus(namespace, "GoalsHold");
        holdfast.tryEviction(namespace, "db-0").orThrow();
    }

    /** The Ready endpoints of a Service, each with the zones whose clients it is to get. */
    private static List<String> ready(List<EndpointSlice> slices) {
        return slices.stream()
                .flatMap(slice -> Stream.ofNullable(slice.getEndpoints()).flatMap(List::stream))
                .filter(endpoint -> Boolean.TRUE.equals(endpoint.getConditions().getReady()))
                .map(endpoint ->
                        endpoint.getTargetRef().getName()
                                + (endpoint.getHints() == null
                                        ? ""
                                        : " "
                                                + endpoint.getHints()
                                                        .getForZones()
                                                        .getFirst()
                                                        .getName()))
                .sorted()
                .toList();
    }

    private void awaitEndpoints(String service, String... expected) {
        cluster.await(
                cluster.client()
                        .discovery()
                        .v1()
                        .endpointSlices()
                        .inNamespace(namespace)
                        .withLabel("kubernetes.io/service-name", service),
                slices -> ready(slices).equals(List.of(expected)),
                slices -> "%s has %s, not %s".formatted(service, List.of(expected), ready(slices)));
    }

    @Test
    void theServicesOfTheExampleFollowAFailoverAndOutliveAStaleReport() {
        in.kubectl("apply", "-f", "../../manifests/examples/routing").orThrow();
        holdfast.awaitPolicies(namespace);
        holdfast.startThreeMembers(namespace);
        Map<String, String> zones = Outages.zones(cluster, namespace);
        // A simulated pod has no address, and so is no endpoint. Nothing connects to these.
        for (int i = 0; i < 3; i++) {
            String status =
                    "{\"status\": {\"podIP\": \"192.0.2.1%1$d\", \"podIPs\": [{\"ip\": \"192.0.2.1%1$d\"}]}}"
                            .formatted(i);
            in.kubectl(
                            "patch",
                            "pod",
                            "db-" + i,
                            "--subresource=status",
                            "--type=merge",
                            "-p",
                            status)
                    .orThrow();
        }
        String follows = "group: shard-0, current: true";
        String leads = follows + ", leader: true";
        String uid = uid("db-0");
        UnaryOperator<String> inItsZone = pod -> pod + " " + zones.get(pod);

        report(leads, follows, "group: shard-0, current: false");
        awaitEndpoints("db-write", "db-0");
        awaitEndpoints("db-read", inItsZone.apply("db-0"), inItsZone.apply("db-1"));
        awaitEndpoints("db-shard-0", "db-0", "db-1", "db-2");

        report("group: shard-0, current: false", leads, follows);
        awaitEndpoints("db-write", "db-1");
        awaitEndpoints("db-read", inItsZone.apply("db-1"), inItsZone.apply("db-2"));

        report(Instant.now().minusSeconds(100), GROUPS, follows, follows, leads).orThrow();
        holdfast.awaitStatus(namespace, "report db is stale");
        awaitEndpoints("db-write", "db-1");

        in.kubectl("delete", "dpp/db").orThrow();
        awaitEndpoints("db-write");
        assertThat(uid("db-0")).as("no pod was restarted").isEqualTo(uid);
    }
}
