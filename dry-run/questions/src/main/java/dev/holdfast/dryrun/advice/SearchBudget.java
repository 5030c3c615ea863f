package dev.holdfast.dryrun.advice;

import dev.holdfast.view.ClusterView;
import org.jspecify.annotations.Nullable;

/**
 * Limits how many changes the search for advice may try for one answer. It counts steps and not
 * time, so that a busy machine gives the same advice. Not thread-safe.
 *
 * <p>When the budget is spent, the advice so far is shown. A yes or a no never changes.
 */
public final class SearchBudget {
    private final @Nullable SearchBudget whole;
    private long left;

    private SearchBudget(long steps, @Nullable SearchBudget whole) {
        this.left = steps;
        this.whole = whole;
    }

    public static SearchBudget of(long steps) {
        return new SearchBudget(steps, null);
    }

    /**
     * Returns the usual number of steps. A step looks at every node, so a larger cluster gets
     * fewer.
     */
    public static long stepsFor(ClusterView view) {
        return 600_000 / (200 + view.nodeCount());
    }

    /** Returns half of what is left, so that one hard role leaves steps for the others. */
    SearchBudget half() {
        return new SearchBudget(left / 2, this);
    }

    /** Counts one step, and returns false if none was left. */
    public boolean take() {
        if (left <= 0 || (whole != null && !whole.take())) {
            return false;
        }
        left--;
        return true;
    }
}
