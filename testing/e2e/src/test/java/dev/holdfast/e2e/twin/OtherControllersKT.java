package dev.holdfast.e2e.twin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.e2e.fixture.Holdfast;
import dev.holdfast.e2e.fixture.Installed;
import dev.holdfast.e2e.fixture.SharedInstallation;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.CommandResult;
import dev.holdfast.harness.Namespaced;
import dev.holdfast.harness.Thorough;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.Schedulers;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * What autoscalers, the descheduler and queues see of Holdfast. {@link ControllerTwinsKT} runs the
 * real programs.
 */
@SharedInstallation
final class OtherControllersKT {
    private final Cluster cluster;

    OtherControllersKT(Cluster cluster) {
        this.cluster = cluster;
    }

    private Tenant tenant(Mode mode) {
        return Tenant.of(cluster, Installed.Variant.AS_SHIPPED, mode);
    }

    /** Returns the refusal of a dry run of the descheduler's eviction, or an empty text. */
    private String deschedule(Tenant tenant, String pod, String plugin) {
        String eviction =
                """
                {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "%s", "annotations":
                  {"requested-by": "sigs.k8s.io/descheduler", "reason": "triggered by default/%s: "}}}
                """
                        .formatted(pod, plugin);
        CommandResult answer =
                cluster.kubectlOn(
                        eviction,
                        "create",
                        "--raw=/api/v1/namespaces/%s/pods/%s/eviction?dryRun=All"
                                .formatted(tenant.namespace(), pod));
        return answer.exitCode() == 0 ? "" : answer.errors();
    }

    private static List<String> spreadKeys(Pod pod) {
        return pod.getSpec().getTopologySpreadConstraints().stream()
                .map(TopologySpreadConstraint::getTopologyKey)
                .toList();
    }

    @Test
    void theDeschedulerMayNotEvictAPodThatWouldReturn() {
        Tenant tenant = tenant(Mode.Locality);
        List<String> nodes = cluster.addZones(1);
        tenant.createApp("shop", 1, 1, nodes.subList(0, 2), "");
        tenant.in().awaitServing(1);

        cluster.await(
                () -> deschedule(tenant, "shop-0", "LowNodeUtilization").contains("HF4011"),
                "the eviction is refused");
        assertThat(deschedule(tenant, "shop-0", "PodLifeTime")).isEmpty();
        assertThat(tenant.holdfast().tryEviction(tenant.namespace(), "shop-0").exitCode()).isZero();

        cluster.kubectl("cordon", nodes.get(2)).orThrow();
        cluster.await(
                () -> deschedule(tenant, "shop-0", "LowNodeUtilization").isEmpty(),
                "all open nodes are equally good");
    }

    @Test
    @Thorough
    void theDeschedulerMayEvictARemotePodOnceItsCopyHasRoom() {
        Tenant tenant = tenant(Mode.Locality);
        List<String> nodes = cluster.addZones(2);
        Runnable free = tenant.fill(nodes.getFirst(), 16);
        tenant.createApp("shop", 1, 1, nodes.subList(0, 1), "");
        tenant.in().awaitServing(1);
        cluster.await(
                () -> deschedule(tenant, "shop-0", "HighNodeUtilization").contains("HF4011"),
                "the pod stays in the zone of its copy");

        free.run();

        cluster.await(
                () -> deschedule(tenant, "shop-0", "HighNodeUtilization").isEmpty(),
                "the pod may go to its copy");
    }

    @Test
    @Thorough
    void ofTwoRequiredPodsOneIsMarkedWhileTheOtherCopyHasRoomForOnlyOne() {
        Tenant tenant = tenant(Mode.Required);
        List<String> nodes = cluster.addZones(1);
        cluster.kubectl("cordon", nodes.get(1)).orThrow();
        Runnable free = tenant.fill(nodes.get(1), 8);
        tenant.createApp("shop", 2, 7, nodes.subList(0, 2), "");
        tenant.awaitHints("shop-0", "both");
        tenant.awaitHints("shop-1", "both");

        cluster.kubectl("uncordon", nodes.get(1)).orThrow();
        tenant.awaitHints("shop-0", "");
        assertThat(tenant.in().pod("shop-1").getMetadata().getAnnotations())
                .containsKey("karpenter.sh/do-not-disrupt");

        free.run();
        tenant.awaitHints("shop-1", "");
    }

    @Test
    void onlyAPersonMayEvictARequiredMemberThatHasNoOtherRoom() {
        Tenant tenant = tenant(Mode.Off);
        List<String> nodes = cluster.addZones(1);
        tenant.requireCopy("shop");
        tenant.fill(nodes.get(1), 10);
        tenant.createApp("shop", 1, 7, nodes.subList(0, 2), "");
        tenant.awaitHints("shop-0", "both");

        cluster.kubectl("taint", "node", nodes.getFirst(), "karpenter.sh/disrupted:NoSchedule")
                .orThrow();

        cluster.await(
                () ->
                        tenant.holdfast()
                                .tryEviction(tenant.namespace(), "shop-0")
                                .errors()
                                .contains("free up CPU and memory on " + nodes.get(1)),
                "the eviction is refused");
        assertThat(cluster.kubectl("drain", nodes.getFirst(), "--timeout=2m").exitCode()).isZero();
    }

    @Test
    void aMemberHasAZoneConstraintFromItsFirstPodUntilItsDiskIsMade() {
        Tenant tenant = tenant(Mode.Warn);
        cluster.addNodes("a", 2);
        cluster.addNodes("b", 1);
        tenant.holdfast().awaitNodes();
        tenant.createDatabase(3, 1);
        tenant.in().awaitServing(3);
        assertThat(tenant.in().pods()).allMatch(pod -> spreadKeys(pod).contains(Tenant.ZONE));
        assertThat(tenant.in().messages("db-0"))
                .doesNotContainPattern("nodes are available.*HF2006");

        tenant.holdfast().awaitPolicies(tenant.namespace());
        tenant.in().deletePod("db-0");
        tenant.in().awaitServing(3);

        assertThat(spreadKeys(tenant.in().pod("db-0"))).containsExactly("kubernetes.io/hostname");
        cluster.await(
                () ->
                        deschedule(tenant, "db-0", "RemovePodsViolatingTopologySpreadConstraint")
                                .contains("HF4011"),
                "the constraints of the others do not evict it");
    }

    @Test
    @Thorough
    void aMemberThatOnlyLacksASecondNodeGetsNoHintForKarpenter() {
        Tenant tenant = tenant(Mode.Enforce);
        cluster.addZones(1);
        tenant.createDatabase(1, 1);

        tenant.awaitHints("db-0", "cluster-autoscaler");

        assertThat(tenant.in().pod("db-0").getMetadata().getAnnotations())
                .doesNotContainKey("karpenter.sh/do-not-disrupt");
    }

    @Test
    void aMemberOnTheLastNodeOfItsZoneIsMarkedForClusterAutoscaler() {
        Tenant tenant = tenant(Mode.Off);
        List<String> nodes = cluster.addZones(1);
        tenant.holdfast().enforce(tenant.namespace(), List.of("db"));
        String member =
                "db-"
                        + tenant.holdfast()
                                .startThreeMembers(tenant.namespace())
                                .indexOf(nodes.getLast());
        tenant.awaitHints(member, "cluster-autoscaler");

        cluster.addNodes("c", 1);

        tenant.awaitHints(member, "");
    }

    @Test
    @Thorough
    void aPodThatAskedForBinPackingGetsTheFullerNodeWithACopy() {
        Tenant tenant = tenant(Mode.Locality);
        List<String> nodes = cluster.addZones(1);
        tenant.fill(nodes.get(1), 10);
        tenant.fill(nodes.get(2), 12);

        tenant.createApp("packed", 1, 0, nodes.subList(0, 2), "schedulerName: " + Schedulers.GKE);
        tenant.createApp("usual", 1, 0, nodes.subList(0, 2), "");
        tenant.in().awaitServing(2);

        assertThat(tenant.nodeOf("packed-0")).isEqualTo(nodes.get(1));
        assertThat(tenant.nodeOf("usual-0")).isEqualTo(nodes.get(0));
    }

    @Test
    @Thorough
    void aQueueDoesNotUseUpMaxWait() {
        Tenant tenant = tenant(Mode.Off);
        List<String> nodes = cluster.addZones(1);
        tenant.fill(nodes.get(2), 16);
        tenant.holdfast()
                .apply(
                        tenant.namespace(),
                        Holdfast.policy(
                                "db",
                                "maxWait: 6s\nroles: [{replication: {factor: 3}, survive: [{lose: {zone: 1}}]}]"));
        tenant.createStatefulSet(
                "db", 3, "app: db", "db", 1, "schedulingGates: [{name: example.com/queue}]");
        tenant.in().awaitPods(pods -> pods.size() == 3, "all pods are queued");
        cluster.staysSo(
                () -> tenant.in().pods().stream().noneMatch(Namespaced::serves),
                Duration.ofSeconds(8),
                "the pods are gated");

        Instant released = Instant.now();
        tenant.in()
                .kubectl(
                        "patch",
                        "pod",
                        "db-0",
                        "db-1",
                        "db-2",
                        "--type=merge",
                        "-p={\"spec\": {\"schedulingGates\": []}}")
                .orThrow();
        tenant.in().awaitServing(3);

        assertThat(tenant.in().pods())
                .allMatch(
                        pod -> pod.getMetadata().getAnnotations().containsKey(WellKnown.UNGATED_AT))
                .anyMatch(pod ->
                        Instant.parse(pod.getStatus().getStartTime())
                                .isAfter(released.plusSeconds(5)));
    }
}
