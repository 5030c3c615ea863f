package dev.holdfast.testkit;

import java.util.List;
import java.util.stream.IntStream;

/**
 * How much a test tries. A property tries a little, except in {@code ./verify --full}. Of cases
 * with known answers, only a plain {@code ./verify} leaves some out.
 */
public final class Effort {
    private static final String LEVEL = System.getProperty("holdfast.effort", "whole");

    /** A brief run may reach no case of some kind, so only a whole one counts them. */
    public static final boolean IS_WHOLE = LEVEL.equals("whole");

    private Effort() {}

    public static int of(int brief, int whole) {
        return IS_WHOLE ? whole : brief;
    }

    /** The inputs of a property: all, or every tenth. */
    public static <T> List<T> some(List<T> all) {
        return IS_WHOLE ? all : everyTenth(all);
    }

    /** The same for cases with known answers. */
    public static <T> List<T> cases(List<T> all) {
        return triesAllCases() ? all : everyTenth(all);
    }

    public static boolean triesAllCases() {
        return !LEVEL.equals("brief");
    }

    private static <T> List<T> everyTenth(List<T> all) {
        return IntStream.range(0, all.size()).filter(i -> i % 10 == 0).mapToObj(all::get).toList();
    }
}
