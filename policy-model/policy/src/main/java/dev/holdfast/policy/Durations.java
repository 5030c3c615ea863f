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
            char next = text.charAt(i);
            if (Character.isDigit(next)) {
                number = number * 10 + Character.digit(next, 10);
            } else {
                seconds += number * secondsOf(next);
                number = 0;
            }
        }
        return seconds;
    }

    private static int secondsOf(char unit) {
        return switch (unit) {
            case 'h' -> 3600;
            case 'm' -> 60;
            case 's' -> 1;
            default -> throw new IllegalArgumentException("no unit of time: " + unit);
        };
    }
}
