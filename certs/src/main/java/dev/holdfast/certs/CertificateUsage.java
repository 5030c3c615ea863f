package dev.holdfast.certs;

/** The extended key usage of a certificate. No certificate serves both a server and a client. */
public enum CertificateUsage {
    /** For Holdfast's HTTPS listeners. */
    SERVER,
    /** For a caller of Holdfast, such as kube-scheduler. */
    CLIENT
}
