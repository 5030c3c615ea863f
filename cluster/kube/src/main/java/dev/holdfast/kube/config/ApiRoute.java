package dev.holdfast.kube.config;

import dev.holdfast.certs.CertifiedKey;
import dev.holdfast.exit.CommandFailed;
import io.fabric8.kubernetes.client.Config;
import io.vertx.core.net.ClientOptionsBase;
import java.security.cert.CertificateException;
import java.util.Optional;

/**
 * The way to an API server, and how it is recognised.
 *
 * @param authority PEM
 */
record ApiRoute(
        ServerAddress server,
        Optional<ApiProxy> proxy,
        Optional<String> authority,
        boolean insecure,
        Optional<TlsServerName> serverName) {

    static ApiRoute to(KubeconfigEntry cluster, ProcessEnvironment environment)
            throws CommandFailed {
        Optional<String> authority = authority(cluster);
        boolean insecure = cluster.flag("insecure-skip-tls-verify");
        ServerAddress server =
                ServerAddress.parse(
                                cluster.text("server"),
                                authority.isPresent() || insecure ? "https" : "http")
                        .filter(url -> url.isTls() || url.scheme().equals("http"))
                        .orElseThrow(() ->
                                cluster.mistake("server must be a URL such as https://HOST:6443"));
        return new ApiRoute(
                server,
                ApiProxy.to(server, cluster, environment),
                authority,
                insecure,
                serverName(cluster));
    }

    private static Optional<String> authority(KubeconfigEntry cluster) throws CommandFailed {
        Optional<String> pem = cluster.pem("certificate-authority");
        try {
            if (pem.isEmpty() || !CertifiedKey.certificates(pem.get()).isEmpty()) {
                return pem;
            }
        } catch (CertificateException _) {
            // Said below.
        }
        throw cluster.mistake("the certificate authority is no certificate in PEM");
    }

    private static Optional<TlsServerName> serverName(KubeconfigEntry cluster)
            throws CommandFailed {
        try {
            return cluster.has("tls-server-name")
                    ? Optional.of(new TlsServerName(cluster.text("tls-server-name")))
                    : Optional.empty();
        } catch (IllegalArgumentException _) {
            throw cluster.mistake("tls-server-name is neither a host name nor an IP address");
        }
    }

    /** The part that fabric8 gets right. */
    Config config() {
        Config config = Config.empty();
        config.setMasterUrl(server.url());
        authority.ifPresent(config::setCaCertData);
        config.setTrustCerts(insecure);
        config.setDisableHostnameVerification(insecure);
        return config;
    }

    /** The other part, for the connections of requests and for those of watches. */
    void configure(ClientOptionsBase connections) {
        proxy.ifPresent(
                via -> connections.setProxyOptions(via.options(connections.getTrustOptions())));
        serverName.ifPresent(connections::setSslEngineOptions);
    }

    @Override
    public String toString() {
        return server + proxy.map(via -> " (through " + via + ")").orElse("");
    }
}
