package dev.holdfast.move;

import dev.holdfast.eviction.members.DataLoss;
import dev.holdfast.eviction.members.DataStep;
import dev.holdfast.move.MemberGroups.Group;
import dev.holdfast.policy.Goal.Operation;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.policy.Replication;
import dev.holdfast.quorum.ReplicaGroup.Question;
import dev.holdfast.replica.GroupBuilder;
import dev.holdfast.replica.ReportedGroup;
import dev.holdfast.replica.RoleContext;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.Topology;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a move does to the data of one member, and to its rack. */
record MemberData(ClusterView view, PodState pod, List<Group> groups) {

    /**
     * Whether a move deletes data or leaves it behind. A member with no volume for data at all
     * starts empty after every restart of its container. It may move while the others have all that
     * was acknowledged.
     */
    boolean isDeleted() {
        return groups.stream().filter(this::holdsData).anyMatch(this::isDeleted);
    }

    private boolean isDeleted(Group group) {
        List<DataLoss> lost =
                DataLoss.of(view, group.context().firstRole(pod), pod, new DataStep.Move());
        return lost.stream()
                .anyMatch(data ->
                        data.kind() != DataLoss.Kind.CONTAINER || !othersHaveAllWrites(group));
    }

    /** A report knows better than the labels who is a witness. */
    boolean holdsData(Group group) {
        @Nullable ReportedGroup reported = group.reported();
        return reported == null
                ? group.context().role().replication().data(pod.labels()) > 0
                : reported.report().hasDataOn(pod.name(), reported.group());
    }

    boolean othersHaveAllWrites(Group group) {
        Question acked = Question.now(group.context().topology().domains().size(), Operation.Acked);
        return group.with(pod, GroupBuilder::addEmpty).result(acked) == Result.HOLD;
    }

    /**
     * Whether the database would find a member with data in another rack. Its rack goes with the
     * node unless a label names it, and that label is no copy of the node's.
     */
    boolean changesRack(NodeState from, NodeState to) {
        return groups.stream()
                .filter(this::holdsData)
                .map(Group::context)
                .anyMatch(role -> changesRack(role, from, to));
    }

    private boolean changesRack(RoleContext role, NodeState from, NodeState to) {
        Replication replication = role.role().replication();
        Optional<Integer> domain = replication.rack().flatMap(rack -> role.domain(rack.domain()));
        if (domain.isEmpty()) {
            return false;
        }
        Topology topology = role.topology();
        boolean leaves =
                domain.get() == topology.labelled()
                        || topology.value(domain.get(), view.nodeId(from.name()))
                                != topology.value(domain.get(), view.nodeId(to.name()));
        @Nullable String here = Topology.valueOf(topology.domains().get(domain.get()), from);
        boolean bringsData =
                !pod.claims().isEmpty() || role.firstRole(pod).volume().isAlwaysAvailable();
        return leaves
                && replication
                        .rackOf(pod.labels())
                        .map(rack -> rack.equals(here))
                        .orElse(bringsData);
    }
}
