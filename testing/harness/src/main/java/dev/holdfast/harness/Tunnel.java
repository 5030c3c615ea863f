package dev.holdfast.harness;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;

/**
 * A port that leads into another network. This JVM copies the bytes, so this machine needs no link
 * and no route.
 */
final class Tunnel implements AutoCloseable {
    private static final int BACKLOG = 128;
    private static final int BUFFER_BYTES = 16 * 1024;

    /** The far end of one connection. */
    record End(InputStream answers, OutputStream requests) {
        static End of(Socket socket) throws IOException {
            socket.setTcpNoDelay(true);
            return new End(socket.getInputStream(), socket.getOutputStream());
        }

        /** The standard output and input of a new process. */
        static End of(List<String> command) throws IOException {
            Process far =
                    new ProcessBuilder(command)
                            .redirectError(ProcessBuilder.Redirect.DISCARD)
                            .start();
            return new End(far.getInputStream(), far.getOutputStream());
        }
    }

    /** Opens the far end for each caller. */
    interface Way {
        End open() throws IOException;
    }

    private final ServerSocket server;
    private final Way way;

    /** From a loopback port of this machine. */
    Tunnel(int port, Way way) {
        this(listen(port), way);
    }

    Tunnel(ServerSocket server, Way way) {
        this.server = server;
        this.way = way;
        inBackground(this::accept);
    }

    private static ServerSocket listen(int port) {
        try {
            return new ServerSocket(port, BACKLOG, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot listen on port " + port, e);
        }
    }

    private void accept() {
        try {
            while (!server.isClosed()) {
                Socket caller = server.accept();
                inBackground(() -> serve(caller));
            }
        } catch (IOException e) {
            if (!server.isClosed()) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private void serve(Socket caller) {
        try (caller) {
            caller.setTcpNoDelay(true);
            InputStream requests = caller.getInputStream();
            End far = way.open();
            inBackground(() -> copy(requests, far.requests()));
            copy(far.answers(), caller.getOutputStream());
        } catch (IOException _) {
            // The caller sees a closed connection, as when nobody listens.
        }
    }

    /** Not transferTo: the stream of a process holds bytes back until it is flushed. */
    private static void copy(InputStream from, OutputStream to) {
        try (from;
                to) {
            byte[] buffer = new byte[BUFFER_BYTES];
            for (int read = from.read(buffer); read >= 0; read = from.read(buffer)) {
                to.write(buffer, 0, read);
                to.flush();
            }
        } catch (IOException _) {
            // One end has closed.
        }
    }

    /** Reading a pipe would hold the carrier of a virtual thread. */
    private static void inBackground(Runnable work) {
        Thread.ofPlatform().daemon().name("tunnel").start(work);
    }

    @Override
    public void close() {
        try {
            server.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
