package dev.holdfast.controller.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.controller.webhook.RunningLeader;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.NodeSpec;
import dev.holdfast.harness.StatefulSetSpec;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.policy.WellKnown;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** What kubectl shows of a policy while the cluster changes. */
final class PolicyStatusesKT extends RunningLeader {
    PolicyStatusesKT(Cluster cluster) {
        super(cluster);
    }

    private void member(String namespace, String db, String name, String label, String value) {
        StatefulSetSpec spec =
                StatefulSetSpec.of(namespace, db + "-" + name, 1)
                        .labelled("db", db)
                        .selectingNodes(label, value);
        cluster.createStatefulSet(db.equals("safe") ? spec.marked() : spec);
    }

    private String line(String namespace, String policy) {
        return cluster.kubectl("get", "dpp", "-n", namespace)
                .output()
                .lines()
                .filter(line -> line.startsWith(policy + " "))
                .findFirst()
                .orElse("")
                .replaceAll(" +", " ");
    }

    private void awaitLine(String namespace, String policy, String pattern) {
        AtomicReference<String> last = new AtomicReference<>("");
        try {
            cluster.await(
                    () -> {
                        last.set(line(namespace, policy));
                        return last.get().matches(pattern);
                    },
                    pattern);
        } catch (RuntimeException e) {
            throw new AssertionError("the last line was: " + last.get(), e);
        }
    }

    private void awaitEvent(String namespace, String policy, String reason) {
        cluster.await(
                () ->
                        cluster.kubectl("describe", "dpp", policy, "-n", namespace)
                                .output()
                                .contains(reason),
                reason + " where people look at the policy");
    }

    @Test
    void statusSaysWhetherTheDataIsSafeAndFollowsTheCluster() {
        List.of("a", "b", "c").forEach(zone -> cluster.addNodes(zone, 1));
        cluster.addNodes(NodeSpec.of(1).labelled("zone", "none"));
        String namespace = cluster.namespace();
        for (String zone : List.of("a", "b", "c")) {
            member(namespace, "safe", zone, NodeSpec.ZONE, zone);
        }
        for (int i = 0; i < 3; i++) {
            member(namespace, "close", "" + i, NodeSpec.ZONE, i == 0 ? "b" : "c");
        }
        member(namespace, "blind", "0", NodeSpec.ZONE, "b");
        member(namespace, "blind", "1", NodeSpec.ZONE, "c");
        member(namespace, "blind", "2", "zone", "none");
        for (String name : List.of("safe", "close", "blind")) {
            apply(policy(namespace, name, "Warn"));
        }

        awaitLine(
                namespace,
                "safe",
                "safe yes 3/3 3/3 Serving Warn \\S+ survives the loss of any 1 zone");
        awaitLine(
                namespace,
                "close",
                "close NO 3/3 3/3 Serving Warn \\S+ without zone c, data cannot be read or written");
        awaitLine(namespace, "blind", "blind unknown 3/3 3/3 Serving Warn \\S+ .*zone.*");
        assertThat(statuses.count(Result.FAIL)).isPositive();
        cluster.await(
                () ->
                        cluster.client().pods().inNamespace(namespace).list().getItems().stream()
                                .allMatch(pod ->
                                        Objects.equals(
                                                pod.getMetadata().getLabels().get(WellKnown.POLICY),
                                                pod.getMetadata().getLabels().get("db"))),
                "the label of its policy on each member");

        for (String condition : List.of("Safe", "Accepted", "MembersPrepared")) {
            cluster.kubectl("wait", "--for=condition=" + condition, "dpp/safe", "-n", namespace)
                    .orThrow();
        }
        cluster.kubectl(
                        "wait",
                        "--for=condition=MembersPrepared=False",
                        "dpp/close",
                        "-n",
                        namespace)
                .orThrow();

        cluster.failZone("a");
        awaitLine(
                namespace,
                "safe",
                "safe NO 3/3 2/3 Serving Warn \\S+ zone a is down; works now, but would not survive the loss of zone . too");
        awaitEvent(namespace, "safe", "DataAtRisk");
        cluster.healZone("a");
        awaitLine(namespace, "safe", "safe yes .*");
        awaitEvent(namespace, "safe", "DataSafeAgain");
        cluster.kubectl("delete", "dpp", "--all", "-n", namespace).orThrow();
        cluster.await(
                () ->
                        cluster.client().pods().inNamespace(namespace).list().getItems().stream()
                                .noneMatch(pod ->
                                        pod.getMetadata()
                                                .getLabels()
                                                .containsKey(WellKnown.POLICY)),
                "no label without a policy");
    }

    @Test
    void aScaleUpThatWaitsForNodesIsNoOutage() {
        List<String> nodes = new ArrayList<>();
        String namespace = cluster.namespace();
        for (String zone : List.of("x", "y", "z")) {
            nodes.addAll(cluster.addNodes(zone, 1));
            member(namespace, "grow", zone, NodeSpec.ZONE, zone);
        }
        apply(policy(namespace, "grow", "Warn"));
        try {
            awaitLine(namespace, "grow", "grow yes 3/3 3/3 .*");

            cluster.kubectl("cordon", nodes.getFirst()).orThrow();
            cluster.kubectl("scale", "statefulset", "grow-x", "--replicas=3", "-n", namespace)
                    .orThrow();

            awaitLine(namespace, "grow", "grow yes 4/5 3/5 .*");
            assertThat(
                            cluster.kubectl(
                                            "get",
                                            "dpp",
                                            "grow",
                                            "-n",
                                            namespace,
                                            "-o",
                                            "jsonpath={.status.newMembers[*].name}")
                                    .output())
                    .isEqualToIgnoringWhitespace("grow-x-1 grow-x-2");
        } finally {
            cluster.kubectl("delete", "dpp,statefulset", "--all", "-n", namespace).orThrow();
            nodes.forEach(node -> cluster.kubectl("delete", "node", node).orThrow());
        }
    }
}
