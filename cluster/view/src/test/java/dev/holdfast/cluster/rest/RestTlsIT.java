package dev.holdfast.cluster.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import dev.holdfast.cluster.rest.RestEndpoint.TlsFiles;
import dev.holdfast.cluster.storage.RestRequests;
import dev.holdfast.cluster.storage.StorageProfile;
import dev.holdfast.cluster.storage.StorageProfiles;
import dev.holdfast.harness.PemFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.KeyPairGenerator;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who is let in over TLS, and whom we believe. */
final class RestTlsIT {
    private final StorageProfile profile = StorageProfiles.builtInRest().getFirst();
    private final RestRequests.Request nodes = profile.rest().orElseThrow().requests().getFirst();
    @TempDir private static Path folder;
    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
    private HttpsServer server = HttpsServer.create();

    RestTlsIT() throws IOException {}

    @BeforeAll
    static void certificates() {
        for (String name : List.of("server", "us", "stranger")) {
            PemFiles.make(folder, name);
        }
    }

    @BeforeEach
    void start() throws Exception {
        serveAs("server");
    }

    private void serveAs(String name) throws Exception {
        server.stop(0);
        SSLContext context = TlsContext.of(files("us", Optional.of(name)));
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 16);
        server.setHttpsConfigurator(
                new HttpsConfigurator(context) {
                    @Override
                    public void configure(HttpsParameters parameters) {
                        SSLParameters wanted = context.getDefaultSSLParameters();
                        wanted.setNeedClientAuth(true);
                        parameters.setSSLParameters(wanted);
                    }
                });
        server.createContext(
                "/",
                exchange -> {
                    try (exchange) {
                        StorageServer.send(exchange, 200, "[]");
                    }
                });
        server.setExecutor(executor);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
        executor.shutdownNow();
    }

    @Test
    void theServerKnowsUsByOurCertificateAndWeItByItsAuthority() throws Exception {
        assertThat(ask(files("server", Optional.of("us")))).isEqualTo(List.of());
    }

    @Test
    void aCertificateWithoutAHostNameCountsOnlyIfItIsPinned() throws Exception {
        PemFiles.withoutHost(folder, "LINSTOR Controller");
        serveAs("LINSTOR Controller");
        TlsFiles pinned = files("LINSTOR Controller", Optional.of("us"));
        assertThat(ask(pinned)).isEqualTo(List.of());

        // The file now has another certificate with the same subject.
        PemFiles.withoutHost(folder, "LINSTOR Controller");
        assertThatThrownBy(() -> ask(pinned)).isInstanceOf(RestFailure.class);
    }

    @Test
    void aPinnedCertificateForAnotherHostIsRefused() throws Exception {
        PemFiles.forHost(folder, "other.example");
        serveAs("other.example");

        assertThatThrownBy(() -> ask(files("other.example", Optional.of("us"))))
                .hasMessageContaining("subject alternative names");
    }

    @Test
    void aServerOfAnotherAuthorityIsNotAsked() {
        assertThatThrownBy(() -> ask(files("stranger", Optional.of("us"))))
                .isInstanceOf(RestFailure.class)
                .hasMessageContaining("failed: ");
    }

    @Test
    void aServerThatWantsACertificateRefusesUsWithoutAndWithAnotherOne() {
        assertThatThrownBy(() -> ask(files("server", Optional.empty())))
                .isInstanceOf(RestFailure.class)
                .hasMessageContaining("failed: ");
        assertThatThrownBy(() -> ask(files("server", Optional.of("stranger"))))
                .isInstanceOf(RestFailure.class)
                .hasMessageContaining("failed: ");
    }

    @Test
    void renewedFilesAreUsedWithoutARestart() throws Exception {
        Path certificate = folder.resolve("current.crt");
        Path key = folder.resolve("current.key");
        copy("stranger", certificate, key, 1);
        TlsFiles files =
                new TlsFiles(
                        Optional.of(folder.resolve("server.crt")),
                        Optional.of(certificate),
                        Optional.of(key));
        try (RestClient client = new RestClient(endpoint(files))) {
            assertThatThrownBy(() -> client.get(nodes.path())).isInstanceOf(RestFailure.class);
            copy("us", certificate, key, 2);
            assertThat(client.get(nodes.path())).isEqualTo(List.of());
        }
    }

    @Test
    void filesThatAreNoneAreNamed() throws Exception {
        Path empty =
                Files.writeString(folder.resolve("empty.pem"), "-----BEGIN RSA PRIVATE KEY-----");
        TlsFiles noKey =
                new TlsFiles(
                        Optional.empty(),
                        Optional.of(folder.resolve("us.crt")),
                        Optional.of(empty));
        assertThatThrownBy(() -> ask(noKey))
                .hasMessageContaining(empty.toString())
                .hasMessageContaining("has no private key in PEM");
        assertThatThrownBy(() ->
                        ask(
                                new TlsFiles(
                                        Optional.of(folder.resolve("absent")),
                                        Optional.empty(),
                                        Optional.empty())))
                .hasMessageContaining("absent");
    }

    private static void copy(String name, Path certificate, Path key, int second)
            throws IOException {
        Files.writeString(certificate, Files.readString(folder.resolve(name + ".crt")));
        Files.writeString(key, Files.readString(folder.resolve(name + ".key")));
        Files.setLastModifiedTime(key, FileTime.from(Instant.ofEpochSecond(second)));
    }

    private Object ask(TlsFiles files) throws IOException, InterruptedException {
        try (RestClient client = new RestClient(endpoint(files))) {
            return client.get(nodes.path());
        }
    }

    private RestEndpoint endpoint(TlsFiles files) {
        return new RestEndpoint(
                profile,
                URI.create("https://127.0.0.1:" + server.getAddress().getPort() + "/"),
                Optional.empty(),
                Optional.of(files),
                RestEndpoint.Timing.DEFAULT,
                1 << 20);
    }

    private static TlsFiles files(String authority, Optional<String> own) {
        return new TlsFiles(
                Optional.of(folder.resolve(authority + ".crt")),
                own.map(name -> folder.resolve(name + ".crt")),
                own.map(name -> folder.resolve(name + ".key")));
    }

    @Test
    void aKeyInTheOlderFormThatCertManagerWritesIsRead() throws Exception {
        Path key = folder.resolve("older.key");
        KeyPairGenerator keys = KeyPairGenerator.getInstance("RSA");
        keys.initialize(1024);
        try (var out = new JcaPEMWriter(Files.newBufferedWriter(key))) {
            out.writeObject(keys.generateKeyPair().getPrivate());
        }

        assertThat(key).content().contains("BEGIN RSA PRIVATE KEY");
        assertThat(TlsContext.key(key).getAlgorithm()).isEqualTo("RSA");
    }
}
