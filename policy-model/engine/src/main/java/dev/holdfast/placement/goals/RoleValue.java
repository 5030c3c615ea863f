package dev.holdfast.placement.goals;

import dev.holdfast.placement.goals.PlaceValue.GoalValue;
import dev.holdfast.placement.member.AbsentMembers;
import dev.holdfast.placement.member.OtherMembers;
import dev.holdfast.placement.member.OtherMembers.Placed;
import dev.holdfast.placement.member.OtherMembers.Spot;
import dev.holdfast.placement.member.OwnGroup;
import dev.holdfast.placement.member.PodNodes;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.Goal;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.policy.Replication;
import dev.holdfast.quorum.Assume;
import dev.holdfast.quorum.Shortfall;
import dev.holdfast.replica.GroupBounds;
import dev.holdfast.replica.GroupBuilder;
import dev.holdfast.replica.RoleContext;
import dev.holdfast.view.PodState;
import dev.holdfast.view.Topology;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Answers "how well would the database survive with this member on that node?" for one role of a
 * policy. A role is a kind of member, such as Kafka's brokers, and its goals are failures to
 * survive, such as the loss of one zone.
 *
 * <p>{@link #goals} builds the complete replica group as it would then be, and asks the survival
 * engine about it:
 *
 * <ol>
 *   <li>The pod is on the node.
 *   <li>The {@link OtherMembers} are where they run, or where their volumes tie them.
 *   <li>Members without a node, or not yet created, spread evenly. Each takes an empty node in the
 *       cell (a zone, and a rack in it) where the group has the fewest votes.
 * </ol>
 *
 * <p>Some databases, such as Cassandra, give each member a rack label. Members with the same label
 * belong in one zone, which the methods about racks check.
 */
final class RoleValue {
    /** Limits the pods of one StatefulSet that are looked at. */
    private static final int MOST_REPLICAS = 1000;

    private final RoleContext role;
    private final PodNodes nodes;
    private final PodState pod;
    private final OwnGroup own;
    private final OtherMembers others;
    private final List<Placed> rackPeers;
    private final List<UnplacedMember> unplaced = new ArrayList<>();
    private final int rackDomain;
    private GroupBuilder worstCase;
    private long work;

    /**
     * A member without a node yet: its votes, its copies of the data, and the cells where it can
     * run.
     */
    private record UnplacedMember(int votes, int data, int[] cells) {}

    RoleValue(OwnGroup own, PodNodes nodes) {
        this.own = own;
        this.role = own.context();
        this.nodes = nodes;
        this.pod = own.pod();
        this.others = own.others();
        this.worstCase = new GroupBuilder(role, Assume.WORST);
        Replication replication = role.role().replication();
        this.rackPeers = others.rackMates(replication, pod);
        this.rackDomain = replication.rack().flatMap(rack -> role.domain(rack.domain())).orElse(-1);
        fillUp(replication);
    }

    /**
     * Fills the group up to its replication factor: with pending members first, then with members
     * that do not exist yet.
     */
    private void fillUp(Replication replication) {
        int placedVotes = replication.votes(pod.labels());
        for (Placed other : others.placed()) {
            placedVotes += replication.votes(other.pod().labels());
        }
        int missingVotes = Math.max(0, replication.factor() - replication.external() - placedVotes);
        for (PodState waiting : others.waiting()) {
            int votes = replication.votes(waiting.labels());
            if (votes <= missingVotes) {
                missingVotes -= votes;
                int data = replication.data(waiting.labels());
                unplaced.add(new UnplacedMember(votes, data, nodes.cellsOf(waiting)));
            }
        }
        if (missingVotes > 0 && isSmallerShard(replication)) {
            missingVotes = 0;
        }
        int[] anywhere = missingVotes > 0 ? nodes.allCells() : new int[0];
        int units = replication.unitsPerMember();
        for (int i = 0; i < missingVotes / units; i++) {
            unplaced.add(new UnplacedMember(units, units, anywhere));
        }
        unplaced.removeIf(each -> each.cells.length == 0);
        unplaced.sort(Comparator.comparingInt(each -> each.cells.length));
    }

    /**
     * Whether the group lacks members only because a larger shard has set the generated factor.
     * Unless a StatefulSet wants them, they may never come, so no node is good because they could
     * make up for it. If an operator adds them after all, each takes the best node in its turn.
     */
    private boolean isSmallerShard(Replication replication) {
        DataPlacementPolicy policy = role.policy().policy();
        boolean sharded =
                replication.sharing() == Replication.By.Labels
                        || replication.sharing() == Replication.By.Pattern;
        if (!policy.generated() || !sharded) {
            return false;
        }
        Set<String> present = new HashSet<>(Set.of(pod.name()));
        others.waiting().forEach(other -> present.add(other.name()));
        others.placed().forEach(other -> present.add(other.pod().name()));
        return role.view().statefulSets(pod.namespace(), policy.spec().selector()).stream()
                .flatMap(set ->
                        IntStream.range(0, Math.min(set.replicas(), MOST_REPLICAS))
                                .mapToObj(set::pod))
                .noneMatch(wanted ->
                        !present.contains(wanted.name())
                                && role.members().matches(wanted)
                                && role.members().groupsOf(wanted).contains(others.group()));
    }

    /** How many members were looked at for all answers so far. */
    long work() {
        return work;
    }

    /**
     * The answers of the role's goals with the pod on a node.
     *
     * @param maxWork once this much work is done, the remaining goals get no answer
     */
    List<GoalValue> goals(int node, long maxWork) {
        worstCase = worstCase.emptied();
        GroupBounds group = GroupBounds.of(role, worstCase, builder -> fill(builder, node));
        List<GoalValue> values = new ArrayList<>();
        for (Goal goal : role.role().survive()) {
            if (group.work() > maxWork) {
                break;
            }
            OptionalInt margin = group.margin(role.question(goal));
            Result result =
                    margin.isEmpty()
                            ? Result.UNKNOWN
                            : margin.getAsInt() < 0 ? Result.FAIL : Result.HOLD;
            Shortfall shortfall =
                    result == Result.FAIL && role.policy().policy().spec().moveBack().isPresent()
                            ? group.shortfall(role.question(goal))
                            : Shortfall.NONE;
            values.add(new GoalValue(goal, result, margin.orElse(0), shortfall));
        }
        work += group.work();
        return values;
    }

    private void fill(GroupBuilder builder, int node) {
        VoteCounts counts = new VoteCounts();
        builder.add(pod, builder.sites().of(node), true);
        counts.add(role.topology().cell(node), pod);
        Iterator<Integer> free = freeNodes(node);
        for (Placed other : others.placed()) {
            Spot spot = other.spot();
            if (isAway(other, node) && follows(other, node)) {
                spot = new Spot.OnNode(free.hasNext() ? free.next() : node);
            }
            int site =
                    switch (spot) {
                        case Spot.OnNode(int id) -> builder.sites().of(id);
                        case Spot.InCell(int cell) -> builder.sites().fresh(cell);
                        case Spot.InEmptyZone(String zone) -> builder.sites().inEmptyZone(zone);
                    };
            builder.add(
                    other.pod(),
                    site,
                    !other.pod().terminating() || AbsentMembers.returns(role.view(), other.pod()));
            counts.add(own.cellOf(spot), other.pod());
        }
        for (UnplacedMember each : unplaced) {
            int cell = counts.least(each.cells);
            builder.addLocal(each.votes, each.data, builder.sites().fresh(cell));
            counts.add(cell, each.votes);
        }
    }

    // A rack label is the database's own, as in Cassandra. The policy maps each to one site,
    // usually a zone.

    /** Whether a member has the pod's rack label, and runs at another site than a node. */
    private boolean isAway(Placed other, int node) {
        return rackPeers.contains(other)
                && rackSite(other.spot()) != rackSite(new Spot.OnNode(node));
    }

    private int rackSite(Spot spot) {
        boolean known = own.cellOf(spot) >= 0 || role.topology().isNode(rackDomain);
        return rackDomain >= 0 && known ? own.siteOf(rackDomain, spot) : Topology.ABSENT;
    }

    /**
     * Whether a member with the pod's rack label could move to a node's zone. Only its volumes or
     * its affinity can prevent that.
     */
    private boolean follows(Placed other, int node) {
        int rack = rackSite(new Spot.OnNode(node));
        return other.pod().claims().isEmpty()
                || Arrays.stream(nodes.cellsOf(other.pod()))
                        .anyMatch(cell -> rackSite(new Spot.InCell(cell)) == rack);
    }

    /**
     * Returns the nodes without a member in the zone of a node, for the members that would move
     * there.
     */
    private Iterator<Integer> freeNodes(int own) {
        if (rackPeers.isEmpty()) {
            return Collections.emptyIterator();
        }
        int rack = rackSite(new Spot.OnNode(own));
        Set<Integer> taken = new HashSet<>(Set.of(own));
        for (Placed other : others.placed()) {
            if (other.spot() instanceof Spot.OnNode(int id)) {
                taken.add(id);
            }
        }
        return IntStream.range(0, role.view().nodeBound())
                .filter(role::isAlive)
                .filter(node -> !taken.contains(node))
                .filter(node -> rackSite(new Spot.OnNode(node)) == rack)
                .iterator();
    }

    /** Whether all other members of the pod's rack are elsewhere. */
    boolean isAwayFromRack(int node) {
        return !rackPeers.isEmpty() && rackPeers.stream().allMatch(mate -> isAway(mate, node));
    }

    /**
     * Whether all other members of the pod's rack are elsewhere, and one of them cannot follow the
     * pod.
     */
    boolean splitsRack(int node) {
        return isAwayFromRack(node) && rackPeers.stream().anyMatch(mate -> !follows(mate, node));
    }

    /** How many votes each domain value has, to find the cell where a group has fewest. */
    private final class VoteCounts {
        private final Topology topology = role.topology();
        private final int[][] votes = new int[topology.labelled()][];

        VoteCounts() {
            Arrays.setAll(votes, domain -> new int[topology.valueBound(domain)]);
        }

        void add(int cell, PodState member) {
            add(cell, role.role().replication().votes(member.labels()));
        }

        void add(int cell, int count) {
            for (int domain = 0; cell >= 0 && domain < votes.length; domain++) {
                votes[domain][topology.valueOfCell(domain, cell)] += count;
            }
        }

        int least(int[] cells) {
            int best = cells[0];
            for (int cell : cells) {
                if (compare(cell, best) < 0) {
                    best = cell;
                }
            }
            return best;
        }

        private int compare(int one, int other) {
            for (int domain = 0; domain < votes.length; domain++) {
                int a = topology.valueOfCell(domain, one);
                int b = topology.valueOfCell(domain, other);
                if (votes[domain][a] != votes[domain][b]) {
                    return Integer.compare(votes[domain][a], votes[domain][b]);
                }
            }
            return votes.length == 0
                    ? 0
                    : topology.name(votes.length - 1, one)
                            .compareTo(topology.name(votes.length - 1, other));
        }
    }
}
