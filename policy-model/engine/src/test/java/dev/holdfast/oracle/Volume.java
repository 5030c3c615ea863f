package dev.holdfast.oracle;

import java.util.List;

/** Where the data of one claim is. */
sealed interface Volume {

    /** Not made yet: it will be where the pod runs. */
    record Unbound() implements Volume {}

    /** Nothing says where it is. */
    record Opaque() implements Volume {}

    /** One copy that every node with one of these label values reaches. */
    record Zonal(String key, List<String> values) implements Volume {
        boolean reaches(Cluster.Node node) {
            return values.contains(node.labels().getOrDefault(key, ""));
        }
    }

    /**
     * Copies on nodes.
     *
     * @param current the nodes with a current copy
     * @param unknown the nodes with a copy that may be current or stale
     * @param wanted how many the storage system wants
     * @param local whether only the nodes with a copy can attach it
     */
    record Copies(List<String> current, List<String> unknown, int wanted, boolean local)
            implements Volume {}
}
