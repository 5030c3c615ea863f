package dev.holdfast.app.service;

import dev.holdfast.app.config.AdmissionConfig;
import dev.holdfast.app.config.Configuration;
import dev.holdfast.controller.SchedulerWatch;
import dev.holdfast.kube.ClusterClient;
import dev.holdfast.view.Schedulers;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Optional;
import java.util.function.Supplier;

/** The schedulers as configured, with the state of our own where it has a Lease, and its metric. */
record WatchedSchedulers(Schedulers configured, Optional<SchedulerWatch> watch)
        implements Supplier<Schedulers>, AutoCloseable {
    /** The client stays the caller's. */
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
        WatchedSchedulers schedulers =
                new WatchedSchedulers(
                        configuration
                                .schedulers()
                                .withBinPacking(
                                        configuration
                                                .admission()
                                                .filter(AdmissionConfig::hasBinPackingProfile)
                                                .isPresent()),
                        watch);
        Gauge.builder(
                        "holdfast.scheduler.missing",
                        () -> schedulers.get().state() == Schedulers.State.MISSING ? 1 : 0)
                .description("1 while no process of Holdfast's own kube-scheduler leads")
                .register(registry);
        return schedulers;
    }

    @Override
    public Schedulers get() {
        return watch.map(SchedulerWatch::state).map(configured::in).orElse(configured);
    }

    @Override
    public void close() {
        watch.ifPresent(SchedulerWatch::close);
    }
}
