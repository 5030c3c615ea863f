package dev.holdfast.reporters;

import dev.holdfast.reporters.ask.DatabaseConnection;
import dev.holdfast.reporters.ask.Observation;
import dev.holdfast.reporters.link.DirectRoutes;
import dev.holdfast.reporters.link.NetworkConnection;
import dev.holdfast.reporters.link.RoundLimits;
import dev.holdfast.reporters.link.SecretCache;
import dev.holdfast.reporters.real.Asked;
import dev.holdfast.reporters.real.Layout;
import dev.holdfast.reporters.run.Reporters;
import dev.holdfast.reporters.targets.DatabaseAccess;
import dev.holdfast.reporters.targets.Pod;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.UnaryOperator;
import tools.jackson.databind.json.JsonMapper;

/**
 * The replies of HTTP that real servers gave a reporter in one round. A line has the pod, the path,
 * the status and the body, with tabs between them. Tests with servers write them again with {@code
 * -Dholdfast.regenerate=true}.
 */
public final class Tape {
    private final String reporter;
    private final Layout layout;
    private final List<String[]> lines = new ArrayList<>();

    private Tape(String reporter, Layout layout) {
        this.reporter = reporter;
        this.layout = layout;
    }

    /** The replies in a state, from servers with this layout. */
    public static Tape of(String reporter, String state, Layout layout) throws IOException {
        Tape tape = new Tape(reporter, layout);
        Files.readAllLines(file(reporter, state)).forEach(it -> tape.lines.add(it.split("\t", 4)));
        return tape;
    }

    /** Changes the bodies for paths that begin so. The pod may be {@link Recorded#ALL}. */
    public Tape edit(String pod, String path, UnaryOperator<String> change) {
        boolean changed = false;
        for (String[] line : lines) {
            if ((pod.equals(Recorded.ALL) || line[0].equals(pod)) && line[1].startsWith(path)) {
                String before = line[3];
                line[3] = change.apply(before);
                changed |= !line[3].equals(before);
            }
        }
        if (!changed) {
            throw new AssertionError("no reply of " + pod + " to " + path + " has changed");
        }
        return this;
    }

    /** Gives another status for paths that begin so. */
    public Tape status(String pod, String path, int status) {
        lines.stream()
                .filter(it ->
                        (pod.equals(Recorded.ALL) || it[0].equals(pod)) && it[1].startsWith(path))
                .forEach(it -> it[2] = Integer.toString(status));
        return this;
    }

    /** Lets a pod refuse connections. */
    public Tape silent(String pod) {
        lines.removeIf(line -> line[0].equals(pod));
        return this;
    }

    /** A database with these replies. */
    public Recorded database() {
        Recorded database =
                new Recorded(
                        Layout.NAMESPACE,
                        layout.target("db", reporter, DatabaseAccess.PLAIN).pods());
        lines.forEach(it -> database.reply(it[0], it[1], Integer.parseInt(it[2]), Map.of(), it[3]));
        return database;
    }

    /** What the reporter makes of these replies. */
    public Asked ask() {
        return ask(database());
    }

    /** The same for a {@link #database} with further settings or replies. */
    public Asked ask(Recorded database) {
        return new Asked(layout, database.report(Reporters.named(reporter).orElseThrow()));
    }

    /** Asks real servers and keeps their replies, if the run is to do so. */
    public static void record(String reporter, String state, Layout layout, DatabaseAccess access)
            throws IOException {
        if (!Boolean.getBoolean("holdfast.regenerate")) {
            return;
        }
        Set<String> lines = new ConcurrentSkipListSet<>();
        SecretCache none = new SecretCache((_, _) -> Map.of(), InstantSource.system());
        try (NetworkConnection link =
                new NetworkConnection(
                        layout.target("db", reporter, access),
                        new DirectRoutes(false),
                        none,
                        RoundLimits.DEFAULT)) {
            InvocationHandler copy =
                    (_, method, arguments) -> {
                        try {
                            Object result = method.invoke(link, arguments);
                            if (result instanceof DatabaseConnection.Reply reply) {
                                lines.add(
                                        line(
                                                (Pod) arguments[0],
                                                (DatabaseConnection.Request) arguments[2],
                                                reply));
                            }
                            return result;
                        } catch (InvocationTargetException e) {
                            throw e.getTargetException();
                        }
                    };
            Class<?>[] types = {DatabaseConnection.class};
            Object tapped = Proxy.newProxyInstance(Tape.class.getClassLoader(), types, copy);
            Reporters.named(reporter)
                    .orElseThrow()
                    .ask((DatabaseConnection) tapped, new Observation());
        }
        Files.createDirectories(file(reporter, state).getParent());
        Files.write(file(reporter, state), lines);
    }

    private static String line(
            Pod pod, DatabaseConnection.Request request, DatabaseConnection.Reply reply) {
        String body =
                reply.text().isBlank() ? "" : JsonMapper.shared().readTree(reply.text()).toString();
        return String.join("\t", pod.name(), request.path(), "" + reply.status(), body);
    }

    private static Path file(String reporter, String state) {
        return Path.of("src/test/resources/tapes", reporter, state.replace(' ', '-') + ".tsv");
    }
}
