package dev.holdfast.controller.certificate;

import dev.holdfast.certs.Authority;
import dev.holdfast.certs.CertificateUsage;
import dev.holdfast.certs.CertifiedKey;
import dev.holdfast.certs.RotationRules;
import dev.holdfast.controller.LeaderTask;
import dev.holdfast.kube.ApiErrors;
import dev.holdfast.view.ClusterView;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What callers of Holdfast mount: the roots in a ConfigMap, and a client certificate for a
 * kube-scheduler in a Secret where one is wanted.
 */
public final class TrustedRoots implements LeaderTask {
    /** The Secret with the client certificate; its keys are those of kubernetes.io/tls. */
    public static final String CLIENT_SECRET = "holdfast-scheduler-client";

    /** Between two reads of a ConfigMap that had the roots. New roots are written at once. */
    private static final Duration UNCHANGED = Duration.ofMinutes(1);

    private static final Logger LOG = LoggerFactory.getLogger(TrustedRoots.class);

    private final KubernetesClient client;
    private final String namespace;
    private final String configMap;
    private final boolean withClient;
    private final WatchedSecret clientSecret;
    private final Supplier<Optional<Authority>> authority;
    private final RotationRules rules;
    private final InstantSource clock;
    private Instant last = Instant.EPOCH;
    private String problem = "";
    private String reconciled = "";
    private Instant reconciledAt = Instant.EPOCH;

    /**
     * The caller closes the client.
     *
     * @param secret name of the authority's Secret; the ConfigMap is called after it
     * @param withClient whether a client certificate is wanted
     * @param authority as it is stored
     */
    public TrustedRoots(
            KubernetesClient client,
            String namespace,
            String secret,
            boolean withClient,
            Supplier<Optional<Authority>> authority,
            RotationRules rules,
            InstantSource clock) {
        this.client = client;
        this.namespace = namespace;
        this.configMap = secret + "-trust";
        this.withClient = withClient;
        this.clientSecret = new WatchedSecret(client, namespace, CLIENT_SECRET);
        this.authority = authority;
        this.rules = rules;
        this.clock = clock;
    }

    @Override
    public void lead(ClusterView view) {
        Instant now = clock.instant();
        Optional<Authority> stored = authority.get();
        if (stored.isEmpty()
                || Duration.between(last, now).abs().compareTo(OwnAuthority.EVERY) < 0) {
            return;
        }
        last = now;
        try {
            String bundle = stored.get().bundle();
            if (!bundle.equals(reconciled)
                    || Duration.between(reconciledAt, now).abs().compareTo(UNCHANGED) >= 0) {
                reconcileRoots(bundle);
                reconciled = bundle;
                reconciledAt = now;
            }
            if (withClient) {
                reconcileClientCertificate(stored.get(), now);
            }
            problem = "";
        } catch (KubernetesClientException e) {
            String text = ApiErrors.of(e);
            if (!text.equals(problem)) {
                LOG.atWarn().log("cannot write what callers are to trust: {}", text);
            }
            problem = text;
        }
    }

    private void reconcileRoots(String bundle) {
        Map<String, String> wanted = Map.of("bundle.crt", bundle);
        @Nullable ConfigMap read =
                client.configMaps().inNamespace(namespace).withName(configMap).get();
        if (read == null || !wanted.equals(read.getData())) {
            apply(
                    new ConfigMapBuilder()
                            .withNewMetadata()
                            .withNamespace(namespace)
                            .withName(configMap)
                            .endMetadata()
                            .withData(wanted)
                            .build());
        }
    }

    private void reconcileClientCertificate(Authority stored, Instant now) {
        Map<String, String> data = clientSecret.read().data();
        CertifiedKey leaf = rules.leaf(CertificateUsage.CLIENT, certificate(data), stored, now);
        Map<String, String> wanted =
                Map.of(
                        "tls.crt", leaf.certificatePem(),
                        "tls.key", leaf.keyPem(),
                        "ca.crt", stored.bundle());
        if (!wanted.equals(data)) {
            apply(
                    new SecretBuilder()
                            .withNewMetadata()
                            .withNamespace(namespace)
                            .withName(CLIENT_SECRET)
                            .endMetadata()
                            .withType("kubernetes.io/tls")
                            .withData(SecretStore.encoded(wanted))
                            .build());
        }
    }

    private static Optional<CertifiedKey> certificate(Map<String, String> data) {
        try {
            return Optional.of(
                    CertifiedKey.read(
                            data.getOrDefault("tls.crt", ""), data.getOrDefault("tls.key", "")));
        } catch (GeneralSecurityException _) {
            return Optional.empty();
        }
    }

    private void apply(HasMetadata object) {
        client.resource(object).fieldManager("holdfast").forceConflicts().serverSideApply();
    }

    @Override
    public void close() {
        clientSecret.close();
    }
}
