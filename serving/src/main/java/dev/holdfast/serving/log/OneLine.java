package dev.holdfast.serving.log;

/** Keeps text that others chose from forging a line or steering a terminal. */
public final class OneLine {
    private OneLine() {}

    /** The text with its control and formatting characters written as JSON's Unicode escapes. */
    public static String of(String text) {
        if (text.codePoints().noneMatch(OneLine::isUnsafe)) {
            return text;
        }
        StringBuilder line = new StringBuilder();
        text.codePoints().forEach(character -> append(character, line));
        return line.toString();
    }

    private static void append(int character, StringBuilder line) {
        if (!isUnsafe(character)) {
            line.appendCodePoint(character);
            return;
        }
        for (char unit : Character.toChars(character)) {
            line.append("\\u%04X".formatted((int) unit));
        }
    }

    private static boolean isUnsafe(int character) {
        return switch (Character.getType(character)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR ->
                    true;
            default -> false;
        };
    }
}
