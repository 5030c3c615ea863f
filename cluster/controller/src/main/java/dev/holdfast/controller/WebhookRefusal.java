package dev.holdfast.controller;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The API server does not take some webhook entries as Holdfast writes them.
 *
 * @param resources of the entries' rules, such as {@code pods/binding}
 * @param words what the API server said, without the webhooks' key
 */
public record WebhookRefusal(Set<String> resources, String words) {
    private static final String VOLUMES = "persistentvolumes";

    private static final Map<String, String> UNGUARDED =
            Map.of(
                    "pods",
                    "new pods and restarts",
                    "pods/binding",
                    "the choice of a member's node",
                    "pods/eviction",
                    "evictions",
                    "persistentvolumeclaims",
                    "the choice of a new volume's node",
                    VOLUMES,
                    "the choice among PersistentVolumes that exist already",
                    "statefulsets",
                    "scale-downs",
                    "statefulsets/scale",
                    "scale-downs");

    public WebhookRefusal {
        resources = Set.copyOf(resources);
    }

    /**
     * Whether a policy is in effect all the same. The binding that follows the choice of a volume
     * is still judged.
     */
    public boolean isBearable() {
        return resources.equals(Set.of(VOLUMES));
    }

    public String message() {
        return "unguarded: %s. The API server does not take that webhook entry: %s"
                .formatted(
                        resources.stream()
                                .map(it -> UNGUARDED.getOrDefault(it, "changes of " + it))
                                .distinct()
                                .sorted()
                                .collect(Collectors.joining(", ")),
                        words);
    }
}
