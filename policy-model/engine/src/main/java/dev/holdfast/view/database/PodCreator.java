package dev.holdfast.view.database;

import java.util.Map;

/**
 * An operator that creates the pods of a database itself, as CloudNativePG and Strimzi do. Without
 * it, a pod that stops stays down.
 *
 * @param labels those of the operator's own pods, in any namespace
 * @param paused whether the database's resource tells the operator to leave it alone
 */
public record PodCreator(Map<String, String> labels, boolean paused) {
    public PodCreator {
        labels = Map.copyOf(labels);
    }
}
