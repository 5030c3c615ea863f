package dev.holdfast.kube.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.PemFiles;
import dev.holdfast.harness.Scheduler;
import java.nio.file.Files;
import java.util.Optional;
import javax.net.ServerSocketFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The way to the API server through a proxy. */
@Tag("full")
@ControlPlane(scheduler = Scheduler.MANUAL)
final class ProxyKT extends BesideKubectl {
    ProxyKT(Cluster cluster) {
        super(cluster);
    }

    /** Which names NO_PROXY exempts is in {@link ApiProxyTest}: both would look them up. */
    @ParameterizedTest(name = "{0} {1}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    http://$PROXY            | ''                                 | ''
                    http://me:p%40:+w@$PROXY | NO_PROXY=*;HTTPS_PROXY=127.0.0.1:1 | me:p@:+w
                    ''                       | HTTPS_PROXY=http://me:word@$PROXY;https_proxy=127.0.0.1:1 | me:word
                    ''                       | https_proxy=$PROXY;no_proxy=*.other.test, orp.test ,10.0.0.0/8,corp.test:443,[::1] | ''
                    """)
    void proxyIsTheSame(String proxyUrl, String variables, String login) throws Exception {
        try (LoopbackProxy proxy = proxy(login)) {
            String address = proxy.address();
            home.export(variables.replace("$PROXY", address));
            home.kubeconfig(
                    hidden + ", proxy-url: '" + proxyUrl.replace("$PROXY", address) + "'", ADMIN);

            bothGoThrough(proxy, HIDDEN + ":6443");
        }
    }

    /** Netty refuses {@link #HIDDEN} for SOCKS. A {@code proxy-url} holds for localhost, too. */
    @ParameterizedTest
    @CsvSource({"socks5://, ''", "socks5://me:word@, me:word"})
    void socksProxyIsGivenTheName(String start, String login) throws Exception {
        try (LoopbackProxy proxy = proxy(login)) {
            String server = direct.replace("127.0.0.1", "localhost");
            home.kubeconfig(server + ", proxy-url: '" + start + proxy.address() + "'", ADMIN);

            bothGoThrough(proxy, "localhost:" + port);
        }
    }

    private void bothGoThrough(LoopbackProxy proxy, String to) throws Exception {
        kubectl().orThrow();
        assertThat(proxy.takeTunnels()).containsExactly(to);
        assertThat(whoAmI().path("username").asString()).endsWith("admin");
        assertThat(proxy.takeTunnels()).containsExactly(to);
    }

    @Test
    void proxyWithTlsIsCheckedByTheAuthoritiesOfTheCluster() throws Exception {
        PemFiles own = PemFiles.make(folder, "proxy");
        ServerSocketFactory tls = own.client(Optional.of(own)).getServerSocketFactory();
        try (LoopbackProxy proxy = new LoopbackProxy(tls, port, "")) {
            home.kubeconfig(direct + ", proxy-url: 'https://" + proxy.address() + "'", ADMIN);
            assertThat(bothFail()).contains("through the proxy https://");

            home.write("ca.crt", read("ca.crt") + Files.readString(own.certificate()));
            assertThat(sameUser()).endsWith("admin");
        }
    }

    @Test
    void proxyThatRefusesIsNamedWithoutThePassword() throws Exception {
        try (LoopbackProxy proxy = proxy("me:word")) {
            home.export("HTTPS_PROXY=http://me:s3cret@" + proxy.address());
            home.kubeconfig(hidden, ADMIN);
            assertThat(bothFail())
                    .contains("through the proxy http://" + proxy.address(), "407")
                    .endsWith("check HTTPS_PROXY")
                    .doesNotContain("s3cret");

            home.kubeconfig(direct, ADMIN);
            assertThat(sameUser()).as("loopback has no proxy").endsWith("admin");
        }
    }
}
