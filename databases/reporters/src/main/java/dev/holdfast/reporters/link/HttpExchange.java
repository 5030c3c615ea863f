package dev.holdfast.reporters.link;

import dev.holdfast.reporters.ask.DatabaseConnection.Request;
import dev.holdfast.reporters.ask.Unanswered;
import io.vertx.core.Context;
import io.vertx.core.Handler;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientConnection;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpClosedException;
import io.vertx.core.http.HttpConnectOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.net.TrustOptions;
import java.io.Closeable;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * One request of HTTP/1.1. After a whole reply its connection waits for the next request to the
 * same pod: a handshake of TLS for each request to 200 databases would take more than a core.
 */
final class HttpExchange implements Closeable {
    /** Its threads do not keep the process alive, and it writes no file. */
    static final Vertx VERTX =
            Vertx.vertx(
                    new VertxOptions()
                            .setEventLoopPoolSize(2)
                            .setInternalBlockingPoolSize(2)
                            .setUseDaemonThread(true)
                            .setFileSystemOptions(
                                    new FileSystemOptions()
                                            .setClassPathResolvingEnabled(false)
                                            .setFileCachingEnabled(false)));

    private static final int IDLE_SECONDS = 60;

    private static final HttpClientAgent CLIENT =
            VERTX.createHttpClient(
                    new HttpClientOptions().setMaxRedirects(0).setIdleTimeout(IDLE_SECONDS));

    private static final Map<Peer, Line> IDLE = new ConcurrentHashMap<>();

    /** Small pieces of a body are joined: each one costs more memory than is counted for it. */
    private static final int PIECE = 32 << 10;

    /** All that a connection was made and verified for. */
    record Peer(
            String namespace,
            String uid,
            InetSocketAddress address,
            String name,
            Optional<Tls> tls) {}

    private record Line(Context context, HttpClientConnection connection) {}

    private final String pod;
    private final Peer peer;
    private final RoundAllowance allowance;
    private final CompletableFuture<HttpReply> reply = new CompletableFuture<>();
    private final List<byte[]> body = new ArrayList<>();
    private Buffer piece = Buffer.buffer();

    HttpExchange(String pod, Peer peer, RoundAllowance allowance) {
        this.peer = peer;
        this.pod = pod;
        this.allowance = allowance;
    }

    /** The name is for the header Host and for TLS. It is not looked up. */
    private HttpConnectOptions options(int port, RoundLimits limits) {
        Optional<Tls> tls = peer.tls();
        HttpConnectOptions options =
                new HttpConnectOptions()
                        .setServer(SocketAddress.inetSocketAddress(peer.address()))
                        .setHost(peer.name())
                        .setPort(port)
                        .setConnectTimeout(limits.connect().toMillis())
                        .setSsl(tls.isPresent());
        tls.ifPresent(it -> options.setSslOptions(options(it, limits)));
        return options;
    }

    /** TLS for a client of Vert.x. */
    static ClientSSLOptions options(Tls tls, RoundLimits limits) {
        Managers managers = new Managers(tls);
        return new ClientSSLOptions()
                .setTrustOptions(managers)
                .setKeyCertOptions(managers)
                .setHostnameVerificationAlgorithm(Tls.NAME_CHECK)
                .setSslHandshakeTimeout(limits.member().toMillis())
                .setSslHandshakeTimeoutUnit(TimeUnit.MILLISECONDS);
    }

    /** Starts the request. If the result is a failure, the connection is closed. */
    CompletableFuture<HttpReply> start(
            int port, Request request, Optional<String> basic, RoundLimits limits) {
        HttpConnectOptions to = options(port, limits);
        String host = to.getHost().contains(":") ? "[" + to.getHost() + "]" : to.getHost();
        RequestOptions head =
                new RequestOptions()
                        .setMethod(request.body().isPresent() ? HttpMethod.POST : HttpMethod.GET)
                        .setURI(request.path())
                        .setFollowRedirects(false)
                        .putHeader("Host", host + ":" + to.getPort())
                        .putHeader("User-Agent", "holdfast");
        request.body().ifPresent(_ -> head.putHeader("Content-Type", "application/json"));
        basic.ifPresent(login -> head.putHeader("Authorization", "Basic " + login));
        request.headers().forEach(head::putHeader);
        @Nullable Line idle = IDLE.remove(peer);
        if (idle == null) {
            VERTX.getOrCreateContext().runOnContext(_ -> connect(to, head, request));
        } else {
            // The member may have closed it a moment ago. That says nothing about the member.
            Handler<Throwable> reconnect = _ -> connect(to, head, request);
            idle.context().runOnContext(_ -> send(idle, head, request, reconnect));
        }
        return reply;
    }

    private void connect(HttpConnectOptions to, RequestOptions head, Request request) {
        if (reply.isDone()) {
            return;
        }
        CLIENT.connect(to)
                .onFailure(this::fail)
                .onSuccess(connection -> send(open(peer, connection), head, request, this::fail));
    }

    /** Static, so that the handlers of a connection keep no reply alive. */
    private static Line open(Peer peer, HttpClientConnection connection) {
        Line line = new Line(VERTX.getOrCreateContext(), connection);
        connection.closeHandler(_ -> IDLE.remove(peer, line));
        // Without a handler Vert.x logs an exception, which may quote the reply.
        connection.exceptionHandler(_ -> connection.close());
        TlsEnd.closes(connection);
        return line;
    }

    private void send(
            Line line, RequestOptions head, Request request, Handler<Throwable> withoutReply) {
        HttpClientConnection connection = line.connection();
        var _ =
                reply.exceptionally(_ -> {
                    connection.close();
                    return null;
                });
        if (reply.isDone()) {
            return;
        }
        connection
                .request(head)
                .compose(sending -> request.body().map(sending::send).orElseGet(sending::send))
                .onSuccess(response -> receive(line, response))
                .onFailure(cause -> {
                    connection.close();
                    withoutReply.handle(cause);
                });
    }

    private void receive(Line line, HttpClientResponse response) {
        response.exceptionHandler(this::fail);
        response.handler(this::append);
        response.endHandler(_ -> {
            if (reply.isDone()) {
                return;
            }
            if (!keepsAlive(response) || IDLE.putIfAbsent(peer, line) != null) {
                line.connection().close();
            }
            body.add(piece.getBytes());
            reply.complete(
                    new HttpReply(pod, response.statusCode(), response.headers(), body, allowance));
        });
    }

    /** Whether its connection can take another request. */
    private static boolean keepsAlive(HttpClientResponse response) {
        MultiMap headers = response.headers();
        return response.version() == HttpVersion.HTTP_1_1
                && !headers.contains("Connection", "close", true)
                && (headers.contains("Content-Length") || headers.contains("Transfer-Encoding"));
    }

    private void append(Buffer more) {
        if (reply.isDone()) {
            return;
        }
        try {
            allowance.receive(more.length());
        } catch (Unanswered e) {
            fail(e);
            return;
        }
        if (piece.appendBuffer(more).length() >= PIECE) {
            body.add(piece.getBytes());
            piece = Buffer.buffer();
        }
    }

    private void fail(Throwable cause) {
        reply.completeExceptionally(
                cause instanceof HttpClosedException ? FailureText.unreachable(pod) : cause);
    }

    @Override
    public void close() {
        fail(FailureText.roundEnded());
    }

    /** Vert.x keeps one context of TLS for equal options. */
    private record Managers(Tls tls) implements TrustOptions, KeyCertOptions {
        @Override
        public Managers copy() {
            return this;
        }

        @Override
        public TrustManagerFactory getTrustManagerFactory(Vertx vertx) {
            return tls.trust();
        }

        @Override
        public KeyManagerFactory getKeyManagerFactory(Vertx vertx) {
            return tls.identity();
        }

        @Override
        public Function<String, TrustManager[]> trustManagerMapper(Vertx vertx) {
            return _ -> tls.trust().getTrustManagers();
        }

        @Override
        public Function<String, KeyManagerFactory> keyManagerFactoryMapper(Vertx vertx) {
            return _ -> tls.identity();
        }
    }
}
