package dev.holdfast.app.service;

import dev.holdfast.app.config.LeaderConfig;
import dev.holdfast.cluster.live.LiveViewState;
import dev.holdfast.controller.LeaderTask;
import dev.holdfast.controller.Leadership;
import dev.holdfast.controller.PodRequeuer;
import dev.holdfast.controller.WaitingPods;
import dev.holdfast.controller.WebhookCoverage;
import dev.holdfast.controller.autoscaler.AutoscalerHints;
import dev.holdfast.controller.event.GenerationEvents;
import dev.holdfast.controller.event.LabelEvents;
import dev.holdfast.controller.event.LocalityEvents;
import dev.holdfast.controller.event.MoveEventWriter;
import dev.holdfast.controller.event.PodEvents;
import dev.holdfast.controller.event.PolicyEvents;
import dev.holdfast.controller.event.SchedulerEvents;
import dev.holdfast.controller.facts.WatchedResources;
import dev.holdfast.controller.first.FirstPods;
import dev.holdfast.controller.generated.GeneratedPolicies;
import dev.holdfast.controller.installation.InstanceSpread;
import dev.holdfast.controller.installation.OwnRollout;
import dev.holdfast.controller.member.MemberReconciler;
import dev.holdfast.controller.member.MissingMembers;
import dev.holdfast.controller.metrics.ControllerMetrics;
import dev.holdfast.controller.metrics.DatabaseGauges;
import dev.holdfast.controller.metrics.KeptNodesGauge;
import dev.holdfast.controller.metrics.LocalityGauge;
import dev.holdfast.controller.metrics.ReportGauges;
import dev.holdfast.controller.metrics.ServiceLevels;
import dev.holdfast.controller.move.MoveTimes;
import dev.holdfast.controller.move.MovesBack;
import dev.holdfast.controller.nominate.Nominations;
import dev.holdfast.controller.placeholder.Placeholders;
import dev.holdfast.controller.room.UnboundWatch;
import dev.holdfast.controller.routing.Routing;
import dev.holdfast.controller.status.PolicyStatuses;
import dev.holdfast.controller.webhook.PathReplacement;
import dev.holdfast.controller.webhook.PolicyCoverage;
import dev.holdfast.controller.webhook.WebhookConfigurations;
import dev.holdfast.controller.webhook.WebhookProbe;
import dev.holdfast.presets.Presets;
import dev.holdfast.presets.format.PresetResources;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Creates the tasks of the leader, and registers their metrics. {@link LeaderService} runs each
 * list on a thread.
 *
 * @param mayWrite whether this instance leads, and its view of the cluster is fresh
 */
record LeaderTasks(
        KubernetesClient client,
        LeaderConfig wanted,
        LiveViewState cluster,
        WebhookSetup hooks,
        InstallationChecks checks,
        BooleanSupplier mayWrite,
        PrometheusMeterRegistry registry) {
    /** Wakes and nominates Pending members. Nothing slow may delay this. */
    List<LeaderTask> pendingPods() {
        PodRequeuer requeuer = PodRequeuer.of(new WaitingPods(client, Clock.systemUTC()), mayWrite);
        ControllerMetrics.register(requeuer, registry);
        if (!wanted.nominate()) {
            return List.of(requeuer);
        }
        Nominations nominations =
                Nominations.start(client, mayWrite, wanted.nominationLimit(), cluster::restores);
        ControllerMetrics.register(nominations, registry);
        return List.of(requeuer, nominations);
    }

    /**
     * Tells the API server which nodes are reserved. The victims of a preemption wait only a second
     * for this.
     */
    List<LeaderTask> reservedNodes(Optional<UnboundWatch> unbound) {
        return unbound
                .flatMap(watch ->
                        hooks.configurations()
                                .map(written -> written.forClearedNodes(watch::clearedNodes)))
                .stream()
                .toList();
    }

    /**
     * Checks that the API server reaches the webhooks. That may hang for seconds when an instance
     * has died.
     */
    List<LeaderTask> webhookProbe() {
        return List.copyOf(checks.webhooks().stream().toList());
    }

    /** Watches Holdfast's own pods and its scheduler, and writes the events about them. */
    List<LeaderTask> installation() {
        List<LeaderTask> tasks = new ArrayList<>(checks.version().stream().toList());
        wanted.deployment()
                .filter(_ -> wanted.keepApart())
                .ifPresent(name -> tasks.add(InstanceSpread.of(client, namespace(), name)));
        tasks.add(new SchedulerEvents(podEvents(), checks.watched()));
        tasks.add(
                new LocalityEvents(
                        podEvents()::warn,
                        checks.watched(),
                        checks::stateSince,
                        Clock.systemUTC()));
        return tasks;
    }

    /** Writes the status of each policy. */
    PolicyStatuses statuses() {
        PolicyStatuses statuses =
                PolicyStatuses.of(
                        client,
                        cluster::refused,
                        coverage().map(this::confirmed),
                        checks::schedulers,
                        policyEvents(),
                        mayWrite);
        ControllerMetrics.register(statuses, registry);
        return statuses;
    }

    private Optional<PolicyCoverage> coverage() {
        return hooks.configurations().map(WebhookConfigurations::coverage);
    }

    private Function<String, WebhookCoverage.State> confirmed(PolicyCoverage written) {
        WebhookProbe probe = checks.webhooks().orElseThrow();
        return policy -> probe.confirm(written.of(policy)).with(written.refusal(policy));
    }

    /** Returns the writer of the statuses, followed by the gauges that show its results. */
    List<LeaderTask> withMetrics(PolicyStatuses statuses) {
        ServiceLevels levels =
                new ServiceLevels(statuses::judged, statuses::takeNewlyJudged, System::nanoTime);
        DatabaseGauges databases = new DatabaseGauges(statuses.judged());
        LocalityGauge locality = new LocalityGauge(statuses.moves());
        List.of(levels, databases, locality).forEach(registry.getPrometheusRegistry()::register);
        return List.of(
                statuses,
                databases,
                locality,
                levels,
                new ReportGauges(registry, System::nanoTime, Clock.systemUTC()));
    }

    /** Evicts misplaced members. An eviction may take seconds. */
    List<LeaderTask> movesBack(PolicyStatuses statuses) {
        return List.of(
                MovesBack.of(
                        client,
                        watchedResources(),
                        statuses.moves(),
                        // Only tests and benchmarks set this property.
                        new MoveTimes(
                                wanted.moveWindow(), Integer.getInteger("holdfast.test.haste", 1)),
                        new MoveEventWriter(client, InstanceName.NAME, Clock.systemUTC()),
                        checks.watched(),
                        mayWrite,
                        registry));
    }

    /** Labels the members that Services select. Clients wait for this after a failover. */
    List<LeaderTask> routing() {
        Routing routing = Routing.of(client, mayWrite);
        ControllerMetrics.register(routing, registry);
        return List.of(routing);
    }

    /**
     * Keeps certificates, webhook configurations and members up to date. These writes may be slow.
     */
    List<LeaderTask> upkeep(Leadership leadership) {
        List<LeaderTask> tasks = new ArrayList<>(hooks.tasks());
        pathReplacement(leadership).ifPresent(tasks::add);
        tasks.add(
                MemberReconciler.of(
                        client,
                        policy -> coverage().filter(written -> written.covers(policy)).isPresent(),
                        mayWrite));
        hooks.configurations().ifPresent(_ -> tasks.add(MissingMembers.of(client, mayWrite)));
        tasks.add(new LabelEvents(client, cluster::refused, InstanceName.NAME, Clock.systemUTC()));
        return tasks;
    }

    /** Absent where the webhooks have no secret path. */
    private Optional<LeaderTask> pathReplacement(Leadership leadership) {
        BooleanSupplier rolledOut =
                wanted.deployment()
                        .<BooleanSupplier>map(
                                name -> new OwnRollout(client, namespace(), name)::isOver)
                        .orElse(() -> true);
        return hooks.key()
                .map(_ ->
                        new PathReplacement(
                                new InstalledWebhooks(
                                        hooks.certificates().orElseThrow(),
                                        hooks.configurations().orElseThrow(),
                                        checks.webhooks().orElseThrow(),
                                        leadership,
                                        rolledOut),
                                System::nanoTime));
    }

    /**
     * Creates the pods that make an autoscaler add a node in the right zone, if that is switched
     * on.
     */
    List<LeaderTask> placeholders() {
        Optional<Placeholders> placeholders =
                wanted.placeholders()
                        .settings()
                        .map(settings -> Placeholders.of(client, namespace(), settings, mayWrite));
        placeholders.ifPresent(each -> ControllerMetrics.register(each, registry));
        return List.copyOf(placeholders.stream().toList());
    }

    /** Writes a policy for each recognised database. The database's first pods wait for it. */
    GeneratedPolicies generatedPolicies() {
        return new GeneratedPolicies(
                client,
                Presets::builtIn,
                wanted.zones(),
                watchedResources(),
                new GenerationEvents(client, InstanceName.NAME, Clock.systemUTC()),
                mayWrite,
                registry,
                System::nanoTime);
    }

    /** Releases the first pods of a new database once its policy is in force. */
    List<LeaderTask> firstPods(GeneratedPolicies generated) {
        FirstPods firstPods =
                FirstPods.of(
                        client,
                        mayWrite,
                        policy -> coverage().filter(written -> written.guards(policy)).isPresent(),
                        generated::leavesOut);
        ControllerMetrics.register(firstPods, registry);
        return List.of(firstPods);
    }

    /**
     * Annotates the pods that autoscalers must not evict. This asks about the eviction of every
     * member.
     */
    List<LeaderTask> autoscalerHints() {
        AutoscalerHints hints = AutoscalerHints.of(client, wanted.markForAutoscalers(), mayWrite);
        ControllerMetrics.register(hints, registry);
        registry.getPrometheusRegistry().register(new KeptNodesGauge(hints::keptNodes));
        return List.of(hints);
    }

    private PresetResources watchedResources() {
        return (kind, namespace) ->
                cluster.objects().current(WatchedResources.resource(kind), namespace);
    }

    private String namespace() {
        return InstanceName.namespace(client, wanted);
    }

    private PodEvents podEvents() {
        return new PodEvents(client, InstanceName.NAME, Clock.systemUTC());
    }

    private PolicyEvents policyEvents() {
        return new PolicyEvents(client, InstanceName.NAME, Clock.systemUTC());
    }
}
