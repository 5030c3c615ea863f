package dev.holdfast.reporters.real;

import dev.holdfast.harness.Certificates;
import dev.holdfast.harness.Credential;
import dev.holdfast.reporters.targets.DatabaseAccess;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** A new authority, and certificates of it as files of a cluster. Keys are P-256, in PKCS 8. */
public final class TlsFiles {
    /** Of the stores in PKCS 12. */
    public static final String PASSWORD = "changeit";

    private final Certificates authority = Certificates.create("databases");
    private final Processes processes;

    public TlsFiles(Processes processes) {
        this.processes = processes;
    }

    /**
     * The files of one certificate, which is good for a server and for a client.
     *
     * @param both the certificate and the key in one PEM file
     * @param store the same in PKCS 12, with the authority as a trusted entry
     */
    public record Issued(Path certificate, Path key, Path both, Path store) {}

    /** Those of an authority that the servers do not know. */
    TlsFiles ofAnotherAuthority() {
        return new TlsFiles(processes);
    }

    /** The authority's certificate as PEM. */
    public Path authority() {
        return processes.write("tls/ca.crt", authority.authority().certificatePem());
    }

    /** For a pod: its address, its name, its names in the cluster's DNS, and further names. */
    public Issued member(Layout layout, String pod, String... more) {
        String service = "%s.%s.%s.svc".formatted(pod, Layout.SUBDOMAIN, Layout.NAMESPACE);
        List<String> hosts = new ArrayList<>(List.of(more));
        hosts.addAll(List.of(layout.address(pod), pod, service, service + ".cluster.local"));
        return issue(pod, hosts);
    }

    /** For a common name, with these DNS names or addresses. */
    public Issued issue(String name, List<String> hosts) {
        Credential issued = authority.peer(name, hosts);
        Path store = processes.write("tls/" + name + ".p12", "");
        try (OutputStream out = Files.newOutputStream(store)) {
            store(issued).store(out, PASSWORD.toCharArray());
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("cannot write " + store, e);
        }
        return new Issued(
                processes.write("tls/" + name + ".crt", issued.certificatePem()),
                processes.write("tls/" + name + ".key", key(issued)),
                processes.write("tls/" + name + ".pem", issued.certificatePem() + key(issued)),
                store);
    }

    /** The settings of a reporter that trusts the authority and has no certificate. */
    public DatabaseAccess.Tls trusting() {
        return new DatabaseAccess.Tls(
                text(authority.authority().certificatePem()),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** The same with a client certificate for this common name. */
    public DatabaseAccess.Tls signedInAs(String user) {
        Credential client = authority.client(user, List.of());
        return new DatabaseAccess.Tls(
                trusting().authority(),
                Optional.empty(),
                text(client.certificatePem()),
                text(key(client)));
    }

    /** For the test's own client, with a certificate for this common name. */
    public SSLContext context(String user) {
        try {
            KeyStore store = store(authority.client(user, List.of()));
            KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
            keys.init(store, PASSWORD.toCharArray());
            TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
            trust.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
            return context;
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("cannot set up TLS", e);
        }
    }

    private KeyStore store(Credential own) throws IOException, GeneralSecurityException {
        Certificate root = authority.authority().certificate();
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setCertificateEntry("ca", root);
        store.setKeyEntry(
                "own",
                own.key(),
                PASSWORD.toCharArray(),
                new Certificate[] {own.certificate(), root});
        return store;
    }

    private static Optional<DatabaseAccess.Text> text(String pem) {
        return Optional.of(new DatabaseAccess.Literal(pem));
    }

    private static String key(Credential credential) {
        Base64.Encoder lines = Base64.getMimeEncoder(64, new byte[] {'\n'});
        return "-----BEGIN PRIVATE KEY-----\n%s\n-----END PRIVATE KEY-----\n"
                .formatted(lines.encodeToString(credential.key().getEncoded()));
    }
}
