package dev.holdfast.e2e.installed;

import static dev.holdfast.e2e.installed.ProtectedDatabases.ETCD;
import static dev.holdfast.e2e.installed.ProtectedDatabases.IN_ZONE_A;
import static dev.holdfast.e2e.installed.ProtectedDatabases.NAMESPACE;
import static dev.holdfast.e2e.installed.ProtectedDatabases.statefulSet;
import static dev.holdfast.e2e.installed.ProtectedDatabases.zones;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.e2e.fixture.Installed;
import dev.holdfast.e2e.fixture.SharedInstallation;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.Thorough;
import dev.holdfast.policy.WellKnown;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Objects come in Velero's order: pods first, then policies and StatefulSets. All pods prefer zone
 * a.
 */
@SharedInstallation
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class VeleroRestoreKT {
    private static final String UNKNOWN = "app: db";

    /** A member has the labels and the scheduler that it had, and no owner. */
    private static final String MEMBER =
            """
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: data-db-%1$d, labels: {%2$s}}
            spec: {accessModes: [ReadWriteOnce], storageClassName: disk, resources: {requests: {storage: 1Gi}}}
            ---
            apiVersion: v1
            kind: Pod
            metadata:
              name: db-%1$d
              labels: {%2$s, statefulset.kubernetes.io/pod-name: db-%1$d, holdfast.dev/policy: db, velero.io/restore-name: r}
            spec:
              schedulerName: holdfast-scheduler
              containers: [{name: db, image: registry.example/db}]
              volumes: [{name: data, persistentVolumeClaim: {claimName: data-db-%1$d}}]
              %3$s
            ---
            """;

    private final Cluster cluster;
    private final Installed holdfast;

    VeleroRestoreKT(Cluster cluster) {
        this.cluster = cluster;
        this.holdfast = Installed.shared(cluster);
        cluster.addNodes("a", 3);
        cluster.addNodes("b", 1);
        cluster.addNodes("c", 1);
        cluster.addZonalDisks("disk", Duration.ofSeconds(1));

        // The API server has noticed the entry once it marks a pod.
        cluster.await(
                () -> admitted("velero.io/restore-name=r").contains(WellKnown.AWAITS_POLICY),
                "the first mark");
    }

    /** The labels and annotations that the copy of a member with this further label would get. */
    private String admitted(String label) {
        return cluster.kubectl(
                        "run",
                        "db-0",
                        "-n=default",
                        "--image=db",
                        "--dry-run=server",
                        "-o=jsonpath={.metadata.labels}{.metadata.annotations}",
                        "--labels=holdfast.dev/policy=db," + label)
                .output();
    }

    @Test
    @Thorough
    void aMemberThatIsRestoredWithoutAPolicyForgetsItsZone() {
        // The webhook fails open. Only a call that the API server itself counts as failed may be
        // repeated, and only once.
        List<String> failed = failedOpen();
        String metadata = admitted("topology.holdfast.dev/zone=a");
        if (!failedOpen().equals(failed)) {
            metadata = admitted("topology.holdfast.dev/zone=a");
        }

        assertThat(metadata).contains(WellKnown.POLICY).doesNotContain(WellKnown.DOMAIN);
    }

    private List<String> failedOpen() {
        return cluster.kubectl("get", "--raw=/metrics")
                .orThrow()
                .output()
                .lines()
                .filter(line -> line.startsWith("apiserver_admission_webhook_fail_open_count"))
                .toList();
    }

    @Test
    void membersThatComeBeforeTheirOwnersAndPoliciesGetThreeZones() {
        begin("by-preset", "Enforce", ETCD);
        begin("by-annotation", "Enforce", UNKNOWN);
        begin("by-person", "'Off'", UNKNOWN);
        // In a slow restore the leader guesses a policy from the first member, before the others
        // come.
        holdfast.awaitPolicies("by-preset");
        List<String> namespaces = List.of("by-annotation", "by-person", "by-preset");
        for (String namespace : namespaces) {
            String labels = namespace.equals("by-preset") ? ETCD : UNKNOWN;
            cluster.in(namespace).apply(member(1, labels) + member(2, labels));
        }
        cluster.staysSo(
                () -> {
                    namespaces.forEach(this::assertMembersWait);
                    return true;
                },
                Duration.ofSeconds(5),
                "the members wait");

        holdfast.enforce("by-person", List.of("db"));
        cluster.in("by-preset").apply(owner(ETCD, ""));
        cluster.in("by-annotation").apply(owner(UNKNOWN, "holdfast.dev/data: majority"));

        for (String namespace : namespaces) {
            cluster.in(namespace).awaitServing(3);
            assertThat(zones(cluster.in(namespace).pods()))
                    .as(namespace)
                    .containsExactly("a", "b", "c");
        }
    }

    /** Restores a namespace and its first member. */
    private void begin(String namespace, String enforcement, String labels) {
        cluster.in(namespace)
                .apply(NAMESPACE.formatted(namespace, enforcement) + member(0, labels));
    }

    private static String member(int ordinal, String labels) {
        return MEMBER.formatted(ordinal, labels, IN_ZONE_A);
    }

    /** A rollout would replace the restored pods. */
    private static String owner(String labels, String annotations) {
        return statefulSet("db", labels, annotations)
                .replace("replicas:", "updateStrategy: {type: OnDelete}\n  replicas:");
    }

    private void assertMembersWait(String namespace) {
        for (Pod pod : cluster.in(namespace).pods()) {
            String name = namespace + "/" + pod.getMetadata().getName();
            assertThat(pod.getMetadata().getAnnotations())
                    .as(name)
                    .containsKey(WellKnown.AWAITS_POLICY)
                    .doesNotContainKey(WellKnown.PLACED_BY);
            assertThat(pod.getSpec().getNodeName()).as(name).isNull();
        }
    }
}
