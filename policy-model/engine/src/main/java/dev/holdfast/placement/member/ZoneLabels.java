package dev.holdfast.placement.member;

import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What the existing nodes tell about the labels of a new node in some zone.
 *
 * @param keys the labels whose value is the zone on all nodes that have them. Storage drivers have
 *     such keys of their own. A node pool that is named like its zone is none, if other pools are
 *     not
 * @param region the label for the region, if nodes have it
 */
record ZoneLabels(Set<String> keys, Map<String, String> region) {
    private static final String REGION = "topology.kubernetes.io/region";

    /** Looks at all nodes, once for each state of the nodes. */
    static ZoneLabels of(ClusterView view, String zoneKey) {
        List<Object> question = List.of(ZoneLabels.class, zoneKey);
        @Nullable ZoneLabels known = view.aboutNodes(ZoneLabels.class, question);
        if (known == null) {
            known = learn(view, zoneKey);
            view.keepAboutNodes(question, known);
        }
        return known;
    }

    private static ZoneLabels learn(ClusterView view, String zoneKey) {
        Map<String, Boolean> alwaysZone = new HashMap<>(Map.of(zoneKey, true));
        Map<String, String> region = new HashMap<>();
        for (int id = 0; id < view.nodeBound(); id++) {
            @Nullable NodeState node = view.node(id);
            @Nullable String zone = node == null ? null : node.labels().get(zoneKey);
            if (node != null && zone != null) {
                node.labels()
                        .forEach((key, value) ->
                                alwaysZone.merge(key, value.equals(zone), Boolean::logicalAnd));
                Optional.ofNullable(node.labels().get(REGION))
                        .ifPresent(value -> region.put(REGION, value));
            }
        }
        alwaysZone.values().removeIf(always -> !always);
        return new ZoneLabels(Set.copyOf(alwaysZone.keySet()), Map.copyOf(region));
    }
}
