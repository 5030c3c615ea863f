package dev.holdfast.guard.room;

import dev.holdfast.fit.Occupant;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The room that is reserved for nominated pods: for each nominated pod of another scheduler, and
 * for a pod of ours that has preempted others. A kube-scheduler knows only its own nominations, so
 * another one would give that room away. Safe for concurrent use.
 */
public final class ClearedRoom {
    /** A hold ends so long after its victims were last seen. */
    static final Duration AFTER_VICTIMS = Duration.ofMinutes(1);

    /** How long kube-scheduler waits for the volumes of a nominated pod, by default. */
    static final Duration BIND_TIMEOUT = Duration.ofMinutes(10);

    /** By then the other scheduler has seen a pod that was bound. */
    static final Duration SEEN = Duration.ofSeconds(5);

    /** A victim that is still there so long after its grace period holds nothing any more. */
    static final Duration STUCK = Duration.ofMinutes(5);

    /** Between two reads of a node's pods. */
    static final Duration READ = Duration.ofSeconds(5);

    /** Further nominations of one side hold nothing. */
    private static final int MOST = 100;

    private final InstantSource time;
    private final Runnable ofOurs;

    /** By the pod's uid. */
    private final Map<String, Nomination> nominations = new HashMap<>();

    /**
     * Room for one pod.
     *
     * @param waits false once the pod is bound or gone
     * @param preempted whether pods were preempted for it
     * @param there the node's pods when they were last read
     */
    record Hold(
            Occupant pod, String node, boolean waits, boolean preempted, List<Occupant> there) {}

    private static final class Nomination {
        private final boolean ours;
        private final Instant since;
        private Hold hold;
        private Instant until = Instant.MIN;
        private Instant readAt;

        Nomination(boolean ours, Hold hold, Instant since, Instant readAt) {
            this.since = since;
            this.ours = ours;
            this.hold = hold;
            this.readAt = readAt;
        }
    }

    /**
     * @param ofOurs is run when room is held for a pod of ours; must not block
     */
    public ClearedRoom(InstantSource time, Runnable ofOurs) {
        this.time = time;
        this.ofOurs = ofOurs;
    }

    synchronized void changed(Optional<Occupant> before, Occupant now, boolean ours) {
        Optional<String> node = now.pod().reservedNode();
        @Nullable Nomination known = nominations.get(now.uid());
        if (known != null && node.equals(Optional.of(known.hold.node))) {
            return;
        }
        nominations.remove(now.uid());
        boolean mayHavePreempted =
                now.attempt().isUnschedulable() && now.pod().needs().priority().preempts();
        if (node.isEmpty() || (ours && !mayHavePreempted)) {
            return;
        }
        // Victims may be gone before anybody can read them. But only a preemption writes the
        // nomination together with the reasons why the pod does not fit.
        boolean preempted =
                mayHavePreempted
                        && before.filter(old ->
                                        !old.pod().reservedNode().equals(node)
                                                && !old.pod()
                                                        .unschedulable()
                                                        .equals(now.pod().unschedulable()))
                                .isPresent();
        if (nominations.values().stream()
                        .filter(each -> each.ours == ours && (!preempted || isHeld(each)))
                        .count()
                >= MOST) {
            return;
        }
        Nomination made =
                new Nomination(
                        ours,
                        new Hold(now, node.get(), true, preempted, List.of()),
                        time.instant(),
                        preempted ? Instant.MIN : time.instant());
        nominations.put(now.uid(), made);
        if (preempted) {
            hold(made);
        }
    }

    private void hold(Nomination nomination) {
        nomination.until = time.instant().plus(AFTER_VICTIMS);
        if (nomination.ours) {
            ofOurs.run();
        }
    }

    private boolean isHeld(Nomination nomination) {
        return time.instant().isBefore(nomination.until);
    }

    /** Another scheduler binds such a pod without looking at its node again. */
    private boolean mayAwaitVolumes(Nomination nomination) {
        return !nomination.ours
                && nomination.hold.waits
                && time.instant().isBefore(nomination.since.plus(BIND_TIMEOUT));
    }

    synchronized void left(Occupant pod) {
        @Nullable Nomination known = nominations.get(pod.uid());
        if (known != null && isHeld(known)) {
            known.hold = new Hold(pod, known.hold.node, false, true, List.of());
            known.until = time.instant().plus(SEEN);
        } else {
            nominations.remove(pod.uid());
        }
    }

    /** The node whose pods are to be read now, and given to {@link #saw}. */
    public synchronized Optional<String> nextToRead() {
        nominations.values().removeIf(each -> !each.hold.waits && !isHeld(each));
        Optional<String> next =
                nominations.values().stream()
                        .filter(each -> each.hold.waits && !each.readAt.isAfter(time.instant()))
                        .min(Comparator.comparing(each -> each.readAt))
                        .map(each -> each.hold.node);
        next.ifPresent(
                node -> waitingFor(node).forEach(each -> each.readAt = time.instant().plus(READ)));
        return next;
    }

    /** Takes note of a node's pods. Victims among them begin a hold, or prolong it. */
    public synchronized void saw(String node, List<Occupant> there) {
        long stuck = time.instant().minus(STUCK).getEpochSecond();
        for (Nomination each : waitingFor(node)) {
            Occupant pod = each.hold.pod;
            if (there.stream()
                    .anyMatch(other ->
                            other.preempted()
                                    && other.priority() < pod.priority()
                                    && (other.deadline() == 0 || other.deadline() > stuck))) {
                hold(each);
            }
            each.hold = new Hold(pod, node, true, isHeld(each), each.ours ? List.of() : there);
        }
    }

    private List<Nomination> waitingFor(String node) {
        return nominations.values().stream()
                .filter(each -> each.hold.waits && each.hold.node.equals(node))
                .toList();
    }

    /** Those for pods of our scheduler, or of all others. */
    synchronized List<Hold> holds(boolean ours) {
        return nominations.values().stream()
                .filter(each -> each.ours == ours && (isHeld(each) || mayAwaitVolumes(each)))
                .map(each -> each.hold)
                .toList();
    }

    /** The nodes that are held for pods of our scheduler, sorted. */
    public List<String> nodesOfOurs() {
        return holds(true).stream().map(Hold::node).distinct().sorted().toList();
    }
}
