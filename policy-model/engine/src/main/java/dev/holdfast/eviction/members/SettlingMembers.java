package dev.holdfast.eviction.members;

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
 * The members of a database that turned Ready less than the policy's {@code disruption.settle} ago.
 * A pod is often Ready before it has caught up with its peers, so these count as down when another
 * member is to go.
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

    /**
     * Returns a member's name for a message, with how long it has been Ready if it is still
     * settling.
     */
    String describe(String member) {
        @Nullable String because = why.get(member);
        return because == null ? member : member + " (" + because + ")";
    }
}
