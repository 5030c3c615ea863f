package dev.holdfast.kube.config;

import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import java.io.Console;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Runs a credential plugin, without a shell. It shares our standard error, and our standard input
 * if it may ask the user.
 */
final class ExecPlugin {
    /** Enough to sign in with a browser. A plugin that hangs must not stop a service for good. */
    static final Duration LIMIT = Duration.ofMinutes(10);

    private static final int MAX_BYTES = 1 << 20;

    private final KubeconfigEntry exec;
    private final KubeconfigEntry cluster;
    private final Duration limit;

    /**
     * @param limit for a plugin that does not ask the user
     */
    ExecPlugin(KubeconfigEntry exec, KubeconfigEntry cluster, Duration limit) {
        this.exec = exec;
        this.cluster = cluster;
        this.limit = limit;
    }

    Credential run() throws CommandFailed {
        ExecCredential protocol = ExecCredential.of(exec);
        boolean interactive = isInteractive(protocol.interactiveMode());
        List<String> command = new ArrayList<>(List.of(program().toString()));
        command.addAll(exec.texts("args"));
        ProcessBuilder builder =
                new ProcessBuilder(command)
                        .redirectError(Redirect.INHERIT)
                        .redirectInput(interactive ? Redirect.INHERIT : Redirect.PIPE);
        for (KubeconfigEntry variable : exec.entries("env")) {
            try {
                builder.environment().put(variable.text("name"), variable.text("value"));
            } catch (IllegalArgumentException _) {
                throw variable.mistake("no variable can have this name or value");
            }
        }
        builder.environment().put("KUBERNETES_EXEC_INFO", protocol.request(interactive, cluster));
        return protocol.answer(output(builder, interactive));
    }

    private boolean isInteractive(String mode) throws CommandFailed {
        return switch (mode) {
            case "Never" -> false;
            case "IfAvailable" -> inputIsTerminal();
            case "Always" -> {
                if (!inputIsTerminal()) {
                    throw exec.mistake(
                            "interactiveMode is Always, but standard input is not a terminal; run"
                                    + " this in a terminal, or set IfAvailable");
                }
                yield true;
            }
            default -> throw exec.mistake("interactiveMode must be Never, IfAvailable or Always");
        };
    }

    /** Java has a console only if standard output is a terminal, too; {@code test} asks less. */
    private static boolean inputIsTerminal() {
        try {
            Process test = new ProcessBuilder("test", "-t", "0").inheritIO().start();
            return test.onExit().join().exitValue() == 0;
        } catch (IOException _) {
            return Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent();
        }
    }

    /** A command with a slash is relative to its kubeconfig; another one is on the PATH. */
    private Path program() throws CommandFailed {
        String command = exec.text("command");
        if (command.isEmpty()) {
            throw exec.mistake("command is needed");
        }
        boolean isPath = command.contains("/") || command.contains(File.separator);
        List<File> places =
                isPath
                        ? List.of(exec.path("command").toFile())
                        : listed("PATH").stream()
                                .map(folder -> new File(folder, command))
                                .filter(File::isAbsolute)
                                .toList();
        // Windows lists its endings of programs in PATHEXT.
        List<String> endings = new ArrayList<>(listed("PATHEXT"));
        endings.add("");
        for (File place : places) {
            for (String ending : endings) {
                File program = new File(place + ending);
                if (program.isFile() && Files.isExecutable(program.toPath())) {
                    return program.toPath();
                }
            }
        }
        List<String> hint = exec.text("installHint").strip().replace("\t", "    ").lines().toList();
        throw exec.mistake(
                        (isPath
                                        ? places.getFirst() + " is missing or not executable"
                                        : command + " is not on the PATH")
                                + "; install this credential plugin")
                .followedBy(hint);
    }

    private static List<String> listed(String variable) {
        return List.of(
                Objects.requireNonNullElse(System.getenv(variable), "")
                        .split(File.pathSeparator, -1));
    }

    private byte[] output(ProcessBuilder builder, boolean interactive) throws CommandFailed {
        Process process;
        try {
            process = builder.start();
        } catch (IOException e) {
            throw failed("cannot be started: " + e.getMessage());
        }
        FutureTask<byte[]> reading = new FutureTask<>(() -> readToTheEnd(process));
        Thread.ofPlatform().daemon().name("credential-plugin").start(reading);
        try {
            byte[] output =
                    interactive
                            ? reading.get()
                            : reading.get(limit.toMillis(), TimeUnit.MILLISECONDS);
            if (output.length > MAX_BYTES) {
                throw failed("printed more than 1 MiB; it must print one ExecCredential");
            }
            if (process.exitValue() != 0) {
                throw failed(
                        "failed with exit code "
                                + process.exitValue()
                                + "; see what it printed above. You may have to sign in again");
            }
            return output;
        } catch (TimeoutException _) {
            throw failed("did not end within " + limit.toSeconds() + " seconds, and was stopped");
        } catch (ExecutionException e) {
            throw failed("cannot be read: " + e.getCause());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw failed("was interrupted");
        } finally {
            stop(process);
        }
    }

    private static byte[] readToTheEnd(Process process) throws IOException, InterruptedException {
        process.getOutputStream().close();
        byte[] output = process.getInputStream().readNBytes(MAX_BYTES + 1);
        if (output.length <= MAX_BYTES) {
            process.waitFor();
        }
        return output;
    }

    private static void stop(Process process) {
        if (process.isAlive()) {
            List<ProcessHandle> children = process.descendants().toList();
            process.toHandle().destroyForcibly();
            children.forEach(ProcessHandle::destroyForcibly);
        }
    }

    private CommandFailed failed(String what) throws CommandFailed {
        return new CommandFailed(
                ExitCode.UNAVAILABLE, exec.where() + ": " + exec.text("command") + " " + what);
    }
}
