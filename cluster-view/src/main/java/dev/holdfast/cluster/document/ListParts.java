package dev.holdfast.cluster.document;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Reads a long list of {@code kubectl get -o yaml} on several processors, because the parser of
 * YAML is slow. The list is cut between items, and each part is parsed as a list of its own. The
 * sink gets the same objects and lines in the same order, in the caller's thread.
 */
final class ListParts {
    /** The most bytes of a part. From an item that is longer on, one processor reads the rest. */
    static final int PART = 1 << 19;

    private static final String HEAD = "apiVersion: v1\nitems:\n";
    private static final String ITEM = "- apiVersion: ";
    private static final String TAIL = "kind: List\n";

    /** More would only wait for the sink. */
    private static final int THREADS = Math.min(8, Runtime.getRuntime().availableProcessors());

    private ListParts() {}

    /** Parses a text whose lines are so many lines further down in its file. */
    interface Parser {
        void parse(InputStream text, int linesBefore, ObjectSink sink) throws IOException;
    }

    /**
     * Reads any text; one of another form is not cut.
     *
     * @param text supports {@link InputStream#mark}
     * @throws IOException what the text or the parser throws
     */
    static void read(InputStream text, Parser parser, ObjectSink sink) throws IOException {
        if (!peek(text, HEAD.length() + ITEM.length()).equals(HEAD + ITEM)) {
            parser.parse(text, 0, sink);
            return;
        }
        text.skipNBytes(HEAD.length());
        int lines = 0;
        try (ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
            Deque<CompletableFuture<List<Step>>> parts = new ArrayDeque<>();
            for (Part next = next(text); next.lines > 0; next = next(text)) {
                String items = next.items;
                int before = lines;
                parts.add(
                        CompletableFuture.supplyAsync(
                                () ->
                                        steps(
                                                UnreadLines.emptied(items, sink.unread()),
                                                before,
                                                parser),
                                threads));
                lines += next.lines;
                if (parts.size() > THREADS) {
                    handOut(parts.remove(), sink);
                }
            }
            while (!parts.isEmpty()) {
                handOut(parts.remove(), sink);
            }
        }
        parser.parse(new SequenceInputStream(bytes(HEAD), text), lines, sink);
    }

    /** Whole items, with one character for each byte. */
    private record Part(String items, int lines) {}

    /** Takes items that another one follows. Only the first line of an item is not indented. */
    private static Part next(InputStream text) throws IOException {
        String ahead = peek(text, PART);
        int end = 0;
        int lines = 0;
        // A carriage return ends a line, too, and kubectl writes none.
        int at = ahead.length() < PART || ahead.contains("\r") ? 0 : ahead.indexOf('\n') + 1;
        for (int line = 1; at > 0 && at < PART; line++, at = ahead.indexOf('\n', at) + 1) {
            if (ahead.startsWith(ITEM, at)) {
                end = at;
                lines = line;
            } else if (ahead.charAt(at) != ' ' && ahead.charAt(at) != '\n') {
                break;
            }
        }
        text.skipNBytes(end);
        return new Part(ahead.substring(0, end), lines);
    }

    /** What a parser found: an object, or the error that ended it. */
    private interface Step {
        void tell(ObjectSink sink) throws IOException;
    }

    /** Keeps what a parser finds, for the caller's thread. */
    private record Recorder(List<Step> steps) implements ObjectSink {
        @Override
        public void accept(Map<String, Object> object, String file, int line) {
            steps.add(sink -> sink.accept(object, file, line));
        }

        @Override
        public void suspicious(String file, int line, String message) {
            steps.add(sink -> sink.suspicious(file, line, message));
        }
    }

    private static List<Step> steps(String items, int linesBefore, Parser parser) {
        List<Step> steps = new ArrayList<>();
        try {
            parser.parse(bytes(HEAD + items + TAIL), linesBefore, new Recorder(steps));
        } catch (IOException e) {
            steps.add(_ -> {
                throw e;
            });
        }
        return steps;
    }

    private static void handOut(CompletableFuture<List<Step>> part, ObjectSink sink)
            throws IOException {
        try {
            for (Step step : part.join()) {
                step.tell(sink);
            }
        } catch (CompletionException e) {
            if (e.getCause() instanceof OutOfMemoryError error) {
                throw error;
            }
            throw e;
        }
    }

    private static String peek(InputStream text, int bytes) throws IOException {
        text.mark(bytes);
        String ahead = new String(text.readNBytes(bytes), ISO_8859_1);
        text.reset();
        return ahead;
    }

    private static InputStream bytes(String text) {
        return new ByteArrayInputStream(text.getBytes(ISO_8859_1));
    }
}
