package dev.holdfast.controller.webhook;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.holdfast.harness.PemFiles;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.Set;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** Webhooks that allow everything, and remember for which objects they were asked. */
final class AllowingHooks {
    private AllowingHooks() {}

    /**
     * Starts a server.
     *
     * @param called gets the path and the name of the object of each call
     */
    static HttpsServer serve(String address, PemFiles pem, String key, Set<String> called)
            throws IOException, GeneralSecurityException {
        HttpsServer server = HttpsServer.create(new InetSocketAddress(address, 0), 8);
        server.setHttpsConfigurator(new HttpsConfigurator(tls(pem)));
        server.createContext(
                key + "/admission/",
                exchange -> {
                    try (exchange) {
                        String review =
                                new String(
                                        exchange.getRequestBody().readAllBytes(),
                                        StandardCharsets.UTF_8);
                        called.add(exchange.getRequestURI().getPath() + " " + text(review, "name"));
                        byte[] answer =
                                """
                                {"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview",
                                 "response": {"uid": "%s", "allowed": true}}
                                """
                                        .formatted(text(review, "uid"))
                                        .getBytes(StandardCharsets.UTF_8);
                        exchange.getResponseHeaders().add("Content-Type", "application/json");
                        exchange.sendResponseHeaders(200, answer.length);
                        exchange.getResponseBody().write(answer);
                    }
                });
        server.start();
        return server;
    }

    /** The first value of a field in the text of a review. */
    private static String text(String review, String field) {
        int start = review.indexOf("\"" + field + "\":\"") + field.length() + 4;
        return review.substring(start, review.indexOf('"', start));
    }

    private static SSLContext tls(PemFiles pem) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        String key = Files.readString(pem.key()).replaceAll("-----.*-----", "");
        try (InputStream file = Files.newInputStream(pem.certificate())) {
            Certificate certificate =
                    CertificateFactory.getInstance("X.509").generateCertificate(file);
            PrivateKey parsed =
                    KeyFactory.getInstance(certificate.getPublicKey().getAlgorithm())
                            .generatePrivate(
                                    new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(key)));
            store.setKeyEntry("hooks", parsed, new char[0], new Certificate[] {certificate});
        }
        KeyManagerFactory keys =
                KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, new char[0]);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        return context;
    }
}
