package dev.holdfast.harness;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * The network in which the API server finds Services: a proxy for HTTP CONNECT. kube-apiserver
 * sends its connections to Services through it, and no others, because its egress selector says so.
 * kube-scheduler finds the same proxy on a loopback port.
 */
final class ServiceNetwork implements AutoCloseable {
    private static final String OPEN = "HTTP/1.1 200 OK\r\n\r\n";
    private static final String NOBODY = "HTTP/1.1 503 no ready pod behind this Service\r\n\r\n";

    private final Path socket;
    private final Function<String, Optional<InetSocketAddress>> routes;
    private final ServerSocketChannel server;
    private final ServerSocketChannel loopback;
    private final Set<SocketChannel> callers = ConcurrentHashMap.newKeySet();

    /**
     * @param socket where it listens
     * @param routes from "CLUSTER-IP:PORT" of a Service to a pod that is ready
     */
    ServiceNetwork(Path socket, Function<String, Optional<InetSocketAddress>> routes) {
        this.socket = socket;
        this.routes = routes;
        try {
            this.server =
                    ServerSocketChannel.open(StandardProtocolFamily.UNIX)
                            .bind(UnixDomainSocketAddress.of(socket));
            this.loopback =
                    ServerSocketChannel.open()
                            .bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot listen on " + socket, e);
        }
        Thread.ofVirtual().start(() -> accept(server));
        Thread.ofVirtual().start(() -> accept(loopback));
    }

    /**
     * The variables with which a Go program reaches Services over TLS. It never sends loopback
     * addresses to a proxy.
     */
    Map<String, String> proxyVariables() {
        return Map.of(
                "HTTPS_PROXY",
                "http://127.0.0.1:" + loopback.socket().getLocalPort(),
                "NO_PROXY",
                "localhost");
    }

    /** What kube-apiserver takes by --egress-selector-config-file. */
    String egressSelector() {
        return """
        apiVersion: apiserver.k8s.io/v1beta1
        kind: EgressSelectorConfiguration
        egressSelections:
        - name: cluster
          connection:
            proxyProtocol: HTTPConnect
            transport: {uds: {udsName: "%s"}}
        """
                .formatted(socket);
    }

    private void accept(ServerSocketChannel listener) {
        while (listener.isOpen()) {
            try {
                SocketChannel caller = listener.accept();
                Thread.ofVirtual().start(() -> serve(caller));
            } catch (IOException e) {
                if (listener.isOpen()) {
                    throw new UncheckedIOException(e);
                }
            }
        }
    }

    void cutConnections() {
        for (SocketChannel caller : callers) {
            try {
                caller.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private void serve(SocketChannel caller) {
        callers.add(caller);
        try (caller) {
            Optional<InetSocketAddress> pod = routes.apply(target(Channels.newInputStream(caller)));
            if (pod.isEmpty()) {
                send(caller, NOBODY);
                return;
            }
            try (SocketChannel connection = SocketChannel.open(pod.get())) {
                send(caller, OPEN);
                Thread answers = Thread.ofVirtual().start(() -> copy(connection, caller));
                copy(caller, connection);
                answers.join();
            }
        } catch (IOException _) {
            // The API server sees a closed connection, as from a pod that has just died.
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            callers.remove(caller);
        }
    }

    private static void send(SocketChannel caller, String text) throws IOException {
        Channels.newOutputStream(caller).write(text.getBytes(StandardCharsets.US_ASCII));
    }

    /** From "CONNECT HOST:PORT HTTP/1.1"; whoever sends it waits for the answer then. */
    private static String target(InputStream in) throws IOException {
        var head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int next = in.read();
            if (next < 0) {
                throw new IOException("the request ended early: " + head);
            }
            head.append((char) next);
        }
        return head.substring(head.indexOf(" ") + 1, head.indexOf(" HTTP/"));
    }

    /** Until one end closes; then both are closed, so that the other direction ends too. */
    private static void copy(SocketChannel from, SocketChannel to) {
        try (from;
                to) {
            Channels.newInputStream(from).transferTo(Channels.newOutputStream(to));
        } catch (IOException _) {
            // Closed by the other direction or by a process that ended.
        }
    }

    @Override
    public void close() {
        try {
            server.close();
            loopback.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
