package dev.holdfast.controller.routing;

import dev.holdfast.controller.Reconciler;
import dev.holdfast.controller.report.PolicyReports;
import dev.holdfast.controller.routing.WantedRoutes.Step;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The controller for the pod labels by which Services select a database's leader or its current
 * members. It writes the {@link WantedRoutes} of each policy with {@code spec.routing}, and removes
 * the labels from all other pods. A member gets the leader's label only after the former leaders of
 * its group have lost it.
 */
public final class Routing extends Reconciler {
    /** Between two reconciles of one policy. */
    static final Duration GAP = Duration.ofMillis(500);

    /**
     * Writes in one reconcile, besides those about leaders. Then other policies have their turn.
     */
    static final int ROUND = 20;

    private static final Logger LOG = LoggerFactory.getLogger(Routing.class);

    /** The pods in the cluster. */
    interface Pods {
        /** The routes of the pods that are labelled as leaders now, by uid. */
        Map<String, RoutingLabels> leaders(String namespace) throws IOException;

        /** Gives a pod these routing labels and no others; false if the pod of this uid is gone. */
        boolean label(PodState pod, RoutingLabels route) throws IOException;
    }

    private final Pods pods;

    private final InstantSource clock;

    /** Pods with labels that left the view with the last policy of their namespace. */
    private final Map<String, List<PodState>> unseen = new HashMap<>();

    private final Set<String> conflicts = ConcurrentHashMap.newKeySet();
    private final LongAdder written = new LongAdder();
    private final LongAdder failed = new LongAdder();

    /** The last write that failed in this reconcile. */
    private @Nullable IOException failure;

    Routing(Pods pods, BooleanSupplier leads, LongSupplier nanos, InstantSource clock) {
        super("write the routing labels", GAP, leads, nanos);
        this.pods = pods;
        this.clock = clock;
    }

    /**
     * In a cluster; the caller closes the client.
     *
     * @param leads asked before each write
     */
    public static Routing of(KubernetesClient client, BooleanSupplier leads) {
        return new Routing(new RoutedPods(client), leads, System::nanoTime, InstantSource.system());
    }

    /** How often the labels of a pod were changed. */
    public double written() {
        return written.sum();
    }

    /** How often they could not be read or written. */
    public double failed() {
        return failed.sum();
    }

    /** How many policies have reports that disagree; none while this instance does not lead. */
    public double conflicts() {
        return conflicts.size();
    }

    @Override
    protected Collection<String> allKeys(ClusterView view) {
        return Stream.concat(policies(view).stream(), namespaces(view).stream()).toList();
    }

    @Override
    protected Collection<String> keysOf(Changed change) {
        for (String namespace : change.objects()) {
            if (!isWatched(change.now(), namespace) && isWatched(change.before(), namespace)) {
                unseen.put(
                        namespace,
                        change.before().pods(namespace).stream()
                                .filter(Routing::isLabelled)
                                .toList());
            }
        }
        return Stream.concat(change.policies().stream(), change.namespaces().stream()).toList();
    }

    private static boolean isWatched(ClusterView view, String namespace) {
        return view.hasPolicies(namespace) || !view.pending(namespace).isEmpty();
    }

    private static boolean isLabelled(PodState pod) {
        return !RoutingLabels.of(pod.labels()).equals(RoutingLabels.NONE);
    }

    @Override
    protected void reset() {
        unseen.clear();
        conflicts.clear();
    }

    @Override
    protected boolean isUrgent() {
        return true;
    }

    @Override
    protected void failed(String key) {
        failed.increment();
    }

    /** A key is that of a policy, or a namespace. */
    @Override
    protected Optional<Duration> reconcile(ClusterView view, String key) throws IOException {
        failure = null;
        Optional<Duration> again =
                key.contains("/") ? route(view.at(clock.instant()), key) : clean(view, key);
        if (failure != null) {
            throw failure;
        }
        return again;
    }

    private Optional<Duration> route(ClusterView view, String key) throws IOException {
        @Nullable PolicyMembers policy = view.policy(key).orElse(null);
        if (policy == null || !WantedRoutes.areWanted(policy)) {
            conflicts.remove(key);
            return Optional.empty();
        }
        WantedRoutes routes = new WantedRoutes(view, policy);
        if (routes.conflicts().isEmpty()) {
            conflicts.remove(key);
        } else if (conflicts.add(key)) {
            LOG.atWarn()
                    .addKeyValue("policy", key)
                    .log("no new leader is labelled: {}", routes.conflicts().getFirst());
        }
        boolean done =
                write(
                        key,
                        routes.steps().stream().anyMatch(Step::promotes)
                                ? withStoredLeaders(view, policy, routes)
                                : routes);
        // A conflict ends without an event when one of its reports turns stale.
        return done ? PolicyReports.of(view, policy).untilChange(view.time()) : Optional.of(RETRY);
    }

    /** The view may not show yet whom this instance, or the leader before it, has labelled. */
    private WantedRoutes withStoredLeaders(
            ClusterView view, PolicyMembers policy, WantedRoutes routes) throws IOException {
        String namespace = policy.policy().namespace();
        Map<String, RoutingLabels> leaders = pods.leaders(namespace);
        ClusterView stored = view;
        for (PodState pod : routes.pods()) {
            RoutingLabels seen = RoutingLabels.of(pod.labels());
            RoutingLabels route =
                    leaders.getOrDefault(pod.uid(), seen.leads() ? seen.withoutRole() : seen);
            if (!route.equals(seen)) {
                stored =
                        stored.apply(
                                new Change.PodPut(
                                        pod.with(fields ->
                                                fields.labels = route.among(pod.labels()))));
            }
        }
        return new WantedRoutes(
                stored, Objects.requireNonNull(stored.policy(namespace, policy.policy().name())));
    }

    /** False if something failed. */
    private boolean write(String policy, WantedRoutes routes) {
        List<Step> steps = routes.steps();
        Set<String> demoted = new HashSet<>();
        boolean done = true;
        for (Step step : steps.stream().filter(Step::demotes).toList()) {
            // One that goes on to lead another group waits for its turn like the others.
            if (label(step.pod(), step.promotes() ? step.route().withoutRole() : step.route())) {
                demoted.add(step.pod().name());
            } else {
                done = false;
            }
        }
        for (Step step : steps.stream().filter(Step::promotes).toList()) {
            boolean alone =
                    routes.leadersBeside(step.pod(), step.route().group()).stream()
                            .allMatch(rival -> demoted.contains(rival.name()));
            done &= alone && label(step.pod(), step.route());
        }
        List<Step> rest =
                steps.stream().filter(step -> !step.demotes() && !step.promotes()).toList();
        for (Step step : rest.subList(0, Math.min(ROUND, rest.size()))) {
            done &= label(step.pod(), step.route());
        }
        if (rest.size() > ROUND && done) {
            enqueue(policy);
        }
        return done;
    }

    /** Takes the labels from the pods of a namespace that no policy routes. */
    private Optional<Duration> clean(ClusterView view, String namespace) {
        List<PodState> gone = Objects.requireNonNullElse(unseen.remove(namespace), List.of());
        List<PodState> left =
                new ArrayList<>(
                        isWatched(view, namespace)
                                ? view.pods(namespace).stream()
                                        .filter(pod -> isLabelled(pod) && !mayBeRouted(view, pod))
                                        .toList()
                                : gone);
        left.removeAll(
                left.stream().limit(ROUND).filter(pod -> label(pod, RoutingLabels.NONE)).toList());
        if (left.isEmpty()) {
            return Optional.empty();
        }
        unseen.put(namespace, left);
        return Optional.of(GAP);
    }

    /** Nobody knows whom a policy selects that cannot be read, or is not listed yet. */
    private static boolean mayBeRouted(ClusterView view, PodState pod) {
        return !view.pending(pod.namespace()).isEmpty()
                || view.policiesOf(pod).stream()
                        .anyMatch(policy ->
                                WantedRoutes.areWanted(policy) && !policy.rolesOf(pod).isEmpty());
    }

    /** Whether the pod has these labels now, or is gone. */
    private boolean label(PodState pod, RoutingLabels route) {
        if (!leads()) {
            return false;
        }
        try {
            if (pods.label(pod, route)) {
                written.increment();
                LOG.atInfo()
                        .addKeyValue("pod", pod.key())
                        .addKeyValue("role", route.role().orElse(""))
                        .addKeyValue("current", route.current().orElse(""))
                        .addKeyValue("group", route.group().orElse(""))
                        .log("changed the routing labels");
            }
            return true;
        } catch (IOException e) {
            // The other pods still get their labels.
            failure = new IOException("pod " + pod.key() + ": " + e.getMessage(), e);
            return false;
        }
    }
}
