package dev.holdfast.exit;

import dev.holdfast.policy.document.Printable;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A command that could not do what it was asked: the text for the user and the exit code. Messages
 * quote arguments, files and servers, so every line is made {@link Printable} here.
 */
public final class CommandFailed extends Exception {
    private static final long serialVersionUID = 1L;

    private final int exitCode;

    /**
     * With a message of one line.
     *
     * @param exitCode one of {@link ExitCode}
     * @param message what was wrong, where, and what to do
     */
    public CommandFailed(int exitCode, @Nullable String message) {
        this(exitCode, List.of(message == null ? "no reason is known" : message), "");
    }

    private CommandFailed(int exitCode, List<String> lines, String separator) {
        super(lines.stream().map(Printable::escape).collect(Collectors.joining(separator)));
        this.exitCode = exitCode;
    }

    /** With one message of several lines. */
    public static CommandFailed ofLines(int exitCode, List<String> lines) {
        return new CommandFailed(exitCode, lines, "\n");
    }

    /** With the message of its cause. */
    public static CommandFailed because(int exitCode, Exception cause) {
        CommandFailed failed = new CommandFailed(exitCode, cause.getMessage());
        failed.initCause(cause);
        return failed;
    }

    /** Several mistakes in the input, a message for each. */
    public static CommandFailed mistakes(List<String> messages) {
        return new CommandFailed(ExitCode.DATA, messages, "\nholdfast: ");
    }

    /** The same failure with more lines below its message. */
    public CommandFailed followedBy(List<String> more) {
        return ofLines(
                exitCode,
                Stream.concat(String.valueOf(getMessage()).lines(), more.stream()).toList());
    }

    /** One of {@link ExitCode}. */
    public int exitCode() {
        return exitCode;
    }
}
