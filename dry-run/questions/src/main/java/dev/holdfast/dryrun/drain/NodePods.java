package dev.holdfast.dryrun.drain;

import dev.holdfast.eviction.members.ControlPlane;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.presets.discovery.ReportedRoles;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.util.Comparator;
import java.util.List;

/**
 * Lists the pods on a node that matter to its drain: those that have not finished, and among them
 * the pods of databases.
 */
public final class NodePods {

    private final Databases databases;
    private final ClusterView view;

    public NodePods(Databases databases) {
        this.databases = databases;
        this.view = databases.view();
    }

    long count() {
        return view.nodes().stream().mapToLong(node -> view.podsOn(node.name()).size()).sum();
    }

    /** Returns the unfinished pods of a node, sorted by namespace and name. */
    public List<PodState> on(String node) {
        return view.podsOn(node).stream()
                .filter(pod -> !pod.finished())
                .sorted(Comparator.comparing(PodState::key))
                .toList();
    }

    /** Returns the pods on a node that belong to a database, or may. */
    public List<PodState> members(String node) {
        return on(node).stream()
                .filter(pod ->
                        isMember(pod) || ControlPlane.isVoter(pod) || databases.mayBeMember(pod))
                .toList();
    }

    /**
     * Returns whether a policy selects a pod that has a role, or may have data without one: it has
     * a claim, or a DataReport names it.
     */
    private boolean isMember(PodState pod) {
        return view.policiesOf(pod).stream()
                .anyMatch(policy ->
                        !pod.claims().isEmpty()
                                || !policy.rolesOf(pod).isEmpty()
                                || ReportedRoles.isInGroup(view, pod));
    }
}
