package dev.holdfast.dryrun.text;

import java.util.ArrayList;
import java.util.List;

/**
 * Shortens a list of node names for a message. Consecutive numbers become a range, and a long list
 * is cut: {@code a1 to a3, b1 and 12 more}.
 */
public final class NodeNames {
    private static final int MOST = 8;

    private NodeNames() {}

    /**
     * Returns the shortened list.
     *
     * @param sorted the names in ascending order
     */
    public static String of(List<String> sorted) {
        List<String> parts = new ArrayList<>();
        int named = 0;
        for (int first = 0; first < sorted.size() && parts.size() < MOST; ) {
            int last = first;
            while (last + 1 < sorted.size() && isNext(sorted.get(last), sorted.get(last + 1))) {
                last++;
            }
            boolean range = last > first + 1;
            parts.add(sorted.get(first) + (range ? " to " + sorted.get(last) : ""));
            first = range ? last + 1 : first + 1;
            named = first;
        }
        int rest = sorted.size() - named;
        return String.join(", ", parts) + (rest > 0 ? " and " + rest + " more" : "");
    }

    /** Whether two names differ by a number at their end that is one larger. */
    private static boolean isNext(String one, String other) {
        int digits = one.length();
        while (digits > 0 && Character.isDigit(one.charAt(digits - 1))) {
            digits--;
        }
        String number = one.substring(digits);
        return !number.isEmpty()
                && number.length() < 9
                && other.equals(one.substring(0, digits) + (Integer.parseInt(number) + 1));
    }
}
