package dev.holdfast.cluster.rest;

import java.net.Socket;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Lets Holdfast connect to a server whose certificate names no host, as the one does that LINSTOR
 * makes for its token authentication. The usual check of the host name would refuse it. That check
 * is skipped only if the certificate has no subject alternative names, and the user trusts exactly
 * that certificate. All other certificates get the usual checks.
 */
final class PinnedCertificates extends X509ExtendedTrustManager {
    private final List<Certificate> pinned;
    private final X509ExtendedTrustManager usual;

    PinnedCertificates(List<Certificate> pinned, X509ExtendedTrustManager usual) {
        this.pinned = pinned;
        this.usual = usual;
    }

    /** The JDK's HTTP client calls only this method. */
    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
            throws CertificateException {
        if (pinned.contains(chain[0]) && chain[0].getSubjectAlternativeNames() == null) {
            usual.checkServerTrusted(chain, type);
        } else {
            usual.checkServerTrusted(chain, type, engine);
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type)
            throws CertificateException {
        usual.checkServerTrusted(chain, type);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
            throws CertificateException {
        usual.checkServerTrusted(chain, type, socket);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type)
            throws CertificateException {
        usual.checkClientTrusted(chain, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
            throws CertificateException {
        usual.checkClientTrusted(chain, type, socket);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
            throws CertificateException {
        usual.checkClientTrusted(chain, type, engine);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return usual.getAcceptedIssuers();
    }
}
