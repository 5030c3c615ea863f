package dev.holdfast.testkit;

import java.util.List;
import java.util.stream.IntStream;

/**
 * How much a property tries: a little in {@code ./verify}, and all with the Maven profile {@code
 * all}.
 */
public final class Effort {
    /** A brief run may reach no case of some kind, so only a whole one counts them. */
    public static final boolean IS_WHOLE = !Boolean.getBoolean("holdfast.brief");

    private Effort() {}

    public static int of(int brief, int whole) {
        return IS_WHOLE ? whole : brief;
    }

    /** All, or every tenth. */
    public static <T> List<T> some(List<T> all) {
        return IntStream.range(0, all.size())
                .filter(i -> IS_WHOLE || i % 10 == 0)
                .mapToObj(all::get)
                .toList();
    }
}
