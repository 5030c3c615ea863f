package dev.holdfast.reporters.real;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Assumptions;

/** Finds the servers that {@code testing/harness/servers/install} installs. */
public final class Installed {
    /** {@code ./verify --full} sets it, since a skipped test proves nothing. */
    private static final String REQUIRED = "holdfast.servers.required";

    private static final Path SCRIPT = Path.of("../../testing/harness/servers/install");
    private static final Map<String, Attempt> ATTEMPTS = new ConcurrentHashMap<>();

    private Installed() {}

    private record Attempt(boolean done, String lastLine) {}

    /** The folder of a server. Without it the test is skipped, or fails where it is required. */
    public static Path server(String recipe) {
        Attempt attempt = ATTEMPTS.computeIfAbsent(recipe, Installed::find);
        if (attempt.done()) {
            return Path.of(attempt.lastLine());
        }
        if (Boolean.getBoolean(REQUIRED)) {
            throw new AssertionError(attempt.lastLine());
        }
        System.err.println("Skipped: " + attempt.lastLine());
        return Assumptions.abort(attempt.lastLine());
    }

    private static Attempt find(String recipe) {
        try {
            Process script =
                    new ProcessBuilder(
                                    "env", "HOLDFAST_INSTALL=no", "sh", SCRIPT.toString(), recipe)
                            .redirectErrorStream(true)
                            .start();
            script.getOutputStream().close();
            String output = new String(script.getInputStream().readAllBytes(), UTF_8).strip();
            return new Attempt(
                    script.onExit().join().exitValue() == 0,
                    output.substring(output.lastIndexOf('\n') + 1));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot run " + SCRIPT, e);
        }
    }
}
