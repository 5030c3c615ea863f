package dev.holdfast.reporters.real;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Stands before the ports at which servers reach each other, and can cut the link between two of
 * them. All have addresses on loopback, so a caller is known by its process.
 */
public final class Wires implements AutoCloseable {

    private final Processes processes;
    private final List<ServerSocket> listeners = new CopyOnWriteArrayList<>();
    private final Map<Socket, String> open = new ConcurrentHashMap<>();
    private final Set<Socket> dropped = ConcurrentHashMap.newKeySet();
    private volatile Set<String> cut = Set.of();

    public Wires(Processes processes) {
        this.processes = processes;
    }

    /** Passes the connections to one port of a server on to the port at which it really listens. */
    public void forward(String server, String address, int port, int real) {
        InetAddress host = InetAddress.ofLiteral(address);
        ServerSocket listener;
        try {
            listener = new ServerSocket(port, 50, host);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        listeners.add(listener);
        Thread.startVirtualThread(() -> {
            try {
                while (true) {
                    Socket caller = listener.accept();
                    Thread.startVirtualThread(() -> pass(caller, server, host, real));
                }
            } catch (IOException _) {
                // It was closed.
            }
        });
    }

    /**
     * Drops all that two servers send each other. Neither is told, and their connections stay open.
     */
    public void cut(String one, String other) throws IOException {
        cut = Set.of(one, other);
        for (Map.Entry<Socket, String> line : open.entrySet()) {
            if (isCut(line.getKey(), line.getValue())) {
                dropped.add(line.getKey());
            }
        }
    }

    /** Ends the cut. The connections that have lost data are closed. */
    public void mend() throws IOException {
        cut = Set.of();
        for (Socket caller : open.keySet()) {
            if (dropped.remove(caller)) {
                caller.close();
            }
        }
    }

    private void pass(Socket caller, String server, InetAddress host, int port) {
        open.put(caller, server);
        try (caller) {
            if (isCut(caller, server)) {
                dropped.add(caller);
                caller.getInputStream().transferTo(OutputStream.nullOutputStream());
            } else {
                try (Socket called = new Socket(host, port)) {
                    var back =
                            CompletableFuture.runAsync(
                                    () -> copy(called, caller, caller), Thread::startVirtualThread);
                    copy(caller, called, caller);
                    back.join();
                }
            }
        } catch (IOException _) {
            // The caller sees that its connection ends.
        } finally {
            open.remove(caller);
        }
    }

    private void copy(Socket from, Socket to, Socket caller) {
        byte[] chunk = new byte[8192];
        try {
            try {
                to.setTcpNoDelay(true);
                for (int count; (count = from.getInputStream().read(chunk)) >= 0; ) {
                    if (!dropped.contains(caller)) {
                        to.getOutputStream().write(chunk, 0, count);
                    }
                }
            } finally {
                if (!dropped.contains(caller)) {
                    to.close();
                }
            }
        } catch (IOException _) {
            // Either side has left.
        }
    }

    private boolean isCut(Socket caller, String server) throws IOException {
        if (!cut.contains(server)) {
            return false;
        }
        for (String table : List.of("tcp", "tcp6")) {
            Path file = Path.of("/proc/net", table);
            for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
                // The columns: number, local address, remote address, and as the tenth the inode.
                String[] row = line.strip().split(" +", -1);
                if (row[1].endsWith(":%04X".formatted(caller.getPort()))
                        && row[2].endsWith(":%04X".formatted(caller.getLocalPort()))
                        && processes
                                .ownerOf(row[9])
                                .filter(owner -> !owner.equals(server) && cut.contains(owner))
                                .isPresent()) {
                    return true;
                }
            }
        }
        return false;
    }

    @Override
    public void close() {
        try {
            for (ServerSocket listener : listeners) {
                listener.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
