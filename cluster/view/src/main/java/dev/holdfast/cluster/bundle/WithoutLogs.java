package dev.holdfast.cluster.bundle;

import java.io.InputStream;
import java.util.regex.Pattern;

/**
 * The standard output of {@code kubectl cluster-info dump}, with empty lines instead of the logs
 * that stand between its lists.
 */
final class WithoutLogs extends EditedLines {
    /** YAML has the kind of a list at its end; the items of a list of one kind have none. */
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

    /** Whether a text that begins so may be such an output. */
    static boolean mayBe(String start) {
        return start.contains("NodeList") || TYPED_LIST.matcher(start).lookingAt();
    }

    /** Whether what was read is such an output. */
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
