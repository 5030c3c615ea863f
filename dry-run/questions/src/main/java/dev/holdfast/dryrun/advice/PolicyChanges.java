package dev.holdfast.dryrun.advice;

import dev.holdfast.dryrun.advice.AdviceStep.Action;
import dev.holdfast.dryrun.advice.AdviceTrial.Option;
import dev.holdfast.policy.Amount;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.Domain;
import dev.holdfast.policy.Replication;
import dev.holdfast.policy.Role;
import dev.holdfast.policy.check.PolicyValidator;
import dev.holdfast.view.Bystanders;
import dev.holdfast.view.Change;
import dev.holdfast.view.PodState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Proposes edits of the policy itself, for {@link AdviceSearch} to try. A goal may fail only
 * because the policy describes the database wrongly, for example with a replication factor from
 * before a scale-up. The last resort is a smaller quorum.
 */
final class PolicyChanges {
    private PolicyChanges() {}

    /**
     * Proposes other descriptions of the replication. Each fits another kind of database, and only
     * the user knows which is true.
     */
    static Stream<Option> corrections(AdviceTrial trial, int goal) {
        return Stream.concat(byRacks(trial, goal), allHoldAll(trial, goal));
    }

    /**
     * Proposes a higher replication factor, if the database has more members than that and the
     * policy does not say that it shards.
     */
    private static Stream<Option> allHoldAll(AdviceTrial trial, int goal) {
        Replication replication = trial.members().role().replication();
        List<PodState> group = trial.membersOfFailingGroup(goal);
        int members = group.size() - Bystanders.among(group).size();
        if (trial.policy().policy().generated()
                || !trial.goals().get(goal).reported().isEmpty()
                || replication.by().filter(by -> by != Replication.By.All).isPresent()
                || replication.rack().isPresent()
                || replication.erasure().isPresent()
                || replication.unitsPerMember() != 1
                || members <= replication.factor()) {
            return Stream.empty();
        }
        AdviceStep step =
                new AdviceStep(
                        Action.CorrectPolicy,
                        trial.members().role().name(),
                        "",
                        yaml(Map.of("factor", members)),
                        "all %d members hold all data".formatted(members));
        return option(
                step, PolicyEdit.resized(trial.policy().policy(), trial.roleIndex(), members));
    }

    /**
     * Proposes to declare that the database chooses which members hold each piece of data ({@code
     * by: Any}), and spreads the copies over racks, as Cassandra and Kafka can. The rack is the
     * first failure domain of the goal that is larger than a node.
     */
    private static Stream<Option> byRacks(AdviceTrial trial, int goal) {
        Role role = trial.members().role();
        Replication replication = role.replication();
        boolean allHoldAll = replication.sharing() == Replication.By.All;
        // With no more members than copies, the database has no holders to choose among. The
        // factor of a generated policy may be just the number of its members.
        if ((allHoldAll || trial.policy().policy().generated())
                && memberCount(trial) <= replication.factor()) {
            return Stream.empty();
        }
        Map<String, Object> values = new LinkedHashMap<>();
        if (allHoldAll) {
            values.put("by", "Any");
        }
        // A policy that names its replica groups or its rack already says how copies are spread.
        boolean choosesWithoutRack =
                replication.sharing() == Replication.By.Any && replication.rack().isEmpty();
        if (allHoldAll || choosesWithoutRack) {
            role.survive().get(goal).lose().keySet().stream()
                    .filter(domain -> !domain.equals(Domain.NODE_NAME))
                    .findFirst()
                    .ifPresent(domain -> values.put("rack", rack(trial, domain)));
        }
        return values.isEmpty()
                ? Stream.empty()
                : edited(trial, Action.CorrectPolicy, "replication", values);
    }

    /** Counts a role's pods without those that only share its labels, such as exporters. */
    private static int memberCount(AdviceTrial trial) {
        return trial.members().all().size()
                - Bystanders.among(trial.members().all().values()).size();
    }

    private static Map<String, Object> rack(AdviceTrial trial, String domain) {
        Map<String, Object> rack = new LinkedHashMap<>();
        rack.put("domain", domain);
        rackLabels(trial).forEach(label -> rack.put("label", label));
        return rack;
    }

    /** Returns the label ending in {@code /rack} that all members have, if there is just one. */
    private static Set<String> rackLabels(AdviceTrial trial) {
        List<PodState> members = new ArrayList<>();
        trial.members().all().forEach((_, pod) -> members.add(pod));
        Set<String> labels = new TreeSet<>();
        if (!members.isEmpty()) {
            labels.addAll(members.getFirst().labels().keySet());
            labels.removeIf(label -> !label.endsWith("/rack"));
            members.forEach(pod -> labels.retainAll(pod.labels().keySet()));
        }
        return labels.size() == 1 ? labels : Set.of();
    }

    /**
     * Proposes more synchronous standbys. A preset gives a primary with {@code n} of them the read
     * quorum {@code factor - n}: among so many members, one has the last writes.
     */
    static Stream<Option> moreStandbys(AdviceTrial trial) {
        Role role = trial.members().role();
        int factor = role.replication().factor();
        int write = role.quorum().writeOf(factor);
        if (!trial.policy().policy().generated()
                || role.replication().by().equals(Optional.of(Replication.By.Any))
                || role.replication().erasure().isPresent()
                || !(role.quorum().read().orElse(Amount.Word.Majority)
                        instanceof Amount.Units(int read))
                || write > factor - read + 1) {
            return Stream.empty();
        }
        return IntStream.range(factor - read + 1, factor)
                .boxed()
                .flatMap(standbys ->
                        option(
                                new AdviceStep(
                                        Action.AddSynchronous,
                                        role.name(),
                                        "",
                                        String.valueOf(standbys),
                                        ""),
                                PolicyEdit.role(
                                        trial.policy().policy(),
                                        trial.roleIndex(),
                                        "quorum",
                                        Map.of(
                                                "read",
                                                factor - standbys,
                                                "write",
                                                write == 1 ? 1 : standbys + 1))));
    }

    /** Proposes a quorum of one for reads and writes. */
    static Stream<Option> lowerQuorum(AdviceTrial trial) {
        Role role = trial.members().role();
        int factor = role.replication().factor();
        // A preset says by: Any where clients choose the quorum. Other databases have no such
        // choice.
        boolean isFixed =
                trial.policy().policy().generated()
                        && !role.replication().by().equals(Optional.of(Replication.By.Any));
        if (isFixed
                || role.replication().erasure().isPresent()
                || (role.quorum().readOf(factor) == 1 && role.quorum().writeOf(factor) == 1)) {
            return Stream.empty();
        }
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("read", "One");
        values.put("write", "One");
        return edited(trial, Action.LowerQuorum, "quorum", values);
    }

    private static Stream<Option> edited(
            AdviceTrial trial, Action action, String section, Map<String, Object> values) {

        AdviceStep step =
                new AdviceStep(action, trial.members().role().name(), "", yaml(values), "");
        return option(
                step, PolicyEdit.role(trial.policy().policy(), trial.roleIndex(), section, values));
    }

    private static Stream<Option> option(AdviceStep step, Optional<DataPlacementPolicy> edited) {
        return edited
                // Admission would refuse it, for example by: Any beside votes.
                .filter(policy -> PolicyValidator.malformed(policy).isEmpty())
                .map(policy -> new Option(List.of(step), List.of(new Change.PolicyPut(policy))))
                .stream();
    }

    /** Formats a value in YAML's flow style. */
    private static String yaml(Object value) {
        return value instanceof Map<?, ?> map
                ? map.entrySet().stream()
                        .map(field -> field.getKey() + ": " + yaml(field.getValue()))
                        .collect(Collectors.joining(", ", "{", "}"))
                : value.toString();
    }
}
