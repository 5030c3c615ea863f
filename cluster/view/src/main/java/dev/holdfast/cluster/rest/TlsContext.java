package dev.holdfast.cluster.rest;

import dev.holdfast.certs.PemKeys;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Builds the {@link SSLContext} for a storage system's REST server. Kubernetes Secrets hold
 * certificates and keys as PEM files, while the JDK wants key stores, so the files are loaded into
 * stores in memory.
 */
final class TlsContext {

    private static final char[] NO_PASSWORD = new char[0];

    private TlsContext() {}

    /**
     * Reads the files. Without an authority the JVM's are trusted, and without a certificate none
     * is sent.
     */
    static SSLContext of(RestEndpoint.TlsFiles files) throws IOException {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys(files), trust(files.authority()), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new RestFailure("the TLS files cannot be used: " + e.getMessage(), e);
        }
    }

    private static KeyManager @Nullable [] keys(RestEndpoint.TlsFiles files)
            throws IOException, GeneralSecurityException {
        if (files.certificate().isEmpty() || files.key().isEmpty()) {
            return null;
        }
        KeyStore store = empty();
        store.setKeyEntry(
                "client",
                key(files.key().get()),
                NO_PASSWORD,
                certificates(files.certificate().get()).toArray(Certificate[]::new));
        KeyManagerFactory factory =
                KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(store, NO_PASSWORD);
        return factory.getKeyManagers();
    }

    private static TrustManager @Nullable [] trust(Optional<Path> authority)
            throws IOException, GeneralSecurityException {
        if (authority.isEmpty()) {
            return null;
        }
        KeyStore store = empty();
        List<Certificate> trusted = certificates(authority.get());
        for (Certificate certificate : trusted) {
            store.setCertificateEntry("authority-" + store.size(), certificate);
        }
        TrustManagerFactory factory =
                TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(store);
        return new TrustManager[] {
            new PinnedCertificates(
                    trusted, (X509ExtendedTrustManager) factory.getTrustManagers()[0])
        };
    }

    private static KeyStore empty() throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }

    private static List<Certificate> certificates(Path file)
            throws IOException, GeneralSecurityException {
        try (InputStream in = Files.newInputStream(file)) {
            List<Certificate> found =
                    List.copyOf(CertificateFactory.getInstance("X.509").generateCertificates(in));
            if (found.isEmpty()) {
                throw new RestFailure(file + " has no certificate in PEM");
            }
            return found;
        }
    }

    static PrivateKey key(Path file) throws IOException {
        return PemKeys.first(Files.readString(file, StandardCharsets.ISO_8859_1))
                .orElseThrow(() ->
                        new RestFailure(file + " has no private key in PEM, or it is encrypted"));
    }
}
