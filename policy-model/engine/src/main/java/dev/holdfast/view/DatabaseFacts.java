package dev.holdfast.view;

import dev.holdfast.policy.Uncertainty;
import dev.holdfast.view.database.AcceptedRisks;
import dev.holdfast.view.database.ApiPromotion;
import dev.holdfast.view.database.PodCreator;
import dev.holdfast.view.database.UnreadObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What Holdfast has recognised about the databases of one namespace, beyond what a policy can
 * state: their health, the other databases that they depend on, and the risks that people have
 * accepted.
 *
 * <p>The facts come from presets, which are built-in descriptions of software such as Kafka or
 * CloudNativePG. They apply whoever wrote the policy. Policies are named by their keys, {@code
 * namespace/name}.
 *
 * @param signs what is wrong with the databases now
 * @param needs what each database depends on
 * @param unread for each policy, sentences about objects that could not be read. The answers do
 *     without those
 * @param pending the policies whose facts are still being read
 * @param migrating the pods whose virtual machine KubeVirt migrates without a stop when they are
 *     evicted
 * @param unreadObjects by the name of a pod, the objects that could turn a yes about it
 */
public record DatabaseFacts(
        Signs signs,
        Needs needs,
        Map<String, List<String>> unread,
        Set<String> pending,
        AcceptedRisks accepted,
        Set<String> migrating,
        DiskFacts disks,
        Map<String, List<UnreadObject>> unreadObjects) {
    /** The facts of a namespace in which nothing was recognised. */
    public static final DatabaseFacts NONE =
            new DatabaseFacts(
                    new Signs(Map.of(), Map.of(), Map.of()),
                    new Needs(Map.of(), Map.of(), Map.of(), Map.of(), Map.of(), Map.of(), Map.of()),
                    Map.of(),
                    Set.of(),
                    AcceptedRisks.NONE,
                    Set.of(),
                    DiskFacts.NONE);

    public DatabaseFacts {
        unread = Map.copyOf(unread);
        pending = Set.copyOf(pending);
        migrating = Set.copyOf(migrating);
        unreadObjects = Map.copyOf(unreadObjects);
    }

    /** Creates facts without unread objects. */
    public DatabaseFacts(
            Signs signs,
            Needs needs,
            Map<String, List<String>> unread,
            Set<String> pending,
            AcceptedRisks accepted,
            Set<String> migrating,
            DiskFacts disks) {
        this(signs, needs, unread, pending, accepted, migrating, disks, Map.of());
    }

    /**
     * Signs of bad health in pods and in operators' resources, such as an annotation that fences a
     * CloudNativePG instance. A fresh report from the database itself replaces them.
     *
     * @param down the members that are Ready but do not serve, by the names of their pods
     * @param doubts for each policy and role, why no answer about that role may be a yes
     * @param out the pods that are down and whose data the database has moved elsewhere, each with
     *     the time since when it is not Ready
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
     * Why a Ready member does not serve.
     *
     * @param uid the pod's, so that its replacement does not inherit the sign
     * @param because a clause for messages
     * @param despiteReport whether the sign counts even beside a fresh report, as an order to stop
     *     does, which may be newer
     */
    public record Down(String uid, String because, boolean despiteReport) {}

    /**
     * What databases depend on. For example, a Kafka needs its ZooKeeper, and a pod on Rook's
     * volumes needs Ceph.
     *
     * @param found for each policy, the other databases that it needs
     * @param notFound for each policy, the names of needed databases that were not found in the
     *     cluster
     * @param storageByVolume for each volume, the storage system in the cluster that stores it
     * @param assumed policies for those databases of this namespace that others may need and that
     *     have no stored policy
     * @param promotions the databases that need the API server for a failover, by policy
     * @param pods for each policy, the proxies and operators that its clients and its failover
     *     depend on
     * @param creators by the name of a pod, the operator that creates it
     */
    public record Needs(
            Map<String, List<DatabaseNeed>> found,
            Map<String, List<String>> notFound,
            Map<String, String> storageByVolume,
            Map<String, AssumedPolicy> assumed,
            Map<String, ApiPromotion> promotions,
            Map<String, List<NeededPods>> pods,
            Map<String, PodCreator> creators) {
        public Needs {
            found = Map.copyOf(found);
            notFound = Map.copyOf(notFound);
            storageByVolume = Map.copyOf(storageByVolume);
            assumed = Map.copyOf(assumed);
            promotions = Map.copyOf(promotions);
            pods = Map.copyOf(pods);
            creators = Map.copyOf(creators);
        }
    }

    /** Returns these facts with other facts about disks. */
    public DatabaseFacts with(DiskFacts other) {
        return new DatabaseFacts(
                signs, needs, unread, pending, accepted, migrating, other, unreadObjects);
    }

    /** Returns these facts with other signs of health. */
    public DatabaseFacts with(Signs other) {
        return new DatabaseFacts(
                other, needs, unread, pending, accepted, migrating, disks, unreadObjects);
    }

    /** Returns these facts with another set of policies whose facts are still being read. */
    public DatabaseFacts withPending(Set<String> policies) {
        return new DatabaseFacts(
                signs, needs, unread, policies, accepted, migrating, disks, unreadObjects);
    }

    /** Returns these facts with one more thing that could not be read for some policies. */
    public DatabaseFacts withUnread(Set<String> policies, String cause) {
        Map<String, List<String>> all = new HashMap<>(unread);
        policies.forEach(policy ->
                all.merge(
                        policy,
                        List.of(cause),
                        (old, more) -> Stream.concat(old.stream(), more.stream()).toList()));
        return new DatabaseFacts(
                signs, needs, all, pending, accepted, migrating, disks, unreadObjects);
    }

    /** Returns these facts as if a member were repaired. */
    public DatabaseFacts withHealthy(String pod) {
        Map<String, Down> down = new HashMap<>(signs.down);
        return down.remove(pod) == null ? this : with(new Signs(down, signs.doubts, signs.out));
    }

    /** Returns these facts with other unread objects, by the names of pods. */
    public DatabaseFacts withUnreadObjects(Map<String, List<UnreadObject>> byPod) {
        return new DatabaseFacts(signs, needs, unread, pending, accepted, migrating, disks, byPod);
    }
}
