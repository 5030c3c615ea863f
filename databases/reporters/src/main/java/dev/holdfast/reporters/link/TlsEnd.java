package dev.holdfast.reporters.link;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import io.vertx.core.http.HttpClientConnection;
import io.vertx.core.http.impl.UnpooledHttpClientConnection;

/**
 * Patroni ends a reply by ending TLS, and keeps the connection open until the client ends it, too.
 * The public API of Vert.x does not tell of that.
 */
final class TlsEnd {
    private TlsEnd() {}

    /** Closes the connection when its peer ends TLS. */
    static void closes(HttpClientConnection connection) {
        if (!(connection instanceof UnpooledHttpClientConnection own)) {
            return;
        }
        Channel channel = own.unwrap().channelHandlerContext().channel();
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        if (tls != null) {
            Runnable close =
                    () -> {
                        var _ = channel.close();
                    };
            // Later, so that the last bytes of the reply are delivered first.
            var _ = tls.sslCloseFuture().addListener(_ -> channel.eventLoop().execute(close));
        }
    }
}
