package dev.holdfast.app.service;

import dev.holdfast.certs.ExtenderCertificates;
import dev.holdfast.controller.certificate.ExtenderSecret;
import dev.holdfast.serving.TlsMaterial;
import dev.holdfast.serving.TlsSource;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Adds the long-lived {@link ExtenderCertificates} to a listener that verifies its callers. A
 * kube-scheduler that does not ask for their server name still gets the listener's usual
 * certificate.
 */
final class ExtenderTls implements TlsSource {
    private final TlsSource usual;
    private final ExtenderSecret secret;
    private final AtomicBoolean opened = new AtomicBoolean();

    ExtenderTls(TlsSource usual, ExtenderSecret secret) {
        this.usual = usual;
        this.secret = secret;
    }

    @Override
    public TlsMaterial current() throws IOException {
        // The first call opens the listener, which must not wait for the API server.
        if (opened.getAndSet(true)) {
            secret.refresh();
        }
        TlsMaterial material = usual.current();
        return secret.certificates().map(lasting -> with(material, lasting)).orElse(material);
    }

    private static TlsMaterial with(TlsMaterial usual, ExtenderCertificates lasting) {
        TlsMaterial named =
                new TlsMaterial(
                        Buffer.buffer(lasting.server().certificatePem()),
                        Buffer.buffer(lasting.server().keyPem()),
                        Optional.empty());
        return new TlsMaterial(
                usual.certificate(),
                usual.key(),
                usual.clientCa().map(roots -> roots.copy().appendString("\n" + lasting.rootPem())),
                Map.of(ExtenderCertificates.SERVER_NAME, named));
    }

    /** A Secret that does not exist holds nothing up: the leader may be of an older version. */
    @Override
    public boolean isTrusted(Optional<TlsMaterial> served) {
        return usual.isTrusted(served)
                && secret.wasRead()
                && (secret.certificates().isEmpty()
                        || served.filter(material -> !material.byServerName().isEmpty())
                                .isPresent());
    }

    @Override
    public String toString() {
        return usual + " and the Secret " + ExtenderSecret.NAME;
    }
}
