package dev.holdfast.eviction.storage;

import static java.util.Objects.requireNonNull;

import dev.holdfast.collection.PersistentMap;
import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.members.Eviction;
import dev.holdfast.eviction.members.PodAction;
import dev.holdfast.eviction.members.SharedDisks;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.StorageSystemState;
import dev.holdfast.view.VolumeState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Decides whether several nodes may be drained at the same time. The planner of waves grows such a
 * set node by node.
 *
 * <p>For example, two nodes may each be safe to drain, but not together if they have both replicas
 * of one volume. Adding nodes returns a new value, and judges only the databases and volumes on the
 * added nodes. All values that come from one {@link #none} are for one thread.
 */
public final class JointDrain {

    /** Stands for the policy of pods that have none. */
    private static final String NO_POLICY = "";

    /**
     * What all values that come from one {@link #none} share.
     *
     * @param replaced present if the nodes never come back
     * @param answerCache caches the answers for one policy, by the keys of its members that go
     */
    private record Shared(
            ClusterView view,
            StorageDrain copies,
            VolumesByNode volumes,
            Instant now,
            Optional<ReplacedDisks> replaced,
            Map<List<String>, EvictionAnswer> answerCache) {}

    private final Shared shared;

    /** The view in which the copies of volumes on the nodes are down. */
    private final ClusterView withoutCopies;

    private final PersistentMap<String, Boolean> nodes;

    /** The members on the nodes, by the keys of their policies. */
    private final PersistentMap<String, List<PodState>> going;

    /**
     * The result of adding nodes.
     *
     * @param answer about the databases and volumes on the added nodes. It holds for all nodes if
     *     each earlier step was allowed
     * @param stopping the members of databases that stop until they run again
     * @param against the key of the first policy that does not let its members go
     * @param sharedDisks the replica groups that lose disks on several nodes. That alone is no
     *     objection
     */
    public record Step(
            JointDrain drain,
            EvictionAnswer answer,
            List<PodState> stopping,
            Optional<String> against,
            List<SharedDisks> sharedDisks) {}

    private JointDrain(
            Shared shared,
            ClusterView withoutCopies,
            PersistentMap<String, Boolean> nodes,
            PersistentMap<String, List<PodState>> going) {
        this.shared = shared;
        this.withoutCopies = withoutCopies;
        this.nodes = nodes;
        this.going = going;
    }

    /**
     * Creates the drain of no node. This looks at every volume.
     *
     * @param copies judges the copies of volumes in the same view
     * @param replace whether the nodes never come back, so that the data on their disks is lost
     */
    public static JointDrain none(
            ClusterView view, StorageDrain copies, Instant now, boolean replace) {
        VolumesByNode volumes = new VolumesByNode(view);
        Optional<ReplacedDisks> replaced =
                replace ? Optional.of(new ReplacedDisks(view, now)) : Optional.empty();
        return new JointDrain(
                new Shared(view, copies, volumes, now, replaced, new HashMap<>()),
                view,
                PersistentMap.empty(),
                PersistentMap.empty());
    }

    /**
     * Adds nodes, and finds all reasons against that.
     *
     * @param members the pods of databases on these nodes
     */
    public Step with(List<String> more, List<PodState> members) {
        return new Adding(true).add(more, members);
    }

    /**
     * Adds nodes, and stops at the first objection. Use the step's drain only if the step is
     * allowed.
     */
    public Step tryWith(List<String> more, List<PodState> members) {
        return new Adding(false).add(more, members);
    }

    /**
     * Returns the copies of volumes that are destroyed if only these nodes go; absent unless the
     * nodes are replaced.
     */
    public Optional<List<ReplacedCopy>> replacedCopies(List<String> only) {
        Set<String> names = Set.copyOf(only);
        return shared.replaced.map(disks ->
                only.stream()
                        .flatMap(node -> disks.copiesOn(node, names::contains).stream())
                        .toList());
    }

    /**
     * Returns the copies of snapshots and backing images that are destroyed if only these nodes go;
     * none unless the nodes are replaced.
     */
    public List<ReplacedImage> replacedImages(List<String> only) {
        Set<String> names = Set.copyOf(only);
        return shared.replaced.stream()
                .flatMap(disks ->
                        only.stream()
                                .flatMap(node -> disks.imagesOn(node, names::contains).stream()))
                .toList();
    }

    /**
     * Returns the hostPaths with data that are destroyed if only these nodes go; none unless the
     * nodes are replaced.
     */
    public List<ReplacedHostPath> replacedHostPaths(List<String> only) {
        Set<String> names = Set.copyOf(only);
        return shared.replaced.stream()
                .flatMap(disks ->
                        only.stream()
                                .flatMap(node -> disks.hostPathsOn(node, names::contains).stream()))
                .toList();
    }

    /** Whether a storage system keeps copies of volumes on nodes. */
    public boolean hasCopies() {
        return !shared.volumes.hasNoCopies();
    }

    /** Whether a volume with a copy on a node has fewer copies than its storage system wants. */
    public boolean lacksCopies(String node) {
        return shared.volumes.lacksCopies(node);
    }

    /**
     * Computes one step. It first judges the members, and then the copies on one node after the
     * other.
     */
    private final class Adding {

        private final boolean thorough;
        private final List<EvictionAnswer> answers = new ArrayList<>();
        private final List<PodState> stopping = new ArrayList<>();
        private ClusterView view = withoutCopies;
        private PersistentMap<String, Boolean> allNodes = nodes;
        private PersistentMap<String, List<PodState>> goingByPolicy = going;
        private Optional<String> against = Optional.empty();
        private boolean allowed = true;

        Adding(boolean thorough) {
            this.thorough = thorough;
        }

        Step add(List<String> more, List<PodState> members) {
            more.forEach(node -> allNodes = allNodes.with(node, true));
            List<PodState> pods = new ArrayList<>(members);
            shared.replaced.ifPresent(disks -> {
                members.forEach(pod -> note(disks.ofUnreadVolumes(pod)));
                // A member whose only copies are on a replaced node must go, too, wherever it runs.
                more.forEach(node -> note(disks.lose(node, allNodes::containsKey, pods::add)));
            });
            Set<String> policies = addLeavingMembers(pods);
            policies.forEach(this::judgePolicy);
            Set<String> losingCopies = new TreeSet<>();
            more.forEach(node -> takeCopies(node, losingCopies));
            // A member that must start elsewhere may have needed one of those copies.
            losingCopies.stream().filter(goingByPolicy::containsKey).forEach(this::judgePolicy);
            // Copies that could not be read matter only if nothing else is against these nodes.
            if (allowed) {
                note(shared.copies.ofUnknownCopies(more, List.of()));
                shared.replaced.ifPresent(disks ->
                        more.forEach(
                                node -> note(disks.ofMembersDisks(node, allNodes::containsKey))));
            }
            return new Step(
                    new JointDrain(shared, view, allNodes, goingByPolicy),
                    EvictionAnswer.ofAll(answers),
                    stopping,
                    against,
                    allowed && shared.replaced.isPresent() ? sharedDisks(policies) : List.of());
        }

        private List<SharedDisks> sharedDisks(Set<String> policies) {
            return policies.stream()
                    .filter(key -> !key.equals(NO_POLICY) && members(key).size() > 1)
                    .flatMap(key -> shared.view.policy(key).stream())
                    .flatMap(policy ->
                            SharedDisks.among(
                                    shared.view,
                                    policy,
                                    members(policy.policy().key()),
                                    allNodes::containsKey,
                                    shared.now)
                                    .stream())
                    .toList();
        }

        private void note(EvictionAnswer answer) {
            answers.add(answer);
            allowed &= answer.allowed();
        }

        private boolean isDecided() {
            return !allowed && !thorough;
        }

        /** Returns the keys of the policies that have more members to go. */
        private Set<String> addLeavingMembers(List<PodState> pods) {
            Map<String, Map<String, PodState>> more = new TreeMap<>();
            for (PodState pod : pods) {
                List<String> policies = policies(pod).map(it -> it.policy().key()).toList();
                for (String policy : policies.isEmpty() ? List.of(NO_POLICY) : policies) {
                    more.computeIfAbsent(policy, _ -> new TreeMap<>()).put(pod.key(), pod);
                }
            }
            more.forEach((policy, its) -> {
                members(policy).forEach(pod -> its.put(pod.key(), pod));
                goingByPolicy = goingByPolicy.with(policy, List.copyOf(its.values()));
            });
            return more.keySet();
        }

        private Stream<PolicyMembers> policies(PodState pod) {
            return shared.view.policiesOf(pod).stream();
        }

        private List<PodState> members(String policy) {
            return Optional.ofNullable(goingByPolicy.get(policy)).orElse(List.of());
        }

        private void judgePolicy(String policy) {
            if (isDecided()) {
                return;
            }
            List<PodState> pods = members(policy);
            // Only the copies of volumes make the answer depend on more than these pods.
            EvictionAnswer answer =
                    shared.volumes.hasNoCopies()
                            ? shared.answerCache.computeIfAbsent(
                                    pods.stream().map(PodState::key).toList(), _ -> judge(pods))
                            : judge(pods);
            if (!answer.allowed() && against.isEmpty()) {
                against = Optional.of(policy);
            }
            if (!answer.outages().isEmpty()) {
                stopping.addAll(pods);
            }
            note(answer);
        }

        private EvictionAnswer judge(List<PodState> pods) {
            return shared.replaced.isPresent()
                    ? Eviction.of(
                            view, pods, new PodAction.Replace(allNodes::containsKey), shared.now)
                    : Eviction.of(view, pods, PodAction.DRAIN, shared.now);
        }

        /**
         * Judges the loss of a node's copies, and of its vote in a storage system's own quorum.
         *
         * @param losingCopies gets the keys of the policies whose volumes lose a copy
         */
        private void takeCopies(String node, Set<String> losingCopies) {
            if (isDecided()) {
                return;
            }
            // First for this node alone. judgeCopies repeats it without the copies on the earlier
            // nodes.
            note(shared.copies.ofOtherVolumes(node));
            List<String> names = new ArrayList<>(shared.volumes.withCopyOn(node));
            List<StorageSystemState> voting = new ArrayList<>();
            for (List<String> ofSystem : shared.volumes.ofQuorums()) {
                StorageSystemState system =
                        requireNonNull(view.storageSystemOf(view.volume(ofSystem.getFirst())));
                if (system.hasVoter(node)) {
                    voting.add(system);
                    if (system.neededVoters(view).contains(node)) {
                        names.addAll(ofSystem);
                    }
                }
            }
            List<VolumeState> volumes =
                    names.stream().distinct().map(it -> requireNonNull(view.volume(it))).toList();
            if (!volumes.isEmpty()) {
                judgeCopies(node, volumes, losingCopies);
            }
            view = StoppedCopies.on(view, volumes, node);
            voting.forEach(
                    system -> view = view.apply(new Change.StorageSystemPut(system.without(node))));
        }

        private void judgeCopies(String node, List<VolumeState> volumes, Set<String> losingCopies) {
            Set<String> keys = new TreeSet<>();
            List<PolicyMembers> concerned =
                    volumes.stream()
                            .flatMap(volume -> shared.view.usersOf(volume.name()).stream())
                            .flatMap(pod -> view.policiesOf(pod).stream())
                            .filter(policy -> keys.add(policy.policy().key()))
                            .toList();
            Set<String> seen = new HashSet<>();
            List<PodState> evicted =
                    keys.stream()
                            .flatMap(policy -> members(policy).stream())
                            .filter(pod -> seen.add(pod.key()))
                            .toList();
            StorageDrain copies = shared.copies.narrowed(view, concerned, volumes);
            note(copies.ofNode(node, evicted, shared.now).and(copies.ofOtherVolumes(node)));
            losingCopies.addAll(keys);
        }
    }
}
