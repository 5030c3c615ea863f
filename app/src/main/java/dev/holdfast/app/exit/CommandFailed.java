package dev.holdfast.app.exit;

import dev.holdfast.cluster.Finding;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A command that could not do what it was asked: the text for the user and the exit code. */
public final class CommandFailed extends Exception {
    private static final long serialVersionUID = 1L;

    private final int exitCode;

    /**
     * @param exitCode one of {@link ExitCode}
     * @param message what was wrong, where, and what to do
     */
    public CommandFailed(int exitCode, @Nullable String message) {
        super(message == null ? "no reason is known" : message);
        this.exitCode = exitCode;
    }

    /** With the message of its cause. */
    public static CommandFailed because(int exitCode, Exception cause) {
        CommandFailed failed = new CommandFailed(exitCode, cause.getMessage());
        failed.initCause(cause);
        return failed;
    }

    /** Objects that cannot be read, a line for each mistake. */
    public static CommandFailed unreadable(List<Finding> findings) {
        return new CommandFailed(
                ExitCode.DATA, String.join("\nholdfast: ", Finding.lines(findings)));
    }

    /** One of {@link ExitCode}. */
    public int exitCode() {
        return exitCode;
    }
}
