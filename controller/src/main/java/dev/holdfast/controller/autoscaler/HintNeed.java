package dev.holdfast.controller.autoscaler;

import dev.holdfast.controller.report.PolicyReports;
import dev.holdfast.eviction.Eviction;
import dev.holdfast.eviction.Exemption;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.RoleMembers;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Whether a member of an enforced policy is to have the hints. */
enum HintNeed {
    /** It may not go now, or nobody knows. */
    NEEDED,
    /** It may go. */
    FREE,
    /** A mark would only be in the way: it is down, a person let it go, or its drain has begun. */
    RELEASED;

    static HintNeed of(ClusterView view, PodState pod, Instant now) {
        @Nullable NodeState node = pod.node().map(view::node).orElse(null);
        // Karpenter does not try to evict a marked pod, and waits for it. So on a node that it has
        // chosen, the guard alone decides, and says why.
        if (!pod.ready()
                || pod.terminating()
                || node == null
                || !node.ready()
                || node.isChosenByAutoscaler()
                || exemptUntil(pod, now).isPresent()) {
            return RELEASED;
        }
        return Eviction.of(view, pod, now).allowed() ? FREE : NEEDED;
    }

    private static Optional<Instant> exemptUntil(PodState pod, Instant now) {
        return Exemption.of(pod.annotations())
                .filter(exemption -> exemption.problem(now).isEmpty())
                .flatMap(Exemption::until);
    }

    /** When the standing of a member may next change by time alone; empty if never. */
    static Optional<Instant> changesAfter(ClusterView view, PolicyMembers policy, Instant now) {
        List<Instant> times = new ArrayList<>();
        Optional<Duration> ofReports = PolicyReports.of(view, policy).untilChange(now);
        ofReports.map(now::plus).ifPresent(times::add);
        for (RoleMembers role : policy.roles()) {
            long settle = role.role().disruption().settleSeconds();
            for (PodState pod : role.all().values()) {
                if (settle > 0 && pod.ready()) {
                    times.add(Instant.ofEpochSecond(pod.readySince() + settle));
                }
                exemptUntil(pod, now).ifPresent(times::add);
            }
        }
        return times.stream().filter(now::isBefore).min(Comparator.naturalOrder());
    }
}
