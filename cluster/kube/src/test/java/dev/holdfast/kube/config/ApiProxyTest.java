package dev.holdfast.kube.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.exit.CommandFailed;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which proxy is chosen. The answers are those of Go's {@code http.ProxyFromEnvironment}. */
final class ApiProxyTest {
    private static Optional<ApiProxy> proxy(String server, String variables) throws CommandFailed {
        Home home = new Home(Path.of("nowhere"));
        home.export(variables);
        return ApiProxy.to(
                ServerAddress.parse(server, "https").orElseThrow(),
                new KubeconfigEntry(Path.of("config"), "cluster", Map.of()),
                home.environment());
    }

    @ParameterizedTest(name = "{0} with NO_PROXY={1}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    api.corp.test        | *                        | true
                    api.corp.test        | a.test, *                | true
                    api.corp.test        | corp.test                | true
                    api.corp.test        | .corp.test               | true
                    api.corp.test        | *.corp.test              | true
                    API.corp.test        | a.test , Api.CORP.test , | true
                    api.corp.test        | corp.test:443            | true
                    api.corp.test:6443   | *.corp.test:6443         | true
                    api.corp.test:6443   | corp.test:443            | false
                    corp.test            | corp.test                | true
                    corp.test            | .corp.test               | false
                    corp.test            | *.corp.test              | false
                    api.corp.test        | orp.test                 | false
                    api.corp.test        | *corp.test               | false
                    api.corp.test        | api.*.test               | false
                    api.corp.test        | a.test corp.test         | false
                    api.corp.test        | https://api.corp.test    | false
                    api.corp.test        | 0.0.0.0/0,:443,,[        | false
                    192.0.2.7            | 192.0.2.7                | true
                    192.0.2.7:6443       | 192.0.2.7:6443           | true
                    192.0.2.7            | 192.0.2.7:6443           | false
                    192.0.2.7            | a.test, 192.0.2.0/29     | true
                    192.0.2.8            | 192.0.2.0/29             | false
                    192.0.2.7            | 192.0.2.7/33             | false
                    192.0.2.7            | 192.0.2.*,.2.7,::/0      | false
                    [2001:db8::7]        | 2001:DB8:0::7            | true
                    [2001:db8::7]:6443   | [2001:db8::7]:6443       | true
                    [2001:db8::7]        | 2001:db8::/32            | true
                    [2001:db9::7]        | 2001:db8::/32            | false
                    localhost:6443       | ''                       | true
                    127.0.0.9            | ''                       | true
                    [::1]                | ''                       | true
                    """)
    void noProxyExempts(String server, String noProxy, boolean exempt) throws CommandFailed {
        assertThat(proxy(server, "HTTPS_PROXY=p.test;NO_PROXY=" + noProxy).isEmpty())
                .isEqualTo(exempt);
    }

    @ParameterizedTest(name = "{0} with {1}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    https://a.test | HTTPS_PROXY=p.test                           | http p.test 80
                    https://a.test | HTTPS_PROXY=;https_proxy=my_proxy.test:3128/ | http my_proxy.test 3128
                    https://a.test | HTTPS_PROXY=socks5h://me:p@ss@[::1]          | socks5h ::1 1080
                    https://a.test | HTTPS_PROXY=p.test;no_proxy=a.test           | none
                    https://a.test | HTTPS_PROXY=p.test;NO_PROXY=b;no_proxy=*     | http p.test 80
                    https://a.test | HTTP_PROXY=p.test;ALL_PROXY=p.test           | none
                    http://a.test  | HTTP_PROXY=https://p.test;HTTPS_PROXY=q.test | https p.test 443
                    """)
    void variableIsChosenByTheScheme(String server, String variables, String chosen)
            throws CommandFailed {
        assertThat(
                        proxy(server, variables)
                                .map(ApiProxy::address)
                                .map(at -> at.scheme() + " " + at.host() + " " + at.port())
                                .orElse("none"))
                .isEqualTo(chosen);
    }
}
