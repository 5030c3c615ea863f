package dev.holdfast.dryrun.survive;

import dev.holdfast.eviction.DisruptionBudget;
import dev.holdfast.eviction.DisruptionBudgets;
import dev.holdfast.policy.Domain;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.reason.Kubectl;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What {@code holdfast survive} can still say about a workload with several pods and volumes that
 * no preset recognizes. It may need a majority of its pods, or only one. So the answer shows how
 * the pods are spread, and asks the user to state the need in an annotation.
 *
 * @param domain {@code zone}, or {@code node} where a member's node has no zone
 * @param members how many members each value of the domain has; those without a node are in none
 * @param halfOrMore the values that have half of all members or more
 * @param commands the {@code kubectl annotate} commands for that, in which the user must fill in
 *     the value
 */
public record UnknownWorkload(
        String domain,
        Map<String, Integer> members,
        List<String> halfOrMore,
        List<OfBudget> budgets,
        List<String> commands) {
    /** Stands before the commands. They name no value, because a wrong one makes a false yes. */
    public static final String HOW_TO_SAY =
            "Look up what its data needs, and say so. VALUE is majority, one-copy or none:";

    /**
     * Images of software that keeps each part of its data on only some members. A majority of all
     * may lack a part.
     */
    private static final Pattern SHARDED =
            Pattern.compile(
                    "(.*/)?(cp-)?(kafka|redpanda|bookkeeper|cassandra|scylla|elasticsearch|opensearch|tikv|cockroach|minio)([:@][^/]*)?");

    /**
     * What a PodDisruptionBudget of its pods says.
     *
     * @param pods how many pods it expects
     * @param exceededBy the values of the domain that have more of its members than may be down
     */
    public record OfBudget(String name, int pods, int mayBeDown, List<String> exceededBy) {}

    /**
     * Describes the pods of one workload.
     *
     * @param size the number of its members, including missing ones
     */
    static UnknownWorkload of(
            ClusterView view, DisruptionBudgets budgets, Collection<PodState> pods, int size) {
        List<PodState> placed = pods.stream().filter(pod -> pod.node().isPresent()).toList();
        boolean zones = placed.stream().allMatch(pod -> zone(view, pod).isPresent());
        Function<PodState, String> place =
                pod -> (zones ? zone(view, pod) : pod.node()).orElseThrow();
        Map<String, Integer> members = counted(placed.stream().map(place));
        List<OfBudget> said = new ArrayList<>();
        pods.stream()
                .flatMap(pod -> budgets.selecting(pod).stream())
                .distinct()
                .sorted(Comparator.comparing(DisruptionBudget::name))
                .forEach(budget -> {
                    DisruptionBudget.Count count = budget.count(view);
                    said.add(
                            new OfBudget(
                                    budget.name(),
                                    count.expected(),
                                    count.mayBeDown(),
                                    above(
                                            counted(
                                                    placed.stream()
                                                            .filter(budget::selects)
                                                            .map(place)),
                                            count.mayBeDown())));
                });
        return new UnknownWorkload(
                zones ? Domain.ZONE.name() : Domain.NODE_NAME,
                members,
                above(members, (size - 1) / 2),
                said,
                annotations(pods.stream()));
    }

    private static Optional<String> zone(ClusterView view, PodState pod) {
        return pod.node()
                .map(view::nodeId)
                .filter(id -> id >= 0)
                .map(view::node)
                .map(node -> node.labels().get(Domain.ZONE.key()))
                .filter(zone -> !zone.isEmpty());
    }

    private static Map<String, Integer> counted(Stream<String> places) {
        return places.collect(Collectors.toMap(place -> place, _ -> 1, Integer::sum, TreeMap::new));
    }

    private static List<String> above(Map<String, Integer> members, int limit) {
        return members.entrySet().stream()
                .filter(one -> one.getValue() > limit)
                .map(Map.Entry::getKey)
                .toList();
    }

    /**
     * Returns the commands that annotate the workloads of some pods, sorted. Software that shards
     * its data gets none, because no value would be right.
     */
    public static List<String> annotations(Stream<PodState> pods) {
        return pods.filter(pod ->
                        pod.software().containers().stream()
                                .noneMatch(
                                        container -> SHARDED.matcher(container.image()).matches()))
                .map(pod ->
                        Kubectl.annotate(
                                pod.namespace(), pod.workload(), WellKnown.DATA + "=VALUE"))
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the description in whole sentences. The commands follow the last one. */
    public List<String> sentences() {
        List<String> sentences = new ArrayList<>();
        if (!members.isEmpty()) {
            sentences.add(
                    members.entrySet().stream()
                            .map(one -> domain + " " + one.getKey() + ": " + one.getValue())
                            .collect(Collectors.joining(", ", "Members in ", ".")));
        }
        if (!halfOrMore.isEmpty()) {
            sentences.add(
                    "Without %s: no, if it needs a majority.".formatted(named(halfOrMore, " or ")));
        }
        for (OfBudget budget : budgets) {
            sentences.add(
                    "PodDisruptionBudget %s lets %d of %d pods be down."
                                    .formatted(budget.name, budget.mayBeDown, budget.pods)
                            + (budget.exceededBy.isEmpty()
                                    ? ""
                                    : " There are more in "
                                            + named(budget.exceededBy, ", ")
                                            + "."));
        }
        sentences.add(
                commands.isEmpty()
                        ? "Its software does not work by a majority of all members, so write a policy for it."
                        : HOW_TO_SAY);
        return sentences;
    }

    private String named(List<String> values, String between) {
        return values.stream()
                .map(value -> domain + " " + value)
                .collect(Collectors.joining(between));
    }

    /**
     * Returns the commands that annotate each unrecognized workload with a pod on these nodes,
     * sorted.
     */
    public static List<String> commands(Databases databases, Set<String> nodes) {
        List<PodState> members = new ArrayList<>();
        databases
                .view()
                .forEachPolicy(policy -> {
                    List<PodState> its = policy.members();
                    if (databases.known().containsKey(policy.policy().key())
                            && policy.roles().stream()
                                    .anyMatch(role -> role.role().uncertain().isPresent())
                            && its.stream()
                                    .anyMatch(pod ->
                                            pod.node().filter(nodes::contains).isPresent())) {
                        members.addAll(its);
                    }
                });
        return annotations(members.stream());
    }
}
