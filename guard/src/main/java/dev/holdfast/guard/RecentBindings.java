package dev.holdfast.guard;

import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Members that were let onto nodes a moment ago, by any instance, and that the watch of pods may
 * not show there yet. kube-scheduler is not to be offered their places: the binding webhook would
 * refuse the next member there, and kube-scheduler would wait for a second or more before it tries
 * again.
 *
 * <p>One thread tells what ledgers say; any number of threads may ask.
 */
public final class RecentBindings implements UnaryOperator<ClusterView> {
    /** After this time the watch shows a binding, or it never came. */
    static final Duration SHOWN = Duration.ofSeconds(2);

    private final InstantSource time;
    private volatile Recent recent = new Recent(Map.of(), Instant.MIN);
    private volatile @Nullable Shown last;

    /** By {@code namespace/name}, until all of them are old. */
    private record Recent(Map<String, Ledger.Entry> members, Instant until) {}

    /** What was made of a view. The same view is asked about again and again. */
    private record Shown(ClusterView from, Recent recent, ClusterView view) {}

    /** Nobody yet. */
    public RecentBindings(InstantSource time) {
        this.time = time;
    }

    /** Takes note of a ledger that was written. */
    public void written(Ledger ledger) {
        Instant now = time.instant();
        long oldest = now.minus(SHOWN).getEpochSecond();
        Map<String, Ledger.Entry> members = new HashMap<>(recent.members);
        ledger.members()
                .forEach((name, entry) -> members.put(ledger.namespace() + "/" + name, entry));
        members.values().removeIf(entry -> entry.letAt() < oldest);
        if (!members.isEmpty()) {
            recent = new Recent(Map.copyOf(members), now.plus(SHOWN));
        }
    }

    /** The view with these members where they were let, as if the nodes were held for them. */
    @Override
    @SuppressWarnings("ReferenceEquality") // The very same objects, or it is recreated.
    public ClusterView apply(ClusterView view) {
        Recent now = recent;
        if (!time.instant().isBefore(now.until)) {
            return view;
        }
        @Nullable Shown known = last;
        if (known == null || known.from != view || known.recent != now) {
            known = new Shown(view, now, show(view, now));
            last = known;
        }
        return known.view;
    }

    private static ClusterView show(ClusterView view, Recent recent) {
        ClusterView shown = view;
        for (Map.Entry<String, Ledger.Entry> member : recent.members.entrySet()) {
            int slash = member.getKey().indexOf('/');
            @Nullable PodState pod =
                    view.pod(
                            member.getKey().substring(0, slash),
                            member.getKey().substring(slash + 1));
            if (pod != null && pod.isPending() && pod.uid().equals(member.getValue().uid())) {
                shown =
                        shown.apply(
                                new Change.PodPut(
                                        pod.reservedOn(Optional.of(member.getValue().node()))));
            }
        }
        return shown;
    }
}
