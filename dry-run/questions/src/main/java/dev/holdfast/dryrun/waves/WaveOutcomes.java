package dev.holdfast.dryrun.waves;

import static java.util.Objects.requireNonNull;

import dev.holdfast.dryrun.drain.DrainAssessor;
import dev.holdfast.dryrun.drain.DrainOutcomes;
import dev.holdfast.eviction.members.GuardedRoles;
import dev.holdfast.policy.Domain;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.whatif.PodOutcome;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Simulates the waves that the search has proposed, so that they name the same pods and causes as
 * {@code drain-check}. That looks at every node for each member, so in a large cluster the later
 * waves keep the search's estimate.
 */
final class WaveOutcomes {
    /** Limits the looks at nodes and pods for all waves together. */
    private static final long MOST_LOOKS = 200_000;

    private final ClusterView view;
    private final DrainAssessor assessor;
    private final Map<String, Long> openNodes;
    private final Map<List<String>, Optional<DrainOutcomes>> simulated = new HashMap<>();
    private long looks;

    WaveOutcomes(ClusterView view, DrainAssessor assessor) {
        this.view = view;
        this.assessor = assessor;
        this.openNodes = countOpen(view.nodes().stream());
    }

    /**
     * Returns what becomes of the pods of a wave, or empty if the limit is reached. A first wave of
     * one node is always simulated.
     */
    Optional<DrainOutcomes> of(WaveDraft draft) {
        return simulated.computeIfAbsent(
                draft.nodes().stream().map(CandidateNode::name).sorted().toList(),
                names -> {
                    long cost =
                            view.nodeCount()
                                    + draft.nodes().stream()
                                            .mapToLong(node ->
                                                    (long) node.members().size() * view.nodeCount()
                                                            + 10L * node.evicted().size())
                                            .sum();
                    if (looks + cost > MOST_LOOKS && (looks > 0 || names.size() > 1)) {
                        return Optional.empty();
                    }
                    looks += cost;
                    return Optional.of(assessor.outcomes(names));
                });
    }

    /**
     * Returns a member that its database needs, and that the search has placed although the
     * simulation leaves it Pending.
     */
    Optional<PodState> unconfirmed(WaveDraft draft) {
        return draft.nodes().stream()
                .flatMap(node -> node.members().stream())
                .filter(pod -> draft.needs(pod) && !draft.waiting().contains(pod))
                .filter(pod ->
                        of(draft)
                                .filter(outcomes ->
                                        outcomes.byPod().get(pod.key())
                                                instanceof PodOutcome.Pending)
                                .isPresent())
                .findFirst();
    }

    /** Returns the sorted keys of the pods that get no node during a wave. */
    List<String> waiting(WaveDraft draft) {
        return of(draft)
                .map(DrainOutcomes::waiting)
                .orElseGet(() ->
                        Stream.concat(draft.waiting().stream(), waitingForZones(draft))
                                .map(PodState::key)
                                .distinct()
                                .sorted()
                                .toList());
    }

    /** Whether some wave was not simulated. */
    boolean hasEstimates() {
        return simulated.containsValue(Optional.<DrainOutcomes>empty());
    }

    /**
     * Returns the members that stay Pending because the wave takes all nodes of their zone. An
     * enforced policy keeps a member in its zone, unless its database is down without it.
     */
    private Stream<PodState> waitingForZones(WaveDraft draft) {
        Map<String, Long> going =
                countOpen(draft.nodes().stream().map(node -> requireNonNull(view.node(node.id()))));
        return draft.nodes().stream()
                .filter(node ->
                        going.getOrDefault(node.zone(), 0L)
                                .equals(openNodes.getOrDefault(node.zone(), 0L)))
                .flatMap(node -> node.evicted().stream())
                .filter(pod -> !GuardedRoles.enforcing(view, pod).isEmpty() && !draft.needs(pod));
    }

    /** By zone, how many of these nodes take pods. */
    private static Map<String, Long> countOpen(Stream<NodeState> nodes) {
        return nodes.filter(node -> node.ready() && node.schedulable())
                .collect(
                        Collectors.groupingBy(
                                node -> node.labels().getOrDefault(Domain.ZONE.key(), ""),
                                Collectors.counting()));
    }
}
