package dev.holdfast.certs;

/** What a certificate is good for; never for both. */
public enum CertificateUsage {
    /** Of a listener. */
    SERVER,
    /** Of a caller. */
    CLIENT
}
