package dev.holdfast.policy;

/** Durations as Kubernetes writes them, for example {@code 1h30m}. */
final class Durations {
    /** What is a duration. */
    static final String PATTERN = "([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,6}s)?";

    private Durations() {}

    /** A text of this {@link #PATTERN} in seconds. Duration.parse is too slow for each member. */
    static long seconds(String text) {
        long seconds = 0;
        long number = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            seconds += number * (c == 'h' ? 3600 : c == 'm' ? 60 : c == 's' ? 1 : 0);
            number = Character.isDigit(c) ? number * 10 + Character.digit(c, 10) : 0;
        }
        return seconds;
    }
}
