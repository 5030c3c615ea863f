package dev.holdfast.certs;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Instant;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.bouncycastle.cert.CertIOException;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;

/**
 * Issues X.509 certificates with BouncyCastle. A root has name constraints (RFC 5280, 4.2.1.10) for
 * Holdfast's own DNS names and addresses, so its key cannot vouch for another service.
 */
final class CertificateIssuer {
    static final String ALGORITHM = "SHA256withECDSA";

    private static final SecureRandom RANDOM = new SecureRandom();
    private static final GeneralSubtree[] ALL_ADDRESSES = {
        new GeneralSubtree(address(new byte[2 * 4])), new GeneralSubtree(address(new byte[2 * 16]))
    };

    private CertificateIssuer() {}

    /** When a certificate is valid. */
    record Validity(Instant from, Instant to) {}

    /** Converts DNS names and IP addresses to their form in a certificate. */
    static List<GeneralName> names(List<String> names) {
        return names.stream()
                .map(name ->
                        new GeneralName(
                                IPAddress.isValid(name)
                                        ? GeneralName.iPAddress
                                        : GeneralName.dNSName,
                                name))
                .toList();
    }

    /**
     * Returns the names that a root's name constraints permit. A root without any is not
     * Holdfast's.
     */
    static List<GeneralName> permitted(X509Certificate root) {
        byte[] value = root.getExtensionValue(Extension.nameConstraints.getId());
        if (value == null) {
            return List.of();
        }
        GeneralSubtree[] permitted =
                NameConstraints.getInstance(ASN1OctetString.getInstance(value).getOctets())
                        .getPermittedSubtrees();
        return permitted == null
                ? List.of()
                : Arrays.stream(permitted).map(CertificateIssuer::withoutMask).toList();
    }

    private static GeneralName withoutMask(GeneralSubtree subtree) {
        GeneralName name = subtree.getBase();
        if (name.getTagNo() != GeneralName.iPAddress) {
            return name;
        }
        byte[] withMask = ASN1OctetString.getInstance(name.getName()).getOctets();
        return address(Arrays.copyOf(withMask, withMask.length / 2));
    }

    private static GeneralSubtree subtree(GeneralName name) {
        if (name.getTagNo() != GeneralName.iPAddress) {
            return new GeneralSubtree(name);
        }
        byte[] address = ASN1OctetString.getInstance(name.getName()).getOctets();
        byte[] withMask = Arrays.copyOf(address, 2 * address.length);
        Arrays.fill(withMask, address.length, withMask.length, (byte) 0xff);
        return new GeneralSubtree(address(withMask));
    }

    private static GeneralName address(byte[] octets) {
        return new GeneralName(GeneralName.iPAddress, new DEROctetString(octets));
    }

    /** A new root that permits these names. */
    static CertifiedKey root(List<GeneralName> names, Validity validity) {
        KeyPair keys = keys();
        BigInteger serial = serial();
        X500Name subject = new X500Name("CN=Holdfast CA " + serial.toString(16).substring(0, 8));
        boolean addresses =
                names.stream().anyMatch(name -> name.getTagNo() == GeneralName.iPAddress);
        try {
            var builder = builder(subject, serial, validity, subject, keys);
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
            builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign));
            builder.addExtension(
                    Extension.nameConstraints,
                    true,
                    new NameConstraints(
                            names.stream()
                                    .map(CertificateIssuer::subtree)
                                    .toArray(GeneralSubtree[]::new),
                            addresses ? null : ALL_ADDRESSES));
            return sign(builder, keys, keys.getPrivate());
        } catch (CertIOException | GeneralSecurityException e) {
            throw new IllegalStateException("cannot make a root", e);
        }
    }

    /** Issues a server or client certificate. {@link #subjects} gives the names for it. */
    static CertifiedKey leaf(
            CertifiedKey root, CertificateUsage use, List<GeneralName> names, Validity validity) {
        KeyPair keys = keys();
        X500Name issuer =
                X500Name.getInstance(root.certificate().getSubjectX500Principal().getEncoded());
        try {
            var builder = builder(issuer, serial(), validity, new X500Name(""), keys);
            builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
            builder.addExtension(
                    Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purpose(use)));
            builder.addExtension(
                    Extension.authorityKeyIdentifier,
                    false,
                    new JcaX509ExtensionUtils()
                            .createAuthorityKeyIdentifier(root.certificate().getPublicKey()));
            builder.addExtension(
                    // Critical, as the subject is empty.
                    Extension.subjectAlternativeName,
                    true,
                    new GeneralNames(names.toArray(GeneralName[]::new)));
            return sign(builder, keys, root.key());
        } catch (CertIOException | GeneralSecurityException e) {
            throw new IllegalStateException("cannot make a certificate", e);
        }
    }

    private static KeyPurposeId purpose(CertificateUsage use) {
        return switch (use) {
            case SERVER -> KeyPurposeId.id_kp_serverAuth;
            case CLIENT -> KeyPurposeId.id_kp_clientAuth;
        };
    }

    /**
     * Returns the subject alternative names of a new certificate. A server gets all names that the
     * root permits, and a client gets {@code client.} before the first DNS name.
     */
    static List<GeneralName> subjects(CertifiedKey root, CertificateUsage use) {
        List<GeneralName> names = permitted(root.certificate());
        return switch (use) {
            case SERVER -> names;
            case CLIENT ->
                    names.stream()
                            .filter(name -> name.getTagNo() == GeneralName.dNSName)
                            .limit(1)
                            .map(name ->
                                    new GeneralName(
                                            GeneralName.dNSName, "client." + name.getName()))
                            .toList();
        };
    }

    private static JcaX509v3CertificateBuilder builder(
            X500Name issuer, BigInteger serial, Validity validity, X500Name subject, KeyPair keys)
            throws CertIOException, GeneralSecurityException {
        var builder =
                new JcaX509v3CertificateBuilder(
                        issuer,
                        serial,
                        Date.from(validity.from()),
                        Date.from(validity.to()),
                        subject,
                        keys.getPublic());
        builder.addExtension(
                Extension.subjectKeyIdentifier,
                false,
                new JcaX509ExtensionUtils().createSubjectKeyIdentifier(keys.getPublic()));
        return builder;
    }

    private static CertifiedKey sign(
            JcaX509v3CertificateBuilder builder, KeyPair keys, PrivateKey issuer)
            throws GeneralSecurityException {
        try {
            var signer = new JcaContentSignerBuilder(ALGORITHM).build(issuer);
            return new CertifiedKey(
                    new JcaX509CertificateConverter().getCertificate(builder.build(signer)),
                    keys.getPrivate());
        } catch (OperatorCreationException e) {
            throw new GeneralSecurityException("cannot sign", e);
        }
    }

    private static KeyPair keys() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"), RANDOM);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK has no P-256", e);
        }
    }

    /** Returns a random serial number of exactly 128 bits. */
    private static BigInteger serial() {
        return new BigInteger(127, RANDOM).setBit(127);
    }
}
