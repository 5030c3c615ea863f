package dev.holdfast.reporters.real;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.holdfast.harness.Watchdog;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The servers of one cluster, by name, and a temporary folder for their data. Each server has a
 * process group of its own. All of it goes with {@link #close}, or when the JVM dies. The logs stay
 * in {@code target/servers}.
 */
public final class Processes implements AutoCloseable {
    /** The default of a pod. */
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(30);

    private final Path directory;
    private final Path logs;
    private final Watchdog watchdog;
    private final Map<String, ProcessBuilder> commands = new HashMap<>();

    /** The server's own process, then those that it adopted. */
    private final Map<String, List<ProcessHandle>> running = new HashMap<>();

    /**
     * @param cluster names the folder of the logs
     */
    public Processes(String cluster) {
        try {
            directory = Files.createTempDirectory("holdfast-servers-");
            // Some servers refuse to run as root.
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
            logs = Files.createDirectories(Path.of("target/servers", cluster).toAbsolutePath());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        watchdog = Watchdog.over(directory, List.of());
    }

    /** The temporary folder, in which the servers start. */
    public Path directory() {
        return directory;
    }

    /** Writes a file below the temporary folder. */
    public Path write(String name, String text) {
        try {
            Path file = directory.resolve(name);
            Files.createDirectories(file.getParent());
            return Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts a server, and does not wait for it. */
    public void start(String name, List<String> command) {
        start(name, command, Map.of());
    }

    /** The same with more variables. */
    public synchronized void start(
            String name, List<String> command, Map<String, String> environment) {
        ProcessBuilder builder =
                new ProcessBuilder(Stream.concat(Stream.of("setsid"), command.stream()).toList())
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(logOf(name).toFile()));
        builder.environment().putAll(Map.of("NO_PROXY", "*", "no_proxy", "*"));
        builder.environment().putAll(environment);
        if (commands.put(name, builder) == null) {
            logOf(name).toFile().delete();
        }
        restart(name);
    }

    /** Starts a server that was killed, with its last command. */
    public synchronized void restart(String name) {
        if (isRunning(name)) {
            throw new IllegalStateException(name + " runs already");
        }
        kill(name);
        try {
            Process process = requireNonNull(commands.get(name), name).start();
            process.getOutputStream().close();
            adopt(name, process.toHandle());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start " + name, e);
        }
    }

    /** Runs a tool to its end, and returns its log. Fails the test if the tool fails. */
    public String run(String name, List<String> command, Map<String, String> environment) {
        List<String> checked = new ArrayList<>(List.of("sh", "-c", "\"$@\" && : >\"$0\""));
        Path done = directory.resolve(name + ".done");
        done.toFile().delete();
        logOf(name).toFile().delete();
        checked.add(done.toString());
        checked.addAll(command);
        start(name, checked, environment);
        Wait.until(name + " ends", () -> !isRunning(name));
        kill(name);
        if (!Files.exists(done)) {
            throw new AssertionError(name + " failed:\n" + log(name));
        }
        return log(name);
    }

    /** Counts a process that has left its parent as a part of a server, as a postmaster does. */
    public void adopt(String name, long pid) {
        ProcessHandle.of(pid).ifPresent(process -> adopt(name, process));
    }

    private synchronized void adopt(String name, ProcessHandle process) {
        List<ProcessHandle> known = running.computeIfAbsent(name, _ -> new ArrayList<>());
        if (known.contains(process)) {
            return;
        }
        known.add(process);
        watchdog.add(process.pid());
        watchdog.add(-process.pid());
    }

    /** The server that has a socket open, by the socket's inode. */
    synchronized Optional<String> ownerOf(String inode) {
        Path socket = Path.of("socket:[" + inode + "]");
        return running.keySet().stream()
                .filter(name -> hasOpen(requireNonNull(running.get(name)).getFirst(), socket))
                .findFirst();
    }

    private static boolean hasOpen(ProcessHandle process, Path target) {
        for (File descriptor :
                Objects.requireNonNullElse(
                        new File("/proc/" + process.pid() + "/fd").listFiles(), new File[0])) {
            try {
                if (Files.readSymbolicLink(descriptor.toPath()).equals(target)) {
                    return true;
                }
            } catch (IOException _) {
                // It was closed meanwhile.
            }
        }
        return false;
    }

    /** Whether the server's own process lives. */
    public synchronized boolean isRunning(String name) {
        return running.containsKey(name) && running.get(name).getFirst().isAlive();
    }

    /** Kills servers at once with SIGKILL, with all their children. Returns when they are gone. */
    public synchronized void kill(Collection<String> names) {
        List<ProcessHandle> all = signal("KILL", names);
        Wait.until(names + " are gone", () -> all.stream().allMatch(Processes::isGone));
        for (String name : names) {
            for (ProcessHandle process : running.getOrDefault(name, List.of())) {
                watchdog.drop(process.pid());
                watchdog.drop(-process.pid());
            }
            running.remove(name);
        }
    }

    /** The same. */
    public void kill(String... names) {
        kill(List.of(names));
    }

    /** Stops a server as the kubelet does: with SIGTERM, and with SIGKILL after a grace period. */
    public void terminate(String name) {
        ownProcess(name).ifPresent(ProcessHandle::destroy);
        Wait.within(GRACE_PERIOD, () -> !isRunning(name));
        kill(name);
    }

    private synchronized Optional<ProcessHandle> ownProcess(String name) {
        return running.getOrDefault(name, List.of()).stream().findFirst();
    }

    /** In a container nobody may reap an orphan. Such a zombie has no command any more. */
    private static boolean isGone(ProcessHandle process) {
        return !process.isAlive()
                || (process.info().command().isEmpty()
                        && !process.parent().equals(Optional.of(ProcessHandle.current())));
    }

    /** Stops a server with SIGSTOP. Its connections stay open. */
    public void freeze(String name) {
        signal("STOP", List.of(name));
    }

    /** Lets it go on. */
    public void thaw(String name) {
        signal("CONT", List.of(name));
    }

    private synchronized List<ProcessHandle> signal(String signal, Collection<String> names) {
        List<ProcessHandle> all = new ArrayList<>();
        List<String> targets = new ArrayList<>();
        for (String name : names) {
            for (ProcessHandle process : running.getOrDefault(name, List.of())) {
                targets.add("-" + process.pid());
                if (process.isAlive()) {
                    all.add(process);
                    process.descendants().forEach(all::add);
                }
            }
        }
        all.forEach(process -> targets.add(Long.toString(process.pid())));
        if (!targets.isEmpty()) {
            try {
                // A group may be empty by now, so the exit code says nothing.
                new ProcessBuilder("sh", "-c", "kill -" + signal + " " + String.join(" ", targets))
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start()
                        .onExit()
                        .join();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return all;
    }

    /** What a server has written in all its runs. */
    public String log(String name) {
        try {
            return new String(Files.readAllBytes(logOf(name)), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path logOf(String name) {
        return logs.resolve(name + ".log");
    }

    @Override
    public synchronized void close() {
        try (watchdog) {
            kill(List.copyOf(running.keySet()));
        }
    }
}
