package dev.holdfast.controller.nominate;

import dev.holdfast.controller.LeaderTask;
import dev.holdfast.fit.NodeFit;
import dev.holdfast.placement.PlacementPlan;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Plans nodes for all pending members together, and writes each choice to {@code
 * status.nominatedNodeName}, which kube-scheduler tries first. It withdraws a nomination that a
 * newer plan no longer has.
 *
 * <p>A nomination reserves room against pods of equal and lower priority. So it expires after a
 * time limit, and the pod is then left to kube-scheduler for good. Not thread-safe.
 */
public final class Nominations implements LeaderTask {
    /** Members that are newly planned in one round; the next round goes on. */
    private static final int ROUND = 100;

    /** For so long our own write may take to come back through the watch. */
    private static final Duration WATCH_LAG = Duration.ofSeconds(5);

    private final NodeResources rooms;
    private final Writes writes;
    private final Duration limit;
    private final LongSupplier nanos;
    private final InstantSource clock;
    private final Optional<RoomWatch> watch;
    private final Map<String, History> histories = new HashMap<>();
    private final LongAdder nominated = new LongAdder();
    private final LongAdder takenBack = new LongAdder();
    private @Nullable ClusterView lastView;
    private long lastRooms;

    /** What is written about pods; each is told whether it was written. */
    interface Writes {
        boolean nominate(PodState pod, String version, String node);

        boolean withdraw(PodState pod, String version);

        boolean expire(PodState pod, String version);
    }

    /** What a pod was given since this instance first knew of it. */
    private static final class History {
        final long since;
        final Set<String> barred = new HashSet<>();
        String expected = "";
        long writtenAt;

        History(long since) {
            this.since = since;
            this.writtenAt = since;
        }
    }

    /** A waiting member and what the watch of all pods says about it. */
    private record Waiting(PodState pod, WatchedPod seen) {
        /** The node that we nominated and that stands in its status. */
        Optional<String> nominatedNode() {
            return seen.nominated().filter(node -> seen.mark().equals(Optional.of(node)));
        }
    }

    Nominations(
            NodeResources rooms,
            Writes writes,
            Duration limit,
            LongSupplier nanos,
            InstantSource clock,
            Optional<RoomWatch> watch) {
        this.watch = watch;
        this.rooms = rooms;
        this.writes = writes;
        this.limit = limit;
        this.nanos = nanos;
        this.clock = clock;
    }

    /**
     * Starts to watch all pods for their room; the caller closes the client.
     *
     * @param leads asked before each write
     * @param limit how long a pod may hold room without using it
     * @param restores how many times etcd was restored from a backup
     */
    public static Nominations start(
            KubernetesClient client, BooleanSupplier leads, Duration limit, LongSupplier restores) {
        NominatedPods pods = new NominatedPods(client);
        Writes writes =
                new Writes() {
                    @Override
                    public boolean nominate(PodState pod, String version, String node) {
                        return leads.getAsBoolean() && pods.nominate(pod, version, node);
                    }

                    @Override
                    public boolean withdraw(PodState pod, String version) {
                        return leads.getAsBoolean() && pods.withdraw(pod, version);
                    }

                    @Override
                    public boolean expire(PodState pod, String version) {
                        return leads.getAsBoolean() && pods.expire(pod, version);
                    }
                };
        NodeResources rooms = new NodeResources();
        return new Nominations(
                rooms,
                writes,
                limit,
                System::nanoTime,
                InstantSource.system(),
                Optional.of(RoomWatch.start(client, rooms, restores)));
    }

    /** How many times a node was nominated. */
    public double nominated() {
        return nominated.sum();
    }

    /** How many nominations were taken back. */
    public double takenBack() {
        return takenBack.sum();
    }

    @Override
    public void standBy(ClusterView view) {
        watch.ifPresent(RoomWatch::relistIfRestored);
    }

    @Override
    public void lead(ClusterView view) {
        watch.ifPresent(RoomWatch::relistIfRestored);
        Done done = round(view);
        nominated.add(done.nominated);
        takenBack.add(done.takenBack);
    }

    /** What a round did. */
    record Done(int nominated, int takenBack) {}

    /** Brings the nominations of a view's waiting members up to date. */
    Done round(ClusterView view) {
        long version = rooms.version();
        boolean same =
                lastView != null && view.isSameButForReports(lastView) && version == lastRooms;
        if (version == 0 || (same && histories.values().stream().noneMatch(this::isDue))) {
            return new Done(0, 0);
        }
        List<Waiting> waiting = waiting(view);
        histories.keySet().retainAll(waiting.stream().map(each -> each.pod.uid()).toList());
        int spent = 0;
        List<Waiting> open = new ArrayList<>();
        for (Waiting each : waiting) {
            if (hasObservedLastWrite(each)) {
                if (isExpired(each)) {
                    spent += expire(each) ? 1 : 0;
                } else {
                    open.add(each);
                }
            }
        }
        Done done = applyPlan(view, open);
        lastView = view;
        lastRooms = version;
        return new Done(done.nominated, done.takenBack + spent);
    }

    private List<Waiting> waiting(ClusterView view) {
        List<Waiting> waiting = new ArrayList<>();
        Set<String> namespaces = new HashSet<>();
        view.forEachPolicy(members -> namespaces.add(members.policy().namespace()));
        for (String namespace : namespaces) {
            view.pods(namespace)
                    .forEach(pod -> {
                        @Nullable WatchedPod seen = rooms.pod(pod.uid());
                        boolean member =
                                pod.isPending()
                                        && view.candidatePolicies(pod).stream()
                                                .anyMatch(each -> !each.rolesOf(pod).isEmpty());
                        if (member && seen != null && isOurs(seen)) {
                            waiting.add(new Waiting(pod, seen));
                        }
                    });
        }
        waiting.sort(ORDER);
        return waiting;
    }

    /** Unbound, free for the scheduler, and not kept by anybody else or given up by us. */
    private static boolean isOurs(WatchedPod seen) {
        boolean others = seen.nominated().isPresent() && !seen.mark().equals(seen.nominated());
        return seen.node().isEmpty()
                && !seen.gated()
                && !others
                && !seen.mark().equals(Optional.of(NominatedPods.SPENT));
    }

    /** By owner, then by ordinal, as a StatefulSet makes them. */
    private static final Comparator<Waiting> ORDER =
            Comparator.comparing((Waiting each) -> each.pod.namespace())
                    .thenComparing(each -> each.pod.owner().map(PodState.Owner::name).orElse(""))
                    .thenComparing(each -> each.pod.ordinal().orElse(0))
                    .thenComparing(each -> each.pod.name());

    /** Whether the watch has come to where our last write left the pod. */
    private boolean hasObservedLastWrite(Waiting each) {
        @Nullable History known = histories.get(each.pod.uid());
        if (known == null) {
            each.seen
                    .mark()
                    .ifPresent(node -> {
                        History found = new History(nanos.getAsLong());
                        found.expected = node;
                        histories.put(each.pod.uid(), found);
                    });
            return true;
        }
        boolean echoed = each.seen.mark().orElse("").equals(known.expected);
        if (echoed && !known.expected.isEmpty() && each.nominatedNode().isEmpty()) {
            // kube-scheduler took it out: the pod could not run there after all.
            known.barred.add(known.expected);
        }
        return echoed || isOlder(known.writtenAt, WATCH_LAG);
    }

    /** Whether something is to be done about it though nothing changed. */
    private boolean isDue(History known) {
        return isOlder(known.since, limit) || isOlder(known.writtenAt, WATCH_LAG);
    }

    private boolean isOlder(long at, Duration age) {
        return nanos.getAsLong() - at >= age.toNanos();
    }

    private boolean isExpired(Waiting each) {
        @Nullable History known = histories.get(each.pod.uid());
        return known != null && isOlder(known.since, limit);
    }

    private boolean expire(Waiting each) {
        boolean written = writes.expire(each.pod, each.seen.version());
        if (written) {
            wrote(each.pod, NominatedPods.SPENT);
        }
        return written && each.nominatedNode().isPresent();
    }

    private Done applyPlan(ClusterView view, List<Waiting> open) {
        List<Waiting> planned = new ArrayList<>();
        Map<String, String> nominatedNodes = new HashMap<>();
        int fresh = 0;
        for (Waiting each : open) {
            each.nominatedNode().ifPresent(node -> nominatedNodes.put(each.pod.key(), node));
            if (each.nominatedNode().isPresent() || fresh++ < ROUND) {
                planned.add(each);
            }
        }
        if (planned.isEmpty()) {
            return new Done(0, 0);
        }
        Map<String, String> plan =
                PlacementPlan.of(
                        view,
                        planned.stream().map(Waiting::pod).toList(),
                        nominatedNodes,
                        new NodeFit(
                                view,
                                rooms.without(
                                        planned.stream().map(each -> each.pod.uid()).toList())),
                        this::isBarred,
                        clock.instant());
        int nominated = 0;
        int takenBack = 0;
        for (Waiting each : planned) {
            @Nullable String node = plan.get(each.pod.key());
            Optional<String> before = each.nominatedNode();
            if (node != null && !before.equals(Optional.of(node))) {
                nominated += write(each, node, writes::nominate) ? 1 : 0;
                takenBack += before.isPresent() ? 1 : 0;
            } else if (node == null && each.seen.mark().isPresent()) {
                takenBack += write(each, "", (pod, rv, _) -> writes.withdraw(pod, rv)) ? 1 : 0;
            }
        }
        return new Done(nominated, takenBack);
    }

    private boolean isBarred(PodState pod, String node) {
        @Nullable History known = histories.get(pod.uid());
        return known != null && known.barred.contains(node);
    }

    private interface Write {
        boolean to(PodState pod, String version, String node);
    }

    private boolean write(Waiting each, String node, Write write) {
        boolean written = write.to(each.pod, each.seen.version(), node);
        if (written) {
            wrote(each.pod, node);
        }
        return written;
    }

    private void wrote(PodState pod, String mark) {
        History known = histories.computeIfAbsent(pod.uid(), _ -> new History(nanos.getAsLong()));
        known.expected = mark;
        known.writtenAt = nanos.getAsLong();
    }

    @Override
    public void close() {
        watch.ifPresent(RoomWatch::close);
    }
}
