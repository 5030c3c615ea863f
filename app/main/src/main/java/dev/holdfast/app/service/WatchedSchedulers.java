package dev.holdfast.app.service;

import dev.holdfast.app.config.AdmissionConfig;
import dev.holdfast.app.config.Configuration;
import dev.holdfast.controller.SchedulerWatch;
import dev.holdfast.controller.installation.ProbeResults;
import dev.holdfast.controller.installation.StatusConfigMap;
import dev.holdfast.kube.ClusterClient;
import dev.holdfast.view.Schedulers;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The schedulers as configured, with the state of the one that is to call Holdfast, and its
 * metrics.
 *
 * @param watch present where Holdfast's own has a Lease
 * @param probed present where the webhooks leave pods with the cluster's own
 */
record WatchedSchedulers(
        Schedulers configured, Optional<SchedulerWatch> watch, Optional<ProbeResults> probed)
        implements Supplier<Schedulers>, AutoCloseable {
    /** The caller closes the client. */
    static WatchedSchedulers start(
            KubernetesClient client, Configuration configuration, MeterRegistry registry) {
        String namespace = InstanceName.namespace(client, configuration.leader());
        Optional<SchedulerWatch> watch =
                configuration
                        .admission()
                        .filter(hooks -> !hooks.schedulerName().isEmpty())
                        .flatMap(AdmissionConfig::schedulerLease)
                        .map(lease ->
                                SchedulerWatch.start(
                                        ClusterClient.impatient(client), namespace, lease));
        Optional<ProbeResults> probed =
                configuration
                        .admission()
                        .filter(hooks -> hooks.schedulerName().isEmpty())
                        .map(_ ->
                                ProbeResults.start(
                                        new StatusConfigMap(
                                                ClusterClient.impatient(client), namespace),
                                        configuration.probedScheduler()));
        WatchedSchedulers schedulers =
                new WatchedSchedulers(
                        configuration
                                .schedulers()
                                .withBinPacking(
                                        configuration
                                                .admission()
                                                .filter(AdmissionConfig::hasBinPackingProfile)
                                                .isPresent()),
                        watch,
                        probed);
        Gauge.builder(
                        "holdfast.scheduler.missing",
                        () -> schedulers.get().state() == Schedulers.State.MISSING ? 1 : 0)
                .description(
                        "1 while no process of Holdfast's own kube-scheduler leads, or the calls of the cluster's own fail")
                .register(registry);
        Gauge.builder(
                        "holdfast.scheduler.not.asking",
                        () -> schedulers.get().state() == Schedulers.State.NOT_ASKING ? 1 : 0)
                .description(
                        "1 while the cluster's own kube-scheduler binds pods without an answer of Holdfast")
                .register(registry);
        Instant started = Instant.now();
        probed.ifPresent(results ->
                Gauge.builder(
                                "holdfast.scheduler.probe.age.seconds",
                                () ->
                                        Duration.between(
                                                        results.last().probed().orElse(started),
                                                        Instant.now())
                                                .toSeconds())
                        .description(
                                "Since a probe last showed whether the cluster's own kube-scheduler calls Holdfast")
                        .register(registry));
        return schedulers;
    }

    @Override
    public Schedulers get() {
        return watch.map(own -> configured.in(own.state()))
                .or(() ->
                        probed.map(ProbeResults::last)
                                .map(last -> configured.in(last.state(), last.cause())))
                .orElse(configured);
    }

    @Override
    public void close() {
        watch.ifPresent(SchedulerWatch::close);
        probed.ifPresent(ProbeResults::close);
    }
}
