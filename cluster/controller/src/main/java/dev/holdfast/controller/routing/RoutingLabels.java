package dev.holdfast.controller.routing;

import dev.holdfast.policy.WellKnown;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The values of a pod's routing labels. */
record RoutingLabels(Optional<String> role, Optional<String> current, Optional<String> group) {
    /** No Service that selects by these labels finds the pod. */
    static final RoutingLabels NONE =
            new RoutingLabels(Optional.empty(), Optional.empty(), Optional.empty());

    static RoutingLabels of(Map<String, String> labels) {
        return new RoutingLabels(
                Optional.ofNullable(labels.get(WellKnown.ROLE)),
                Optional.ofNullable(labels.get(WellKnown.CURRENT)),
                Optional.ofNullable(labels.get(WellKnown.GROUP)));
    }

    boolean leads() {
        return role.equals(Optional.of(WellKnown.LEADER));
    }

    /** Whether it leads the same group as another. */
    boolean leadsLike(RoutingLabels other) {
        return leads() && other.leads() && group.equals(other.group);
    }

    RoutingLabels withoutRole() {
        return new RoutingLabels(Optional.empty(), current, group);
    }

    /** Each routing label, with its value if it has one. */
    Map<String, Optional<String>> labels() {
        return Map.of(WellKnown.ROLE, role, WellKnown.CURRENT, current, WellKnown.GROUP, group);
    }

    /** These labels, with this route in place of theirs. */
    Map<String, String> among(Map<String, String> all) {
        Map<String, String> changed = new HashMap<>(all);
        labels().forEach((key, value) -> changed.compute(key, (_, _) -> value.orElse(null)));
        return changed;
    }
}
