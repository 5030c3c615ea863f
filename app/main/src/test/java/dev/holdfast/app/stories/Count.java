package dev.holdfast.app.stories;

import dev.holdfast.policy.Goal.Operation;
import dev.holdfast.policy.Replication;
import dev.holdfast.policy.Role;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/**
 * What a database can read and write, counted without the engine. The policy says only what kind of
 * quorum a role has. The members are those that have really joined.
 */
record Count(List<PolicyMembers> policies, Collection<PodState> members) {
    /** An operation that fails for some members of a role. */
    record Failure(String role, List<String> members, Operation operation, boolean enforced) {}

    /** The reads and writes that fail. */
    Set<Failure> failing(Predicate<PodState> up) {
        Set<Failure> failing = count(up);
        failing.removeIf(failure -> failure.operation == Operation.Data);
        return failing;
    }

    /** The data that too few members have. */
    Set<Failure> lost(Predicate<PodState> hasData) {
        Set<Failure> lost = count(hasData);
        lost.removeIf(failure -> failure.operation != Operation.Data);
        return lost;
    }

    private Set<Failure> count(Predicate<PodState> up) {
        Set<Failure> failing = new LinkedHashSet<>();
        for (PolicyMembers policy : policies) {
            for (int index = 0; index < policy.roles().size(); index++) {
                Role role = policy.roles().get(index).role();
                for (List<PodState> group : groups(policy, index)) {
                    count(
                            role,
                            group,
                            up,
                            operation ->
                                    failing.add(
                                            new Failure(
                                                    role.name(),
                                                    group.stream().map(PodState::name).toList(),
                                                    operation,
                                                    policy.isEnforced() && !role.onlyWarns())));
                }
            }
        }
        return failing;
    }

    private static void count(
            Role role, List<PodState> group, Predicate<PodState> up, Consumer<Operation> fails) {
        Replication copies = role.replication();
        ToIntFunction<PodState> votes = pod -> copies.votes(pod.labels());
        ToIntFunction<PodState> data = pod -> copies.data(pod.labels());
        int size =
                copies.erasure().isPresent()
                        ? copies.factor()
                        : group.stream().mapToInt(votes).sum();
        int votesUp = group.stream().filter(up).mapToInt(votes).sum();
        int dataUp = group.stream().filter(up).mapToInt(data).sum();
        if (dataUp < copies.dataUnits()) {
            fails.accept(Operation.Data);
        }
        if (votesUp < Math.min(size, role.quorum().readOf(size)) || dataUp < copies.dataUnits()) {
            fails.accept(Operation.Read);
        }
        if (votesUp < Math.min(size, role.quorum().writeOf(size))
                || dataUp < Math.max(copies.dataUnits(), Math.min(size, role.quorum().acks()))) {
            fails.accept(Operation.Write);
        }
    }

    private List<List<PodState>> groups(PolicyMembers policy, int role) {
        Map<String, List<PodState>> groups = new TreeMap<>();
        for (PodState pod : members) {
            if (policy.rolesOf(pod).contains(role)) {
                policy.roles()
                        .get(role)
                        .groupsOf(pod)
                        .forEach(name ->
                                groups.computeIfAbsent(name, _ -> new ArrayList<>()).add(pod));
            }
        }
        Replication copies = policy.roles().get(role).role().replication();
        return groups.values().stream()
                .flatMap(all ->
                        (copies.sharing() == Replication.By.Any
                                        ? choices(copies, all)
                                        : List.of(all))
                                .stream())
                .toList();
    }

    /** Each set of members that the database may have chosen for a piece of its data. */
    private static List<List<PodState>> choices(Replication copies, List<PodState> all) {
        List<List<PodState>> choices = new ArrayList<>();
        for (int bits = 1; bits < 1 << all.size(); bits++) {
            if (Integer.bitCount(bits) == Math.min(copies.factor(), all.size())) {
                choices.add(BitSet.valueOf(new long[] {bits}).stream().mapToObj(all::get).toList());
            }
        }
        int least =
                choices.stream().mapToInt(choice -> crowding(copies, choice)).min().orElseThrow();
        choices.removeIf(choice -> crowding(copies, choice) > least);
        return choices;
    }

    /** A database with racks takes only the choices for which this is least. */
    private static int crowding(Replication copies, List<PodState> choice) {
        if (copies.rack().isEmpty()) {
            return 0;
        }
        Replication.Rack rack = copies.rack().get();
        Map<String, Integer> inRack = new HashMap<>();
        for (PodState pod : choice) {
            String node = pod.node().orElseThrow();
            inRack.merge(
                    copies.rackOf(pod.labels())
                            .orElse(rack.domain().equals("node") ? node : node.substring(0, 1)),
                    1,
                    Integer::sum);
        }
        return rack.max()
                .map(max -> Math.max(max, Collections.max(inRack.values())))
                .orElse(-inRack.size());
    }
}
