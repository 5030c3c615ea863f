package dev.holdfast.reporters.link;

import dev.holdfast.reporters.ask.Unanswered;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;

/** Whom a client trusts, and who it is. There is no way to skip the verification. Immutable. */
final class Tls {
    /** The rules by which a certificate is for a name. */
    static final String NAME_CHECK = "HTTPS";

    /** Of the client's key in its store. */
    static final String ALIAS = "client";

    /** The key store never leaves the memory. */
    private static final char[] NO_PASSWORD = {};

    /** As PEM. */
    record Material(
            Optional<String> authority, Optional<String> certificate, Optional<String> key) {
        @Override
        public String toString() {
            return "Material";
        }
    }

    private final TrustManagerFactory trust;
    private final KeyManagerFactory identity;
    private final SSLContext context;

    Tls(Material material) throws Unanswered {
        try {
            trust = trust(material);
            identity = identity(material);
            context = SSLContext.getInstance("TLS");
            context.init(identity.getKeyManagers(), trust.getTrustManagers(), null);
        } catch (Unanswered e) {
            throw e;
        } catch (GeneralSecurityException | IOException _) {
            throw new Unanswered(
                    Unanswered.Kind.SETTINGS, "the certificates of TLS cannot be used");
        }
    }

    private static TrustManagerFactory trust(Material material)
            throws GeneralSecurityException, IOException {
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        if (material.authority().isEmpty()) {
            trust.init((KeyStore) null);
            return trust;
        }
        KeyStore store = emptyStore();
        for (Certificate each : Pem.certificates(material.authority().get(), "the authority")) {
            store.setCertificateEntry("authority " + store.size(), each);
        }
        trust.init(store);
        return trust;
    }

    private static KeyManagerFactory identity(Material material)
            throws GeneralSecurityException, IOException {
        KeyStore store = emptyStore();
        if (material.certificate().isPresent() || material.key().isPresent()) {
            String chain = material.certificate().or(material::key).orElseThrow();
            store.setKeyEntry(
                    ALIAS,
                    Pem.key(material.key().orElse(chain)),
                    NO_PASSWORD,
                    Pem.certificates(chain, "the client's certificate")
                            .toArray(Certificate[]::new));
        }
        KeyManagerFactory identity = KeyManagerFactory.getInstance("SunX509");
        identity.init(store, NO_PASSWORD);
        return identity;
    }

    /** PKCS#12 would spend thousands of hashes on each key. */
    private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        return store;
    }

    TrustManagerFactory trust() {
        return trust;
    }

    KeyManagerFactory identity() {
        return identity;
    }

    /** The connection after the handshake. */
    Socket over(Socket plain, String name) throws IOException {
        return over(context, plain, name);
    }

    /** The same with another context. */
    static Socket over(SSLContext context, Socket plain, String name) throws IOException {
        SSLSocket socket =
                (SSLSocket)
                        context.getSocketFactory().createSocket(plain, name, plain.getPort(), true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm(NAME_CHECK);
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        return socket;
    }
}
