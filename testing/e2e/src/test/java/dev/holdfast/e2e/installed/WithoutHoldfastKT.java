package dev.holdfast.e2e.installed;

import static dev.holdfast.e2e.fixture.Holdfast.ONE_EACH;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.e2e.fixture.Holdfast;
import dev.holdfast.e2e.fixture.Installed;
import dev.holdfast.e2e.fixture.Longhorn;
import dev.holdfast.e2e.fixture.SharedInstallation;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.Namespaced;
import dev.holdfast.harness.StatefulSetSpec;
import dev.holdfast.policy.WellKnown;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** What happens while no instance answers, and the ways out that the manual gives. */
@SharedInstallation
final class WithoutHoldfastKT {
    private static final String WITH_AN_OPERATOR =
            "operators: [{name: operator}]\nroles: [{" + ONE_EACH + "}]";

    private final Cluster cluster;

    WithoutHoldfastKT(Cluster cluster) {
        this.cluster = cluster;
    }

    @Test
    void membersAndTheirDrainsWaitUntilOneInstanceIsBackAndAllElseGoesOn() {
        Installed holdfast = Installed.shared(cluster, Installed.Variant.AS_SHIPPED, 1);
        cluster.addZones(2);
        String running = holdfast.namespaceWithSpec(WITH_AN_OPERATOR);
        String node = holdfast.startThreeMembers(running).getFirst();
        String starting = holdfast.namespaceWithRole(ONE_EACH);
        String elsewhere = cluster.namespace();
        cluster.kubectl(
                        "label",
                        "namespace",
                        elsewhere,
                        "holdfast.dev/protect=Enforce",
                        "holdfast.dev/locality=Preferred")
                .orThrow();
        cluster.apply(
                Longhorn.volume(
                        elsewhere,
                        elsewhere,
                        "data-wiki-0",
                        Map.of(node, Longhorn.Replica.CURRENT)));

        holdfast.kill();

        StatefulSet members = cluster.createStatefulSet(holdfast.members(starting, 3).parallel());
        cluster.awaitPlacement(cluster.createStatefulSet(StatefulSetSpec.of(starting, "web", 1)));
        cluster.awaitPlacement(
                cluster.createStatefulSet(
                        StatefulSetSpec.of(elsewhere, "new", 3)
                                .labelled("app.kubernetes.io/name", "etcd")
                                .labelled("app.kubernetes.io/instance", "new")));
        cluster.awaitPlacement(
                cluster.createStatefulSet(
                        StatefulSetSpec.of(elsewhere, "wiki", 1)
                                .claiming("data", "longhorn", "1Gi")));
        holdfast.tryEviction(elsewhere, "new-0").orThrow();
        cluster.in(running)
                .kubectl(
                        "delete",
                        "pod/db-1",
                        "--dry-run=server",
                        "--as-group=system:masters",
                        "--as=system:serviceaccount:" + running + ":operator")
                .orThrow();
        assertThat(cluster.kubectl("drain", node).errors())
                .contains("failed calling webhook \"evictions.holdfast.dev\"");
        cluster.kubectl("drain", node, "--disable-eviction").orThrow();
        assertThat(cluster.placement(members)).isEmpty();

        holdfast.start(1);

        assertThat(holdfast.membersByZone(members)).hasSize(3);
        cluster.in(running).awaitServing(3);
    }

    @Test
    void afterAnOutageAMissingMemberComesAtOnceAndThePolicyWasReadyAllTheTime() {
        Installed holdfast = Installed.shared(cluster, Installed.Variant.AS_SHIPPED, 1);
        cluster.addZones(1);
        String namespace = holdfast.namespaceWithRole(ONE_EACH);
        Namespaced in = cluster.in(namespace);
        StatefulSet set = cluster.createStatefulSet(holdfast.members(namespace, 3).parallel());
        holdfast.awaitCondition(namespace, "Safe", true);
        holdfast.awaitCondition(namespace, "Ready", true);
        in.awaitServing(3);
        List<JsonNode> before = readiness(holdfast, namespace);

        holdfast.kill();
        in.deletePod("db-0");
        // The controller may still have a short pause running. It is not to win the race.
        in.kubectl("create", "quota", "hold", "--hard=pods=2").orThrow();
        lengthenPause(set);
        holdfast.start(1);

        in.awaitPods(
                pods ->
                        pods.stream()
                                .anyMatch(pod ->
                                        pod.getMetadata()
                                                .getAnnotations()
                                                .containsKey(WellKnown.WOKEN_AT)),
                "a sibling is annotated");
        // The controller does not watch quotas: the leader's next pass wakes it.
        in.kubectl("delete", "quota", "hold").orThrow();
        assertThat(cluster.awaitPlacement(set)).hasSize(3);
        // The new leader has written the status by then.
        cluster.setPodReady(namespace, "db-1", false);
        holdfast.awaitCondition(namespace, "Safe", false);
        assertThat(readiness(holdfast, namespace)).isEqualTo(before);
    }

    private static List<JsonNode> readiness(Installed holdfast, String namespace) {
        JsonNode policy = holdfast.policies(namespace).getFirst();
        return List.of(
                Holdfast.condition(policy, "Ready"), Holdfast.condition(policy, "AdmissionReady"));
    }

    /** A change is one more attempt that fails; after 18 the controller pauses 17 minutes. */
    private void lengthenPause(StatefulSet set) {
        // Kubernetes 1.33 names the StatefulSet in the error, later ones in a field.
        Pattern failure =
                Pattern.compile(
                        "(key=\"|syncing StatefulSet )"
                                + set.getMetadata().getNamespace()
                                + "/db[\",]");
        cluster.await(
                () -> {
                    String patch = "{\"metadata\": {\"annotations\": {\"attempt\": \"%s\"}}}";
                    cluster.client()
                            .resource(set)
                            .patch(
                                    PatchContext.of(PatchType.JSON_MERGE),
                                    patch.formatted(UUID.randomUUID()));
                    String log = cluster.logs("kube-controller-manager");
                    return log.lines().filter(failure.asPredicate()).count() > 25;
                },
                "many attempts have failed");
    }

    @Test
    void withoutTheWebhookConfigurationsAllGoesOnUntilTheInstallationRunsAgain() {
        Installed holdfast = Installed.shared(cluster, Installed.Variant.AS_SHIPPED, 1);
        cluster.addZones(1);
        String namespace = holdfast.namespaceWithRole(ONE_EACH);
        holdfast.kill();
        try {
            cluster.kubectl(
                            "delete",
                            "mutatingwebhookconfiguration/zz-holdfast-pods",
                            "validatingwebhookconfiguration/zz-holdfast-policies")
                    .orThrow();

            holdfast.startThreeMembers(namespace);
            cluster.setPodReady(namespace, "db-0", false);
            holdfast.tryEviction(namespace, "db-1").orThrow();
        } finally {
            holdfast.installAgain();
        }
        holdfast.start(1);
        cluster.await(
                () -> holdfast.tryEviction(namespace, "db-1").errors().contains("HF4001"),
                "the guard is back");
    }

    @Test
    void withTheFailurePolicyIgnoreMembersStartAndGoUnguarded() {
        Installed holdfast = Installed.shared(cluster, Installed.Variant.HOOKS_FAIL_OPEN, 1);
        cluster.addZones(1);
        String namespace = holdfast.namespaceWithRole(ONE_EACH);

        holdfast.kill();

        holdfast.startThreeMembers(namespace);
        cluster.setPodReady(namespace, "db-0", false);
        assertThat(holdfast.tryEviction(namespace, "db-1").exitCode()).isZero();
    }
}
