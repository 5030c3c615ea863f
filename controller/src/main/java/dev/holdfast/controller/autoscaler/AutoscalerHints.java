package dev.holdfast.controller.autoscaler;

import dev.holdfast.controller.Reconciler;
import dev.holdfast.eviction.Eviction;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes hints on the members of enforced policies that may not go now, and takes Holdfast's hints
 * from all other pods. The hints are a hint: the guard decides about each eviction, with or without
 * them.
 */
public final class AutoscalerHints extends Reconciler {
    /** Between two reconciles of one policy or namespace. */
    static final Duration GAP = Duration.ofSeconds(2);

    /** The pause after a pod could not be written. The other pods go on meanwhile. */
    static final Duration AGAIN = Duration.ofSeconds(10);

    /** Members that are judged in one turn of a policy. Then others have their turn. */
    static final int TURN = 20;

    /** Stands for all namespaces as a key. */
    private static final String EVERYWHERE = "";

    private static final Logger LOG = LoggerFactory.getLogger(AutoscalerHints.class);

    /** The pods in the cluster. */
    interface Pods {
        /** The names and uids of those with the label {@link WellKnown#MARKS}. */
        List<PodState> marked(Optional<String> namespace) throws IOException;

        /** Adds or removes the hints; false if the pod of this uid needs no change, or is gone. */
        boolean mark(PodState pod, boolean wanted) throws IOException;
    }

    /** One pass over all members of a policy, in turns. */
    private static final class Pass {
        final Instant begun;
        final Queue<String> members;
        int marked;
        int failures;
        boolean again;

        Pass(Instant begun, Set<String> members) {
            this.begun = begun;
            this.members = new ArrayDeque<>(members);
        }
    }

    private final Pods pods;
    private final boolean enabled;

    private final InstantSource clock;

    private final Map<String, Pass> passes = new HashMap<>();
    private final Map<String, HintDamping> dampings = new HashMap<>();

    /** Marked pods that may be no members of an enforced policy, by the key that has found them. */
    private final Map<String, Queue<PodState>> strays = new HashMap<>();

    /** The keys among them with a pod that could not be written. */
    private final Set<String> retried = new HashSet<>();

    private final Map<String, Integer> counts = new ConcurrentHashMap<>();
    private final LongAdder written = new LongAdder();
    private final LongAdder failed = new LongAdder();

    AutoscalerHints(
            Pods pods,
            boolean enabled,
            BooleanSupplier leads,
            LongSupplier nanos,
            InstantSource clock) {
        super("write the hints for autoscalers", GAP, leads, nanos);
        this.pods = pods;
        this.enabled = enabled;
        this.clock = clock;
    }

    /**
     * In a cluster; the client stays the caller's.
     *
     * @param enabled if not, a new leader only removes the hints that an earlier one left
     * @param leads asked before each write
     */
    public static AutoscalerHints of(
            KubernetesClient client, boolean enabled, BooleanSupplier leads) {
        return new AutoscalerHints(
                new HintedPods(client), enabled, leads, System::nanoTime, InstantSource.system());
    }

    /** How many members are marked; none while this instance does not lead. */
    public double marked() {
        return counts.values().stream().mapToInt(Integer::intValue).sum();
    }

    /** How often the autoscaler hints of a pod were added or removed. */
    public double written() {
        return written.sum();
    }

    /** How often they could not be read or written. */
    public double failed() {
        return failed.sum();
    }

    @Override
    protected Collection<String> allKeys(ClusterView view) {
        return Stream.concat(
                        Stream.of(EVERYWHERE), enabled ? policies(view).stream() : Stream.empty())
                .toList();
    }

    @Override
    protected Collection<String> keysOf(Changed change) {
        if (!enabled) {
            return List.of();
        }
        Set<String> keys = new LinkedHashSet<>(change.policies());
        // To begin again with each change would never reach the last members.
        keys.stream().map(passes::get).filter(Objects::nonNull).forEach(pass -> pass.again = true);
        ClusterView now = change.now();
        for (String namespace : change.namespaces()) {
            // The pods of a namespace leave the view with its last policy.
            if (isWatched(now, namespace)
                    ? now.pods(namespace).stream()
                            .anyMatch(pod -> isMarked(pod) && !mayBeMarked(now, pod))
                    : isWatched(change.before(), namespace)) {
                keys.add(namespace);
            }
        }
        return keys;
    }

    private static boolean isWatched(ClusterView view, String namespace) {
        return !view.policies(namespace).isEmpty() || !view.pending(namespace).isEmpty();
    }

    private static boolean isMarked(PodState pod) {
        return pod.labels().containsKey(WellKnown.MARKS);
    }

    private boolean mayBeMarked(ClusterView view, PodState pod) {
        return enabled && !Eviction.enforcing(view, pod).isEmpty();
    }

    @Override
    protected void reset() {
        passes.clear();
        dampings.clear();
        strays.clear();
        retried.clear();
        counts.clear();
    }

    @Override
    protected void failed(String key) {
        failed.increment();
    }

    /** A key is that of a policy, or a namespace. */
    @Override
    protected Optional<Duration> reconcile(ClusterView view, String key) throws IOException {
        return key.contains("/") ? turn(view, key) : clean(view, key);
    }

    private Optional<Duration> clean(ClusterView view, String namespace) throws IOException {
        @Nullable Queue<PodState> left = strays.remove(namespace);
        if (left == null) {
            left =
                    new ArrayDeque<>(
                            pods.marked(
                                    Optional.of(namespace)
                                            .filter(name -> !name.equals(EVERYWHERE))));
        }
        for (int taken = 0; taken < TURN && !left.isEmpty(); taken++) {
            PodState pod = left.remove();
            @Nullable PodState seen = view.pod(pod.namespace(), pod.name());
            if ((seen == null || !mayBeMarked(view, seen)) && !write(pod, false)) {
                retried.add(namespace);
            }
        }
        if (!left.isEmpty()) {
            strays.put(namespace, left);
            resume(namespace);
            return Optional.empty();
        }
        return retried.remove(namespace) ? Optional.of(AGAIN) : Optional.empty();
    }

    private Pass begin(PolicyMembers policy, HintDamping damping) {
        Set<String> members = new TreeSet<>();
        policy.roles().forEach(role -> role.all().forEach((name, _) -> members.add(name)));
        damping.retain(members);
        return new Pass(clock.instant(), members);
    }

    private Optional<Duration> turn(ClusterView view, String key) {
        @Nullable PolicyMembers policy =
                view.policy(key).filter(PolicyMembers::isEnforced).orElse(null);
        if (policy == null) {
            passes.remove(key);
            dampings.remove(key);
            counts.remove(key);
            return Optional.empty();
        }
        HintDamping damping = dampings.computeIfAbsent(key, _ -> new HintDamping());
        Pass pass = passes.computeIfAbsent(key, _ -> begin(policy, damping));
        for (int judged = 0; judged < TURN && !pass.members.isEmpty(); judged++) {
            @Nullable PodState pod = view.pod(policy.policy().namespace(), pass.members.remove());
            if (pod == null || policy.rolesOf(pod).isEmpty()) {
                continue;
            }
            boolean wanted = isWanted(view, pod, damping);
            if (wanted != isMarked(pod) && !write(pod, wanted)) {
                // Without the permission to write, a thousand members would fail one after the
                // other.
                if (++pass.failures >= TURN) {
                    pass.members.clear();
                }
            } else if (wanted) {
                pass.marked++;
            }
        }
        if (pass.members.isEmpty()) {
            return end(view, policy, pass, damping);
        }
        resume(key);
        return Optional.empty();
    }

    private boolean isWanted(ClusterView view, PodState pod, HintDamping damping) {
        Instant now = clock.instant();
        HintNeed standing = HintNeed.of(view, pod, now);
        if (standing == HintNeed.FREE && isMarked(pod)) {
            return damping.keeps(pod.name(), now);
        }
        damping.forget(pod.name());
        if (standing == HintNeed.NEEDED && !isMarked(pod)) {
            damping.marked(now);
        }
        return standing == HintNeed.NEEDED;
    }

    private Optional<Duration> end(
            ClusterView view, PolicyMembers policy, Pass pass, HintDamping damping) {
        String key = policy.policy().key();
        passes.remove(key);
        counts.put(key, pass.marked);
        if (pass.again) {
            enqueue(key);
        }
        Optional<Duration> byTime =
                Stream.of(HintNeed.changesAfter(view, policy, pass.begun), damping.next())
                        .flatMap(Optional::stream)
                        .min(Comparator.naturalOrder())
                        .map(time -> Duration.between(clock.instant(), time));
        return pass.failures > 0 ? Optional.of(AGAIN) : byTime;
    }

    /** Whether the pod is as wanted now, or is gone. */
    private boolean write(PodState pod, boolean wanted) {
        if (!leads()) {
            return false;
        }
        try {
            if (pods.mark(pod, wanted)) {
                written.increment();
                LOG.atDebug()
                        .addKeyValue("pod", pod.key())
                        .log("{} the hints for autoscalers", wanted ? "added" : "removed");
            }
            return true;
        } catch (IOException e) {
            failed.increment();
            LOG.atWarn()
                    .addKeyValue("pod", pod.key())
                    .log("could not write the hints for autoscalers: {}", e.getMessage());
            return false;
        }
    }
}
