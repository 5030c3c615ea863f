package dev.holdfast.app.service;

import dev.holdfast.app.config.LeaderConfig;
import dev.holdfast.cluster.live.LiveViewState;
import dev.holdfast.cluster.live.ViewListener;
import dev.holdfast.controller.LeaderWork;
import dev.holdfast.controller.Leadership;
import dev.holdfast.controller.LeaseTerms;
import dev.holdfast.controller.generated.GeneratedPolicies;
import dev.holdfast.controller.metrics.ControllerMetrics;
import dev.holdfast.controller.room.UnboundWatch;
import dev.holdfast.controller.status.PolicyStatuses;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The part of the service that writes to the cluster while this instance leads, with its metrics.
 */
final class LeaderService implements AutoCloseable {
    private final Leadership leadership;
    private final List<LeaderWork> works;

    private LeaderService(Leadership leadership, List<LeaderWork> works) {
        this.leadership = leadership;
        this.works = works;
    }

    /**
     * Stands for election, and starts a thread for each group of tasks. Tasks that somebody waits
     * for, and tasks that may be slow, have threads of their own. The caller closes the client.
     *
     * @param hooks what is to be done for the API server's webhooks
     */
    static LeaderService start(
            KubernetesClient client,
            LeaderConfig wanted,
            LiveViewState cluster,
            WebhookSetup hooks,
            InstallationChecks checks,
            Optional<UnboundWatch> unbound,
            PrometheusMeterRegistry registry) {
        LeaseTerms terms =
                LeaseTerms.of(
                        InstanceName.namespace(client, wanted), wanted.lease(), InstanceName.NAME);
        Leadership leadership = Leadership.start(client, terms, cluster::isFresh);
        ControllerMetrics.register(leadership, registry);
        BooleanSupplier leads = () -> leadership.leads() && cluster.isFresh();
        LeaderTasks tasks =
                new LeaderTasks(client, wanted, cluster, hooks, checks, leads, registry);
        PolicyStatuses statuses = tasks.statuses();
        GeneratedPolicies generated = tasks.generatedPolicies();
        LeaderWork room = LeaderWork.start("holdfast-room", leads, tasks.reservedNodes(unbound));
        unbound.ifPresent(watch -> watch.onCleared(room::wake));
        return new LeaderService(
                leadership,
                List.of(
                        room,
                        LeaderWork.start("holdfast-marks", leads, tasks.autoscalerHints()),
                        LeaderWork.start("holdfast-first-pods", leads, tasks.firstPods(generated)),
                        LeaderWork.start("holdfast-placeholders", leads, tasks.placeholders()),
                        LeaderWork.start("holdfast-probe", leads, tasks.webhookProbe()),
                        LeaderWork.start(
                                "holdfast-checks",
                                leads,
                                checks.tasks(hooks.configurations(), statuses, leads)),
                        LeaderWork.start("holdfast-installation", leads, tasks.installation()),
                        LeaderWork.start("holdfast-leader", leads, tasks.pendingPods()),
                        LeaderWork.start("holdfast-upkeep", leads, tasks.upkeep(leadership)),
                        LeaderWork.start("holdfast-status", leads, tasks.withMetrics(statuses)),
                        LeaderWork.start("holdfast-generated", leads, List.of(generated)),
                        LeaderWork.start("holdfast-moves", leads, tasks.movesBack(statuses)),
                        LeaderWork.start("holdfast-routing", leads, tasks.routing())));
    }

    /** To be told of new views. */
    ViewListener listener() {
        return (view, namespaces, busy, reports, nodes) ->
                works.forEach(work -> work.changed(view, namespaces, busy, reports, nodes));
    }

    @Override
    public void close() {
        works.forEach(LeaderWork::close);
        leadership.close();
    }
}
