package dev.holdfast.guard;

import dev.holdfast.guard.CurrentState.CurrentPod;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.PodState;
import java.io.IOException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides whether to believe kube-scheduler when it chooses a lesser node for a member that need
 * not wait, although a better node looks available. That node may be full. But the choice may also
 * be older than another member's placement: a binding can be on its way for many seconds, and does
 * not tell its age. So the guard refuses once, notes the time on the pod, and believes the next
 * choice.
 */
final class LesserNodes {
    private final CurrentState current;
    private final LatestView latest;

    /** The names of the pods whose refusal is still to be noted. */
    private final Set<String> doubted = new HashSet<>();

    LesserNodes(CurrentState current, LatestView latest) {
        this.current = current;
        this.latest = latest;
    }

    /**
     * Whether kube-scheduler knew where the other members are when it chose a node for this pod.
     *
     * @param came when its request arrived
     */
    boolean isInformedChoice(PodState pod, Instant came) {
        List<PodState> others = latest.groupsOf(pod);
        // Even a new choice would be too early: the scheduler's watch may lag.
        if (others.stream().anyMatch(latest::wasRecentlyPlaced)) {
            return false;
        }
        long placed = lastPlacement(others);
        if (!latest.isWithin(Ledger.PENDING, placed)) {
            return true;
        }
        Optional<Instant> refused = refusedAt(pod).filter(time -> time.getEpochSecond() > placed);
        if (refused.isEmpty()) {
            doubted.add(pod.name());
        }
        // A turn that is repeated must not take its own note for an earlier refusal.
        return refused.filter(came::isAfter).isPresent();
    }

    /** Notes on a pod that a doubted choice was refused, and returns the pod as it is then. */
    CurrentPod noteRefusal(CurrentPod pod) throws IOException {
        return doubted.remove(pod.pod().name())
                ? current.touch(pod, WellKnown.CHOOSE_AGAIN_SINCE, latest.now().toString())
                        .orElse(pod)
                : pod;
    }

    /** The second in which a binding or a volume was last allowed for one of these pods, or 0. */
    private long lastPlacement(List<PodState> pods) {
        Set<String> names = pods.stream().map(PodState::name).collect(Collectors.toSet());
        long last = 0;
        for (LedgerDraft ledger : latest.ledgers()) {
            for (var entry : ledger.members().entrySet()) {
                if (names.contains(entry.getKey())) {
                    last = Math.max(last, entry.getValue().letAt());
                }
            }
            for (Ledger.ClaimEntry entry : ledger.claims().values()) {
                if (names.contains(entry.pod())) {
                    last = Math.max(last, entry.letAt());
                }
            }
        }
        return last;
    }

    /** A time that Holdfast cannot have written counts as none, and is replaced. */
    private Optional<Instant> refusedAt(PodState pod) {
        try {
            return Optional.ofNullable(pod.annotations().get(WellKnown.CHOOSE_AGAIN_SINCE))
                    .map(Instant::parse)
                    .filter(latest.now().plus(Ledger.PENDING)::isAfter);
        } catch (DateTimeParseException _) {
            return Optional.empty();
        }
    }
}
