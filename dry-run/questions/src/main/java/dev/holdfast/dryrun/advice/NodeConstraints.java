package dev.holdfast.dryrun.advice;

import dev.holdfast.dryrun.advice.AdviceTrial.Option;
import dev.holdfast.policy.Domain;
import dev.holdfast.policy.Goal;
import dev.holdfast.policy.Role;
import dev.holdfast.replica.DataPins;
import dev.holdfast.replica.HostData;
import dev.holdfast.status.Wording;
import dev.holdfast.view.Change;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.NodeAffinity.Requirement;
import dev.holdfast.view.NodeAffinity.Term;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.SchedulingConstraints;
import dev.holdfast.view.StatefulSetState;
import dev.holdfast.view.Topology;
import dev.holdfast.whatif.WhatIf;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds out whether the members' own nodeSelector or required node affinity keeps them from
 * spreading, as {@code topology.kubernetes.io/zone: a} in a pod template does. Proposes to remove
 * such a key, or explains why a goal cannot hold on the nodes that they may use.
 */
final class NodeConstraints {
    private static final int MOST_KEYS = 4;

    private NodeConstraints() {}

    /**
     * Proposes to remove one label key at a time from the members' constraints, the keys of failure
     * domains first.
     */
    static Stream<Option> options(AdviceTrial trial) {
        List<String> domains =
                trial.policy().policy().spec().domains().stream().map(Domain::key).toList();
        return trial.members().all().values().stream()
                .flatMap(pod -> pod.constraints().affinity().terms().stream())
                .flatMap(term -> term.labels().stream())
                .map(Requirement::key)
                .distinct()
                .filter(key -> !key.equals(Domain.NODE.key()) || !hasHostPaths(trial))
                .sorted(
                        Comparator.comparing((String key) -> !domains.contains(key))
                                .thenComparing(Comparator.naturalOrder()))
                .limit(MOST_KEYS)
                .map(key -> without(trial, key));
    }

    /**
     * Returns a clause that says why no placement on the members' nodes can meet a goal, if that is
     * known.
     */
    static Optional<String> note(AdviceTrial trial, Goal goal) {
        return pinned(trial, goal).or(() -> tooFew(trial, goal));
    }

    /**
     * Says that the cluster has too few values of a domain for any number of members, if it has.
     */
    private static Optional<String> tooFew(AdviceTrial trial, Goal goal) {
        Role role = trial.members().role();
        int factor = role.replication().factor();
        boolean majority =
                !goal.afterFailover()
                        && factor > 2
                        && role.replication().external() == 0
                        && 2 * role.quorum().writeOf(factor) > factor;
        for (Map.Entry<String, Integer> loss : goal.lose().entrySet()) {
            int values = WhatIf.valuesOf(trial.view(), loss.getKey()).size();
            int needed = (majority ? 2 : 1) * loss.getValue() + 1;
            if (values > 0 && values < needed) {
                return Optional.of(
                        "the cluster has only %s, and %s needs %d"
                                .formatted(
                                        Wording.count(values, loss.getKey()),
                                        majority ? "a majority" : "this goal",
                                        needed));
            }
        }
        return Optional.empty();
    }

    /** Says so if the members' constraints allow only one value of a domain that a goal loses. */
    private static Optional<String> pinned(AdviceTrial trial, Goal goal) {
        List<NodeAffinity> affinities =
                trial.members().all().values().stream()
                        .map(pod -> DataPins.without(trial.view(), pod).constraints().affinity())
                        .distinct()
                        .toList();
        if (affinities.stream().anyMatch(NodeAffinity::isEmpty)) {
            return Optional.empty();
        }
        List<NodeState> nodes =
                trial.view().nodes().stream()
                        .filter(node -> affinities.stream().anyMatch(one -> one.matches(node)))
                        .toList();
        for (Domain domain : trial.policy().policy().spec().domains()) {
            List<String> values =
                    nodes.stream()
                            .filter(node ->
                                    domain.name().equals(Domain.NODE_NAME)
                                            || Topology.hasLabel(domain, node))
                            .map(node -> Topology.valueOf(domain, node))
                            .filter(Objects::nonNull)
                            .distinct()
                            .toList();
            if (goal.lose().containsKey(domain.name()) && values.size() == 1) {
                return Optional.of(
                        "the nodeSelector or node affinity of the members allows only %s %s"
                                .formatted(domain.name(), values.getFirst()));
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the change that removes a label key from the node affinity of all members and their
     * templates.
     */
    private static Option without(AdviceTrial trial, String key) {
        List<Change> changes = new ArrayList<>();
        trial.members()
                .all()
                .values()
                .forEach(pod -> changes.add(new Change.PodPut(without(pod, key))));
        for (StatefulSetState owner :
                trial.view().statefulSets(trial.policy().policy().namespace())) {
            if (trial.members().all().values().stream().anyMatch(owner::owns)) {
                changes.add(
                        new Change.StatefulSetPut(
                                owner.withTemplate(pod ->
                                        pod.constraints =
                                                without(owner.template(), key).constraints())));
            }
        }
        return new Option(
                List.of(
                        new AdviceStep(
                                AdviceStep.Action.Unpin,
                                trial.members().role().name(),
                                "",
                                key,
                                "")),
                changes);
    }

    /** Such a member is pinned to its data, and only a new member can replace it. */
    private static boolean hasHostPaths(AdviceTrial trial) {
        return trial.members().all().values().stream()
                .anyMatch(pod -> !HostData.of(trial.view(), pod).isEmpty());
    }

    /** Returns a pod whose node affinity does not ask for a label. */
    static PodState without(PodState pod, String key) {
        List<Term> terms =
                pod.constraints().affinity().terms().stream()
                        .map(term ->
                                new Term(
                                        term.labels().stream()
                                                .filter(one -> !one.key().equals(key))
                                                .toList(),
                                        term.fields()))
                        .toList();
        // A term that asks for nothing would match no node.
        boolean free =
                terms.stream().anyMatch(term -> term.labels().isEmpty() && term.fields().isEmpty());
        NodeAffinity affinity = free ? NodeAffinity.ANYWHERE : new NodeAffinity(terms);
        return pod.with(fields ->
                fields.constraints =
                        new SchedulingConstraints(affinity, pod.constraints().tolerations()));
    }
}
