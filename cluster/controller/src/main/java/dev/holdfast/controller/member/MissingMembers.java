package dev.holdfast.controller.member;

import dev.holdfast.controller.Reconciler;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.StatefulSetState;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the StatefulSet controller retry missing members when this instance becomes the leader.
 * While no instance answered the webhook, members of enforced policies could not be created, and
 * that controller's backoff grew to as much as 17 minutes. A write to any pod of the StatefulSet
 * makes it retry at once.
 */
public final class MissingMembers extends Reconciler {
    /**
     * Between two attempts; after the last one nothing more is written. There are several, because
     * the API server reaches an instance only some time after it is ready.
     */
    static final List<Duration> PAUSES = Stream.of(5, 10, 20, 40).map(Duration::ofSeconds).toList();

    private static final Logger LOG = LoggerFactory.getLogger(MissingMembers.class);

    private final Consumer<PodState> wake;

    /** How often this leader has reconciled each StatefulSet. */
    private final Map<String, Integer> attempts = new HashMap<>();

    MissingMembers(Consumer<PodState> wake, BooleanSupplier leads, LongSupplier nanos) {
        super("wake a StatefulSet", Duration.ZERO, leads, nanos);
        this.wake = wake;
    }

    /** In a cluster; the caller closes the client. */
    public static MissingMembers of(KubernetesClient client, BooleanSupplier leads) {
        MemberPods pods = new MemberPods(client);
        return new MissingMembers(pod -> pods.wake(pod, Instant.now()), leads, System::nanoTime);
    }

    @Override
    protected Collection<String> allKeys(ClusterView view) {
        List<String> keys = new ArrayList<>();
        view.forEachStatefulSet(set -> keys.add(set.key()));
        return keys;
    }

    @Override
    protected Collection<String> keysOf(Changed change) {
        return List.of();
    }

    @Override
    protected void reset() {
        attempts.clear();
    }

    @Override
    protected Optional<Duration> reconcile(ClusterView view, String key) {
        int attempt = attempts.merge(key, 1, Integer::sum);
        int slash = key.indexOf('/');
        @Nullable StatefulSetState set =
                view.owner(key.substring(0, slash), key.substring(slash + 1));
        if (set != null && lacksMember(view, set) && isEnforced(view, set)) {
            anyPod(view, set).ifPresentOrElse(wake, () -> cannotWake(set, attempt));
        }
        if (attempt > PAUSES.size()) {
            attempts.remove(key);
            return Optional.empty();
        }
        return Optional.of(PAUSES.get(attempt - 1));
    }

    /** Members of other policies are created whether Holdfast answers or not. */
    private static boolean isEnforced(ClusterView view, StatefulSetState set) {
        return view.policies(set.namespace()).stream()
                .filter(PolicyMembers::isEnforced)
                .anyMatch(policy -> policy.selects(set.pod(0)));
    }

    private static boolean lacksMember(ClusterView view, StatefulSetState set) {
        return IntStream.range(0, set.replicas())
                .anyMatch(index -> view.pod(set.namespace(), set.pod(index).name()) == null);
    }

    private static Optional<PodState> anyPod(ClusterView view, StatefulSetState set) {
        Optional<PodState.Owner> owner = Optional.of(new PodState.Owner("StatefulSet", set.name()));
        return view.pods(set.namespace()).stream()
                .filter(pod -> pod.owner().equals(owner))
                .findFirst();
    }

    /** Holdfast may not write StatefulSets, and the controller watches nothing else. */
    private static void cannotWake(StatefulSetState set, int attempt) {
        // At the first attempt it may be one that was just created.
        if (attempt == 2) {
            LOG.atWarn()
                    .addKeyValue("statefulSet", set.key())
                    .log(
                            "it has no pod, and its controller may wait up to 17 minutes; to have it"
                                    + " try now: kubectl annotate statefulset {} -n {} --overwrite"
                                    + " {}=\"$(date)\"",
                            set.name(),
                            set.namespace(),
                            WellKnown.WOKEN_AT);
        }
    }
}
