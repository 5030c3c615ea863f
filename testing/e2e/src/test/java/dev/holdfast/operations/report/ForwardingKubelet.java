package dev.holdfast.operations.report;

import dev.holdfast.harness.PemFiles;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.PemKeyCertOptions;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;

/** The part of a kubelet that forwards ports over WebSockets. The API server connects to it. */
final class ForwardingKubelet implements AutoCloseable {
    private static final byte DATA = 0;
    private static final byte ERRORS = 1;

    private final Vertx vertx = Vertx.vertx();
    private final NetClient pods = vertx.createNetClient();
    private final UnaryOperator<String> addresses;
    private final int port;

    /**
     * @param addresses where a pod listens, by its name
     */
    ForwardingKubelet(Path folder, UnaryOperator<String> addresses) {
        this.addresses = addresses;
        PemFiles pem = PemFiles.make(folder, "kubelet");
        HttpServerOptions options =
                new HttpServerOptions()
                        .setSsl(true)
                        .setKeyCertOptions(
                                new PemKeyCertOptions()
                                        .setCertPath(pem.certificate().toString())
                                        .setKeyPath(pem.key().toString()))
                        .setWebSocketSubProtocols(List.of("v4.channel.k8s.io"));
        this.port =
                vertx.createHttpServer(options)
                        .requestHandler(request -> request.response().setStatusCode(400).end())
                        .webSocketHandler(this::forward)
                        .listen(0, "127.0.0.1")
                        .await()
                        .actualPort();
    }

    int port() {
        return port;
    }

    /** The path is {@code /portForward/NAMESPACE/POD?port=PORT}. */
    private void forward(ServerWebSocket caller) {
        String pod = caller.path().split("/", -1)[3];
        int wanted = Integer.parseInt(caller.uri().replaceFirst(".*port=", ""));
        caller.pause();
        for (byte channel : new byte[] {DATA, ERRORS}) {
            send(caller, channel, Buffer.buffer().appendUnsignedShortLE(wanted));
        }
        var _ =
                pods.connect(wanted, addresses.apply(pod))
                        .onSuccess(connection -> join(caller, connection))
                        .onFailure(_ -> {
                            send(caller, ERRORS, Buffer.buffer("connection refused"));
                            var _ = caller.resume().close();
                        });
    }

    private static void join(ServerWebSocket caller, NetSocket pod) {
        pod.handler(bytes -> send(caller, DATA, bytes)).closeHandler(_ -> caller.close());
        caller.binaryMessageHandler(bytes -> pod.write(bytes.slice(1, bytes.length())))
                .closeHandler(_ -> pod.close())
                .resume();
    }

    private static void send(ServerWebSocket caller, byte channel, Buffer bytes) {
        var _ = caller.writeBinaryMessage(Buffer.buffer().appendByte(channel).appendBuffer(bytes));
    }

    @Override
    public void close() {
        vertx.close().await();
    }
}
