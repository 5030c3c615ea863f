package dev.holdfast.operations.drain;

import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.drain.BudgetHold;
import dev.holdfast.dryrun.drain.DrainAssessor;
import dev.holdfast.dryrun.drain.ReplacedCopies;
import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.NodeLeases;
import dev.holdfast.eviction.SilentNodes;
import dev.holdfast.eviction.members.DrainedPods;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.reason.Reason;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.VolumeState;
import dev.holdfast.view.VolumeState.Copies;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The last check before each eviction and each command of a wave. A wave was safe when it was
 * planned, but a node elsewhere may have failed since. So this class reads the affected objects
 * again, and asks once more whether the data is safe. If Holdfast's eviction webhook is not
 * installed, nothing else does.
 *
 * <p>It also distrusts nodes that are still Ready although their kubelets have stopped renewing
 * their Leases.
 */
final class WaveApproval {
    private static final String CHANGED = "its pods or their copies have just changed";

    private final DrainContext context;
    private Questions seen;
    private final NodeLeases leases = new NodeLeases();

    /** Ready nodes that the wave counts on, and whose kubelets do not renew their Leases. */
    private List<String> silent = List.of();

    /** Whether the state that the last call judged was still current when it returned. */
    private boolean judged;

    /** Whether the wave was allowed, and its nodes hold no data once their pods are gone. */
    private final boolean emptyIsHarmless;

    private Instant nextQuestion = Instant.MIN;
    private Optional<String> refusal = Optional.empty();

    /**
     * @param allowed the nodes that were allowed to go in the state {@code seen}; may be empty
     */
    WaveApproval(DrainContext context, Questions seen, List<String> allowed) {
        this.context = context;
        this.seen = seen;
        this.emptyIsHarmless =
                !allowed.isEmpty()
                        && !context.options().replaces()
                        && !keepsData(seen, Set.copyOf(allowed));
    }

    /** Whether a node may serve a database after its drain: by a pod that stays, or by a copy. */
    private static boolean keepsData(Questions state, Set<String> nodes) {
        List<VolumeState> volumes = new ArrayList<>();
        state.databases().view().forEachVolume(volumes::add);
        return keepsMember(state, nodes)
                || volumes.stream()
                        .map(VolumeState::copies)
                        .anyMatch(copies ->
                                copies instanceof Copies.Listed
                                        || copies instanceof Copies.Unknown);
    }

    /** Whether a member stays on one of these nodes: a static pod, or one of a DaemonSet. */
    static boolean keepsMember(Questions state, Set<String> nodes) {
        ClusterView view = state.databases().view();
        return nodes.stream()
                .flatMap(node -> view.podsOn(node).stream())
                .anyMatch(pod -> DrainedPods.staysOnNode(pod) && !view.policiesOf(pod).isEmpty());
    }

    /**
     * Returns why nothing may be taken down now, or empty if it may.
     *
     * @param nodes all nodes of the wave that are down or may go down
     * @param pods the pods that are to be evicted, or to go down with their node
     */
    Optional<String> refusal(List<String> nodes, List<PodState> pods) throws CommandFailed {
        Instant start = context.cluster().now();
        boolean harmless = pods.isEmpty() && emptyIsHarmless;
        judged = false;
        if (!harmless && refusal.isPresent() && start.isBefore(nextQuestion)) {
            return refusal;
        }

        Set<String> known = podsOn(nodes);
        context.cluster()
                .confirm(
                        AffectedData.of(seen, nodes)
                                .and(pods.stream().filter(pod -> !wasSeen(pod)).toList()));
        context.journal().confirm();
        if (!known.containsAll(podsOn(nodes))) {
            return Optional.of(CHANGED);
        }
        if (harmless) {
            return Optional.empty();
        }
        Set<String> names = Set.copyOf(nodes);
        seen = context.look(pod -> pod.node().filter(names::contains).isPresent());
        AffectedData affected = AffectedData.of(seen, nodes);
        silent =
                List.copyOf(
                        leases.among(
                                        affected.countedOn(seen.databases().view()),
                                        context.cluster().now(),
                                        context.cluster()::renewals)
                                .all());
        refusal =
                objection(seen, nodes)
                        .or(() ->
                                silent.isEmpty()
                                        ? Optional.empty()
                                        : objection(withSilentDead(), nodes)
                                                .map(_ -> SilentNodes.needing(silent)))
                        .map(answer -> Reason.withFixes(answer.reasons()));
        // To judge a large cluster takes seconds, and so does --ask.
        judged =
                pods.stream().allMatch(this::wasSeen)
                        && !affected.hasSuffered(seen.situation().view(), context.cluster().view());
        nextQuestion = context.cluster().now().plusSeconds(1).plus(context.since(start));
        return judged ? refusal : refusal.or(() -> Optional.of(CHANGED));
    }

    /**
     * Returns the volume copies that are destroyed with these nodes, if they are replaced. Call
     * this right after an approval.
     */
    Optional<ReplacedCopies> replacedCopies(List<String> nodes) {
        return assess(seen, nodes).flatMap(DrainAssessor.Assessment::replacedCopies);
    }

    /** Returns the state that was judged last. */
    Questions seen() {
        return seen;
    }

    /** Explains a refused eviction, if a budget keeps the pod on a dead node. */
    Optional<String> heldOnDeadNode(PodState pod) {
        return pod
                .node()
                .map(seen.situation().view()::node)
                .filter(node -> !node.ready())
                .flatMap(node -> assess(seen, List.of(node.name())))
                .stream()
                .flatMap(node -> node.budgets().stream())
                .filter(hold -> hold.isOnDeadNode() && hold.pods().contains(pod.key()))
                .findFirst()
                .map(BudgetHold::textWithRemedy);
    }

    /**
     * Returns those of these pods that may leave ahead of the others: one member, one rack, or
     * none. Call this right after a refusal.
     */
    List<PodState> inTurn(List<String> nodes, List<PodState> pods) {
        if (!judged || nodes.size() > 1) {
            return List.of();
        }
        return assess(withSilentDead(), nodes)
                .map(DrainAssessor.Assessment::firstInTurn)
                .orElse(List.of())
                .stream()
                .flatMap(first -> pods.stream().filter(pod -> pod.key().equals(first.key())))
                .toList();
    }

    private Set<String> podsOn(List<String> nodes) {
        return nodes.stream()
                .flatMap(node -> context.cluster().pods(node).stream())
                .map(PodState::uid)
                .collect(Collectors.toSet());
    }

    private boolean wasSeen(PodState pod) {
        @Nullable PodState known = seen.situation().view().pod(pod.namespace(), pod.name());
        return known != null && known.uid().equals(pod.uid()) && known.node().equals(pod.node());
    }

    private Questions withSilentDead() {
        return seen.supposing(SilentNodes.deaths(seen.situation().view(), silent));
    }

    /** Returns why the nodes may not be down in a state, or empty if the data is safe. */
    private Optional<EvictionAnswer> objection(Questions state, List<String> nodes) {
        return assess(state, nodes)
                .map(DrainAssessor.Assessment::verdict)
                .flatMap(verdict ->
                        switch (verdict.kind()) {
                            case DATA_AT_RISK, NODES_UNREAD, CLUSTER_UNREAD ->
                                    Optional.of(verdict.answer());
                            // Successors were judged before the wave. While it runs, their spread
                            // is uneven.
                            case POD_STAYS_PENDING, ALLOWED -> Optional.empty();
                        });
    }

    /** Assesses those of some nodes that still exist. Empty if none does. */
    private Optional<DrainAssessor.Assessment> assess(Questions state, List<String> nodes) {
        return Optional.of(
                        nodes.stream()
                                .filter(node -> state.situation().view().nodeId(node) >= 0)
                                .toList())
                .filter(present -> !present.isEmpty())
                .map(
                        new DrainAssessor(
                                        state.situation(),
                                        state.databases(),
                                        context.options().replaces())
                                ::of);
    }
}
