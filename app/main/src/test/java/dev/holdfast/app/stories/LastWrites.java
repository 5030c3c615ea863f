package dev.holdfast.app.stories;

import static dev.holdfast.app.stories.World.NAMESPACE;
import static java.util.Objects.requireNonNull;

import dev.holdfast.app.stories.Count.Failure;
import dev.holdfast.app.stories.Harm.Promise;
import dev.holdfast.dryrun.PodName;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.move.check.MoveDecision;
import dev.holdfast.policy.Goal.Operation;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Knows which members' local disks have the last write of each replica group, and checks {@code
 * --replace} and {@code move} against that. Holdfast sees only the pods, claims, volumes and nodes.
 *
 * <p>A member serves while it is Ready and its disk is filled. A group writes whenever the members
 * that serve are enough, and only as few of them get the write as it must wait for: a quorum, or
 * the primary. So members that return on old disks and form a quorum have the last write from then
 * on, as after a failover. A new disk is filled only while its member and one that serves are
 * Ready, and in some databases never. In half of the stories whose database allows that, some data
 * has a single copy.
 *
 * <p>Each question is asked twice: without a report, and with a {@link TrueReport}.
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

    /** The lost writes that are no fault of Holdfast. */
    private enum Excuses {
        NONE,
        WHAT_KUBERNETES_HIDES
    }

    private static final String HOST_PATH = "hostPath";

    /**
     * @param installed when its node was installed, which wipes all its disks
     */
    private record Disk(String member, String volume, String node, long installed) {}

    private final World world;
    private final Habits habits;
    private final Random random;
    private final Map<Disk, Instant> created = new HashMap<>();
    private final Map<Group, Set<Disk>> filled = new HashMap<>();
    private final Map<Group, Set<Disk>> holders = new HashMap<>();

    /**
     * The groups that wrote with fewer members. A larger one serves only once its quorum has those
     * writes: ZooKeeper's leader syncs it first, and Raft commits the new members with the log.
     */
    private final Set<Group> grown = new HashSet<>();

    /** By the name of a member that is down, since when. */
    private final Map<String, Instant> downSince = new HashMap<>();

    /** Caches the groups that lose their data if only some disks stay, until the next write. */
    private final Map<Set<Disk>, Set<Group>> lostWithOnly = new HashMap<>();

    /** The data that has a single copy, as a group of one member. */
    private Optional<Group> unreplicated = Optional.empty();

    LastWrites(World world) {
        this.world = world;
        this.habits = new Habits(world.setting.database().preset().name());
        this.random = new Random(world.setting.seed());
    }

    /** Asks at once, and again when the members have settled and Holdfast waits for no node. */
    void writeAndCheck() throws Unanswerable {
        write();
        checkUnasked();
        world.pass(World.MAX_WAIT + 60);
        write();
        checkUnasked();
        checkReported();
    }

    /** The database has written while this pod was no member. */
    void miss(PodState pod) {
        holders.values().forEach(disks -> disks.removeAll(diskOf(pod)));
        grown.addAll(holders.keySet());
    }

    private Count count() {
        return new Count(world.view().policies(NAMESPACE), world.members.values());
    }

    private List<Group> groups() {
        return count().lost(_ -> false).stream().map(Group::of).toList();
    }

    /**
     * Returns the groups of the policy, and the data with a single copy while its member exists.
     */
    private List<Group> allData() {
        List<Group> groups = groups();
        return Stream.concat(
                        groups.stream(),
                        unreplicated
                                .filter(one ->
                                        groups.stream()
                                                .anyMatch(group ->
                                                        group.role.equals(one.role)
                                                                && group.members.containsAll(
                                                                        one.members)))
                                .filter(one -> !groups.contains(one))
                                .stream())
                .toList();
    }

    private Set<Disk> holders(Group group) {
        return holders.computeIfAbsent(group, _ -> new HashSet<>());
    }

    private boolean hasHostPaths() {
        return world.setting.disks() == World.Disks.ENDANGERED_HOST_PATH;
    }

    /** Empty if the member has no volume, or the node of its volume is gone. */
    private List<Disk> diskOf(PodState member) {
        if (hasHostPaths()) {
            return member.node().map(world.view()::node).stream()
                    .map(node -> new Disk(member.name(), HOST_PATH, node.name(), node.created()))
                    .toList();
        }
        return world.scheduler.disk(member).stream()
                .flatMap(volume ->
                        world.nodes().stream()
                                .filter(volume.affinity()::matches)
                                .map(node ->
                                        new Disk(
                                                member.name(),
                                                volume.name(),
                                                node.name(),
                                                node.created())))
                .toList();
    }

    private void write() {
        lostWithOnly.clear();
        Set<Disk> ready = new HashSet<>();
        for (PodState pod : world.pods()) {
            diskOf(pod).forEach(disk -> created.putIfAbsent(disk, world.now()));
            if (pod.ready()) {
                ready.addAll(diskOf(pod));
                downSince.remove(pod.name());
            } else {
                downSince.putIfAbsent(pod.name(), world.now());
            }
        }
        boolean first = holders.isEmpty();
        Map<Set<Disk>, List<Group>> readOnly = new HashMap<>();
        for (Group group : groups()) {
            Set<Disk> before = Set.copyOf(filled.getOrDefault(group, Set.of()));
            Set<Disk> full = fill(group, ready, first);
            List<Disk> up =
                    ready.stream()
                            .filter(full::contains)
                            .sorted(Comparator.comparing(Disk::member))
                            .toList();
            Set<Disk> serving = new HashSet<>(ready);
            serving.removeIf(disk -> group.members.contains(disk.member) && !full.contains(disk));
            Set<Disk> current = holders(group);
            boolean hasSource = !Collections.disjoint(current, up);
            if (readOnly.computeIfAbsent(serving, this::unableToWrite).contains(group)) {
                if (hasSource) {
                    current.addAll(up);
                }
                continue;
            }
            List<Disk> acknowledging = acknowledging(group, up, serving);
            boolean catchesUp = grown.remove(group) || habits.writesToAll(group.role);
            if (hasSource && acknowledging.size() > 1 && random.nextBoolean() && !catchesUp) {
                // Nothing is written, so members that lag go on lagging. A resync copies all.
                up.stream().filter(disk -> !before.contains(disk)).forEach(current::add);
            } else {
                current.clear();
                current.addAll(acknowledging);
            }
        }
        if (first && random.nextBoolean()) {
            keepOneCopy();
        }
        holders.values().forEach(disks -> disks.removeIf(disk -> !exists(disk)));
    }

    /** Returns as few of the disks as a write of the group waits for. */
    private List<Disk> acknowledging(Group group, List<Disk> up, Set<Disk> serving) {
        if (habits.writesToAll(group.role)) {
            return up;
        }
        List<Disk> needed = new ArrayList<>(up);
        Collections.shuffle(needed, random);
        needed.sort(Comparator.comparing(disk -> habits.isPrimary(world.members.get(disk.member))));
        for (Disk disk : List.copyOf(needed)) {
            Set<Disk> without = new HashSet<>(serving);
            without.removeIf(
                    other -> other.equals(disk) || (up.contains(other) && !needed.contains(other)));
            if (habits.isAsynchronous()
                    ? keeps(group, without, _ -> true)
                    : !unableToWrite(without).contains(group)) {
                needed.remove(disk);
            }
        }
        return needed;
    }

    private void keepOneCopy() {
        groups().stream()
                .filter(group -> habits.allowsOneCopy(group.role) && group.members.size() > 1)
                .findFirst()
                .ifPresent(group -> {
                    String member = group.members.get(random.nextInt(group.members.size()));
                    Group one = new Group(group.role, List.of(member));
                    holders(one).addAll(diskOf(world.members.get(member)));
                    unreplicated = Optional.of(one);
                });
    }

    private List<Group> unableToWrite(Set<Disk> serving) {
        return count().failing(owns(serving)).stream()
                .filter(failure -> failure.operation() == Operation.Write)
                .map(Group::of)
                .toList();
    }

    /**
     * Returns the disks that have the older data of a group.
     *
     * @param first whether the database is new, so that there is nothing to copy
     */
    private Set<Disk> fill(Group group, Set<Disk> ready, boolean first) {
        Set<Disk> full = filled.computeIfAbsent(group, _ -> new HashSet<>());
        boolean hasSource = !Collections.disjoint(full, ready) && !habits.fillsNobody();
        created.forEach((disk, since) -> {
            if (group.members.contains(disk.member)
                    && (first
                            || (hasSource
                                    && ready.contains(disk)
                                    && !since.plus(FILLING).isAfter(world.now())))) {
                full.add(disk);
            }
        });
        return full;
    }

    private static Predicate<PodState> owns(Set<Disk> disks) {
        return pod -> disks.stream().anyMatch(disk -> disk.member.equals(pod.name()));
    }

    private boolean exists(Disk disk) {
        NodeState node = world.view().node(disk.node);
        return node != null
                && node.created() == disk.installed
                && (hasHostPaths() || world.view().volume(disk.volume) != null);
    }

    private boolean stays(Disk disk) {
        return !requireNonNull(world.view().node(disk.node)).terminating()
                && (hasHostPaths()
                        || !requireNonNull(world.view().boundClaim(disk.volume)).deleted());
    }

    /**
     * Whether Kubernetes shows what Holdfast needs to know of a disk. The manual states this limit:
     * nothing shows since when a member is down whose pod and node have failed again.
     */
    private boolean isShown(Disk disk) {
        PodState pod = world.view().pod(NAMESPACE, disk.member);
        Instant down = downSince.get(disk.member);
        if (down == null) {
            return true;
        }
        long ofPod = pod == null ? 0 : Math.max(pod.unreadySince(), pod.created());
        long ofNode = requireNonNull(world.view().node(disk.node)).notReadySince();
        return LongStream.of(ofPod, ofNode)
                .anyMatch(time -> time > 0 && time < down.plus(FILLING).getEpochSecond());
    }

    /**
     * Whether its member has only just started on a disk that was wiped more than a day ago. It
     * looks like one that was filled and then restarted. The manual states this limit.
     */
    private boolean isOfLateStarter(Disk disk) {
        long dayAgo = world.now().minus(Duration.ofDays(1)).getEpochSecond();
        return !hasHostPaths()
                && exists(disk)
                && created.get(disk).plus(FILLING).isAfter(world.now())
                && disk.installed < dayAgo
                && requireNonNull(world.view().boundClaim(disk.volume)).created() < dayAgo;
    }

    /** Asks only the questions to which a yes would do harm, or a no would be needless. */
    private void checkUnasked() throws Unanswerable {
        Questions questions = world.questions(world.view());
        world.excused |= checkHarm(questions, Excuses.WHAT_KUBERNETES_HIDES, !world.excused, "");
        if (habits.isPlainQuorum() && isHealthyAndOld()) {
            checkSpareNodes(questions);
        }
    }

    private void checkReported() throws Unanswerable {
        world.excusedWithReport |=
                checkHarm(
                        reported(this::isReportedCurrent),
                        habits.hidesMissingData() ? Excuses.WHAT_KUBERNETES_HIDES : Excuses.NONE,
                        !world.excusedWithReport,
                        ", with a report");
        // Without a policy there is no group to report.
        if (!groups().isEmpty() && isHealthyAndOld()) {
            checkSpareNodes(reported((_, _) -> true));
        }
    }

    private boolean isReportedCurrent(Group group, String member) {
        PodState pod = world.view().pod(NAMESPACE, member);
        return habits.hidesMissingData()
                ? !unreplicated.equals(Optional.of(group)) || !holders(group).isEmpty()
                : pod != null && !Collections.disjoint(holders(group), diskOf(pod));
    }

    private Questions reported(BiPredicate<Group, String> current) {
        TrueReport report = new TrueReport(world);
        allData()
                .forEach(group ->
                        report.add(
                                group.role, group.members, member -> current.test(group, member)));
        return world.questions(report.view());
    }

    /**
     * Checks that no yes loses a write, and returns whether one does so with an excuse.
     *
     * @param countsExcuses false to spare those questions
     */
    private boolean checkHarm(
            Questions questions, Excuses excuses, boolean countsExcuses, String how)
            throws Unanswerable {
        for (PodState pod : world.pods()) {
            List<Group> lost = lostWith(diskOf(pod)::contains, excuses);
            if (!lost.isEmpty()) {
                world.check(
                        !mayBeEmptied(questions, pod),
                        Promise.MOVE_KEEPS_DATA,
                        "move may empty %s%s, and no disk that stays has the last write of %s",
                        pod.name(),
                        how,
                        lost);
            }
        }
        boolean excused = false;
        for (List<String> nodes : waves()) {
            List<Group> lost = lostWith(disk -> nodes.contains(disk.node), excuses);
            if (!lost.isEmpty()) {
                world.check(
                        !questions.drain(nodes, true).answer().allowed(),
                        Promise.REPLACE_KEEPS_DATA,
                        "%s may be replaced%s, and no disk that stays has the last write of %s",
                        nodes,
                        how,
                        lost);
            } else if (countsExcuses
                    && !excused
                    && !lostWith(disk -> nodes.contains(disk.node), Excuses.NONE).isEmpty()) {
                excused = questions.drain(nodes, true).answer().allowed();
            }
        }
        return excused;
    }

    private void checkSpareNodes(Questions questions) throws Unanswerable {
        for (String node :
                world.pods().stream().flatMap(pod -> pod.node().stream()).distinct().toList()) {
            if (isSpare(node) && questions.drain(List.of(node), false).answer().allowed()) {
                EvictionAnswer answer = questions.drain(List.of(node), true).answer();
                world.check(
                        answer.allowed() || mayHaveLeftHostPath(answer),
                        Promise.SPARE_DISK_MAY_GO,
                        "%s must stay: %s",
                        node,
                        answer.reasons());
            }
        }
    }

    /** Kubernetes does not record where a recreated pod ran before, so a person must look. */
    private boolean mayHaveLeftHostPath(EvictionAnswer answer) {
        return hasHostPaths()
                && world.pods().stream()
                        .anyMatch(pod ->
                                pod.created()
                                        > world.set(pod.owner().orElseThrow().name()).created())
                && answer.reasons().stream()
                        .allMatch(reason ->
                                reason.message().endsWith("an earlier pod may have run there"));
    }

    /**
     * Whether the disks that members use on other nodes keep all data, once they have caught up.
     */
    private boolean isSpare(String node) {
        Set<Disk> inUse =
                world.pods().stream()
                        .flatMap(pod -> diskOf(pod).stream())
                        .filter(disk -> !disk.node.equals(node))
                        .collect(Collectors.toSet());
        return allData().stream()
                .allMatch(group ->
                        keeps(group, filled.getOrDefault(group, holders(group)), inUse::contains));
    }

    /** Whether each member is Ready on a filled disk that it has had for a day. */
    private boolean isHealthyAndOld() {
        long dayAgo = world.now().minus(Duration.ofDays(1)).getEpochSecond();
        List<Disk> disks = world.pods().stream().flatMap(pod -> diskOf(pod).stream()).toList();
        LongSummaryStatistics starts = disks.stream().mapToLong(this::startOf).summaryStatistics();
        return world.pods().stream().allMatch(pod -> pod.ready() && diskOf(pod).size() == 1)
                && disks.stream().allMatch(this::stays)
                && world.view().claims(NAMESPACE).stream().noneMatch(ClaimState::deleted)
                && groups().stream()
                        .allMatch(group ->
                                group.members.stream()
                                        .allMatch(member ->
                                                disks.stream()
                                                        .anyMatch(disk ->
                                                                disk.member.equals(member)
                                                                        && filled.get(group)
                                                                                .contains(disk))))
                && starts.getMax() < dayAgo
                // The seeds of Bitnami's Cassandra do not resync, and no report shows a repair.
                && (!habits.hidesMissingData()
                        || (starts.getMax() == starts.getMin()
                                && disks.stream().map(created::get).distinct().count() == 1));
    }

    private long startOf(Disk disk) {
        return Math.max(
                created.get(disk).getEpochSecond(),
                hasHostPaths()
                        ? requireNonNull(world.view().pod(NAMESPACE, disk.member)).created()
                        : requireNonNull(world.view().boundClaim(disk.volume)).created());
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
                                        MoveDecision.Aim.BETTER_PLACE)
                        instanceof MoveDecision.Go go
                && (hasHostPaths() ? go.way() != MoveDecision.Way.WAIT : !go.claims().isEmpty());
    }

    /** The groups that keep their last write with some disks, and lose it without them. */
    private List<Group> lostWith(Predicate<Disk> destroyed, Excuses excuses) {
        List<Group> lost = new ArrayList<>();
        for (Group group : allData()) {
            Set<Disk> seeming = new HashSet<>(holders(group));
            created.keySet().stream()
                    .filter(disk ->
                            excuses == Excuses.WHAT_KUBERNETES_HIDES
                                    && isOfLateStarter(disk)
                                    && !unreplicated.equals(Optional.of(group)))
                    .forEach(seeming::add);
            if (holders(group).stream()
                            .filter(destroyed)
                            .anyMatch(disk ->
                                    switch (excuses) {
                                        case NONE -> true;

                                        case WHAT_KUBERNETES_HIDES -> isShown(disk);
                                    })
                    && keeps(group, holders(group), disk -> stays(disk) || destroyed.test(disk))
                    && !keeps(group, seeming, disk -> stays(disk) && !destroyed.test(disk))) {
                lost.add(group);
            }
        }
        return lost;
    }

    private boolean keeps(Group group, Set<Disk> holding, Predicate<Disk> left) {
        Set<Disk> disks = new HashSet<>(holding);
        disks.removeIf(left.negate());
        if (group.members.size() == 1 && unreplicated.equals(Optional.of(group))) {
            return !disks.isEmpty();
        }
        return !lostWithOnly
                .computeIfAbsent(
                        disks,
                        its ->
                                count().lost(owns(its)).stream()
                                        .map(Group::of)
                                        .collect(Collectors.toSet()))
                .contains(group);
    }
}
