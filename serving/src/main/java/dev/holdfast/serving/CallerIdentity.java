package dev.holdfast.serving;

import io.vertx.core.http.HttpConnection;
import java.util.Optional;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/**
 * Who is at the other end of a connection.
 *
 * @param address IP address and port
 * @param subject of the client certificate, which an authority of the listener has signed; empty
 *     when the listener asks for none
 */
public record CallerIdentity(String address, Optional<X500Principal> subject) {
    static CallerIdentity of(HttpConnection connection) {
        return new CallerIdentity(
                connection.remoteAddress().toString(), subjectIn(connection.sslSession()));
    }

    private static Optional<X500Principal> subjectIn(@Nullable SSLSession session) {
        try {
            return session != null && session.getPeerPrincipal() instanceof X500Principal subject
                    ? Optional.of(subject)
                    : Optional.empty();
        } catch (SSLPeerUnverifiedException _) {
            return Optional.empty();
        }
    }
}
