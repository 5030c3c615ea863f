package dev.holdfast.app.service;

import dev.holdfast.controller.certificate.OwnCertificates;
import dev.holdfast.serving.TlsMaterial;
import dev.holdfast.serving.TlsSource;
import io.vertx.core.buffer.Buffer;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Hands a listener its certificate of our own authority. */
final class ManagedTls implements TlsSource {
    private final Supplier<OwnCertificates.Served> certificate;
    private final boolean verifiesClients;

    /** The certificates that were handed out before there was an authority. */
    private final Set<Buffer> untrusted = ConcurrentHashMap.newKeySet();

    /**
     * @param verifiesClients whether callers must show a certificate of the authority, too
     */
    ManagedTls(OwnCertificates certificates, boolean verifiesClients) {
        this.certificate = certificates.forListener();
        this.verifiesClients = verifiesClients;
    }

    @Override
    public TlsMaterial current() {
        OwnCertificates.Served served = certificate.get();
        TlsMaterial material =
                new TlsMaterial(
                        Buffer.buffer(served.leaf().certificatePem()),
                        Buffer.buffer(served.leaf().keyPem()),
                        verifiesClients
                                ? Optional.of(Buffer.buffer(served.bundle()))
                                : Optional.empty());
        if (!served.trusted()) {
            untrusted.add(material.certificate());
        }
        return material;
    }

    @Override
    public boolean isTrusted(Optional<TlsMaterial> served) {
        return served.isPresent() && !untrusted.contains(served.get().certificate());
    }

    @Override
    public String toString() {
        return "own authority";
    }
}
