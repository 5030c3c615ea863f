package dev.holdfast.placement;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An answer that is computed when it is first needed. Two threads at the same moment may both
 * compute it.
 */
final class Once<T> implements Supplier<T> {
    private final Supplier<T> question;
    private volatile @Nullable T answer;

    Once(Supplier<T> question) {
        this.question = question;
    }

    @Override
    public T get() {
        @Nullable T known = answer;
        if (known == null) {
            known = question.get();
            answer = known;
        }
        return known;
    }
}
