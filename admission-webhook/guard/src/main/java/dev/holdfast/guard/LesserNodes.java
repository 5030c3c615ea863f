package dev.holdfast.guard;

import dev.holdfast.guard.CurrentState.CurrentPod;
import dev.holdfast.policy.Domain;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.PodState;
import java.io.IOException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether to believe kube-scheduler when it chooses a lesser node for a member that need
 * not wait, although a better node looks available. That node may be full. But the choice may also
 * be older than another member's placement: a binding can be on its way for many seconds, and does
 * not tell its age. So the guard refuses, notes on the pod when that was and where the others are,
 * and believes a later choice if they are still there.
 */
final class LesserNodes {
    private final CurrentState current;
    private final LatestView latest;

    /** By the name of a pod, the note that its refusal is to leave. */
    private final Map<String, String> notes = new HashMap<>();

    /** A binding or a volume that a ledger has allowed, with the uid of its pod or claim. */
    private record Allowed(String uid, String node, long second) {}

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
        List<Allowed> allowed = allowedFor(others);
        if (allowed.stream().noneMatch(one -> latest.isWithin(Ledger.PENDING, one.second))) {
            return true;
        }
        String places = digest(allowed);
        Optional<Instant> refused = refusedAt(pod, places);
        if (refused.isEmpty()) {
            notes.put(pod.name(), latest.now() + " " + places);
        }
        // A turn that is repeated must not take its own note for an earlier refusal.
        return refused.filter(came::isAfter).isPresent();
    }

    /** Notes on a pod that a doubted choice was refused, and returns the pod as it is then. */
    CurrentPod noteRefusal(CurrentPod pod) {
        @Nullable String note = notes.remove(pod.pod().name());
        try {
            return note == null
                    ? pod
                    : current.touch(pod, WellKnown.CHOOSE_AGAIN_SINCE, note).orElse(pod);
        } catch (IOException _) {
            // An error would let another scheduler's binding pass. Without the note, the refusals
            // end two minutes after the last placement.
            return pod;
        }
    }

    private List<Allowed> allowedFor(List<PodState> pods) {
        Set<String> names = pods.stream().map(PodState::name).collect(Collectors.toSet());
        List<Allowed> all = new ArrayList<>();
        for (LedgerDraft ledger : latest.ledgers()) {
            ledger.members()
                    .forEach((name, entry) -> {
                        if (names.contains(name)) {
                            all.add(new Allowed(entry.uid(), entry.node(), entry.letAt()));
                        }
                    });
            ledger.claims().values().stream()
                    .filter(entry -> names.contains(entry.pod()))
                    .forEach(entry ->
                            all.add(new Allowed(entry.uid(), entry.node(), entry.letAt())));
        }
        return all;
    }

    /** By zones, so that a member whose bindings keep failing does not keep the others waiting. */
    private String digest(List<Allowed> allowed) {
        return Integer.toHexString(
                allowed.stream()
                        .map(one -> one.uid + "/" + zoneOf(one.node))
                        .sorted()
                        .toList()
                        .hashCode());
    }

    private String zoneOf(String name) {
        return Optional.ofNullable(latest.view().node(name))
                .map(node -> node.labels().get(Domain.ZONE.key()))
                .orElse(name);
    }

    /** A note of other places, or one that Holdfast cannot have written, counts as none. */
    private Optional<Instant> refusedAt(PodState pod, String places) {
        String[] note =
                pod.annotations().getOrDefault(WellKnown.CHOOSE_AGAIN_SINCE, "").split(" ", -1);
        try {
            return note.length == 2 && note[1].equals(places)
                    ? Optional.of(Instant.parse(note[0]))
                            .filter(latest.now().plus(Ledger.PENDING)::isAfter)
                    : Optional.empty();
        } catch (DateTimeParseException _) {
            return Optional.empty();
        }
    }
}
