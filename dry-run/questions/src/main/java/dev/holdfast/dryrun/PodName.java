package dev.holdfast.dryrun;

import java.util.Optional;
import java.util.Set;

/** A pod's name with its namespace. */
public record PodName(String namespace, String name) {
    /**
     * Reads {@code NAMESPACE/POD}.
     *
     * @throws Unanswerable when it is something else
     */
    public static PodName of(String text) throws Unanswerable {
        int slash = text.indexOf('/');
        if (slash <= 0 || slash == text.length() - 1) {
            throw new Unanswerable(
                    Unanswerable.Cause.MALFORMED, "NAMESPACE/POD expected, not " + text);
        }
        return new PodName(text.substring(0, slash), text.substring(slash + 1));
    }

    /**
     * Returns the name in {@code pod/NAME}, as kubectl takes it. Callers prefer a pod in a
     * namespace that is called {@code pod}.
     */
    public static Optional<String> afterKind(String text) {
        String[] parts = text.split("/", 2);
        return parts.length == 2
                        && Set.of("pod", "pods", "po").contains(parts[0])
                        && !parts[1].isEmpty()
                ? Optional.of(parts[1])
                : Optional.empty();
    }

    @Override
    public String toString() {
        return namespace + "/" + name;
    }
}
