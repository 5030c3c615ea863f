package dev.holdfast.controller.placeholder;

/**
 * How placeholders are made.
 *
 * @param limit how many there may be at a time
 * @param image what they run: a program that does nothing, as any user
 * @param priorityClass the name of their PriorityClass
 */
public record PlaceholderSettings(int limit, String image, String priorityClass) {
    /** What holds where nothing else is said. */
    public static final PlaceholderSettings DEFAULT =
            new PlaceholderSettings(10, "registry.k8s.io/pause:3.10", "holdfast-placeholder");

    /** How many the members of one namespace may have, so that others get their turn. */
    int limitOfNamespace() {
        return Math.ceilDiv(limit, 2);
    }
}
