package dev.holdfast.kube.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.holdfast.certs.CertifiedKey;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.harness.PemFiles;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is read from kubeconfigs and plugins, and what is said about their mistakes. */
final class KubeconfigTest {
    private static final String SERVER = "server: 'https://127.0.0.1:1'";

    @TempDir private Path folder;
    private Home home;

    @BeforeEach
    void home() {
        home = new Home(folder);
    }

    private static void failsWithoutTheSecret(ThrowingCallable call, int exitCode, String message) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        CommandFailed.class,
                        failed -> assertThat(failed.exitCode()).isEqualTo(exitCode))
                .hasMessageContaining(message)
                .hasMessageNotContaining("s3cret")
                .hasNoCause();
    }

    @ParameterizedTest(name = "{2}")
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    ``                                     | token: "s3cret              | config: is neither YAML nor JSON; see line
                    ``                                     | token: [s3cret]             | user u: token must be a string
                    ``                                     | token: "s3cret\\nmore"      | user u: the token has a line break
                    ``                                     | as: a, as-groups: b         | user u: as-groups must be a list
                    ``                                     | client-certificate-data: YQ== | has a client certificate but no key
                    ``                                     | client-certificate-data: YQ==, client-key-data: s3cret! | client-key-data is not base64
                    ``                                     | client-certificate: config, client-key: config | the client certificate or its key cannot be read
                    ``                                     | exec: {command: a}, auth-provider: {name: a} | has both exec and auth-provider
                    ``                                     | exec: {command: a, apiVersion: client.authentication.k8s.io/v1alpha1} | exec: apiVersion must be
                    ``                                     | exec: {command: a, apiVersion: client.authentication.k8s.io/v1} | exec: interactiveMode must be
                    ``                                     | exec: {command: ./config, apiVersion: client.authentication.k8s.io/v1beta1} | config is missing or not executable
                    server: "ftp://me:s3cret@a.test"       | ``                          | cluster c: server must be a URL
                    proxy-url: "http://me:1/s3cret@a.test" | ``                          | cluster c: proxy-url is no URL of a proxy
                    proxy-url: "http://me:s3cret%@a.test"  | ``                          | with %XX for special characters
                    certificate-authority: config          | token: s3cret               | the certificate authority is no certificate
                    tls-server-name: "a b"                 | ``                          | tls-server-name is neither
                    """)
    void mistakeIsNamed(String cluster, String user, String message) throws IOException {
        home.kubeconfig(SERVER + ", " + cluster, user);

        failsWithoutTheSecret(() -> home.open().token(), ExitCode.DATA, message);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    echo s3cret; exit 3                            | 69 | ./plugin failed with exit code 3
                    yes s3cret                                     | 69 | printed more than 1 MiB
                    echo s3cret                                    | 65 | the output of ./plugin is no ExecCredential
                    echo '{"status": {"token": "s3cret'            | 65 | is no ExecCredential
                    true                                           | 65 | has no token and no client certificate
                    echo '{"status": {"clientKeyData": "s3cret"}}' | 65 | clientCertificateData and clientKeyData are both needed
                    echo '{"status": {"token": "s3cret", "expirationTimestamp": "soon"}}' | 65 | expirationTimestamp is no time
                    """)
    void pluginThatFailsIsNamed(String script, int exitCode, String message) throws IOException {
        home.plugin(script);
        home.kubeconfig(SERVER, Home.exec("interactiveMode: Never, args: [s3cret]"));

        failsWithoutTheSecret(() -> home.open().token(), exitCode, message);
    }

    @Test
    void pluginThatHangsIsStopped() throws Exception {
        home.plugin("exec tail -f \"$0\"");
        KubeconfigContext context = context(home.kubeconfig(SERVER, Home.EXEC));
        ExecPlugin plugin =
                new ExecPlugin(context.user().entry("exec"), context.cluster(), Duration.ZERO);

        failsWithoutTheSecret(plugin::run, ExitCode.UNAVAILABLE, "did not end within");
        ProcessHandle.current()
                .children()
                .filter(child -> child.info().commandLine().orElse("").contains(folder.toString()))
                .map(ProcessHandle::onExit)
                .forEach(exit -> assertThat(exit).succeedsWithin(Duration.ofSeconds(30)));
    }

    private static KubeconfigContext context(Path file) throws CommandFailed {
        return KubeconfigContext.read(List.of(file), Optional.empty()).orElseThrow();
    }

    @Test
    void pluginIsFoundOnThePath() throws Exception {
        home.kubeconfig(
                SERVER,
                Home.exec(
                                "interactiveMode: Never, args: ['"
                                        + Home.answer("\"token\": \"t\"")
                                        + "']")
                        .replace("./plugin", "echo"));

        assertThat(home.open().token()).contains("t");
    }

    @Test
    void pluginThatFailedRunsAgainAfterAPause() throws Exception {
        home.plugin("cat answer 2>/dev/null");
        home.kubeconfig(SERVER, Home.EXEC);
        Kubeconfig kubeconfig = home.open();
        assertThatThrownBy(kubeconfig::token).isInstanceOf(CommandFailed.class);
        home.write("answer", Home.answer("\"token\": \"t\""));

        assertThatThrownBy(kubeconfig::token).isInstanceOf(CommandFailed.class);
        home.pass(Duration.ofSeconds(2));
        assertThat(kubeconfig.token()).contains("t");
        assertThat(home.runs()).isEqualTo(2);
    }

    @Test
    void newTokenInTheKubeconfigIsTakenUnlessItIsForAnotherServerOrUser() throws Exception {
        home.kubeconfig(SERVER, "token: first");
        Kubeconfig kubeconfig = home.open();
        assertThat(kubeconfig.token()).contains("first");

        home.kubeconfig(SERVER, "token: second");
        home.pass(Duration.ofMinutes(2));
        assertThat(kubeconfig.token()).contains("second");

        home.kubeconfig(SERVER, "token: administrator, as: viewer");
        home.pass(Duration.ofMinutes(2));
        assertThatThrownBy(kubeconfig::token).hasMessageContaining("acts as another user now");

        home.kubeconfig("server: 'https://127.0.0.1:2'", "token: foreign");
        home.pass(Duration.ofMinutes(2));
        assertThatThrownBy(kubeconfig::token).hasMessageContaining("has another server now");
    }

    @ParameterizedTest
    @CsvSource({"RSA, 1024, SHA256withRSA", "EC, 256, SHA256withECDSA"})
    void keyInPkcs8IsRead(String algorithm, int bits, String signature) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
        generator.initialize(bits);
        KeyPair keys = generator.generateKeyPair();
        X500Principal name = new X500Principal("CN=me");
        Date now = Date.from(home.now());
        X509Certificate certificate =
                new JcaX509CertificateConverter()
                        .getCertificate(
                                new JcaX509v3CertificateBuilder(
                                                name,
                                                BigInteger.ONE,
                                                now,
                                                now,
                                                name,
                                                keys.getPublic())
                                        .build(
                                                new JcaContentSignerBuilder(signature)
                                                        .build(keys.getPrivate())));
        CertifiedKey both = new CertifiedKey(certificate, keys.getPrivate());
        home.write("me.pem", both.certificatePem() + both.keyPem());
        Path file = home.kubeconfig(SERVER, "client-certificate: me.pem, client-key: me.pem");

        Credential read = new KubeconfigUser(context(file), home::now).get();

        assertThat(read.certificate().orElseThrow().chain()).containsExactly(certificate);
    }

    @Test
    void oidcSendsItsIdTokenAndNeverTheIssuersAccessToken() throws Exception {
        home.kubeconfig(
                SERVER,
                "auth-provider: {name: oidc, config: {id-token: id, access-token: access}}");

        assertThat(home.open().token()).contains("id");
    }

    @Test
    void serverWithoutTlsGetsNoCredential() throws Exception {
        home.kubeconfig("server: 'http://127.0.0.1:1'", "token: s3cret");

        assertThat(home.open().token()).isEmpty();
    }

    @Test
    void anchorsAndJsonAreRead() throws Exception {
        home.write(
                "config",
                """
                current-context: x
                contexts:
                - {name: w, context: &shared {cluster: c, namespace: db}}
                - {name: x, context: {<<: *shared, user: u}}
                """);
        home.write(
                "json",
                "{\n\t\"clusters\": [{\"name\": \"c\", \"cluster\": {\"server\": \"https:\\/\\/a.test\"}}],\n"
                        + "\t\"users\": [{\"name\": \"u\", \"user\": {\"token\": \"t\"}}]\n}");
        home.export("KUBECONFIG=" + home.file("config") + ":" + home.file("json"));

        assertThat(home.open().namespace()).contains("db");
        assertThat(home.open().token()).contains("t");
    }

    @Test
    void contextThatIsAskedForMustExistEvenInAPod() throws IOException {
        home.export("KUBERNETES_SERVICE_HOST=127.0.0.1;KUBERNETES_SERVICE_PORT=1");
        home.kubeconfig(SERVER, "");

        failsWithoutTheSecret(
                () -> Kubeconfig.of(Optional.empty(), Optional.of("y"), home.environment()),
                ExitCode.DATA,
                "has no context y");
    }

    @Test
    void expiredTokenOfOidcIsRenewedAndStored() throws Exception {
        HttpServer issuer =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        String url = "http://127.0.0.1:" + issuer.getAddress().getPort();
        // One document serves as the discovery and as the answer with the tokens.
        byte[] answer =
                "{\"token_endpoint\": \"%s/t\", \"id_token\": \"new\", \"refresh_token\": \"next\"}"
                        .formatted(url)
                        .getBytes(StandardCharsets.UTF_8);
        issuer.createContext(
                "/",
                call -> {
                    try (call) {
                        call.sendResponseHeaders(200, answer.length);
                        call.getResponseBody().write(answer);
                    }
                });
        issuer.start();
        try {
            Path file =
                    home.kubeconfig(
                            SERVER
                                    + ", certificate-authority: "
                                    + PemFiles.make(folder, "ca").certificate(),
                            "auth-provider: {name: oidc, config: {id-token: old, client-id: c,"
                                    + " refresh-token: r, idp-issuer-url: '"
                                    + url
                                    + "'}}");

            assertThat(home.open().token()).contains("new");
            assertThat(Files.readString(file)).contains("next");
        } finally {
            issuer.stop(0);
        }
    }
}
