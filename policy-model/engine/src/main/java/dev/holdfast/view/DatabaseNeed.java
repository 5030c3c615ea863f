package dev.holdfast.view;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * A database that another database cannot work without, such as the ZooKeeper of a Kafka.
 *
 * @param what the name of its software for messages, such as {@code ZooKeeper}
 * @param policy {@code namespace/name} of the needed database's policy, or of its workload if it
 *     has no policy
 * @param roles the roles of that policy that are needed; empty for all
 * @param sure false if Holdfast only guesses that this is the one in use. Its outage then makes an
 *     answer unknown instead of no
 */
public record DatabaseNeed(String what, String policy, Set<String> roles, boolean sure) {
    public DatabaseNeed {
        roles = Set.copyOf(roles);
    }

    /** Whether a role of the needed database is needed. */
    public boolean has(String role) {
        return roles.isEmpty() || roles.contains(role);
    }

    /** Returns the needed database's namespace. */
    public String namespace() {
        return policy.substring(0, policy.indexOf('/'));
    }

    /** Returns a clause for messages, such as {@code it needs ZooKeeper db/zookeeper}. */
    public String text() {
        return (sure ? "it needs " : "it may need ") + what + " " + policy;
    }

    /** Returns all databases that a policy's database needs, directly or through others. */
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

    /** Returns the databases that a policy's database needs directly. */
    public static List<DatabaseNeed> directOf(ClusterView view, String policy) {
        return view.factsOf(policy).needs().found().getOrDefault(policy, List.of());
    }
}
