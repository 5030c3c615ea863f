package dev.holdfast.reporters.run;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;

/** A server on loopback that reads the head of a request, and then does what a test says. */
final class Server implements AutoCloseable {
    interface Behaviour {
        void answer(Socket client) throws IOException, InterruptedException;
    }

    private static final int TLS_HANDSHAKE = 22;

    final List<String> requests = new CopyOnWriteArrayList<>();

    /** A permit for each connection that has ended. */
    final Semaphore ended = new Semaphore(0);

    private final ServerSocket listener;

    Server(ServerSocket listener, Behaviour behaviour) throws IOException {
        this.listener = listener;
        listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        Thread.startVirtualThread(() -> {
            try {
                while (true) {
                    Socket client = listener.accept();
                    Thread.startVirtualThread(() -> serve(client, behaviour));
                }
            } catch (IOException _) {
                // It was closed.
            }
        });
    }

    static Behaviour sends(String text) {
        return client -> client.getOutputStream().write(text.getBytes(ISO_8859_1));
    }

    static Behaviour replies(String status, String body) {
        return sends(
                "HTTP/1.1 %s\r\nContent-Length: %d\r\n\r\n%s"
                        .formatted(status, body.length(), body));
    }

    /** Reads the head of the next request. */
    static String head(Socket client) throws IOException {
        InputStream in = client.getInputStream();
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int next = in.read();
            if (next < 0 || (head.isEmpty() && next == TLS_HANDSHAKE)) {
                throw new IOException("the client has left, or speaks TLS");
            }
            head.append((char) next);
        }
        return head.toString();
    }

    private void serve(Socket client, Behaviour behaviour) {
        try (client) {
            requests.add(head(client));
            behaviour.answer(client);
        } catch (IOException | InterruptedException _) {
            // The client has left.
        } finally {
            ended.release();
        }
    }

    InetSocketAddress address() {
        return (InetSocketAddress) listener.getLocalSocketAddress();
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
