package dev.holdfast.view;

import dev.holdfast.policy.Uncertainty;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What presets know about the databases of one namespace, and a policy cannot say. It counts
 * whoever wrote the policy. Policies go by their keys, {@code namespace/name}.
 *
 * @param unread for each policy, sentences about what could not be read. Its answers do without it
 * @param pending the policies for which a watch has still to find the facts
 * @param migrating the names of the pods whose virtual machine moves to another node without a
 *     stop, when they are evicted
 */
public record DatabaseFacts(
        Signs signs,
        Needs needs,
        Map<String, List<String>> unread,
        Set<String> pending,
        AcceptedRisks accepted,
        Set<String> migrating) {
    /** Of a namespace of which presets know nothing. */
    public static final DatabaseFacts NONE =
            new DatabaseFacts(
                    new Signs(Map.of(), Map.of(), Map.of()),
                    new Needs(Map.of(), Map.of(), Map.of(), Map.of(), Map.of(), Map.of()),
                    Map.of(),
                    Set.of(),
                    AcceptedRisks.NONE,
                    Set.of());

    public DatabaseFacts {
        unread = Map.copyOf(unread);
        pending = Set.copyOf(pending);
        migrating = Set.copyOf(migrating);
    }

    /**
     * What pods and operators' resources say is wrong now. Fresh reports replace it.
     *
     * @param down by the names of the pods
     * @param doubts by policy, and then by the name of a role: why that role gets no yes
     * @param out the pods that are down and no longer hold data, each with the time since when it
     *     is not Ready
     */
    public record Signs(
            Map<String, Down> down,
            Map<String, Map<String, Uncertainty>> doubts,
            Map<String, Long> out) {
        public Signs {
            out = Map.copyOf(out);
            down = Map.copyOf(down);
            doubts = Map.copyOf(doubts);
        }
    }

    /**
     * A member that is Ready and does not serve.
     *
     * @param uid of the pod: its successor starts without the sign
     * @param because a clause for people
     * @param despiteReport whether it counts beside a fresh report: an order to stop may be newer
     */
    public record Down(String uid, String because, boolean despiteReport) {}

    /**
     * Which databases do not work without others.
     *
     * @param found by the policy of the one in need
     * @param notFound the same for those that the cluster does not show, as people call them
     * @param promotions by policy, for those that need the API server to get a new primary
     * @param pods by policy, what its clients and its failover go through
     * @param keepers by the name of a volume: the storage system in the cluster that keeps it
     * @param assumed for databases of this namespace that may be needed and have no policy in the
     *     view
     */
    public record Needs(
            Map<String, List<DatabaseNeed>> found,
            Map<String, List<String>> notFound,
            Map<String, String> keepers,
            Map<String, AssumedPolicy> assumed,
            Map<String, ApiPromotion> promotions,
            Map<String, List<NeededPods>> pods) {
        public Needs {
            found = Map.copyOf(found);
            notFound = Map.copyOf(notFound);
            keepers = Map.copyOf(keepers);
            assumed = Map.copyOf(assumed);
            promotions = Map.copyOf(promotions);
            pods = Map.copyOf(pods);
        }
    }

    /** These facts with other signs. */
    public DatabaseFacts with(Signs other) {
        return new DatabaseFacts(other, needs, unread, pending, accepted, migrating);
    }

    /** These facts while other policies wait for theirs. */
    public DatabaseFacts withPending(Set<String> policies) {
        return new DatabaseFacts(signs, needs, unread, policies, accepted, migrating);
    }

    /** These facts, in which some policies lack something more. */
    public DatabaseFacts withUnread(Set<String> policies, String cause) {
        Map<String, List<String>> all = new HashMap<>(unread);
        policies.forEach(policy ->
                all.merge(
                        policy,
                        List.of(cause),
                        (old, more) -> Stream.concat(old.stream(), more.stream()).toList()));
        return new DatabaseFacts(signs, needs, all, pending, accepted, migrating);
    }

    /** These facts once a member is repaired. */
    public DatabaseFacts withHealthy(String pod) {
        Map<String, Down> down = new HashMap<>(signs.down);
        return down.remove(pod) == null ? this : with(new Signs(down, signs.doubts, signs.out));
    }
}
