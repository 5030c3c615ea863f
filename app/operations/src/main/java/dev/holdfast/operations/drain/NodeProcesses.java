package dev.holdfast.operations.drain;

import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.policy.document.Printable;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Runs the command that a user gave to {@code holdfast drain} as a local process for each node,
 * without a shell. The node's name replaces an argument {@code {}}, and is in the variable {@code
 * HOLDFAST_NODE}.
 */
public record NodeProcesses(List<String> command, DrainProgress progress) implements NodeCommands {
    private static final String VARIABLE = "HOLDFAST_NODE";
    private static final String PLACEHOLDER = "{}";
    private static final Pattern HARMLESS =
            Pattern.compile("((/usr)?/bin/)?(true|echo|printf|sleep)");

    /** The exit codes after SIGINT and SIGTERM. */
    private static final Set<Integer> INTERRUPTED = Set.of(130, 143);

    /** A process that the command leaves behind may keep its output open. */
    private static final Duration LAST_OUTPUT = Duration.ofMillis(500);

    /** Whether a command is one that people try a drain with, and that can take no node down. */
    public static boolean isHarmless(List<String> command) {
        return command.isEmpty() || HARMLESS.matcher(command.getFirst()).matches();
    }

    /**
     * Returns a warning if a command has {@code {}} inside an argument, where it is not replaced.
     */
    public static Optional<String> misplacedNode(List<String> command) {
        if (command.stream()
                .anyMatch(word -> word.equals(PLACEHOLDER) || word.contains(VARIABLE))) {
            return Optional.empty();
        }
        return command.stream()
                .filter(word -> word.contains(PLACEHOLDER))
                .findFirst()
                .map(word ->
                        "the node replaces only an argument that is exactly {}, so %s stays as it is; in a shell, use \"$%s\""
                                .formatted(Printable.quote(word), VARIABLE));
    }

    /**
     * Checks that the program exists and is executable, before any node is cordoned.
     *
     * @throws CommandFailed if it is not
     */
    public static void require(String program) throws CommandFailed {
        Stream<File> places =
                program.contains(File.separator)
                        ? Stream.of(new File(program))
                        : Stream.of(
                                        System.getenv()
                                                .getOrDefault("PATH", "/bin:/usr/bin")
                                                .split(File.pathSeparator, -1))
                                .map(folder -> new File(folder.isEmpty() ? "." : folder, program));
        if (places.noneMatch(file -> file.isFile() && file.canExecute())) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "the command %s is not found, or is not executable%s; no node was cordoned"
                            .formatted(
                                    Printable.quote(program),
                                    program.contains(" ")
                                            ? "; no shell reads it, so give each word as an argument of its own"
                                            : ""));
        }
    }

    @Override
    public Started start(String node) {
        ProcessBuilder builder =
                new ProcessBuilder(
                                command.stream()
                                        .map(word -> word.equals(PLACEHOLDER) ? node : word)
                                        .toList())
                        .redirectErrorStream(true);
        builder.environment().put(VARIABLE, node);
        try {
            Process process = builder.start();
            // Several commands cannot share a terminal, so one that asks gets no answer.
            process.getOutputStream().close();
            Thread reader = Thread.ofPlatform().daemon().start(() -> relay(process, node));
            return new Child(
                    Optional.of(process),
                    process.onExit().thenApply(ended -> ending(ended, reader)));
        } catch (IOException e) {
            return new Child(
                    Optional.empty(),
                    CompletableFuture.completedFuture(
                            new Ending(
                                    Optional.of("could not be started: " + e.getMessage()),
                                    false)));
        }
    }

    private void relay(Process process, String node) {
        try (BufferedReader lines = process.inputReader()) {
            lines.lines().forEach(line -> progress.output(node, line));
        } catch (IOException | UncheckedIOException _) {
            // The command was killed, and its exit code tells the rest.
        }
    }

    private static Ending ending(Process process, Thread reader) {
        try {
            var _ = reader.join(LAST_OUTPUT);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        int code = process.exitValue();
        return new Ending(
                code == 0 ? Optional.empty() : Optional.of("failed with exit code " + code),
                INTERRUPTED.contains(code));
    }

    private record Child(Optional<Process> process, CompletableFuture<Ending> end)
            implements Started {
        @Override
        public Optional<Ending> ending() {
            return end.isDone() ? Optional.of(end.join()) : Optional.empty();
        }

        @Override
        public void kill() {
            process.ifPresent(parent -> {
                List<ProcessHandle> children = parent.descendants().toList();
                parent.destroy();
                children.forEach(ProcessHandle::destroy);
            });
        }
    }
}
