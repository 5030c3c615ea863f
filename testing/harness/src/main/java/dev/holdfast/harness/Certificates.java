package dev.holdfast.harness;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.CertIOException;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;

/** A certificate authority that lives as long as one control plane or database. */
public final class Certificates {
    static final Duration LIFE = Duration.ofDays(7);
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final BouncyCastleProvider PROVIDER = new BouncyCastleProvider();
    private static final GeneralName LOOPBACK = new GeneralName(GeneralName.iPAddress, "127.0.0.1");

    private final Credential authority;

    private Certificates(Credential authority) {
        this.authority = authority;
    }

    /** A new authority with this common name. */
    public static Certificates create(String name) {
        KeyPair keys = keys();
        X500Name subject = new X500NameBuilder().addRDN(BCStyle.CN, name).build();
        try {
            var builder = builder(subject, subject, keys, LIFE);
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(true));
            builder.addExtension(
                    Extension.keyUsage,
                    true,
                    new KeyUsage(KeyUsage.keyCertSign | KeyUsage.digitalSignature));
            return new Certificates(sign(builder, keys, keys));
        } catch (CertIOException e) {
            throw new IllegalStateException("cannot build the authority's certificate", e);
        }
    }

    public Credential authority() {
        return authority;
    }

    /** A certificate for 127.0.0.1 that no authority signed. */
    static Credential selfSigned(String name, Duration valid) {
        KeyPair keys = keys();
        X500Name subject = new X500NameBuilder().addRDN(BCStyle.CN, name).build();
        try {
            var builder = builder(subject, subject, keys, valid);
            builder.addExtension(
                    Extension.subjectAlternativeName, false, new GeneralNames(LOOPBACK));
            return sign(builder, keys, keys);
        } catch (CertIOException e) {
            throw new IllegalStateException("cannot build a certificate for " + name, e);
        }
    }

    /**
     * A certificate for a server on loopback: 127.0.0.1, localhost and the API server's names
     * inside a cluster.
     */
    Credential serving(String name) {
        var names =
                new GeneralNames(
                        new GeneralName[] {
                            LOOPBACK,
                            new GeneralName(GeneralName.dNSName, "localhost"),
                            new GeneralName(GeneralName.dNSName, "kubernetes.default.svc"),
                            new GeneralName(GeneralName.iPAddress, RealMachines.HUB),
                            new GeneralName(GeneralName.iPAddress, RealMachines.API_SERVICE),
                        });
        return issue(
                new X500NameBuilder().addRDN(BCStyle.CN, name).build(),
                names,
                KeyPurposeId.id_kp_serverAuth);
    }

    /**
     * A certificate for a server that is also the client of others, with these DNS names or IPs.
     */
    public Credential peer(String name, List<String> hosts) {
        GeneralName[] names = hosts.stream().map(Certificates::host).toArray(GeneralName[]::new);
        return issue(
                new X500NameBuilder().addRDN(BCStyle.CN, name).build(),
                hosts.isEmpty() ? null : new GeneralNames(names),
                KeyPurposeId.id_kp_serverAuth,
                KeyPurposeId.id_kp_clientAuth);
    }

    private static GeneralName host(String host) {
        return new GeneralName(
                IPAddress.isValid(host) ? GeneralName.iPAddress : GeneralName.dNSName, host);
    }

    /** A client certificate; the API server takes CN for the user and each O for a group. */
    public Credential client(String user, List<String> groups) {
        var subject = new X500NameBuilder();
        groups.forEach(group -> subject.addRDN(BCStyle.O, group));
        subject.addRDN(BCStyle.CN, user);
        return issue(subject.build(), null, KeyPurposeId.id_kp_clientAuth);
    }

    private Credential issue(
            X500Name subject,
            @org.jspecify.annotations.Nullable GeneralNames names,
            KeyPurposeId... purposes) {
        KeyPair keys = keys();
        var issuer =
                X500Name.getInstance(
                        authority.certificate().getSubjectX500Principal().getEncoded());
        try {
            var builder = builder(issuer, subject, keys, LIFE);
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
            builder.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes));
            if (names != null) {
                builder.addExtension(Extension.subjectAlternativeName, false, names);
            }
            return sign(
                    builder,
                    keys,
                    new KeyPair(authority.certificate().getPublicKey(), authority.key()));
        } catch (CertIOException e) {
            throw new IllegalStateException("cannot build a certificate for " + subject, e);
        }
    }

    private static X509v3CertificateBuilder builder(
            X500Name issuer, X500Name subject, KeyPair keys, Duration valid) {
        Instant now = Instant.now();
        return new JcaX509v3CertificateBuilder(
                issuer,
                new BigInteger(63, RANDOM).add(BigInteger.ONE),
                Date.from(now.minus(Duration.ofMinutes(5))),
                Date.from(now.plus(valid)),
                subject,
                keys.getPublic());
    }

    private static Credential sign(X509v3CertificateBuilder builder, KeyPair keys, KeyPair issuer) {
        try {
            var signer =
                    new JcaContentSignerBuilder("SHA256withECDSA")
                            .setProvider(PROVIDER)
                            .build(issuer.getPrivate());
            var certificate =
                    new JcaX509CertificateConverter().getCertificate(builder.build(signer));
            return new Credential(certificate, keys.getPrivate());
        } catch (OperatorCreationException | GeneralSecurityException e) {
            throw new IllegalStateException("cannot sign a certificate", e);
        }
    }

    /**
     * A new P-256 pair. Bouncy Castle's private keys name their curve themselves, as Go and fabric8
     * want it in a file; those of the JDK do not.
     */
    static KeyPair keys() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC", PROVIDER);
            generator.initialize(256);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("no EC keys", e);
        }
    }
}
