package dev.holdfast.benchmarks;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.Executors;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** Plays the three members of any number of etcd clusters, on loopback and with TLS. */
final class MockEtcd implements AutoCloseable {
    static final int MEMBERS = 3;

    private static final String PASSWORD = "benchmark";
    private static final Path BIN = Path.of(System.getProperty("java.home"), "bin");

    private final List<HttpsServer> servers = new ArrayList<>();
    private final String authority;

    MockEtcd(Path folder) throws IOException, InterruptedException, GeneralSecurityException {
        KeyStore keys = keys(folder.resolve("members.p12"));
        authority = Base64.getEncoder().encodeToString(keys.getCertificate("member").getEncoded());
        for (int member = 1; member <= MEMBERS; member++) {
            servers.add(serve(member, keys));
        }
    }

    /** The members' certificate, as PEM. */
    String authority() {
        return "-----BEGIN CERTIFICATE-----\n" + authority + "\n-----END CERTIFICATE-----\n";
    }

    int port(int ordinal) {
        return servers.get(ordinal).getAddress().getPort();
    }

    @Override
    public void close() {
        servers.forEach(server -> server.stop(0));
    }

    private static KeyStore keys(Path file)
            throws IOException, InterruptedException, GeneralSecurityException {
        List<String> command = new ArrayList<>(List.of(BIN.resolve("keytool").toString()));
        command.addAll(
                List.of("-genkeypair", "-alias", "member", "-keyalg", "RSA", "-keysize", "2048"));
        command.addAll(List.of("-dname", "CN=member", "-ext", "san=dns:member"));
        command.addAll(List.of("-keystore", file.toString(), "-storepass", PASSWORD));
        run(command);
        return KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
    }

    private static void run(List<String> command) throws IOException, InterruptedException {
        if (new ProcessBuilder(command).inheritIO().start().waitFor() != 0) {
            throw new IOException(command.getFirst() + " failed");
        }
    }

    private static HttpsServer serve(int member, KeyStore keys)
            throws IOException, GeneralSecurityException {
        KeyManagerFactory identity = KeyManagerFactory.getInstance("SunX509");
        identity.init(keys, PASSWORD.toCharArray());
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(identity.getKeyManagers(), null, null);
        HttpsServer server =
                HttpsServer.create(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1000);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        byte[] reply = status(member).getBytes(UTF_8);
        server.createContext("/", exchange -> answer(exchange, reply));
        server.start();
        return server;
    }

    /** It serves as the member list, too. */
    private static String status(int member) {
        return """
        {"header": {"cluster_id": "7", "member_id": "%d"}, "leader": "1", "raftTerm": "2",
         "raftAppliedIndex": "100", "members": [{"ID": "1"}, {"ID": "2"}, {"ID": "3"}]}
        """
                .formatted(member);
    }

    private static void answer(HttpExchange exchange, byte[] reply) throws IOException {
        try (exchange) {
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(200, reply.length);
            exchange.getResponseBody().write(reply);
        }
    }
}
