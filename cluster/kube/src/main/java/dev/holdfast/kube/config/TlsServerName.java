package dev.holdfast.kube.config;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslProvider;
import io.vertx.core.net.JdkSSLEngineOptions;
import io.vertx.core.spi.tls.DefaultSslContextFactory;
import io.vertx.core.spi.tls.SslContextFactory;
import java.util.List;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSessionContext;

/**
 * A cluster's {@code tls-server-name}: the name that is sent in the handshake, and the only one
 * that the certificate is checked for. fabric8's client for Vert.x ignores the field.
 */
final class TlsServerName extends JdkSSLEngineOptions {
    private final String name;
    private final boolean isAddress;

    /**
     * @throws IllegalArgumentException when it is neither a host name nor an IP address
     */
    TlsServerName(String name) {
        this.isAddress = NoProxy.ip(name).isPresent();
        this.name = isAddress ? name : new SNIHostName(name).getAsciiName();
    }

    @Override
    public JdkSSLEngineOptions copy() {
        return new TlsServerName(name);
    }

    @Override
    public SslContextFactory sslContextFactory() {
        return new DefaultSslContextFactory(SslProvider.JDK, false) {
            @Override
            public SslContext create() throws SSLException {
                return new Renamed(super.create());
            }
        };
    }

    private final class Renamed extends SslContext {
        private final SslContext context;

        Renamed(SslContext context) {
            this.context = context;
        }

        @Override
        public SSLEngine newEngine(ByteBufAllocator allocator, String host, int port) {
            SSLEngine engine = context.newEngine(allocator, name, port);
            if (!isAddress) {
                // By itself Java sends only names that have a dot.
                SSLParameters parameters = engine.getSSLParameters();
                parameters.setServerNames(List.of(new SNIHostName(name)));
                engine.setSSLParameters(parameters);
            }
            return engine;
        }

        @Override
        public SSLEngine newEngine(ByteBufAllocator allocator) {
            return newEngine(allocator, name, -1);
        }

        @Override
        public boolean isClient() {
            return true;
        }

        @Override
        public List<String> cipherSuites() {
            return context.cipherSuites();
        }

        @Override
        @SuppressWarnings("deprecation") // Netty still demands it.
        public io.netty.handler.ssl.ApplicationProtocolNegotiator applicationProtocolNegotiator() {
            return context.applicationProtocolNegotiator();
        }

        @Override
        public SSLSessionContext sessionContext() {
            return context.sessionContext();
        }
    }
}
