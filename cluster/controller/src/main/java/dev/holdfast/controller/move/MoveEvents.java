package dev.holdfast.controller.move;

import dev.holdfast.controller.event.MoveEventWriter.Event;
import dev.holdfast.controller.event.MoveEventWriter.Kind;
import dev.holdfast.move.Move;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.MoveBackStatus.MoveStatus;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.status.Wording;
import dev.holdfast.view.PodState;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Queues the Events about moves. One that cannot be written is tried again, so that each move gets
 * its Events.
 */
final class MoveEvents {
    private static final int MOST_WAITING = 1_000;

    private final Predicate<Event> writer;
    private final Deque<Waiting> waiting = new ArrayDeque<>();

    private record Waiting(Event event, Runnable written) {}

    /**
     * @param writer returns false if it has not written an Event
     */
    MoveEvents(Predicate<Event> writer) {
        this.writer = writer;
    }

    /** Announces a move on the pod and on the policy, and runs a callback after each Event. */
    void announce(DataPlacementPolicy policy, Move move, Runnable written) {
        String note =
                "Holdfast will evict %s from %s, in %d minutes at the earliest. %s. To prevent that, annotate %s with %s=false"
                        .formatted(
                                move.pod().name(),
                                move.from(),
                                MoveTimes.NOTICE.toMinutes(),
                                gain(move),
                                move.pod().workload(),
                                WellKnown.MOVE_BACK);
        addBoth(Kind.MoveAnnounced, policy, move.pod(), note, written);
    }

    void evicted(DataPlacementPolicy policy, Move move) {
        String note =
                "Evicted %s from %s. %s".formatted(move.pod().name(), move.from(), gain(move));
        addBoth(Kind.MemberMoved, policy, move.pod(), note, () -> {});
    }

    private static String gain(Move move) {
        return "On %s it %s"
                .formatted(
                        Wording.names(move.to()),
                        move.aim() == Move.Aim.GOAL
                                ? "makes the database safer"
                                : "runs beside a copy of its volume");
    }

    void missed(DataPlacementPolicy policy, MoveStatus move, String node) {
        missed(
                policy,
                "%s was evicted from %s and runs on %s, which is no better"
                        .formatted(move.pod(), move.from(), node));
    }

    void missed(DataPlacementPolicy policy, String note) {
        add(
                new Event(
                        Kind.MoveMissed, policy.namespace(), policy.name(), Optional.empty(), note),
                () -> {});
    }

    private void addBoth(
            Kind kind, DataPlacementPolicy policy, PodState pod, String note, Runnable written) {
        add(new Event(kind, policy.namespace(), policy.name(), Optional.empty(), note), written);
        add(new Event(kind, pod.namespace(), pod.name(), Optional.of(pod.uid()), note), written);
    }

    private void add(Event event, Runnable written) {
        if (waiting.size() == MOST_WAITING) {
            waiting.removeFirst();
        }
        waiting.add(new Waiting(event, written));
    }

    /** Tries to write the first Event. If that fails, it goes to the end of the queue. */
    void write() {
        if (!waiting.isEmpty()) {
            Waiting first = waiting.removeFirst();
            if (writer.test(first.event)) {
                first.written.run();
            } else {
                waiting.add(first);
            }
        }
    }
}
