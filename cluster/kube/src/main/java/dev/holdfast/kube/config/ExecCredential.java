package dev.holdfast.kube.config;

import dev.holdfast.exit.CommandFailed;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * The messages that Holdfast exchanges with a kubeconfig's credential plugin, such as {@code aws
 * eks get-token}. fabric8 has its own support for plugins, but it differs from kubectl's, and
 * Holdfast must work wherever kubectl does. See <a
 * href="https://kubernetes.io/docs/reference/config-api/client-authentication.v1/">the API
 * reference</a>.
 */
record ExecCredential(KubeconfigEntry exec, String apiVersion) {
    private static final String V1 = "client.authentication.k8s.io/v1";
    private static final String V1BETA1 = "client.authentication.k8s.io/v1beta1";
    private static final String KIND = "ExecCredential";

    static ExecCredential of(KubeconfigEntry exec) throws CommandFailed {
        String apiVersion = exec.text("apiVersion");
        if (!apiVersion.equals(V1) && !apiVersion.equals(V1BETA1)) {
            throw exec.mistake(
                    "apiVersion must be %s or %s; let a newer version of your tool write the kubeconfig"
                            .formatted(V1, V1BETA1));
        }
        return new ExecCredential(exec, apiVersion);
    }

    /** Only v1beta1 has a default. */
    String interactiveMode() throws CommandFailed {
        return !exec.has("interactiveMode") && apiVersion.equals(V1BETA1)
                ? "IfAvailable"
                : exec.text("interactiveMode");
    }

    /** The value of {@code KUBERNETES_EXEC_INFO}. */
    String request(boolean interactive, KubeconfigEntry cluster) throws CommandFailed {
        Map<String, Object> spec = new LinkedHashMap<>();
        if (exec.flag("provideClusterInfo")) {
            spec.put("cluster", about(cluster));
        }
        spec.put("interactive", interactive);
        // In ASCII it is the same in every locale.
        return JsonMapper.shared()
                .writer()
                .with(JsonWriteFeature.ESCAPE_NON_ASCII)
                .writeValueAsString(Map.of("kind", KIND, "apiVersion", apiVersion, "spec", spec));
    }

    private static Map<String, Object> about(KubeconfigEntry cluster) throws CommandFailed {
        Map<String, Object> about = new LinkedHashMap<>();
        for (String field : List.of("server", "tls-server-name", "proxy-url")) {
            if (cluster.has(field)) {
                about.put(field, cluster.text(field));
            }
        }
        for (String field : List.of("insecure-skip-tls-verify", "disable-compression")) {
            if (cluster.flag(field)) {
                about.put(field, true);
            }
        }
        cluster.pem("certificate-authority")
                .map(pem -> pem.getBytes(StandardCharsets.UTF_8))
                .map(Base64.getEncoder()::encodeToString)
                .ifPresent(data -> about.put("certificate-authority-data", data));
        for (KubeconfigEntry extension : cluster.entries("extensions")) {
            if (extension.text("name").equals("client.authentication.k8s.io/exec")) {
                Optional.ofNullable(extension.value("extension"))
                        .ifPresent(config -> about.put("config", config));
            }
        }
        return about;
    }

    /** Reads what the plugin printed. No message repeats it, for it may be a bare token. */
    Credential answer(byte[] output) throws CommandFailed {
        KubeconfigEntry answer = document(output);
        if (answer.has("apiVersion") && !answer.text("apiVersion").equals(apiVersion)) {
            throw answer.mistake(
                    "apiVersion is not "
                            + apiVersion
                            + "; update the plugin, or change apiVersion in the kubeconfig");
        }
        KubeconfigEntry status = answer.entry("status");
        String authorization = Credential.bearer(status.text("token"), status);
        String certificate = status.text("clientCertificateData");
        String key = status.text("clientKeyData");
        if (certificate.isEmpty() != key.isEmpty()) {
            throw status.mistake("clientCertificateData and clientKeyData are both needed");
        }
        if (authorization.isEmpty() && certificate.isEmpty()) {
            throw answer.mistake("has no token and no client certificate in its status");
        }
        return new Credential(
                authorization,
                certificate.isEmpty()
                        ? Optional.empty()
                        : Optional.of(ClientCertificate.read(certificate, key, status)),
                expires(status));
    }

    private KubeconfigEntry document(byte[] output) throws CommandFailed {
        String name = "the output of " + exec.text("command");
        try {
            return new KubeconfigEntry(
                    Path.of(""), exec.where() + ": " + name, SecretDocument.read(output));
        } catch (SecretDocument.Unreadable _) {
            throw exec.mistake(
                    name + " is no " + KIND + "; a plugin must print all else to standard error");
        }
    }

    private static Instant expires(KubeconfigEntry status) throws CommandFailed {
        try {
            return status.has("expirationTimestamp")
                    ? Instant.parse(status.text("expirationTimestamp"))
                    : Instant.MAX;
        } catch (DateTimeParseException _) {
            throw status.mistake("expirationTimestamp is no time such as 2026-01-31T12:00:00Z");
        }
    }
}
