package dev.holdfast.app.service;

import dev.holdfast.app.config.Configuration;
import dev.holdfast.app.config.SourceConfig;
import dev.holdfast.cluster.live.LiveOptions;
import dev.holdfast.cluster.rest.RestEndpoint;
import dev.holdfast.cluster.storage.InvalidProfileException;
import dev.holdfast.cluster.storage.StorageProfile;
import dev.holdfast.cluster.storage.StorageProfiles;
import dev.holdfast.controller.certificate.OwnCertificates;
import dev.holdfast.eviction.DisruptionBudgets;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Schedulers;
import dev.holdfast.view.ViewState;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** Where the view comes from: a dump, or an API server. */
sealed interface ViewSource permits DumpSource, LiveSource {
    /**
     * A dump that is read now, or an API server that is watched from now on.
     *
     * @param ready whether this instance takes calls
     * @param resources gets what is started
     * @throws CommandFailed when a dump or the kubeconfig cannot be read
     */
    static ViewSource open(
            Configuration configuration,
            PrometheusMeterRegistry registry,
            BooleanSupplier ready,
            OpenResources resources)
            throws CommandFailed {
        SourceConfig source = configuration.source();
        if (!source.state().isEmpty() && !configuration.dryRun().listenAt().isLoopback()) {
            throw new CommandFailed(
                    ExitCode.DATA,
                    "a dump is served, so nobody can check the tokens of the web UI's users;"
                            + " set dryRun.listen.host to 127.0.0.1");
        }
        if (configuration.needsAuthority() && !source.state().isEmpty()) {
            throw new CommandFailed(
                    ExitCode.DATA,
                    "a dump is served, and Holdfast keeps its certificates in an API server; set"
                            + " listen.tls, or leave out admission and certificates.extender");
        }
        List<StorageProfile> profiles = profiles(source);
        List<RestEndpoint> endpoints = StorageEndpoints.of(source.storage(), profiles);
        if (!source.state().isEmpty()) {
            return DumpSource.read(configuration, profiles, StorageEndpoints.askOnce(endpoints));
        }
        LiveOptions options =
                LiveOptions.defaults()
                        .with(profiles, endpoints)
                        .selecting(source.podSelector())
                        .believedFor(source.staleAfter(), source.lostAfter());
        return LiveSource.watch(options, configuration, registry, ready, resources);
    }

    private static List<StorageProfile> profiles(SourceConfig source) throws CommandFailed {
        try {
            return StorageProfiles.with(source.profiles());
        } catch (InvalidProfileException e) {
            throw new CommandFailed(ExitCode.DATA, e.getMessage());
        }
    }

    /** The cluster as far as it is known now. */
    ViewState state();

    /** As of when people's questions are judged: a dump as of its newest time. */
    Instant now();

    /** The PodDisruptionBudgets, for people's questions. */
    DisruptionBudgets budgets();

    /** Whether the view has the pods of all namespaces. */
    boolean everyPod();

    /** What presets read besides the view, as it is now. */
    PresetResources resources();

    /** The schedulers, with what is known of our own now. */
    Schedulers schedulers();

    /** The CSI drivers of the storage systems that replicate volumes. */
    Set<String> replicatingDrivers();

    /** What only a running cluster has; empty on a dump. */
    Optional<LiveSource> live();

    /** The view, if it is complete and fresh enough. */
    default Optional<ClusterView> readyView() {
        return state() instanceof ViewState.Ready(ClusterView view)
                ? Optional.of(view)
                : Optional.empty();
    }

    /** Why there is no complete view, or none that is fresh enough; empty when there is. */
    default Optional<String> notReady() {
        return switch (state()) {
            case ViewState.Ready _ -> Optional.empty();
            case ViewState.Incomplete(String reason) -> Optional.of(reason);
            case ViewState.Stale(String reason, var _) -> Optional.of(reason);
        };
    }

    /** The API server's client; none on a dump. */
    default Optional<KubernetesClient> client() {
        return live().map(LiveSource::apiServer);
    }

    /** Certificates of our own authority; none where no listener wants them. */
    default Optional<OwnCertificates> certificates() {
        return live().flatMap(live -> live.hooks().certificates());
    }
}
