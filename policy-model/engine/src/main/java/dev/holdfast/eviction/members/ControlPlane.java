package dev.holdfast.eviction.members;

import dev.holdfast.eviction.EvictionFindings;
import dev.holdfast.policy.LabelSelector;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.reason.Remedy;
import dev.holdfast.reason.ShellCommand;
import dev.holdfast.status.Wording;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides whether control-plane nodes may go when Holdfast cannot see the cluster's own etcd, as on
 * k3s, where etcd has no pods.
 *
 * <p>Each control-plane node is assumed to be one voter of etcd. The real number of voters is
 * unknown, so the rule is stricter than a majority: one node at a time, and only while all others
 * are Ready.
 */
public final class ControlPlane {
    /** The namespace of the made-up pods that stand for etcd's voters. */
    public static final String NAMESPACE = "kube-system";

    private static final Map<String, String> LABELS =
            Map.of("component", "etcd", "tier", "assumed");
    private static final String ETCD =
            "the cluster's etcd, which is assumed to run on the control-plane nodes,";

    private ControlPlane() {}

    /**
     * Returns a made-up static pod that stands for etcd's voter on a node. It is never written to
     * the cluster.
     */
    public static PodState voter(String node) {
        return PodState.pending(NAMESPACE, "etcd-" + node)
                .runningOn(node)
                .with(pod -> {
                    pod.labels = LABELS;
                    pod.owner = Optional.of(new PodState.Owner("Node", node));
                });
    }

    /** Whether a pod is one that {@link #voter} has made up. */
    public static boolean isVoter(PodState pod) {
        return pod.uid().isEmpty()
                && pod.labels().equals(LABELS)
                && pod.namespace().equals(NAMESPACE)
                && DrainedPods.isStatic(pod);
    }

    /**
     * Judges the voters that go at the same time.
     *
     * @param replaced whether their nodes never come back
     */
    static void judge(
            ClusterView view, List<PodState> voters, boolean replaced, EvictionFindings findings) {
        List<String> all =
                nodes(
                        view.pods(NAMESPACE, new LabelSelector(LABELS, List.of())).stream()
                                .filter(ControlPlane::isVoter)
                                .toList());
        List<String> down =
                all.stream()
                        .filter(name -> node(view, name).filter(NodeState::ready).isEmpty())
                        .toList();
        List<String> running = nodes(voters).stream().filter(name -> !down.contains(name)).toList();
        if (replaced && all.size() < 3) {
            refuse(
                    findings,
                    "would be lost for good with " + Wording.names(nodes(voters)),
                    new Remedy.InWords("add control-plane nodes first, so that there are three"));
        } else if (!down.isEmpty()
                && (!running.isEmpty() || (replaced && down.size() * 2 >= all.size()))) {
            refuse(
                    findings,
                    "may lose its quorum. Already down: " + Wording.names(down),
                    new Remedy.WaitForNodes(down));
        } else if (running.size() > 1) {
            refuse(
                    findings,
                    "may lose its quorum without " + Wording.names(running),
                    new Remedy.InWords("take one control-plane node at a time"));
        } else if (running.size() == 1 && all.size() < 3) {
            String name = running.getFirst();
            String outage = "stops until %s is back, and the API server with it".formatted(name);
            if (all.size() == 1 || mayPause(view, name)) {
                findings.warn(ETCD + " " + outage);
            } else {
                refuse(findings, "has two voters, so it " + outage, new AcceptPause(name));
            }
        }
    }

    /** Refuses, and adds how to declare that etcd runs on other machines. */
    private static void refuse(EvictionFindings findings, String what, Remedy remedy) {
        findings.refused(
                ReasonCode.QUORUM_LOST,
                ETCD + " " + what,
                List.of(
                        remedy,
                        new Remedy.InWords(
                                "only if the datastore runs on other machines, label the control-plane nodes %s=%s"
                                        .formatted(
                                                WellKnown.DATASTORE,
                                                WellKnown.DATASTORE_EXTERNAL))));
    }

    private static boolean mayPause(ClusterView view, String name) {
        return node(view, name)
                .filter(node ->
                        WellKnown.DATASTORE_MAY_PAUSE.equals(
                                node.labels().get(WellKnown.DATASTORE)))
                .isPresent();
    }

    private static Optional<NodeState> node(ClusterView view, String name) {
        return Optional.ofNullable(view.node(name));
    }

    private static List<String> nodes(List<PodState> voters) {
        return voters.stream().flatMap(pod -> pod.node().stream()).sorted().toList();
    }

    private record AcceptPause(String node) implements Remedy {
        @Override
        public String action() {
            return "add a third control-plane node, or accept that downtime";
        }

        @Override
        public Optional<String> command() {
            return Optional.of(
                    ShellCommand.of(
                            "kubectl",
                            "label",
                            "node",
                            node,
                            WellKnown.DATASTORE + "=" + WellKnown.DATASTORE_MAY_PAUSE));
        }
    }
}
