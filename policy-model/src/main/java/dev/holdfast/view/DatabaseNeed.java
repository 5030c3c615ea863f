package dev.holdfast.view;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * A database that another one does not work without.
 *
 * @param what for people, for example {@code ZooKeeper}
 * @param policy {@code namespace/name} of the policy that judges it; of its workload where none
 *     does
 * @param roles those that are needed; empty: all
 * @param sure false where it only may be the one: its no is unknown then
 */
public record DatabaseNeed(String what, String policy, Set<String> roles, boolean sure) {
    public DatabaseNeed {
        roles = Set.copyOf(roles);
    }

    /** Whether this role of it is needed. */
    public boolean has(String role) {
        return roles.isEmpty() || roles.contains(role);
    }

    /** Where it runs. */
    public String namespace() {
        return policy.substring(0, policy.indexOf('/'));
    }

    /** For people: {@code it needs ZooKeeper db/zookeeper}. */
    public String text() {
        return (sure ? "it needs " : "it may need ") + what + " " + policy;
    }

    /** All that the database of a policy needs, also through others. */
    public static List<DatabaseNeed> allOf(ClusterView view, String policy) {
        List<DatabaseNeed> direct = directOf(view, policy);
        if (direct.isEmpty()) {
            return direct;
        }
        Set<DatabaseNeed> all = new LinkedHashSet<>();
        Deque<DatabaseNeed> open = new ArrayDeque<>(direct);
        while (!open.isEmpty()) {
            DatabaseNeed need = open.removeFirst();
            if (!need.policy.equals(policy) && all.add(need)) {
                for (DatabaseNeed its : directOf(view, need.policy)) {
                    open.add(
                            new DatabaseNeed(
                                    its.what, its.policy, its.roles, its.sure && need.sure));
                }
            }
        }
        return List.copyOf(all);
    }

    /** What it needs itself. */
    public static List<DatabaseNeed> directOf(ClusterView view, String policy) {
        return view.factsOf(policy).needs().found().getOrDefault(policy, List.of());
    }
}
