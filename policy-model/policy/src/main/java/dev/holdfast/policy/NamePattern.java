package dev.holdfast.policy;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.regex.Matcher;

/** Compiles {@code replication.pattern}, unless its program would be too large. */
public final class NamePattern {
    /** In characters, with every count written out. */
    private static final int LONGEST = 2000;

    private static final java.util.regex.Pattern COUNT =
            java.util.regex.Pattern.compile("\\{([0-9]{1,4})(?:,([0-9]{0,4}))?}");

    /** A count after one of these may repeat more than one character. */
    private static final String ENDS_OF_GROUPS = ")}?*+E";

    private NamePattern() {}

    /**
     * The pattern.
     *
     * @throws PatternSyntaxException for what is no RE2, or is too large
     */
    public static Pattern compile(String text) {
        // Nested counts multiply: 20 characters could make a program that fills the memory.
        if (isTooLarge(text)) {
            throw new PatternSyntaxException("its counts in braces are too large; use + or *");
        }
        return Pattern.compile(text);
    }

    /** Errs on the large side: a repeated group counts as everything before its end. */
    private static boolean isTooLarge(String text) {
        long size = 0;
        int read = 0;
        for (Matcher count = COUNT.matcher(text); count.find() && size <= LONGEST; ) {
            size += count.start() - read;
            read = count.end();
            String most = count.group(2);
            int times = Integer.parseInt(most == null || most.isEmpty() ? count.group(1) : most);
            boolean group =
                    count.start() > 0
                            && ENDS_OF_GROUPS.indexOf(text.charAt(count.start() - 1)) >= 0;
            size = group ? size * Math.max(1, times) : size + times;
        }
        return size + text.length() - read > LONGEST;
    }
}
