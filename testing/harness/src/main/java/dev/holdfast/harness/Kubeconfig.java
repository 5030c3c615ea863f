package dev.holdfast.harness;

import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** The text of a kubeconfig file with everything inline. */
final class Kubeconfig {
    private Kubeconfig() {}

    static String of(String server, String authorityPem, Credential user) {
        return of(
                server,
                authorityPem,
                "default",
                "{client-certificate-data: %s, client-key-data: %s}"
                        .formatted(base64(user.certificatePem()), base64(user.keyPem())));
    }

    /** Of a service account, by its token. */
    static String ofToken(String server, String authorityPem, String namespace, String token) {
        return of(server, authorityPem, namespace, "{token: %s}".formatted(token));
    }

    private static String of(String server, String authorityPem, String namespace, String user) {
        return """
        apiVersion: v1
        kind: Config
        clusters:
        - name: holdfast
          cluster:
            server: %s
            certificate-authority-data: %s
        users:
        - name: user
          user: %s
        contexts:
        - name: holdfast
          context:
            cluster: holdfast
            user: user
            namespace: %s
        current-context: holdfast
        """
                .formatted(server, base64(authorityPem), user, namespace);
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
