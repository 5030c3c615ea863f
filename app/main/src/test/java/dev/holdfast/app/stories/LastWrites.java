package dev.holdfast.app.stories;

import static dev.holdfast.app.stories.World.NAMESPACE;
import static java.util.Objects.requireNonNull;

import dev.holdfast.app.stories.Count.Failure;
import dev.holdfast.app.stories.Harm.Promise;
import dev.holdfast.dryrun.PodName;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.move.check.MoveDecision;
import dev.holdfast.policy.Goal.Operation;
import dev.holdfast.view.Change;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Knows which members' local disks have the last write of each replica group, and checks {@code
 * --replace} and {@code move} against that. Holdfast sees only the pods, claims, volumes and nodes.
 *
 * <p>A member serves while it is Ready and its disk is filled. A group writes whenever the members
 * that serve are enough, and all other members miss that write. So members that return on old disks
 * and form a quorum have the last write from then on, as after a failover.
 */
final class LastWrites {
    /** How long a new volume lacks data, although its member may be Ready. */
    private static final Duration FILLING = Duration.ofHours(6);

    /** The members of a role that hold the same data. */
    private record Group(String role, List<String> members) {
        static Group of(Failure failure) {
            return new Group(failure.role(), failure.members());
        }
    }

    private record Disk(String member, String volume, String node) {}

    private final World world;
    private final Map<Disk, Instant> filledAt = new HashMap<>();
    private final Map<Group, Set<Disk>> holders = new HashMap<>();

    LastWrites(World world) {
        this.world = world;
    }

    /** Asks at once, and again when the members have settled and Holdfast waits for no node. */
    void writeAndCheck() throws Unanswerable {
        write();
        check();
        world.pass(World.MAX_WAIT + 60);
        write();
        check();
    }

    /** The database has written while this pod was no member. */
    void miss(PodState pod) {
        holders.values().forEach(disks -> disks.removeAll(diskOf(pod)));
    }

    private Count count() {
        return new Count(world.view().policies(NAMESPACE), world.members.values());
    }

    private List<Group> groups() {
        return count().lost(_ -> false).stream().map(Group::of).toList();
    }

    private Set<Disk> holders(Group group) {
        return holders.computeIfAbsent(group, _ -> new HashSet<>());
    }

    /** Empty if the member has no volume, or the node of its volume is gone. */
    private List<Disk> diskOf(PodState member) {
        return world.scheduler.disk(member).stream()
                .flatMap(volume ->
                        world.nodes().stream()
                                .filter(volume.affinity()::matches)
                                .map(node -> new Disk(member.name(), volume.name(), node.name())))
                .toList();
    }

    private void write() {
        Set<Disk> serving = new HashSet<>();
        // The first disks of a database have nothing to copy.
        Instant filled = holders.isEmpty() ? world.now() : world.now().plus(FILLING);
        for (PodState pod : world.pods()) {
            for (Disk disk : diskOf(pod)) {
                if (!filledAt.computeIfAbsent(disk, _ -> filled).isAfter(world.now())
                        && pod.ready()) {
                    serving.add(disk);
                }
            }
        }
        List<Group> readOnly =
                count().failing(owns(serving)).stream()
                        .filter(failure -> failure.operation() == Operation.Write)
                        .map(Group::of)
                        .toList();
        for (Group group : groups()) {
            Set<Disk> current = holders(group);
            List<Disk> up =
                    serving.stream().filter(disk -> group.members.contains(disk.member)).toList();
            if (!readOnly.contains(group)) {
                current.clear();
                current.addAll(up);
            } else if (!Collections.disjoint(current, up)) {
                current.addAll(up);
            }
        }
        holders.values().forEach(disks -> disks.removeIf(disk -> !exists(disk)));
    }

    private static Predicate<PodState> owns(Set<Disk> disks) {
        return pod -> disks.stream().anyMatch(disk -> disk.member.equals(pod.name()));
    }

    private boolean exists(Disk disk) {
        return world.view().volume(disk.volume) != null && world.view().node(disk.node) != null;
    }

    private boolean stays(Disk disk) {
        return !requireNonNull(world.view().node(disk.node)).terminating()
                && !requireNonNull(world.view().boundClaim(disk.volume)).deleted();
    }

    /** Asks only the questions to which a yes would do harm. */
    private void check() throws Unanswerable {
        Questions questions = world.questions(world.view());
        for (PodState pod : world.pods()) {
            List<Group> lost = lostWith(diskOf(pod)::contains);
            if (!lost.isEmpty()) {
                world.check(
                        !mayBeEmptied(questions, pod),
                        Promise.MOVE_KEEPS_DATA,
                        "move may empty %s, and no disk that stays has the last write of %s",
                        pod.name(),
                        lost);
            }
        }
        for (List<String> nodes : waves()) {
            List<Group> lost = lostWith(disk -> nodes.contains(disk.node));
            if (!lost.isEmpty()) {
                world.check(
                        !questions.drain(nodes, true).answer().allowed(),
                        Promise.REPLACE_KEEPS_DATA,
                        "%s may be replaced, and no disk that stays has the last write of %s",
                        nodes,
                        lost);
            }
        }
    }

    /** Each node alone, each zone, and all nodes that have a last write. */
    private Set<List<String>> waves() {
        List<String> all = world.nodes().stream().map(NodeState::name).sorted().toList();
        Set<List<String>> waves = new LinkedHashSet<>();
        all.forEach(node -> waves.add(List.of(node)));
        all.forEach(node ->
                waves.add(all.stream().filter(it -> it.charAt(0) == node.charAt(0)).toList()));
        waves.add(
                holders.values().stream()
                        .flatMap(Set::stream)
                        .map(Disk::node)
                        .distinct()
                        .sorted()
                        .toList());
        return waves;
    }

    /** The member's node is cordoned first, or else a member in a good place would not move. */
    private boolean mayBeEmptied(Questions questions, PodState pod) throws Unanswerable {
        NodeState node = requireNonNull(world.view().node(diskOf(pod).getFirst().node));
        return questions
                                .supposing(List.of(new Change.NodePut(node.cordoned())))
                                .move(
                                        new PodName(NAMESPACE, pod.name()),
                                        MoveDecision.Aim.BETTER_PLACE,
                                        false)
                        instanceof MoveDecision.Go go
                && !go.claims().isEmpty();
    }

    /** The groups that keep their last write with some disks, and lose it without them. */
    private List<Group> lostWith(Predicate<Disk> destroyed) {
        List<Group> lost = new ArrayList<>();
        for (Group group : groups()) {
            if (holders(group).stream().anyMatch(destroyed)
                    && keeps(group, disk -> stays(disk) || destroyed.test(disk))
                    && !keeps(group, disk -> stays(disk) && !destroyed.test(disk))) {
                lost.add(group);
            }
        }
        return lost;
    }

    private boolean keeps(Group group, Predicate<Disk> left) {
        Set<Disk> disks = new HashSet<>(holders(group));
        disks.removeIf(left.negate());
        return count().lost(owns(disks)).stream().map(Group::of).noneMatch(group::equals);
    }
}
