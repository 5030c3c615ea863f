package dev.holdfast.replica;

import dev.holdfast.policy.DataLocality;
import dev.holdfast.policy.Role;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.NodeAffinity.Requirement;
import dev.holdfast.view.NodeAffinity.Term;
import dev.holdfast.view.PodState;
import dev.holdfast.view.SchedulingConstraints;
import dev.holdfast.view.StatefulSetState;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Separates the node affinity that Holdfast added to a pod from the affinity that its user wrote.
 *
 * <p>Under an enforced policy with {@code dataLocality: Required}, the admission webhook pins a new
 * pod to the nodes that have its data at that time, with one {@code matchFields} requirement for
 * each node. It lists these nodes in the annotation {@link WellKnown#PINNED_TO}. A replacement pod
 * gets new pins, so a prediction about it must remove the old ones.
 *
 * <p>Pods that were admitted before 0.7.0 lack the annotation. For them, a node name counts as a
 * pin if the pod's policy asks for pins. A node that the pod template names is never a pin.
 */
public final class DataPins {
    private DataPins() {}

    /** Returns whether a member's policy makes the admission webhook pin it. */
    public static boolean areWanted(ClusterView view, PodState member) {
        return view.policiesOf(member).stream()
                .anyMatch(policy -> {
                    Role role = policy.firstRoleOf(member, policy.roles().getFirst().role());
                    return policy.isEnforced()
                            && !role.onlyWarns()
                            && role.dataLocality().mode() == DataLocality.Mode.Required;
                });
    }

    /** Returns the names of the nodes that a pod is pinned to, sorted. */
    public static List<String> of(ClusterView view, PodState pod) {
        return pins(view, pod).stream().map(pin -> pin.values().getFirst()).sorted().toList();
    }

    /** Returns a copy of a pod without Holdfast's pins. */
    public static PodState without(ClusterView view, PodState pod) {
        Set<Requirement> pins = pins(view, pod);
        if (pins.isEmpty()) {
            return pod;
        }
        Set<Term> rest = new LinkedHashSet<>();
        for (Term term : pod.constraints().affinity().terms()) {
            List<Requirement> fields =
                    term.fields().stream().filter(field -> !pins.contains(field)).toList();
            if (term.labels().isEmpty() && fields.isEmpty() && !term.fields().isEmpty()) {
                // The pin was all that this term asked for, and an empty term would match no node.
                return withAffinity(pod, NodeAffinity.ANYWHERE);
            }
            rest.add(new Term(term.labels(), fields));
        }
        return withAffinity(pod, new NodeAffinity(List.copyOf(rest)));
    }

    private static PodState withAffinity(PodState pod, NodeAffinity affinity) {
        return pod.with(next ->
                next.constraints =
                        new SchedulingConstraints(affinity, pod.constraints().tolerations()));
    }

    /** Returns the requirements of a pod's node affinity that Holdfast's webhook added. */
    private static Set<Requirement> pins(ClusterView view, PodState pod) {
        if (pod.constraints().affinity().isEmpty()) {
            return Set.of();
        }
        Set<Requirement> named = named(pod);
        if (named.isEmpty()) {
            return named;
        }
        Optional<StatefulSetState> owner = StatefulSetState.of(view, pod);
        @Nullable String recorded = pod.annotations().get(WellKnown.PINNED_TO);
        if (recorded != null) {
            List<String> nodes = List.of(recorded.split(",", -1));
            named.removeIf(field -> !nodes.contains(field.values().getFirst()));
        } else if (owner.isEmpty() || !areWanted(view, pod)) {
            return Set.of();
        }
        owner.ifPresent(set -> named.removeAll(named(set.template())));
        return named;
    }

    private static Set<Requirement> named(PodState pod) {
        Set<Requirement> named = new HashSet<>();
        for (Term term : pod.constraints().affinity().terms()) {
            for (Requirement field : term.fields()) {
                if (field.operator().equals("In") && field.values().size() == 1) {
                    named.add(field);
                }
            }
        }
        return named;
    }
}
