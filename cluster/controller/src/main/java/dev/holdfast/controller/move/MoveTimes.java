package dev.holdfast.controller.move;

import dev.holdfast.replica.DataVolume;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * When a default move may start: after its database has been calm for long enough, and inside the
 * installation's window.
 *
 * @param window empty if any time will do
 * @param haste divides the long waits, so that a test sees days of a cluster's life in minutes. It
 *     is 1 in an installation
 */
public record MoveTimes(Optional<MoveWindow> window, int haste) {
    /** The times of default moves where no window is configured. */
    static final MoveTimes USUAL = new MoveTimes(Optional.empty(), 1);

    /** A member is often Ready long before it has caught up. Only a report tells sooner. */
    static final Duration READY = Duration.ofMinutes(30);

    /** Between the events that announce a move, and the move. */
    static final Duration NOTICE = Duration.ofMinutes(5);

    /** A time before which no move starts, and the cause. */
    record Earliest(Instant time, MoveState state, String why) {}

    /** Returns how long a wait really takes. */
    Duration of(Duration wait) {
        return wait.dividedBy(haste);
    }

    /** Returns until when the members of a database or the window hold up a move; empty if not. */
    Optional<Earliest> earliest(ClusterView view, List<PodState> members, Instant now) {
        Optional<Earliest> calm =
                members.stream()
                        .flatMap(pod ->
                                Stream.concat(
                                        caughtUp(view, pod).stream(),
                                        filled(view, pod, members).stream()))
                        .filter(wait -> wait.time.isAfter(now))
                        .max(Comparator.comparing(Earliest::time));
        Instant from = calm.map(Earliest::time).orElse(now);
        return window.map(times -> times.next(from))
                .filter(from::isBefore)
                .map(open ->
                        new Earliest(
                                open,
                                MoveState.WaitingForWindow,
                                "default moves start only inside leader.moveWindow"))
                .or(() -> calm);
    }

    private Optional<Earliest> caughtUp(ClusterView view, PodState pod) {
        return view.reportsOf(pod).stream()
                        .anyMatch(report -> report.callsCurrent(pod, view.time()))
                ? Optional.empty()
                : Optional.of(
                        new Earliest(
                                Instant.ofEpochSecond(pod.readySince()).plus(of(READY)),
                                MoveState.WaitingForMembers,
                                "no report says that %s has caught up since it turned Ready"
                                        .formatted(pod.name())));
    }

    private Optional<Earliest> filled(ClusterView view, PodState pod, List<PodState> members) {
        long created = diskCreated(view, pod);
        // The first disks of a database come one after the other.
        long older = created - READY.toSeconds();
        boolean reported =
                view.reportsOf(pod).stream()
                        .anyMatch(report ->
                                report.callsCurrent(pod, view.time())
                                        && !report.isBlindToResyncs());
        Instant full = Instant.ofEpochSecond(created).plus(of(DataVolume.TIME_TO_FILL));
        return !reported
                        && full.isAfter(view.time())
                        && members.stream()
                                .mapToLong(other -> diskCreated(view, other))
                                .anyMatch(time -> time > 0 && time < older)
                ? Optional.of(
                        new Earliest(
                                full,
                                MoveState.WaitingForMembers,
                                "no report says that the new disk of %s has all data"
                                        .formatted(pod.name())))
                : Optional.empty();
    }

    /** Of its youngest volume, in seconds since the epoch; 0 without one. */
    private static long diskCreated(ClusterView view, PodState pod) {
        return DataVolume.allOf(view, pod).stream().mapToLong(DataVolume::created).max().orElse(0);
    }
}
