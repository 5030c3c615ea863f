package dev.holdfast.harness;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** A self-signed certificate for 127.0.0.1 and its key, as PEM files. */
public final class PemFiles {
    private static final char[] PASSWORD = "changeit".toCharArray();

    private final Path certificate;
    private final Path key;
    private final Credential made;

    private PemFiles(Path certificate, Path key, Credential made) {
        this.certificate = certificate;
        this.key = key;
        this.made = made;
    }

    /** Makes NAME.crt and NAME.key in a directory; the certificate's subject is CN=NAME. */
    public static PemFiles make(Path directory, String name) {
        return make(directory, name, Certificates.LIFE);
    }

    /** The same with a certificate that ends so long from now; a negative time is over. */
    public static PemFiles make(Path directory, String name, Duration valid) {
        PemFiles files =
                new PemFiles(
                        directory.resolve(name + ".crt"),
                        directory.resolve(name + ".key"),
                        Certificates.selfSigned(name, valid));
        files.writeTo(files);
        return files;
    }

    /**
     * The same with a certificate for this DNS name only. A client trusts it as its own authority.
     */
    public static PemFiles forHost(Path directory, String host) {
        return forHosts(directory, host, List.of(host));
    }

    /** Makes a certificate that has only a subject, and names no host. */
    public static PemFiles withoutHost(Path directory, String name) {
        return forHosts(directory, name, List.of());
    }

    private static PemFiles forHosts(Path directory, String name, List<String> hosts) {
        PemFiles files =
                new PemFiles(
                        directory.resolve(name + ".crt"),
                        directory.resolve(name + ".key"),
                        Certificates.create("authority").peer(name, hosts));
        files.writeTo(files);
        return files;
    }

    /** The certificate's file. */
    public Path certificate() {
        return certificate;
    }

    /** The key's file, in PKCS#8. */
    public Path key() {
        return key;
    }

    /** Overwrites the files of others with this certificate and key, as a renewal does. */
    public void writeTo(PemFiles others) {
        // What Credential writes is refused by the JDK.
        String body =
                Base64.getMimeEncoder(64, new byte[] {'\n'})
                        .encodeToString(made.key().getEncoded());
        Credential.writeText(
                others.key,
                "-----BEGIN PRIVATE KEY-----\n" + body + "\n-----END PRIVATE KEY-----\n");
        Credential.writeText(others.certificate, made.certificatePem());
    }

    /**
     * The TLS of a client that trusts a server with this certificate only, whatever the files hold
     * meanwhile.
     *
     * @param own the client's certificate, if it shows one
     */
    public SSLContext client(Optional<PemFiles> own) throws GeneralSecurityException, IOException {
        KeyStore trusted = emptyStore();
        trusted.setCertificateEntry("server", made.certificate());
        TrustManagerFactory trust =
                TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        KeyStore keys = emptyStore();
        if (own.isPresent()) {
            Credential credential = own.get().made;
            keys.setKeyEntry(
                    "client",
                    credential.key(),
                    PASSWORD,
                    new Certificate[] {credential.certificate()});
        }
        KeyManagerFactory managers =
                KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(keys, PASSWORD);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(managers.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }

    private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }
}
