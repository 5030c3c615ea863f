package dev.holdfast.cluster.update;

/** Whether applying a manifest replaces a running pod. */
public enum Replacement {
    NONE,
    /** The cluster's state does not show it. */
    MAYBE,
    CERTAIN;

    /** Returns the outcome of this cause together with another. */
    public Replacement or(Replacement other) {
        return compareTo(other) < 0 ? other : this;
    }

    /**
     * Settles a doubt with what else is known: whether the pod plainly differs from its template.
     */
    public Replacement given(boolean differs) {
        return this == MAYBE && differs ? CERTAIN : this;
    }
}
