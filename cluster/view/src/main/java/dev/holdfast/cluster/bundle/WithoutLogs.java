package dev.holdfast.cluster.bundle;

import java.io.InputStream;
import java.util.regex.Pattern;

/**
 * On its standard output, {@code kubectl cluster-info dump} writes the logs of containers between
 * its lists of objects, which no parser accepts. This stream replaces the logs with empty lines, so
 * that the lists parse and errors name the right line.
 */
final class WithoutLogs extends EditedLines {
    /**
     * The start of such an output in YAML. The kind of a list comes only at its end, but the list
     * is recognised by items that state no kind.
     */
    private static final Pattern TYPED_LIST =
            Pattern.compile("apiVersion: v1\\R+items:\\R+- metadata:");

    private static final Pattern OWN_LIST =
            Pattern.compile("\\s{0,4}\"?kind\"?: \"?ReplicationControllerList");
    static final String START = "==== START logs for container ";

    /** What ends the log that is being read; empty between logs. */
    private String end = "";

    private boolean dump;

    WithoutLogs(InputStream in) {
        super(in);
    }

    /** Whether a text with this start may be the output of {@code kubectl cluster-info dump}. */
    static boolean mayBe(String start) {
        return start.contains("NodeList") || TYPED_LIST.matcher(start).lookingAt();
    }

    /** Whether the text so far has proved to be the output of {@code kubectl cluster-info dump}. */
    boolean isDump() {
        return dump;
    }

    @Override
    String edited(String text) {
        if (end.isEmpty() && text.startsWith(START)) {
            end = text.strip().replaceFirst("START", "END");
            dump = true;
        } else if (end.isEmpty() && text.startsWith("Cluster info dumped to ")) {
            // Older versions of kubectl end so.
            dump = true;
        } else if (end.isEmpty()) {
            dump = dump || OWN_LIST.matcher(text).lookingAt();
            return text;
        } else if (text.stripTrailing().endsWith(end)) {
            // The last line of a log may have no line end.
            end = "";
        }
        return text.endsWith("\n") ? "\n" : "";
    }

    @Override
    boolean mayEnd() {
        return end.isEmpty();
    }
}
