package dev.holdfast.cluster.object;

import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.NodeState;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;

/** Reads a core/v1 Node. */
final class NodeReader {
    private NodeReader() {}

    static NodeState read(Field node) {
        Field spec = node.at("spec");
        List<NodeState.Taint> taints =
                spec.at("taints").items().stream()
                        .map(taint ->
                                new NodeState.Taint(
                                        taint.at("key").requiredText(),
                                        taint.at("value").text(),
                                        taint.at("effect").text()))
                        .toList();
        Field ready = Metadata.condition(node, "Ready");
        return new NodeState(
                Metadata.name(node),
                node.at("metadata").at("labels").texts(),
                Metadata.isTrue(ready),
                Metadata.isTrue(ready) ? 0 : Metadata.seconds(ready.at("lastTransitionTime")),
                !spec.at("unschedulable").flag(),
                taints,
                SharedValues.of(
                        Map.copyOf(PodRequests.amounts(node.at("status").at("allocatable")))),
                List.of(),
                drained(node.at("metadata").at("annotations")));
    }

    /** A mark that cannot be read holds nobody, and does not hide the node. */
    private static NodeState.Drained drained(Field annotations) {
        if (annotations.value() instanceof Map
                && annotations.at(WellKnown.DRAINED_MEMBERS).value() instanceof String members
                && annotations.at(WellKnown.DRAINED_UNTIL).value() instanceof String until) {
            try {
                return new NodeState.Drained(
                        List.of(members.split(",")), Instant.parse(until).getEpochSecond());
            } catch (DateTimeParseException _) {
                return NodeState.Drained.NOBODY;
            }
        }
        return NodeState.Drained.NOBODY;
    }
}
