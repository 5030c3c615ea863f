package dev.holdfast.controller.autoscaler;

import dev.holdfast.autoscaling.KarpenterSpread;
import dev.holdfast.autoscaling.RoomBesideCopies;
import dev.holdfast.controller.Reconciler;
import dev.holdfast.controller.room.ApiServerPods;
import dev.holdfast.eviction.members.GuardedRoles;
import dev.holdfast.guard.PodsByNode;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.AutoscalerHint;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Annotates pods so that node autoscalers do not choose their nodes for removal. It marks the
 * members of enforced policies that may not be evicted now or whose {@link NodeRemoval} the guard
 * would refuse, and pods that lack {@link RoomBesideCopies}. It removes Holdfast's hints from all
 * other pods. The hints are advisory: the guard decides each eviction with or without them.
 */
public final class AutoscalerHints extends Reconciler {
    /** The least time between two reconciles of one policy or namespace. */
    static final Duration GAP = Duration.ofSeconds(2);

    /** The pause after a pod could not be written. The other pods go on meanwhile. */
    static final Duration RETRY_DELAY = Duration.ofSeconds(10);

    /**
     * Members that are judged in one reconcile. Other policies are reconciled before the next
     * batch.
     */
    static final int BATCH_SIZE = 20;

    /** Stands for all namespaces as a key. */
    private static final String ALL_NAMESPACES = "";

    /** After a namespace, the key of its pods that need a copy and have no enforced policy. */
    private static final String UNGUARDED = "/";

    /** Stretches the time between two checks of room, for each key that needs them. */
    private static final Duration RECHECK_PER_KEY = Duration.ofMillis(500);

    private static final Logger LOG = LoggerFactory.getLogger(AutoscalerHints.class);

    /** Reads and annotates pods through the API server. */
    interface Pods {
        /** The names and uids of those with the label {@link WellKnown#MARKS}. */
        List<PodState> marked(Optional<String> namespace) throws IOException;

        /** Adds or removes the hints; false if the pod of this uid needs no change, or is gone. */
        boolean mark(PodState pod, Set<AutoscalerHint> wanted) throws IOException;
    }

    /** One pass over all members of a policy, in batches. */
    private static final class Pass {
        final Instant begun;
        final int size;
        final Queue<String> members;
        final Map<String, String> kept = new HashMap<>();
        int marked;
        int failures;
        boolean again;

        Pass(Instant begun, Set<String> members) {
            this.begun = begun;
            this.size = members.size();
            this.members = new ArrayDeque<>(members);
        }
    }

    private final Pods pods;
    private final PodsByNode podsByNode;
    private final Predicate<String> drifted;
    private final boolean enabled;

    private final InstantSource clock;
    private final HintPauses pauses;

    private final Map<String, Pass> passes = new HashMap<>();
    private final Map<String, HintDamping> dampings = new HashMap<>();

    /** Marked pods that may be no members of an enforced policy, by the key that has found them. */
    private final Map<String, Queue<PodState>> strays = new HashMap<>();

    /** The keys among them with a pod that could not be written. */
    private final Set<String> retried = new HashSet<>();

    /**
     * The keys with a pod whose hints depend on what no watch tells: room on other nodes, or drift.
     */
    private final Set<String> rechecked = new HashSet<>();

    private final Map<String, Integer> counts = new ConcurrentHashMap<>();

    /** By key, the pods whose hints keep a drifted node, with those nodes. */
    private final Map<String, Map<String, String>> kept = new ConcurrentHashMap<>();

    private final LongAdder written = new LongAdder();
    private final LongAdder failed = new LongAdder();

    AutoscalerHints(
            Pods pods,
            PodsByNode podsByNode,
            Predicate<String> drifted,
            boolean enabled,
            BooleanSupplier leads,
            LongSupplier nanos,
            InstantSource clock) {
        super("write the hints for autoscalers", GAP, leads, nanos);
        this.pods = pods;
        this.podsByNode = new RecentLists(podsByNode, nanos);
        this.drifted = drifted;
        this.enabled = enabled;
        this.clock = clock;
        this.pauses = new HintPauses(nanos);
    }

    /**
     * Returns the task for a real API server. The caller closes the client.
     *
     * @param enabled if not, a new leader only removes the hints that an earlier one left
     * @param leads asked before each write
     */
    public static AutoscalerHints of(
            KubernetesClient client, boolean enabled, BooleanSupplier leads) {
        return new AutoscalerHints(
                new HintedPods(client),
                new ApiServerPods(client),
                new DriftedNodes(client, System::nanoTime),
                enabled,
                leads,
                System::nanoTime,
                InstantSource.system());
    }

    /** How many members are marked; none while this instance does not lead. */
    public double marked() {
        return counts.values().stream().mapToInt(Integer::intValue).sum();
    }

    /**
     * Returns the nodes that Karpenter must replace and may not, by the keys of the marked pods.
     */
    public Map<String, String> keptNodes() {
        Map<String, String> all = new HashMap<>();
        kept.values().forEach(all::putAll);
        return all;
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
        List<String> keys = new ArrayList<>(List.of(ALL_NAMESPACES));
        if (enabled) {
            keys.addAll(policies(view));
            view.namespaces().forEach(namespace -> keys.add(namespace + UNGUARDED));
        }
        return keys;
    }

    @Override
    protected Collection<String> keysOf(Changed change) {
        if (!enabled) {
            return List.of();
        }
        Set<String> keys = pauses.dueAfter(change);
        change.namespaces().forEach(namespace -> keys.add(namespace + UNGUARDED));
        keys.forEach(this::repeatPass);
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

    @Override
    protected void beforeRound(ClusterView view) {
        for (String key : pauses.dueNow(view)) {
            repeatPass(key);
            resume(key);
        }
    }

    /** To begin again with each change would never reach the last members. */
    private void repeatPass(String key) {
        Optional.ofNullable(passes.get(key)).ifPresent(pass -> pass.again = true);
    }

    private static boolean isWatched(ClusterView view, String namespace) {
        return view.hasPolicies(namespace)
                || !view.pending(namespace).isEmpty()
                || view.hasPods(namespace);
    }

    private static boolean isMarked(PodState pod) {
        return pod.labels().containsKey(WellKnown.MARKS);
    }

    private boolean mayBeMarked(ClusterView view, PodState pod) {
        return enabled
                && (!GuardedRoles.enforcing(view, pod).isEmpty()
                        || RoomBesideCopies.needsCopy(view, pod));
    }

    @Override
    protected void reset() {
        pauses.clear();
        passes.clear();
        dampings.clear();
        strays.clear();
        retried.clear();
        rechecked.clear();
        counts.clear();
        kept.clear();
    }

    @Override
    protected void failed(String key) {
        failed.increment();
    }

    /** A key is that of a policy, or a namespace with or without {@link #UNGUARDED}. */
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
                                            .filter(name -> !name.equals(ALL_NAMESPACES))));
        }
        for (int taken = 0; taken < BATCH_SIZE && !left.isEmpty(); taken++) {
            PodState pod = left.remove();
            @Nullable PodState seen = view.pod(pod.namespace(), pod.name());
            if ((seen == null || !mayBeMarked(view, seen)) && !write(pod, Set.of())) {
                retried.add(namespace);
            }
        }
        if (!left.isEmpty()) {
            strays.put(namespace, left);
            resume(namespace);
            return Optional.empty();
        }
        return retried.remove(namespace) ? Optional.of(RETRY_DELAY) : Optional.empty();
    }

    /** Returns the names of the pods of a key. */
    private static Set<String> candidates(ClusterView view, String key) {
        Set<String> names = new TreeSet<>();
        if (key.endsWith(UNGUARDED)) {
            view.pods(namespaceOf(key)).stream()
                    .filter(pod ->
                            GuardedRoles.enforcing(view, pod).isEmpty()
                                    && RoomBesideCopies.needsCopy(view, pod))
                    .forEach(pod -> names.add(pod.name()));
        } else {
            view.policy(key)
                    .filter(PolicyMembers::isEnforced)
                    .ifPresent(policy ->
                            policy.roles()
                                    .forEach(role ->
                                            role.all().forEach((name, _) -> names.add(name))));
        }
        return names;
    }

    private static String namespaceOf(String key) {
        return key.substring(0, key.indexOf('/'));
    }

    private Optional<Duration> turn(ClusterView view, String key) throws IOException {
        Optional<Duration> pause = pauses.untilNextPass(key);
        if (pause.isPresent()) {
            return pause;
        }
        HintDamping damping = dampings.computeIfAbsent(key, _ -> new HintDamping());
        // After an exception, the retry begins a new pass.
        @Nullable Pass pass = passes.remove(key);
        if (pass == null) {
            Set<String> names = candidates(view, key);
            rechecked.remove(key);
            if (names.isEmpty()) {
                dampings.remove(key);
                counts.remove(key);
                kept.remove(key);
                return Optional.empty();
            }
            damping.retain(names);
            pass = new Pass(clock.instant(), names);
        }
        for (int judged = 0; judged < BATCH_SIZE && !pass.members.isEmpty(); judged++) {
            @Nullable PodState pod = view.pod(namespaceOf(key), pass.members.remove());
            if (pod != null && mayBeMarked(view, pod)) {
                PodsByNode listed =
                        node -> {
                            rechecked.add(key);
                            return podsByNode.on(node);
                        };
                Predicate<NodeState> hasDrifted =
                        node -> {
                            if (!KarpenterSpread.manages(node)) {
                                return false;
                            }
                            rechecked.add(key);
                            return drifted.test(node.name());
                        };
                HintNeed need = HintNeed.of(view, pod, listed, hasDrifted, clock.instant());
                update(pod, need, pass, damping);
                if (need == HintNeed.NEEDED
                        && pod.node().map(view::node).filter(hasDrifted).isPresent()) {
                    pass.kept.put(pod.key(), pod.node().orElseThrow());
                }
                if (RoomBesideCopies.needsCopy(view, pod)) {
                    rechecked.add(key);
                }
            }
        }
        if (pass.members.isEmpty()) {
            return end(view, key, pass, damping);
        }
        passes.put(key, pass);
        resume(key);
        return Optional.empty();
    }

    private void update(PodState pod, HintNeed need, Pass pass, HintDamping damping) {
        Instant now = clock.instant();
        if (need != HintNeed.FREE || !isMarked(pod)) {
            damping.forget(pod.name());
        } else if (damping.keeps(pod.name(), now)) {
            pass.marked++;
            return;
        }
        Set<AutoscalerHint> wanted = need.hints();
        if (!wanted.isEmpty() && !isMarked(pod)) {
            damping.marked(now);
        }
        if (AutoscalerHint.areOn(pod, wanted) || write(pod, wanted)) {
            pass.marked += wanted.isEmpty() ? 0 : 1;
        } else if (++pass.failures >= BATCH_SIZE) {
            // Without the permission to write, a thousand members would fail one after the other.
            pass.members.clear();
        }
    }

    private Optional<Duration> end(ClusterView view, String key, Pass pass, HintDamping damping) {
        counts.put(key, pass.marked);
        kept.put(key, pass.kept);
        pauses.passEnded(key, pass.size);
        if (pass.again) {
            enqueue(key);
        }
        Optional<Instant> recheck =
                Optional.of(
                                clock.instant()
                                        .plus(RecentLists.MAX_AGE)
                                        .plus(RECHECK_PER_KEY.multipliedBy(rechecked.size())))
                        .filter(_ -> rechecked.contains(key));
        Optional<Duration> byTime =
                Stream.of(
                                view.policy(key)
                                        .flatMap(policy ->
                                                HintNeed.changesAfter(view, policy, pass.begun)),
                                damping.next(),
                                recheck)
                        .flatMap(Optional::stream)
                        .min(Comparator.naturalOrder())
                        .map(time -> Duration.between(clock.instant(), time));
        return pass.failures > 0 ? Optional.of(RETRY_DELAY) : byTime;
    }

    /** Whether the pod is as wanted now, or is gone. */
    private boolean write(PodState pod, Set<AutoscalerHint> wanted) {
        if (!leads()) {
            return false;
        }
        try {
            if (pods.mark(pod, wanted)) {
                written.increment();
                LOG.atDebug()
                        .addKeyValue("pod", pod.key())
                        .log(
                                "{} the hints for autoscalers",
                                wanted.isEmpty() ? "removed" : "added");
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
