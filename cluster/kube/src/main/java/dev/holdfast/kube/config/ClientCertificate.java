package dev.holdfast.kube.config;

import dev.holdfast.certs.CertifiedKey;
import dev.holdfast.exit.CommandFailed;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.net.ssl.KeyManager;
import javax.net.ssl.X509KeyManager;

/** A user's certificate, with its private key in {@code keys}. */
record ClientCertificate(List<X509Certificate> chain, X509KeyManager keys) {

    /**
     * Reads both from PEM. Each text may have other blocks, too, as one file for both has.
     *
     * @param origin is named when they cannot be read
     */
    static ClientCertificate read(String certificate, String key, KubeconfigEntry origin)
            throws CommandFailed {
        String certificates = blocks(certificate, "CERTIFICATE");
        String keys = blocks(key, "(?:RSA |EC )?PRIVATE KEY");
        if (certificates.isEmpty() || keys.isEmpty()) {
            throw unreadable(origin);
        }
        try {
            List<X509Certificate> chain = CertifiedKey.certificates(certificates);
            String algorithm = chain.getFirst().getPublicKey().getAlgorithm();
            KeyManager[] managers =
                    SSLUtils.keyManagers(certificates, null, keys, null, algorithm, "", null, null);
            return new ClientCertificate(chain, (X509KeyManager) managers[0]);
        } catch (GeneralSecurityException | IOException | RuntimeException _) {
            // fabric8's reader of keys throws whatever a damaged key leads it to.
            throw unreadable(origin);
        }
    }

    private static CommandFailed unreadable(KubeconfigEntry origin) {
        return origin.mistake(
                "the client certificate or its key cannot be read; both must be PEM, and the key"
                        + " RSA or ECDSA without a password");
    }

    private static String blocks(String pem, String type) {
        return Pattern.compile("-----BEGIN " + type + "-----[^-]+-----END " + type + "-----")
                .matcher(pem)
                .results()
                .map(MatchResult::group)
                .collect(Collectors.joining("\n"));
    }
}
