package dev.holdfast.app.service;

import dev.holdfast.app.config.AdmissionConfig;
import dev.holdfast.app.config.Configuration;
import dev.holdfast.cluster.live.LiveOptions;
import dev.holdfast.cluster.storage.StorageProfile;
import dev.holdfast.cluster.storage.StorageProfiles;
import dev.holdfast.controller.LeaderTask;
import dev.holdfast.controller.certificate.ExtenderSecret;
import dev.holdfast.controller.certificate.OwnCertificates;
import dev.holdfast.controller.certificate.WatchedSecret;
import dev.holdfast.controller.metrics.ControllerMetrics;
import dev.holdfast.controller.webhook.TrustedBundle;
import dev.holdfast.controller.webhook.WebhookAccess;
import dev.holdfast.controller.webhook.WebhookConfigurations;
import dev.holdfast.controller.webhook.WebhookKey;
import dev.holdfast.controller.webhook.WebhookSettings;
import dev.holdfast.extender.FailurePolicy;
import dev.holdfast.presets.Presets;
import dev.holdfast.presets.generate.NewPods;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What the API server needs to call our webhooks: webhook configurations, and certificates that it
 * trusts.
 *
 * @param certificates of our own authority, where some listener wants them
 * @param extenderSecret present where the cluster's kube-scheduler has long-lived certificates
 * @param key of the webhooks' paths; present where the webhooks are served with these certificates
 * @param configurations absent where no webhooks are served
 * @param tasks what the leader does for all of these, in order
 */
record WebhookSetup(
        Optional<OwnCertificates> certificates,
        Optional<ExtenderSecret> extenderSecret,
        Optional<WebhookKey> key,
        Optional<WebhookConfigurations> configurations,
        List<LeaderTask> tasks)
        implements AutoCloseable {
    static WebhookSetup of(
            KubernetesClient client,
            Configuration configuration,
            LiveOptions watched,
            MeterRegistry registry) {
        String namespace = InstanceName.namespace(client, configuration.leader());
        TrustedBundle trusted = new TrustedBundle();
        Optional<OwnCertificates> certificates =
                configuration.needsAuthority()
                        ? Optional.of(certificates(client, namespace, configuration, trusted))
                        : Optional.empty();
        Optional<ExtenderSecret> extenderSecret =
                configuration.needsExtenderSecret()
                        ? Optional.of(
                                new ExtenderSecret(
                                        new WatchedSecret(client, namespace, ExtenderSecret.NAME),
                                        InstantSource.system()))
                        : Optional.empty();
        if (certificates.isPresent() || extenderSecret.isPresent()) {
            ControllerMetrics.registerAuthority(
                    () ->
                            certificates
                                    .flatMap(OwnCertificates::problem)
                                    .or(() -> extenderSecret.flatMap(ExtenderSecret::problem))
                                    .isPresent(),
                    registry);
        }
        Optional<WebhookKey> key =
                certificates
                        .filter(_ ->
                                configuration
                                        .admission()
                                        .filter(hooks -> hooks.listen().tls().isEmpty())
                                        .isPresent())
                        .map(own -> new WebhookKey(own::authority, InstantSource.system()));
        List<StorageProfile> storage = StorageProfiles.with(configuration.source().profiles());
        Optional<WebhookConfigurations> configurations =
                configuration
                        .admission()
                        .map(hooks ->
                                configurations(client, namespace, hooks, storage, watched, key));

        List<LeaderTask> tasks = new ArrayList<>();
        extenderSecret.ifPresent(tasks::add);
        certificates.ifPresent(own -> tasks.addAll(own.tasks()));
        configurations.ifPresent(tasks::add);
        configurations.map(trusted::readBackFrom).ifPresent(tasks::add);
        return new WebhookSetup(
                certificates, extenderSecret, key, configurations, List.copyOf(tasks));
    }

    private static OwnCertificates certificates(
            KubernetesClient client,
            String namespace,
            Configuration configuration,
            TrustedBundle trusted) {
        return OwnCertificates.of(
                client,
                new OwnCertificates.Settings(
                        namespace,
                        configuration.certificates().secret(),
                        names(configuration, namespace)),
                configuration.admission().map(_ -> trusted));
    }

    private static List<String> names(Configuration configuration, String namespace) {
        List<String> names = new ArrayList<>();
        String service =
                configuration
                        .admission()
                        .map(hooks -> hooks.service().name())
                        .orElse(AdmissionConfig.SERVICE_NAME);
        names.add(service + "." + namespace + ".svc");
        // For kubectl port-forward.
        names.add("localhost");
        configuration
                .admission()
                .flatMap(AdmissionConfig::url)
                .map(url -> url.uri().getHost())
                .ifPresent(names::add);
        names.addAll(configuration.certificates().names());
        return names;
    }

    private static WebhookConfigurations configurations(
            KubernetesClient client,
            String namespace,
            AdmissionConfig hooks,
            List<StorageProfile> storage,
            LiveOptions watched,
            Optional<WebhookKey> key) {
        WebhookSettings.Address address =
                hooks.url()
                        .<WebhookSettings.Address>map(
                                url -> new WebhookSettings.Address.OfUrl(url.uri().toString()))
                        .orElseGet(() ->
                                new WebhookSettings.Address.OfService(
                                        hooks.service().name(), hooks.service().port()));
        Supplier<Optional<WebhookAccess>> access =
                hooks.listen().tls().isEmpty()
                        ? key.orElseThrow()::access
                        : () ->
                                hooks.caBundle()
                                        .map(WebhookSetup::read)
                                        .orElse(Optional.of(""))
                                        .map(bundle -> new WebhookAccess(bundle, ""));
        return WebhookConfigurations.of(
                client,
                new WebhookSettings(
                        namespace,
                        address,
                        hooks.failurePolicy() == FailurePolicy.Fail,
                        !hooks.schedulerName().isEmpty(),
                        storage.stream().filter(profile -> profile.pods().isPresent()).toList(),
                        hooks.operatorUsers(),
                        Optional.of(
                                new WebhookSettings.FirstPods(
                                        new NewPods(Presets.builtIn()),
                                        watched.protect().all().isPresent(),
                                        watched.protect().except())),
                        Optional.of(watched.locality())),
                access);
    }

    /** Empty while it cannot be read: then the API server goes on with what it has. */
    private static Optional<String> read(Path file) {
        try {
            return Optional.of(Files.readString(file));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /** Ends the watches of the Secrets, which an instance has even if it never leads. */
    @Override
    public void close() {
        extenderSecret.ifPresent(ExtenderSecret::close);
        certificates.ifPresent(own -> own.tasks().forEach(LeaderTask::close));
    }
}
