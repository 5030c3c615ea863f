package dev.holdfast.dryrun;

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

    @Override
    public String toString() {
        return namespace + "/" + name;
    }
}
