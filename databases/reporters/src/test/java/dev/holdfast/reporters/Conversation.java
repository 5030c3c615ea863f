package dev.holdfast.reporters;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.holdfast.reporters.ask.DatabaseConnection;
import dev.holdfast.reporters.ask.Reporter;
import dev.holdfast.reporters.link.DirectRoutes;
import dev.holdfast.reporters.real.Asked;
import dev.holdfast.reporters.real.Layout;
import dev.holdfast.reporters.run.Reporters;
import dev.holdfast.reporters.run.Round;
import dev.holdfast.reporters.targets.DatabaseAccess;
import dev.holdfast.reporters.targets.Pod;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.ConnectException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Requests and replies of a binary protocol, in which each request is one write. A file has a line
 * for each: the pod, the request and the reply. {@code -Dholdfast.record=DIRECTORY} makes the tests
 * with real servers write these files.
 */
public final class Conversation {
    private Conversation() {}

    /** One request to a pod with its reply, both as they were on the wire. */
    public record Exchange(String pod, ByteBuffer request, ByteBuffer reply) {}

    private interface Dial {
        Socket to(Pod pod, DatabaseConnection.Question<Socket> real) throws IOException;
    }

    /** Reads a file of the test's resources. */
    public static List<Exchange> read(String resource) {
        try (InputStream in = requireNonNull(Conversation.class.getResourceAsStream(resource))) {
            return new String(in.readAllBytes(), UTF_8)
                    .lines()
                    .map(line -> line.split(" ", -1))
                    .map(it -> new Exchange(it[0], decode(it[1]), decode(it[2])))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ByteBuffer decode(String text) {
        return ByteBuffer.wrap(Base64.getDecoder().decode(text));
    }

    /**
     * Asks with a function in the place of the servers.
     *
     * @param up the pods that take a connection
     * @param server gives the reply of a pod to a request
     */
    public static Asked replay(
            String reporter,
            Layout layout,
            DatabaseAccess access,
            List<String> up,
            BiFunction<String, ByteBuffer, byte[]> server) {
        return ask(
                reporter,
                layout,
                access,
                (pod, _) -> {
                    if (!up.contains(pod.name())) {
                        throw new ConnectException();
                    }
                    return answering(request -> server.apply(pod.name(), request));
                });
    }

    /**
     * Asks real servers, and writes the file if that is asked for.
     *
     * @param frame reads one reply
     */
    public static Asked record(
            String reporter, Layout layout, DatabaseAccess access, String file, Framing frame) {
        String directory = System.getProperty("holdfast.record");
        if (directory == null) {
            return Asked.by(reporter, layout, access);
        }
        List<String> lines = new CopyOnWriteArrayList<>();
        Base64.Encoder text = Base64.getEncoder();
        Dial tap =
                (pod, real) -> {
                    Socket socket = real.ask(pod);
                    return answering(request -> {
                        try {
                            socket.getOutputStream().write(request.array());
                            byte[] reply = frame.read(socket.getInputStream());
                            lines.add(
                                    String.join(
                                            " ",
                                            pod.name(),
                                            text.encodeToString(request.array()),
                                            text.encodeToString(reply)));
                            return reply;
                        } catch (IOException e) {
                            throw new UncheckedIOException(e);
                        }
                    });
                };
        Asked asked = ask(reporter, layout, access, tap);
        try {
            Path folder = Files.createDirectories(Path.of(directory, reporter));
            Files.write(folder.resolve(file), new ArrayList<>(lines));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return asked;
    }

    /** Frames whose header ends with the size of their body, in four bytes. */
    public record Framing(int header) {
        byte[] read(InputStream in) throws IOException {
            byte[] head = in.readNBytes(header);
            byte[] body = in.readNBytes(ByteBuffer.wrap(head).getInt(header - 4));
            return ByteBuffer.allocate(header + body.length).put(head).put(body).array();
        }
    }

    private static Asked ask(String name, Layout layout, DatabaseAccess access, Dial dial) {
        Reporter reporter = Reporters.named(name).orElseThrow();
        Round round =
                new Round(new DirectRoutes(false), (_, _) -> Map.of(), InstantSource.system());
        Reporter tapped = (database, seen) -> reporter.ask(dialing(database, dial), seen);
        return new Asked(
                layout,
                round.ask(layout.target(name, name, access), tapped, Optional.empty()).spec());
    }

    private static DatabaseConnection dialing(DatabaseConnection real, Dial dial) {
        return (DatabaseConnection)
                Proxy.newProxyInstance(
                        DatabaseConnection.class.getClassLoader(),
                        new Class<?>[] {DatabaseConnection.class},
                        (_, method, arguments) -> {
                            if (method.getName().equals("connect")) {
                                int port = (int) arguments[1];
                                return dial.to(
                                        (Pod) arguments[0],
                                        pod -> real.connect(pod, port, Optional.empty()));
                            }
                            try {
                                return method.invoke(real, arguments);
                            } catch (InvocationTargetException e) {
                                throw requireNonNull(e.getCause());
                            }
                        });
    }

    static Socket answering(Function<ByteBuffer, byte[]> server) {
        return new Socket() {
            private InputStream reply = InputStream.nullInputStream();

            @Override
            public InputStream getInputStream() {
                return new InputStream() {
                    @Override
                    public int read() throws IOException {
                        return reply.read();
                    }

                    @Override
                    public int read(byte[] into, int offset, int length) throws IOException {
                        return reply.read(into, offset, length);
                    }
                };
            }

            @Override
            public OutputStream getOutputStream() {
                return new OutputStream() {
                    @Override
                    public void write(int one) {
                        throw new AssertionError("a request is one write");
                    }

                    @Override
                    public void write(byte[] bytes, int offset, int length) {
                        byte[] request = Arrays.copyOfRange(bytes, offset, offset + length);
                        reply = new ByteArrayInputStream(server.apply(ByteBuffer.wrap(request)));
                    }
                };
            }
        };
    }
}
