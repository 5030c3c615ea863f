package dev.holdfast.certs;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** A certificate with its private key. */
public record CertifiedKey(X509Certificate certificate, PrivateKey key) {
    private static final String BEGIN_KEY = "-----BEGIN PRIVATE KEY-----";
    private static final String END_KEY = "-----END PRIVATE KEY-----";

    /**
     * Reads a certificate and its PKCS#8 key from PEM.
     *
     * @throws GeneralSecurityException when one of them is none, or they do not belong together
     */
    public static CertifiedKey read(String certificate, String key)
            throws GeneralSecurityException {
        List<X509Certificate> certificates = certificates(certificate);
        if (certificates.size() != 1) {
            throw new CertificateException(certificates.size() + " certificates, not one");
        }
        CertifiedKey read = new CertifiedKey(certificates.getFirst(), key(key));
        if (!read.belongTogether()) {
            throw new GeneralSecurityException("the key is not the certificate's");
        }
        return read;
    }

    /**
     * All certificates in a PEM text.
     *
     * @throws CertificateException when one cannot be read
     */
    public static List<X509Certificate> certificates(String pem) throws CertificateException {
        Collection<? extends Certificate> read =
                CertificateFactory.getInstance("X.509")
                        .generateCertificates(
                                new ByteArrayInputStream(pem.getBytes(StandardCharsets.UTF_8)));
        List<X509Certificate> certificates = new ArrayList<>();
        for (Certificate certificate : read) {
            certificates.add((X509Certificate) certificate);
        }
        return certificates;
    }

    /** Whether a PEM text has this certificate; false when it cannot be read. */
    public static boolean holds(String pem, X509Certificate certificate) {
        try {
            return certificates(pem).contains(certificate);
        } catch (CertificateException _) {
            return false;
        }
    }

    private static PrivateKey key(String pem) throws GeneralSecurityException {
        int begin = pem.indexOf(BEGIN_KEY);
        int end = pem.indexOf(END_KEY);
        if (begin < 0 || end < begin) {
            throw new GeneralSecurityException("no private key");
        }
        try {
            byte[] encoded =
                    Base64.getMimeDecoder().decode(pem.substring(begin + BEGIN_KEY.length(), end));
            return KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(encoded));
        } catch (IllegalArgumentException e) {
            throw new GeneralSecurityException("the private key is damaged", e);
        }
    }

    private boolean belongTogether() throws GeneralSecurityException {
        byte[] text = {1, 2, 3};
        Signature signature = Signature.getInstance(CertificateIssuer.ALGORITHM);
        signature.initSign(key);
        signature.update(text);
        byte[] signed = signature.sign();
        signature.initVerify(certificate.getPublicKey());
        signature.update(text);
        return signature.verify(signed);
    }

    /** The certificate as PEM. */
    public String certificatePem() {
        return pem(certificate);
    }

    /** The key as PEM, in PKCS#8. */
    public String keyPem() {
        return BEGIN_KEY + "\n" + base64(key.getEncoded()) + "\n" + END_KEY + "\n";
    }

    /**
     * Derives a secret from the private key: the first 128 bits of HMAC-SHA256 (RFC 2104) of the
     * purpose, as 32 hexadecimal digits.
     */
    public String secretFor(String purpose) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key.getEncoded(), "HmacSHA256"));
            byte[] whole = mac.doFinal(purpose.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(whole, 0, 16);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has HmacSHA256", e);
        }
    }

    static String pem(X509Certificate certificate) {
        try {
            return "-----BEGIN CERTIFICATE-----\n"
                    + base64(certificate.getEncoded())
                    + "\n-----END CERTIFICATE-----\n";
        } catch (CertificateException e) {
            throw new IllegalStateException("a certificate that was read cannot be written", e);
        }
    }

    private static String base64(byte[] encoded) {
        return Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(encoded);
    }

    /** Names the certificate's subject. The key is left out, so that it cannot reach a log. */
    @Override
    public String toString() {
        return "CertifiedKey[" + certificate.getSubjectX500Principal() + "]";
    }
}
