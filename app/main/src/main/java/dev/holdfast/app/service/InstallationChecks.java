package dev.holdfast.app.service;

import dev.holdfast.app.config.Configuration;
import dev.holdfast.cluster.live.LiveViewState;
import dev.holdfast.controller.LeaderTask;
import dev.holdfast.controller.WebhookCoverage;
import dev.holdfast.controller.installation.FactsWriter;
import dev.holdfast.controller.installation.InstallationFacts;
import dev.holdfast.controller.installation.RemoteCount;
import dev.holdfast.controller.installation.SchedulerFacts;
import dev.holdfast.controller.installation.SchedulerVersion;
import dev.holdfast.controller.installation.StatusConfigMap;
import dev.holdfast.controller.installation.ViewFacts;
import dev.holdfast.controller.member.StrandedPods;
import dev.holdfast.controller.metrics.ControllerMetrics;
import dev.holdfast.controller.probe.ApiServerProbePods;
import dev.holdfast.controller.probe.SchedulerProbe;
import dev.holdfast.controller.status.PolicyStatuses;
import dev.holdfast.controller.webhook.WebhookConfigurations;
import dev.holdfast.controller.webhook.WebhookProbe;
import dev.holdfast.kube.ClusterClient;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Schedulers;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The leader's checks of its own installation, and the task that writes their results for {@code
 * holdfast status}.
 *
 * @param webhooks absent where none are served
 * @param version present where Holdfast runs in a Deployment that it knows
 * @param scheduler present where the webhooks leave pods with the cluster's own kube-scheduler
 */
record InstallationChecks(
        Configuration configuration,
        LiveViewState cluster,
        WatchedSchedulers watched,
        StatusConfigMap store,
        Optional<WebhookProbe> webhooks,
        Optional<SchedulerVersion> version,
        Optional<SchedulerProbe> scheduler) {
    /**
     * The caller closes the client.
     *
     * @param ready whether this instance takes calls
     */
    static InstallationChecks of(
            KubernetesClient client,
            Configuration configuration,
            LiveViewState cluster,
            WatchedSchedulers watched,
            BooleanSupplier ready,
            MeterRegistry registry) {
        String namespace = InstanceName.namespace(client, configuration.leader());
        Optional<WebhookProbe> webhooks =
                configuration.admission().map(_ -> WebhookProbe.of(client, namespace));
        webhooks.ifPresent(each -> ControllerMetrics.register(each, registry));
        Optional<SchedulerVersion> version =
                configuration
                        .leader()
                        .deployment()
                        .map(name -> new SchedulerVersion(client, namespace, name));
        version.ifPresent(each -> ControllerMetrics.register(each, registry));
        return new InstallationChecks(
                configuration,
                cluster,
                watched,
                new StatusConfigMap(ClusterClient.impatient(client), namespace),
                webhooks,
                version,
                watched.probed()
                        .map(results ->
                                new SchedulerProbe(
                                        new ApiServerProbePods(client, namespace),
                                        results::last,
                                        ready,
                                        InstantSource.system())));
    }

    /** The schedulers, with what is known of their versions. */
    Schedulers schedulers() {
        return watched.get().with(version.flatMap(SchedulerVersion::mismatch));
    }

    /**
     * As {@link SchedulerProbe#stateSince}. Holdfast's own kube-scheduler is watched all the time.
     */
    Optional<Schedulers.State> stateSince(Instant time) {
        return scheduler.isPresent()
                ? scheduler.get().stateSince(time)
                : Optional.of(watched.get().state());
    }

    /**
     * The probe of the scheduler, what follows from its result, and the writer of the facts.
     * Without webhooks there is no installation.
     */
    List<LeaderTask> tasks(
            Optional<WebhookConfigurations> configurations,
            PolicyStatuses statuses,
            BooleanSupplier mayWrite) {
        List<LeaderTask> tasks = new ArrayList<>(scheduler.stream().toList());
        configurations.ifPresent(written -> {
            StrandedPods stranded = StrandedPods.of(store.client(), watched, mayWrite);
            RemoteCount remote = new RemoteCount(statuses);
            tasks.addAll(
                    List.of(
                            stranded,
                            remote,
                            new FactsWriter(
                                    store, view -> facts(view, written, remote, stranded))));
        });
        return tasks;
    }

    private InstallationFacts facts(
            ClusterView view,
            WebhookConfigurations written,
            RemoteCount remote,
            StrandedPods stranded) {
        WebhookProbe probe = webhooks.orElseThrow();
        return new InstallationFacts(
                Instant.now(),
                Objects.requireNonNullElse(getClass().getPackage().getImplementationVersion(), ""),
                new InstallationFacts.Webhooks(
                        probe.confirm(WebhookCoverage.COVERED),
                        probe.fails() ? probe.cause() : "",
                        written.problem()),
                scheduler
                        .map(SchedulerProbe::facts)
                        .orElseGet(() -> SchedulerFacts.ofOwn(schedulers())),
                ViewFacts.storage(view, cluster.options(), cluster.sources()),
                ViewFacts.namespaces(view, cluster.options()),
                remote.last(),
                ViewFacts.stranded(stranded.left()),
                remote.moves());
    }
}
