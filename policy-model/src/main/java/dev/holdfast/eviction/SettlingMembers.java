package dev.holdfast.eviction;

import dev.holdfast.policy.Disruption;
import dev.holdfast.view.PodState;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Members that turned Ready less than {@code disruption.settle} ago. They count as down when
 * another member is to go; else all could go together after all were restarted.
 */
final class SettlingMembers {
    private final Map<String, String> why = new TreeMap<>();

    SettlingMembers(Disruption disruption, Collection<PodState> members, Instant now) {
        long settle = disruption.settleSeconds();
        for (PodState pod : members) {
            if (!pod.ready() || settle == 0) {
                continue;
            }
            // The kubelet's clock may be ahead. A pod that is Ready since the future is settling.
            long ready = Duration.between(Instant.ofEpochSecond(pod.readySince()), now).toSeconds();
            if (pod.readySince() == 0 || ready < settle) {
                String since =
                        pod.readySince() == 0
                                ? "Ready, since when is unknown"
                                : "Ready for " + Math.max(0, ready) + "s";
                why.put(pod.name(), since + ", settles in " + disruption.settle());
            }
        }
    }

    Set<String> names() {
        return why.keySet();
    }

    /** A member's name, with why it has not settled if it is one of those. */
    String describe(String member) {
        @Nullable String because = why.get(member);
        return because == null ? member : member + " (" + because + ")";
    }
}
