package dev.holdfast.presets.discovery;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Which databases do not work without others.
 *
 * @param direct by the keys of their policies
 * @param unmet the keys of those that need one which was not found
 */
public record Needs(Map<String, List<Need>> direct, Set<String> unmet) {
    public Needs {
        direct = Map.copyOf(direct);
        unmet = Set.copyOf(unmet);
    }

    /**
     * A database that another one needs.
     *
     * @param what for people, for example {@code ZooKeeper}
     * @param policy {@code namespace/name} of the policy that judges it; of its workload where none
     *     does
     * @param roles those that are needed; empty: all
     * @param sure false where it only may be the one: its no is unknown then
     */
    public record Need(String what, String policy, Set<String> roles, boolean sure) {
        public Need {
            roles = Set.copyOf(roles);
        }

        /** Whether this role of it is needed. */
        public boolean has(String role) {
            return roles.isEmpty() || roles.contains(role);
        }

        /** For people: {@code it needs ZooKeeper db/zookeeper}. */
        public String text() {
            return (sure ? "it needs " : "it may need ") + what + " " + policy;
        }
    }

    /** All that a database needs, also through others. */
    public List<Need> of(String policy) {
        List<Need> all = new ArrayList<>();
        Set<Need> seen = new HashSet<>();
        Deque<Need> open = new ArrayDeque<>(direct.getOrDefault(policy, List.of()));
        while (!open.isEmpty()) {
            Need need = open.removeFirst();
            if (!need.policy.equals(policy) && seen.add(need)) {
                all.add(need);
                direct.getOrDefault(need.policy, List.of())
                        .forEach(its ->
                                open.add(
                                        new Need(
                                                its.what,
                                                its.policy,
                                                its.roles,
                                                its.sure && need.sure)));
            }
        }
        return all;
    }
}
