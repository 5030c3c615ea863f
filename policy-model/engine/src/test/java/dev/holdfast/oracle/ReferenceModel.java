package dev.holdfast.oracle;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a policy means, as a plain program: every failure, every admissible group, every completion
 * of what is unknown. No formulas, no speed, and nothing shared with the product.
 */
final class ReferenceModel {
    private static final List<String> SERVE = List.of("Read", "Write");

    private final Cluster cluster;
    private final List<Role> roles;
    private final List<Cluster> completions;

    ReferenceModel(World world) {
        cluster = QuestionsSource.read(world);
        roles = world.policy().at("spec", "roles").items().stream().map(Role::new).toList();
        completions = Completions.of(cluster);
    }

    /**
     * One goal.
     *
     * @param answers one for each completion; none if a group is larger than its role says
     */
    record GoalAnswers(String role, int goal, List<Survival.Answer> answers) {
        Engine.Result result() {
            if (!answers.isEmpty() && answers.stream().allMatch(Survival.Answer::holds)) {
                return Engine.Result.HOLD;
            }
            return answers.isEmpty() || answers.stream().anyMatch(Survival.Answer::holds)
                    ? Engine.Result.UNKNOWN
                    : Engine.Result.FAIL;
        }
    }

    /** Whether there is nothing to fill in. */
    boolean allKnown() {
        return Completions.allKnown(cluster);
    }

    /** Whether it takes a member's rack to be one of its own, because nothing tells the rack. */
    boolean guessesARack() {
        return roles.stream()
                .anyMatch(role -> Groups.guessesARack(cluster, role, members(role, cluster)));
    }

    /** The members that may be new: they run nowhere, or wait for a volume. */
    List<Member> mayBeNew() {
        return roles.stream()
                .flatMap(role -> mayBeNew(role, members(role, cluster)).stream())
                .toList();
    }

    private static List<Member> mayBeNew(Role role, List<Member> members) {
        return members.stream()
                .filter(member -> role.any() && members.size() + role.external > role.factor)
                .filter(member -> member.kind() == Member.Kind.POD && !member.ready())
                .filter(member ->
                        member.volumes().isEmpty()
                                ? !member.placed()
                                : member.volumes().stream()
                                        .allMatch(Volume.Unbound.class::isInstance))
                .toList();
    }

    /** The members that count, for each choice of those beyond the factor that are new. */
    private static List<List<Member>> withoutNew(Role role, List<Member> members) {
        List<Member> possible = mayBeNew(role, members);
        List<List<Member>> ways = new ArrayList<>(List.of(members));
        int most = Math.min(possible.size(), members.size() + role.external - role.factor);
        for (int count = 1; count <= most; count++) {
            for (List<Member> fresh : Choices.subsets(possible, count)) {
                ways.add(members.stream().filter(member -> !fresh.contains(member)).toList());
            }
        }
        return ways;
    }

    List<GoalAnswers> goals() {
        List<GoalAnswers> goals = new ArrayList<>();
        for (Role role : roles) {
            boolean tooLarge = hasLargerGroup(role);
            for (int i = 0; i < role.goals.size(); i++) {
                Role.Goal goal = role.goals.get(i);
                List<Survival.Answer> answers = new ArrayList<>();
                for (Cluster known : tooLarge ? List.<Cluster>of() : completions) {
                    for (List<Member> counting : withoutNew(role, members(role, known))) {
                        answers.add(new Survival(known, role, counting, Set.of()).of(goal));
                    }
                }
                goals.add(new GoalAnswers(role.name, i, answers));
            }
        }
        return goals;
    }

    /** Whether all goals hold whatever the unknown is. */
    boolean allHold() {
        return roles.stream().noneMatch(this::hasLargerGroup)
                && roles.stream()
                        .allMatch(role -> role.goals.stream().allMatch(goal -> holds(role, goal)));
    }

    private boolean holds(Role role, Role.Goal goal) {
        return completions.stream()
                .allMatch(known -> survival(known, role, Set.of()).margin(goal) >= 0);
    }

    /** Whether everything that a goal of a role keeps works at the moment. */
    boolean works(String name, Role.Goal kept) {
        Role.Goal now = new Role.Goal(Map.of(), kept.keep(), false);
        return roles.stream()
                .filter(role -> role.name.equals(name))
                .allMatch(role -> holds(role, now));
    }

    private boolean hasLargerGroup(Role role) {
        return !role.any()
                && Groups.declared(role, members(role, cluster)).stream()
                        .anyMatch(group -> role.unitsOf(group).votes() > role.factor);
    }

    private static List<Member> members(Role role, Cluster of) {
        return of.members().stream().filter(role::has).toList();
    }

    private static Survival survival(Cluster known, Role role, Set<String> gone) {
        return new Survival(known, role, members(role, known), gone);
    }

    /**
     * Whether a pending member has its volumes, and one of its groups does not serve without it.
     */
    boolean isNeeded(String name) {
        Member pod = cluster.member(name);
        Cluster started =
                cluster.eachMember(member ->
                        member.placed() && !member.terminating() ? member.begun() : member);
        return pod.volumes().stream().noneMatch(Volume.Unbound.class::isInstance)
                && roles.stream()
                        .filter(role -> role.has(pod))
                        .anyMatch(role ->
                                Groups.declared(role, members(role, started)).stream()
                                        .filter(group -> group.contains(pod))
                                        .anyMatch(group ->
                                                new Survival(started, role, group, Set.of())
                                                                .margin(
                                                                        new Role.Goal(
                                                                                Map.of(), SERVE,
                                                                                false))
                                                        < 0));
    }

    Places places(String pod) {
        return new Places(cluster, roles, pod);
    }

    /** Whether a pod may be evicted, in each completion. */
    List<Boolean> evictions(String pod) {
        return completions.stream()
                .map(known ->
                        roles.stream()
                                .filter(role -> role.has(known.member(pod)))
                                .allMatch(role -> mayGo(known, role, known.member(pod))))
                .toList();
    }

    private static boolean mayGo(Cluster known, Role role, Member pod) {
        List<Member> members = members(role, known);
        if (deletesLastCopy(known, role, members, pod)) {
            return false;
        }
        if (!new Outage(known, role, members, Set.of(), Set.of()).isUp(pod)) {
            return true;
        }
        for (List<Member> group : Groups.of(known, role, members)) {
            if (group.contains(pod) && !groupServesWithout(known, role, group, pod)) {
                return false;
            }
        }
        List<Member> ofItsGroup =
                Groups.declared(role, members).stream()
                        .filter(group -> group.contains(pod))
                        .flatMap(List::stream)
                        .map(one -> one.equals(pod) && one.volumes().isEmpty() ? one.on("") : one)
                        .toList();
        Survival without = new Survival(known, role, ofItsGroup, Set.of(pod.name()));
        return !role.evictionsKeepGoals
                || role.goals.stream().allMatch(goal -> without.of(goal).holds());
    }

    /** The data of a member without a volume goes with its pod, and may have gone if it is down. */
    private static boolean deletesLastCopy(
            Cluster known, Role role, List<Member> members, Member pod) {
        if (!pod.volumes().isEmpty()
                || !pod.placed()
                || pod.terminating()
                || role.unitsOf(pod).data() == 0) {
            return false;
        }
        Outage now = new Outage(known, role, members, Set.of(), Set.of());
        List<Member> left =
                members.stream()
                        .map(one ->
                                one.volumes().isEmpty() && (one.equals(pod) || !now.isUp(one))
                                        ? one.on("")
                                        : one)
                        .toList();
        Outage after = new Outage(known, role, left, Set.of(), Set.of());
        return Groups.of(known, role, members).stream()
                .anyMatch(group ->
                        group.contains(pod)
                                && after.margins(group, false).getOrDefault("Data", 0) < 0);
    }

    private static boolean groupServesWithout(
            Cluster known, Role declared, List<Member> group, Member pod) {
        Role role = declared.any() ? declared : declared.ofSize(declared.unitsOf(group).votes());
        Outage outage = new Outage(known, role, group, Set.of(), Set.of(pod.name()));
        boolean moves =
                !new Outage(known, role, group, Set.of(pod.node()), Set.of())
                        .restarts(pod)
                        .isEmpty();
        for (String operation : SERVE) {
            // It needs the whole group: a short outage, if the member can restart elsewhere.
            boolean serves =
                    role.needsAll(operation, group, pod)
                            ? moves
                            : outage.margins(group, false).getOrDefault(operation, 0) >= 0;
            boolean fewDown =
                    declared.spare(operation) == 0 && role.unitsOf(pod).votes() > 0
                            ? moves
                            : votesDown(role, group, outage) <= declared.spare(operation);
            if (!serves || (isLarge(declared, group) && !fewDown)) {
                return false;
            }
        }
        return true;
    }

    /** Then it may be several groups, and all that are down may be of one. */
    private static boolean isLarge(Role role, List<Member> group) {
        return !role.any() && role.unitsOf(group).votes() + role.external > role.factor;
    }

    private static int votesDown(Role role, List<Member> group, Outage outage) {
        return role.unitsOf(group.stream().filter(member -> !outage.isUp(member)).toList()).votes();
    }

    /**
     * Whether a storage system's pod may be evicted from a node, in each completion: the copies
     * there go, and the members attached there.
     */
    List<Boolean> storageEvictions(String node) {
        return completions.stream()
                .map(known ->
                        roles.stream().allMatch(role -> servesWithoutStorageOn(known, role, node)))
                .toList();
    }

    private static boolean servesWithoutStorageOn(Cluster known, Role role, String node) {
        List<Member> members = members(role, known);
        Outage outage = new Outage(known, role, members, Set.of(), Set.of());
        Set<String> gone = new HashSet<>();
        for (Member member : members) {
            for (Volume volume : member.volumes()) {
                if (volume instanceof Volume.Copies copies
                        && outage.isUp(member)
                        && (member.node().equals(node) || !outage.attachesWithout(copies, node))) {
                    gone.add(member.name());
                }
            }
        }
        Outage after = new Outage(known, role, members, Set.of(), gone);
        return Groups.of(known, role, members).stream()
                .filter(group -> group.stream().anyMatch(member -> gone.contains(member.name())))
                .allMatch(group -> SERVE.stream().allMatch(one -> serves(role, group, after, one)));
    }

    private static boolean serves(Role role, List<Member> group, Outage after, String operation) {
        return after.margins(group, false).getOrDefault(operation, 0) >= 0
                && !(isLarge(role, group) && votesDown(role, group, after) > role.spare(operation));
    }
}
