package dev.holdfast.app.config;

import dev.holdfast.cluster.document.UnreadableDocumentException;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.policy.document.Printable;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** A configuration that cannot be used, with all that is wrong with it. */
public final class InvalidConfiguration extends Exception {
    private static final long serialVersionUID = 1L;

    InvalidConfiguration(UnreadableDocumentException unreadable) {
        super(Printable.escape(String.valueOf(unreadable.getMessage())));
    }

    /**
     * @param problems a line each
     */
    InvalidConfiguration(Path file, List<String> problems) {
        super(
                Printable.escape(file.toString())
                        + (problems.size() == 1 ? ": " : ":\n  ")
                        + problems.stream()
                                .map(Printable::escape)
                                .collect(Collectors.joining("\n  ")));
    }

    /** As the failure of a command, with the same lines. */
    public CommandFailed asFailure() {
        return CommandFailed.ofLines(ExitCode.DATA, String.valueOf(getMessage()).lines().toList());
    }
}
