package dev.holdfast.serving;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerConfig;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.ServerSSLOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Where a listener listens: over HTTP/1.1, and over TLS over HTTP/2 as well. Not over HTTP/2 in
 * clear text: kube-scheduler does not speak it, and a body that comes with an upgrade to it would
 * be read without any limit.
 *
 * @param port 0 for any free one
 * @param tls plain HTTP when absent
 */
public record ListenAt(String host, int port, Optional<? extends TlsSource> tls) {
    /** Requests at a time on one HTTP/2 connection; Go's client opens another for more. */
    private static final long STREAMS = 100;

    public ListenAt {
        if (port < 0 || port > 65535) {
            throw new IllegalArgumentException("port must be from 0 to 65535, it is " + port);
        }
    }

    /** Whether only this machine reaches it. */
    public boolean isLoopback() {
        return isLoopback(host);
    }

    /** Whether a name or an address is of this machine only, as far as it says so itself. */
    public static boolean isLoopback(String host) {
        return host.equalsIgnoreCase("localhost")
                || host.equals("::1")
                || host.matches("127(\\.[0-9]{1,3}){3}");
    }

    /**
     * PEM files, which may be replaced at any time.
     *
     * @param clientCa callers must show a certificate of this authority; anyone may call when
     *     absent
     */
    public record Tls(Path certificate, Path key, Optional<Path> clientCa) implements TlsSource {
        @Override
        public TlsMaterial current() throws IOException {
            Buffer itsKey = read(key);
            Optional<Buffer> authority =
                    clientCa.isPresent() ? Optional.of(read(clientCa.get())) : Optional.empty();
            return new TlsMaterial(read(certificate), itsKey, authority);
        }

        private static Buffer read(Path file) throws IOException {
            return Buffer.buffer(Files.readAllBytes(file));
        }
    }

    /**
     * A server that does not listen yet.
     *
     * @throws ServerShell.OpenFailed when there is no certificate or key for it
     */
    HttpServer server(Vertx vertx, ListenerLimits limits) throws ServerShell.OpenFailed {
        HttpServerOptions options = options(limits);
        if (tls.isEmpty()) {
            return vertx.createHttpServer(options);
        }
        options.setSsl(true).setUseAlpn(true);
        try {
            ServerSSLOptions secured = tls.get().current().options();
            return vertx.createHttpServer(new HttpServerConfig(options), secured);
        } catch (IOException e) {
            throw new ServerShell.OpenFailed(this, "no certificate and key: " + e, e);
        }
    }

    private HttpServerOptions options(ListenerLimits limits) {
        HttpServerOptions options =
                new HttpServerOptions()
                        .setHost(host)
                        .setPort(port)
                        .setIdleTimeoutUnit(java.util.concurrent.TimeUnit.MILLISECONDS)
                        .setIdleTimeout((int) limits.idle().toMillis())
                        .setMaxChunkSize(64 * 1024)
                        .setCompressionSupported(false)
                        .setDecompressionSupported(false)
                        .setPerFrameWebSocketCompressionSupported(false)
                        .setPerMessageWebSocketCompressionSupported(false)
                        .setHttp2ClearTextEnabled(false)
                        .setHttp2ConnectionWindowSize(8 * 1024 * 1024)
                        .setTcpNoDelay(true);
        options.getInitialSettings().setMaxConcurrentStreams(Math.min(STREAMS, limits.inFlight()));
        return options;
    }
}
