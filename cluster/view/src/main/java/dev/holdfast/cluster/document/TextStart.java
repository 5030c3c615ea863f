package dev.holdfast.cluster.document;

import dev.holdfast.policy.document.Printable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The start of a text, kept to name the cause when a parser refuses it. People copy from web pages
 * and chats, and the parsers blame something else for what that leaves in a file. Files that people
 * edit are short, so the start is enough.
 */
final class TextStart {
    private static final int KEPT = 1 << 18;

    /** YAML's parser may stop some lines after the cause. */
    private static final int LINES_BACK = 3;

    private static final Pattern FENCE = Pattern.compile("^(```|~~~)");
    private static final Pattern COMMENT = Pattern.compile("(^|[\\s,{\\[])/[/*]");
    private static final Pattern NO_NUMBER = Pattern.compile("\\b(NaN|Infinity|INF)\\b");
    private static final Pattern CURLY_QUOTE = Pattern.compile("[\u201C\u201D]");
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}&&[^\\t\\x85]]");
    private static final Pattern QUOTED = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"");

    private final byte[] bytes;
    private final Charset charset;
    private final boolean json;

    /**
     * What is wrong.
     *
     * @param line in the text, from 1
     */
    record Cause(int line, String message) {}

    private TextStart(byte[] bytes, Charset charset, boolean json) {
        this.bytes = bytes;
        this.charset = charset;
        this.json = json;
    }

    /** Keeps the start of a stream that supports {@link InputStream#mark}, and consumes nothing. */
    static TextStart of(InputStream text, Charset charset, boolean json) throws IOException {
        text.mark(KEPT);
        byte[] bytes = text.readNBytes(KEPT);
        text.reset();
        return new TextStart(bytes, charset, json);
    }

    /**
     * Why a parser stopped, if it is for one of the usual mistakes.
     *
     * @param stopped the line, from 1
     */
    Optional<Cause> cause(int stopped) {
        List<String> lines =
                new String(bytes, charset).replaceFirst("^\uFEFF", "").lines().toList();
        int whole = bytes.length < KEPT ? lines.size() : lines.size() - 1;
        int first = json ? stopped : stopped - LINES_BACK;
        for (int line = Math.max(1, first); line <= Math.min(stopped, whole); line++) {
            Optional<String> mistake = mistake(lines.get(line - 1));
            if (mistake.isPresent()) {
                return Optional.of(new Cause(line, mistake.get()));
            }
        }
        return Optional.empty();
    }

    /**
     * Finds the first line with a control character. The YAML parser refuses one without naming the
     * line.
     */
    Optional<Cause> controlCharacter() {
        List<String> lines = new String(bytes, charset).lines().toList();
        for (int line = 1; line <= lines.size(); line++) {
            Matcher control = CONTROL.matcher(lines.get(line - 1));
            if (control.find()) {
                String message = "has the control character " + control.group() + ": delete it";
                return Optional.of(new Cause(line, message));
            }
        }
        return Optional.empty();
    }

    private Optional<String> mistake(String line) {
        String bare = QUOTED.matcher(line).replaceAll("\"\"");
        if (FENCE.matcher(bare).find()) {
            return Optional.of("has a Markdown code fence: delete the lines of the fence");
        }
        if (json ? COMMENT.matcher(bare).find() : COMMENT.matcher(bare).lookingAt()) {
            return Optional.of(
                    "has a comment with // or /*: delete it. JSON has no comments, and YAML's begin with #");
        }
        if (json && NO_NUMBER.matcher(bare).find()) {
            return Optional.of("has NaN or Infinity, which are no numbers in JSON: write a number");
        }
        if (json && CURLY_QUOTE.matcher(bare).find()) {
            return Optional.of("has curly quotes: replace them with \"");
        }
        return Printable.invisible(bare).map(found -> "has " + found);
    }
}
