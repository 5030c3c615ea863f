package dev.holdfast.view;

import java.util.List;
import java.util.Set;

/**
 * What an operator does to the pods of a database when its resource is applied.
 *
 * @param name of the resource
 * @param owners the names of what controls its pods
 * @param changes new claims, and the pods afterwards; those that are new or recreated wait for a
 *     node
 * @param leaving the pods that go for good, with their claims
 * @param unknown what the resource does not tell, as clauses
 * @param assumed what is taken for granted, as sentences
 */
public record Rollout(
        String namespace,
        String name,
        Set<String> owners,
        List<Change> changes,
        List<PodState> leaving,
        List<String> unknown,
        List<String> assumed) {
    public Rollout {
        owners = Set.copyOf(owners);
        changes = List.copyOf(changes);
        leaving = List.copyOf(leaving);
        unknown = List.copyOf(unknown);
        assumed = List.copyOf(assumed);
    }

    /** {@code namespace/name}. */
    public String key() {
        return namespace + "/" + name;
    }
}
