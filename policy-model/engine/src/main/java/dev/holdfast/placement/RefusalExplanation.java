package dev.holdfast.placement;

import dev.holdfast.placement.goals.PlaceValue;
import dev.holdfast.placement.goals.RankedPlaces;
import dev.holdfast.placement.member.MemberToPlace;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.replica.UsableNodes;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.Topology;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Turns the code of a refused node into a {@link Reason} for users. In each list below, the first
 * text is the cause, and the others are remedies.
 */
final class RefusalExplanation {
    private RefusalExplanation() {}

    static Reason of(ClusterView view, PolicyPlacement policy, int id, ReasonCode code) {
        @Nullable NodeState node = view.node(id);
        String name = node == null ? "the node" : node.name();
        List<String> texts =
                switch (code) {
                    case DOMAIN_LABEL_MISSING -> {
                        String label = missingLabel(policy.member().firstRole().topology(), node);
                        yield List.of(
                                name + " has no label " + label,
                                "label the node: kubectl label node " + name + " " + label + "=...",
                                "or set onMissing: Alone for the domain");
                    }
                    case SPREAD ->
                            List.of(
                                    "the spread of the policy allows no more members there",
                                    "add nodes in another domain",
                                    "or raise max, or make the spread Preferred");
                    case VOLUME_ELSEWHERE ->
                            List.of("its volume cannot be attached there", "wait for a node");

                    case BETTER_ELSEWHERE, RACK_ELSEWHERE -> better(policy, id, code);
                    case GROUP_UNKNOWN ->
                            List.of(
                                    "the pod lacks the label or name that says whose data it holds",
                                    "add the label to the pod template");

                    case COPIES_OUTSIDE ->
                            List.of(
                                    "most copies of its volume are in another "
                                            + policy.member()
                                                    .firstRole()
                                                    .role()
                                                    .volume()
                                                    .within()
                                                    .orElse("domain"),
                                    "run the pod where most copies are");
                    case NOT_FOR_POD ->
                            List.of(
                                    "its nodeSelector or node affinity excludes the node, or it does not tolerate a taint there",
                                    "change the pod template if it is to run there");
                    case DRAINED_ELSEWHERE ->
                            List.of(
                                    "holdfast drain took it from another zone or rack, and it waits for a node there",
                                    "wait until the drain uncordons the nodes",
                                    "or remove the annotation "
                                            + WellKnown.DRAINED_MEMBERS
                                            + " from its former node");
                    case NODE_LOST -> List.of(name + " is down for good", "replace the node");
                    default -> aboutVolumes(view, policy.member().pod(), id, code);
                };
        return Reason.ofField(
                code,
                texts.getFirst(),
                field(policy.member(), code),
                texts.subList(1, texts.size()));
    }

    /** Explains a refusal that follows from the pod's volumes, without a policy. */
    static Reason ofVolumes(ClusterView view, PodState pod, int id, ReasonCode code) {
        List<String> texts = aboutVolumes(view, pod, id, code);
        return Reason.ofField(code, texts.getFirst(), "", texts.subList(1, texts.size()));
    }

    /** Returns the path of the policy's field that causes a refusal, or an empty text. */
    private static String field(MemberToPlace member, ReasonCode code) {
        String role =
                "spec.roles["
                        + member.policy()
                                .policy()
                                .spec()
                                .roles()
                                .indexOf(member.firstRole().role());
        return switch (code) {
            case DOMAIN_LABEL_MISSING -> "spec.domains";
            case SPREAD -> role + "].spread";
            case NO_CURRENT_COPY, COPY_NOT_CURRENT, COPIES_UNKNOWN -> role + "].dataLocality";
            case COPIES_OUTSIDE -> role + "].volume.within";
            case BETTER_ELSEWHERE -> role + "].survive";
            case RACK_ELSEWHERE, GROUP_UNKNOWN -> role + "].replication";
            default -> "";
        };
    }

    private static List<String> aboutVolumes(
            ClusterView view, PodState pod, int id, ReasonCode code) {
        return switch (code) {
            case NO_CURRENT_COPY ->
                    List.of("no copy of its volume is there", "rebuild a copy there");
            case COPY_NOT_CURRENT ->
                    List.of("the copy of its volume is out of date", "wait for it");
            case COPIES_UNKNOWN ->
                    List.of(
                            "where the copies of its volume are is unknown",
                            "add the storage system's objects to what Holdfast reads");
            case STORAGE_DOWN ->
                    Optional.ofNullable(view.node(id))
                            .flatMap(node -> UsableNodes.missingDriver(view, pod, node))
                            .map(driver ->
                                    List.of(
                                            "the node does not have the CSI driver " + driver,
                                            "run that driver on the node"))
                            .orElse(List.of("its storage system is down there", "bring it back"));
            case RESTORING -> List.of("Stork is restoring its volume", "wait for the restore");
            default -> List.of(code.text());
        };
    }

    private static List<String> better(PolicyPlacement policy, int id, ReasonCode code) {
        RankedPlaces places = policy.places();
        Topology topology = policy.member().firstRole().topology();
        int best = Arrays.stream(places.bestNodes()).findFirst().orElse(-1);
        @Nullable NodeState bestNode = policy.member().view().node(best);
        @Nullable PlaceValue value = best < 0 ? null : places.valueOf(best).orElse(null);
        @Nullable PlaceValue here = places.valueOf(id).orElse(null);
        if (bestNode == null || value == null || here == null) {
            return List.of(code.text());
        }
        String wait =
                "wait: the pod is allowed here after the policy's maxWait, 10 minutes by default";
        if (policy.member().isExpected(best)) {
            String zone = named(topology, 0, topology.value(0, best));
            return List.of(
                    zone + " " + value.advantageOver(here) + ", but has no node for the pod yet",
                    wait,
                    "or add a node in " + zone);
        }
        return List.of(
                place(topology, id, best, bestNode) + " " + value.advantageOver(here),
                wait,
                "or free up CPU and memory on the better nodes");
    }

    /** The outermost domain in which two nodes differ, or the node itself. */
    private static String place(Topology topology, int refused, int best, NodeState node) {
        for (int domain = 0; domain < topology.labelled(); domain++) {
            int value = topology.value(domain, best);
            if (value >= 0 && value != topology.value(domain, refused)) {
                return named(topology, domain, value);
            }
        }
        return "node " + node.name();
    }

    private static String named(Topology topology, int domain, int value) {
        return topology.domains().get(domain).name() + " " + topology.name(domain, value);
    }

    private static String missingLabel(Topology topology, @Nullable NodeState node) {
        return node == null ? "" : topology.missingLabel(node).orElse("");
    }
}
