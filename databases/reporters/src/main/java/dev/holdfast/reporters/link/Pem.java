package dev.holdfast.reporters.link;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.holdfast.certs.PemKeys;
import dev.holdfast.reporters.ask.Unanswered;
import java.io.ByteArrayInputStream;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads certificates and keys. One text may hold both, as MongoDB wants it. */
final class Pem {
    private static final Pattern CERTIFICATE =
            Pattern.compile("-----BEGIN CERTIFICATE-----[^-]*+-----END CERTIFICATE-----");

    private Pem() {}

    /**
     * At least one certificate.
     *
     * @param what the text is, for a message
     */
    static List<Certificate> certificates(String pem, String what) throws Unanswered {
        List<Certificate> all = new ArrayList<>();
        try {
            CertificateFactory factory = CertificateFactory.getInstance("X.509");
            for (Matcher block = CERTIFICATE.matcher(pem); block.find(); ) {
                byte[] bytes = block.group().getBytes(US_ASCII);
                all.add(factory.generateCertificate(new ByteArrayInputStream(bytes)));
            }
        } catch (GeneralSecurityException _) {
            all.clear();
        }
        if (all.isEmpty()) {
            throw new Unanswered(Unanswered.Kind.SETTINGS, what + " is no certificate in PEM");
        }
        return all;
    }

    /** The first key, as PKCS#8, PKCS#1 or SEC1. */
    static PrivateKey key(String pem) throws Unanswered {
        return PemKeys.first(pem).orElseThrow(Pem::noKey);
    }

    private static Unanswered noKey() {
        return new Unanswered(
                Unanswered.Kind.SETTINGS,
                "the client's key is no private key in PEM, or is encrypted");
    }
}
