package dev.holdfast.kube.config;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fabric8.kubernetes.client.vertx5.Vertx5HttpClient;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.KeyCertOptions;
import java.net.HttpURLConnection;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Gives each request of one client the current credential. A request that is answered with 401 is
 * sent once more, with a new one.
 */
final class Authentication implements Interceptor {
    private static final String HEADER = "Authorization";

    /** For a new credential, after a 401. A plugin may hang, or wait for a person. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final CredentialCache credentials;

    private @Nullable Vertx5HttpClient<?> client;
    private ClientSSLOptions withoutCertificate = new ClientSSLOptions();
    private List<X509Certificate> shown = List.of();

    Authentication(CredentialCache credentials) {
        this.credentials = credentials;
    }

    /** Takes the client's options of TLS, while it is built. */
    synchronized void startFrom(ClientSSLOptions tls) {
        withoutCertificate = tls.copy();
    }

    /** Takes the client, before its first request. */
    synchronized void serve(KubernetesClient built) {
        client = (Vertx5HttpClient<?>) built.getHttpClient();
    }

    @Override
    public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
        apply(builder);
    }

    @Override
    public CompletableFuture<Boolean> afterFailure(
            BasicBuilder builder, HttpResponse<?> response, RequestTags tags) {
        if (response.code() != HttpURLConnection.HTTP_UNAUTHORIZED) {
            return CompletableFuture.completedFuture(false);
        }
        String sent = Objects.requireNonNullElse(response.request().header(HEADER), "");
        CompletableFuture<Boolean> renewed =
                sent.equals(credentials.current().authorization())
                        ? credentials
                                .tryToRenew()
                                .completeOnTimeout(
                                        false, PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
                        : CompletableFuture.completedFuture(true);
        return renewed.thenApply(again -> {
            apply(builder);
            return again;
        });
    }

    private synchronized void apply(BasicBuilder builder) {
        Credential credential = credentials.current();
        if (!credential.authorization().isEmpty()) {
            builder.setHeader(HEADER, credential.authorization());
        }
        List<X509Certificate> chain =
                credential.certificate().map(ClientCertificate::chain).orElse(List.of());
        if (!chain.equals(shown)) {
            show(credential);
            shown = chain;
        }
    }

    /**
     * Vert.x pools connections and TLS sessions by these options, and takes new ones at once. So no
     * later request uses a connection that was opened with the old certificate.
     */
    private void show(Credential credential) {
        ClientSSLOptions tls = withoutCertificate.copy();
        credential
                .certificate()
                .ifPresent(own -> tls.setKeyCertOptions(KeyCertOptions.wrap(own.keys())));
        Vertx5HttpClient<?> http = Objects.requireNonNull(client);
        ((HttpClientAgent) http.getHttpClient()).updateSSLOptions(tls, true);
        http.getWebSocketClient().updateSSLOptions(tls, true);
    }
}
