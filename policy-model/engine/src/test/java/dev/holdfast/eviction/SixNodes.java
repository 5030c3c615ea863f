package dev.holdfast.eviction;

import static dev.holdfast.testkit.Answers.NOW;
import static dev.holdfast.testkit.Answers.evict;

import dev.holdfast.eviction.members.Eviction;
import dev.holdfast.eviction.members.PodAction;
import dev.holdfast.reason.Reason;
import dev.holdfast.testkit.SmallCluster;
import java.util.List;

/** A cluster with two nodes in each of three zones, and questions about its members. */
abstract class SixNodes {
    static final String THREE = "replication: {factor: 3}";

    static SmallCluster cluster(String role) {
        return new SmallCluster().nodes("a1", "a2", "b1", "b2", "c1", "c2").enforce(role);
    }

    static SmallCluster three() {
        return cluster(THREE).db("db-0@a1", "db-1@b1", "db-2@c1");
    }

    static List<String> reasons(EvictionAnswer answer) {
        return answer.reasons().stream().map(Reason::toString).toList();
    }

    static EvictionAnswer restart(SmallCluster cluster, String pod) {
        return Eviction.of(cluster.view(), cluster.pod(pod), PodAction.RESTART, NOW);
    }

    static String refusal(SmallCluster cluster, String pod) {
        return evict(cluster, pod).reasons().getFirst().toString();
    }
}
