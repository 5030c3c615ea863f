package dev.holdfast.controller.autoscaler;

import dev.holdfast.controller.LeaderTask.Changed;
import dev.holdfast.view.ClusterView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Keeps the leader from judging hundreds of members for their hints after each change. A large
 * policy pauses between two passes over its members. A change of a claim, a volume, a StatefulSet
 * or another database may concern any policy of its namespace. So among many policies, only those
 * whose own members have changed are due at once, and the others pause. For one thread.
 */
final class HintPauses {
    /** The pause between two turns of a namespace, for each of its policies. */
    static final Duration PAUSE_PER_POLICY = Duration.ofMillis(100);

    /** A turn of so few policies needs no pause. */
    static final int FEW_POLICIES = 20;

    /** The pause between two passes over a policy, for each of its members. */
    static final Duration PAUSE_PER_MEMBER = Duration.ofMillis(20);

    private final LongSupplier nanos;

    /** When the pause of a policy ends. */
    private final Map<String, Long> ofPolicies = new HashMap<>();

    /** When the pause of a namespace ends. */
    private final Map<String, Long> ofNamespaces = new HashMap<>();

    private final Set<String> changed = new HashSet<>();

    HintPauses(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Returns the keys of the policies that a change makes due now. */
    Set<String> dueAfter(Changed change) {
        // The same view twice is the resync after a change of nodes, which has its own pause.
        if (change.before() == change.now()) {
            return change.policies();
        }
        Set<String> due = new LinkedHashSet<>();
        Set<String> unpaused = new HashSet<>();
        for (String namespace : change.namespaces()) {
            if (ofNamespaces.containsKey(namespace)) {
                changed.add(namespace);
                change.before()
                        .policiesChangedIn(change.now(), namespace)
                        .forEach(name -> due.add(namespace + "/" + name));
            } else {
                unpaused.add(namespace);
                pause(change.now(), namespace);
            }
        }
        due.addAll(
                new Changed(change.before(), change.now(), unpaused, Set.of(), change.reports())
                        .policies());
        return due;
    }

    /** Returns the keys of the policies whose namespace has changed during a pause that is over. */
    List<String> dueNow(ClusterView view) {
        long now = nanos.getAsLong();
        ofNamespaces.values().removeIf(end -> now - end >= 0);
        ofPolicies.values().removeIf(end -> now - end >= 0);
        List<String> due = new ArrayList<>();
        for (String namespace : List.copyOf(changed)) {
            if (!ofNamespaces.containsKey(namespace)) {
                changed.remove(namespace);
                pause(view, namespace);
                view.policies(namespace).forEach(policy -> due.add(policy.policy().key()));
            }
        }
        return due;
    }

    private void pause(ClusterView view, String namespace) {
        int policies = view.policies(namespace).size();
        if (policies > FEW_POLICIES) {
            ofNamespaces.put(namespace, nanos.getAsLong() + policies * PAUSE_PER_POLICY.toNanos());
        }
    }

    /** Begins the pause of a policy whose members were all judged. */
    void passEnded(String policy, int members) {
        ofPolicies.put(policy, nanos.getAsLong() + members * PAUSE_PER_MEMBER.toNanos());
    }

    /** Returns how long the next pass over a policy must wait; empty if it may begin. */
    Optional<Duration> untilNextPass(String policy) {
        return Optional.ofNullable(ofPolicies.get(policy))
                .map(end -> Duration.ofNanos(end - nanos.getAsLong()))
                .filter(Duration::isPositive);
    }

    void clear() {
        ofPolicies.clear();
        ofNamespaces.clear();
        changed.clear();
    }
}
