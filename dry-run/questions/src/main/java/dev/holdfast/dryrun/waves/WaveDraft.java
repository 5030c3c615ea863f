package dev.holdfast.dryrun.waves;

import dev.holdfast.dryrun.drain.StoppedApplications;
import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.members.AcceptedPauses;
import dev.holdfast.eviction.members.SharedDisks;
import dev.holdfast.eviction.storage.JointDrain;
import dev.holdfast.view.PodState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A set of nodes that may be drained together, which {@link WaveSearch} fills step by step. {@link
 * #add} accepts more nodes only if the wave stays within {@code --max} and the
 * PodDisruptionBudgets, leaves DNS and the API server running, keeps all data safe, destroys at
 * most one copy of each volume and one disk of each replica group, and leaves room for the evicted
 * pods.
 */
final class WaveDraft {

    /**
     * What every wave must keep to.
     *
     * @param none the drain of no node
     * @param budgets whether PodDisruptionBudgets count
     */
    record Rules(
            JointDrain none,
            PodShapes shapes,
            LackOfRoom lacks,
            ClusterServices services,
            StatelessWorkloads workloads,
            StoppedApplications applications,
            int max,
            boolean budgets) {

        Rules withoutBudgets() {
            return new Rules(none, shapes, lacks, services, workloads, applications, max, false);
        }
    }

    private final Rules rules;
    private final List<CandidateNode> nodes = new ArrayList<>();
    private final Set<String> names = new HashSet<>();
    private final Map<String, Integer> spent = new HashMap<>();
    private final Set<CandidateNode.Kind> refusedKinds = new HashSet<>();

    private final WaveVolumes volumes = new WaveVolumes();
    private final Set<String> stopping = new HashSet<>();
    private final WavePacking room;
    private JointDrain drain;
    private boolean warned;

    WaveDraft(Rules rules) {
        this.rules = rules;
        this.room = new WavePacking(rules.shapes, rules.lacks);
        this.drain = rules.none;
    }

    List<CandidateNode> nodes() {
        return nodes;
    }

    /** How many more nodes the limit allows. */
    int free() {
        return rules.max - nodes.size();
    }

    /**
     * Returns what would stop or be lost in this wave. Each addition saw only a part of the nodes,
     * so all are judged again.
     */
    List<String> warnings() {
        List<String> ofData = warned ? with(rules.none, nodes).answer().warnings() : List.of();
        return Stream.of(ofData, rules.workloads.warnings(names)).flatMap(List::stream).toList();
    }

    private static JointDrain.Step with(JointDrain drain, List<CandidateNode> more) {
        return drain.tryWith(
                more.stream().map(CandidateNode::name).toList(),
                more.stream().flatMap(node -> node.members().stream()).toList());
    }

    List<PodState> waiting() {
        return room.waiting();
    }

    /** Whether the database of a member stops until it runs again. */
    boolean needs(PodState member) {
        return stopping.contains(member.key());
    }

    int leaders() {
        return nodes.stream().mapToInt(node -> node.leaders().size()).sum();
    }

    /**
     * Returns a cheap, stateful test of which nodes are worth trying to add, each on top of those
     * that passed before. This spares large databases most of the exact checks.
     */
    Predicate<CandidateNode> sieve() {
        Map<String, Integer> sums = new HashMap<>();
        WaveVolumes passed = new WaveVolumes();
        return node ->
                node.kinds().stream().noneMatch(refusedKinds::contains)
                        && reserve(node, sums, passed).isEmpty();
    }

    /** Adds all of these nodes, or says why none was added. */
    Optional<WaveBlocker> add(List<CandidateNode> more) {
        if (more.size() > free()) {
            return Optional.of(new WaveBlocker.Full(rules.max));
        }
        Map<String, Integer> sums = new HashMap<>();
        WaveVolumes passed = new WaveVolumes();
        for (CandidateNode node : more) {
            Optional<WaveBlocker> overLimit = reserve(node, sums, passed);
            if (overLimit.isPresent()) {
                return overLimit;
            }
        }
        Set<String> further = more.stream().map(CandidateNode::name).collect(Collectors.toSet());
        Optional<String> stopped =
                rules.services.vitalOnlyOn(node -> names.contains(node) || further.contains(node));
        if (stopped.isPresent()) {
            return Optional.of(new WaveBlocker.Stopped(stopped.get()));
        }
        JointDrain.Step step = with(drain, more);
        if (!step.answer().allowed()) {
            if (more.size() == 1 && !nodes.isEmpty()) {
                step.against().ifPresent(policy -> learn(more.getFirst(), policy));
            }
            return Optional.of(new WaveBlocker.Data(step.answer(), false));
        }
        if (!step.sharedDisks().isEmpty()) {
            SharedDisks disks = step.sharedDisks().getFirst();
            if (more.size() == 1) {
                learn(more.getFirst(), disks.database());
            }
            return Optional.of(new WaveBlocker.SameGroup(disks));
        }
        for (PodState member : step.stopping()) {
            EvictionAnswer alone = rules.applications.of(member, member.node().stream().toList());
            if (!alone.allowed()) {
                return Optional.of(new WaveBlocker.Data(alone, false));
            }
        }
        Optional<PodState> podWithoutRoom = room.take(more, step.stopping());
        if (podWithoutRoom.isPresent()) {
            return Optional.of(
                    new WaveBlocker.NoRoom(
                            podWithoutRoom.get().key(),
                            AcceptedPauses.remedy(rules.shapes.view(), podWithoutRoom.get())));
        }
        drain = step.drain();
        step.stopping().forEach(pod -> stopping.add(pod.key()));
        warned |= !step.answer().warnings().isEmpty();
        nodes.addAll(more);
        names.addAll(further);
        more.forEach(volumes::add);
        sums.forEach((budget, pods) -> spent.merge(budget, pods, Integer::sum));
        return Optional.empty();
    }

    private void learn(CandidateNode node, String policy) {
        List<CandidateNode.Kind> kinds =
                node.kinds().stream().filter(kind -> kind.policy().equals(policy)).toList();
        if (kinds.size() == 1) {
            refusedKinds.addAll(kinds);
        }
    }

    /**
     * Checks a node against the limits for copies of volumes and against the budgets.
     *
     * @param sums what other new nodes use of the budgets; gets the node's shares if it fits
     * @param passed the volumes of those nodes; gets the node's volumes if it fits
     */
    private Optional<WaveBlocker> reserve(
            CandidateNode node, Map<String, Integer> sums, WaveVolumes passed) {
        Optional<WaveBlocker> blocker =
                volumes.against(node).or(() -> passed.against(node)).or(() -> spend(node, sums));
        if (blocker.isEmpty()) {
            passed.add(node);
        }
        return blocker;
    }

    /**
     * Checks a node against the budgets. A single node may have more pods than a budget allows,
     * since they then go one after the other.
     *
     * @param sums what other new nodes use; the node's shares are added if they fit
     */
    private Optional<WaveBlocker> spend(CandidateNode node, Map<String, Integer> sums) {
        List<WaveBudgets.Share> shares = rules.budgets ? node.spends() : List.of();
        for (WaveBudgets.Share share : shares) {
            int before = spent.getOrDefault(share.key(), 0) + sums.getOrDefault(share.key(), 0);
            if (before > 0 && before + share.pods() > share.allowed()) {
                return Optional.of(
                        new WaveBlocker.Spent(
                                share.budget(), Math.max(1, share.allowed()), share.rule()));
            }
        }
        shares.forEach(share -> sums.merge(share.key(), share.pods(), Integer::sum));
        return Optional.empty();
    }
}
