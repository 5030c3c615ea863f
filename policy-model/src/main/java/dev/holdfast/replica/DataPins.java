package dev.holdfast.replica;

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
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tells Holdfast's pins from the rest of a member's node affinity. A pin is a requirement on the
 * name of a node, which admission adds for each node that has the member's data at that time. What
 * the pod template asks for is never a pin, so a pod whose StatefulSet is not known has none.
 */
public final class DataPins {
    private DataPins() {}

    /** Returns the names of the nodes that a pod is pinned to, sorted. */
    public static List<String> of(ClusterView view, PodState pod) {
        return pins(view, pod).stream().map(pin -> pin.values().getFirst()).sorted().toList();
    }

    /** Returns a pod with the rest of its node affinity. */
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

    private static Set<Requirement> pins(ClusterView view, PodState pod) {
        if (pod.constraints().affinity().isEmpty()) {
            return Set.of();
        }
        Set<Requirement> named = named(pod);
        if (named.isEmpty()
                || (!pod.labels().containsKey(WellKnown.POLICY)
                        && view.policiesOf(pod).isEmpty())) {
            return Set.of();
        }
        @Nullable StatefulSetState owner = StatefulSetState.of(view, pod).orElse(null);
        if (owner == null) {
            return Set.of();
        }
        named.removeAll(named(owner.template()));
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
