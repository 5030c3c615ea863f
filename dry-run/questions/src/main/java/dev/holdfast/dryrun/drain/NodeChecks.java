package dev.holdfast.dryrun.drain;

import dev.holdfast.dryrun.lint.Lint;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.members.DrainedPods;
import dev.holdfast.eviction.volume.VolumeRepair;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.status.Wording;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Assembles the answer of {@code drain-check} for nodes: the verdict of {@link DrainAssessor}, the
 * outcomes of the evicted pods, and the notes for the user. Not thread-safe.
 */
final class NodeChecks {
    /**
     * Limits the search for the members' next nodes, which looks at every pod and node. Beyond this
     * many looks, the answer says that it was not checked.
     */
    private static final long MOST_LOOKS = 500_000;

    private static final String NO_DATABASE = "No database runs there.";

    private final Situation situation;
    private final Databases databases;
    private final ClusterView view;
    private final boolean replace;
    private final Lint findings;
    private final DrainEvidence evidence;

    private final NodePods running;
    private final DrainAssessor assessor;

    /** A note about the claims that fit no disk. */
    private final Optional<String> unplaced;

    NodeChecks(Situation situation, Databases databases, boolean replace) {
        this.situation = situation;
        this.databases = databases;
        this.view = databases.view();
        this.evidence = new DrainEvidence(databases, situation.now());
        this.replace = replace;
        this.findings = Lint.of(databases);
        this.running = new NodePods(databases);
        this.assessor = new DrainAssessor(situation, databases, replace);
        this.unplaced = unplacedClaims(view);
    }

    /** Returns a note about the claims that have got no disk, which hold up no drain. */
    private static Optional<String> unplacedClaims(ClusterView view) {
        Map<String, List<String>> bySystem = new TreeMap<>();
        view.listed()
                .all(ListedFact.VolumePlaces.class)
                .flatMap(places -> places.unplaced().stream())
                .forEach(fact ->
                        Optional.ofNullable(view.volume(fact.volume()))
                                .filter(volume ->
                                        volume.isUnlisted() && DataVolume.isEmpty(view, volume))
                                .map(volume -> view.claimOf(volume.name()))
                                .ifPresent(claim ->
                                        bySystem.computeIfAbsent(
                                                        fact.system(), _ -> new ArrayList<>())
                                                .add(claim)));
        return bySystem.entrySet().stream()
                .map(each ->
                        each.getKey()
                                + " has found no disk for these PVCs, so they have no data on any node: "
                                + Wording.names(each.getValue().stream().sorted().toList()))
                .reduce((one, other) -> one + ". " + other);
    }

    DrainCheck together(List<String> nodes) {
        // Placing one member looks at every node.
        boolean small =
                nodes.size() == 1 || (long) members(nodes).size() * view.nodeCount() <= MOST_LOOKS;
        return of(nodes, small, small);
    }

    Map<String, DrainCheck> all() {
        List<String> nodes = view.nodes().stream().map(NodeState::name).toList();
        long size = view.nodeCount() + running.count();
        boolean ofMembers =
                nodes.stream().map(running::members).filter(NodeChecks::anyMoves).count() * size
                        <= MOST_LOOKS;
        Map<String, DrainCheck> all = new TreeMap<>();
        for (String node : nodes) {
            boolean places =
                    nodes.size() * size <= MOST_LOOKS
                            || (ofMembers && anyMoves(running.members(node)));
            all.put(node, of(List.of(node), places, false));
        }
        return all;
    }

    private List<PodState> members(List<String> nodes) {
        return nodes.stream().flatMap(node -> running.members(node).stream()).toList();
    }

    private static boolean anyMoves(List<PodState> members) {
        return !members.stream().allMatch(DrainedPods::staysOnNode);
    }

    /**
     * Builds the answer for nodes that go together.
     *
     * @param places whether to look for the members' next nodes
     * @param withSteps whether to say if {@code holdfast drain} could free the nodes step by step
     */
    private DrainCheck of(List<String> nodes, boolean places, boolean withSteps) {
        List<PodState> members = members(nodes);
        DrainAssessor.Assessment found = assessor.of(nodes);
        List<String> stopped =
                nodes.stream()
                        .flatMap(node -> assessor.copies().neededBy(node).stream())
                        .distinct()
                        .toList();
        List<String> notes =
                new ArrayList<>(
                        notes(
                                nodes.stream().flatMap(node -> running.on(node).stream()).toList(),
                                members,
                                stopped));
        // A database may have a disk there while it has no pod there.
        if (members.isEmpty() && found.verdict().kind() == DrainAssessor.Kind.DATA_AT_RISK) {
            notes.remove(NO_DATABASE);
        }
        nodes.forEach(node ->
                assessor.holds()
                        .operators()
                        .storage()
                        .volumesOn(node)
                        .flatMap(volume -> severalCopies(volume, node))
                        .forEach(notes::add));
        if (withSteps
                && found.verdict().kind() == DrainAssessor.Kind.DATA_AT_RISK
                && found.mayGoInSteps()) {
            notes.addFirst(
                    "The data lets holdfast drain do it in steps: "
                            + (nodes.size() == 1
                                    ? found.steps().how(nodes.getFirst())
                                    : "these nodes may be drained one after the other.")
                            + " Its --dry-run also checks PDBs and free capacity.");
        }
        List<BudgetHold> budgets = found.budgets();
        EvictionAnswer answer =
                found.verdict()
                        .answer()
                        .and(EvictionAnswer.warning(LostCopy.warnings(found.lostCopies())))
                        .and(EvictionAnswer.warning(found.redundancyWarnings()))
                        .and(EvictionAnswer.warning(found.sharedDiskWarnings()));
        DrainCheck check =
                new DrainCheck(
                        new DrainCheck.Subject(
                                replace ? DrainCheck.Kind.REPLACED_NODE : DrainCheck.Kind.NODE,
                                nodes),
                        BudgetHold.refusing(answer, budgets),
                        places
                                ? Optional.of(assessor.outcomes(nodes))
                                : Optional.of(DrainOutcomes.NONE).filter(_ -> !anyMoves(members)),
                        budgets,
                        notes,
                        findings);
        return evidence.of(check.with(found.replacedCopies()), members, stopped);
    }

    /**
     * Returns the sentences about which databases run on the nodes, and what is assumed about them.
     */
    private List<String> notes(List<PodState> pods, List<PodState> members, List<String> stopped) {
        List<String> notes = new ArrayList<>();
        notes.add(members.isEmpty() ? withoutMembers(pods) : "Databases there: " + keys(members));
        List<PodState> staying = members.stream().filter(DrainedPods::staysOnNode).toList();
        if (!staying.isEmpty()) {
            notes.add(
                    "A drain leaves these running, and a restart of the node stops them: "
                            + keys(staying));
        }
        List<String> elsewhere = new ArrayList<>(stopped);
        members.forEach(pod -> elsewhere.remove(pod.key()));
        if (!elsewhere.isEmpty()) {
            notes.add(
                    "These members cannot run without the copies of their volumes there: "
                            + String.join(", ", elsewhere));
        }
        Set<List<Object>> said = new HashSet<>();
        for (PodState pod : members) {
            for (PolicyMembers policy : view.policiesOf(pod)) {
                if (said.add(List.of(policy.policy().key(), policy.rolesOf(pod)))) {
                    databases.assumed(pod).ifPresent(notes::add);
                    notes.addAll(DataVolume.assumptions(databases.view(), List.of(pod)));
                }
            }
        }
        members.stream()
                .flatMap(pod -> KeptNodes.note(view, pod, situation.now()).stream())
                .findFirst()
                .ifPresent(notes::add);
        unplaced.ifPresent(notes::add);
        DrainCheck.unreadBudgets(situation).ifPresent(notes::add);
        return notes.stream().distinct().toList();
    }

    /** Returns the note for a node without known members. It claims no more than was read. */
    private String withoutMembers(List<PodState> pods) {
        List<String> unjudged =
                pods.stream()
                        .filter(pod -> !pod.claims().isEmpty() || pod.ordinal().isPresent())
                        .map(PodState::key)
                        .toList();
        if (!unjudged.isEmpty()) {
            return "No known database runs there. These pods have a PVC or a StatefulSet, and are not checked as a database: "
                    + Wording.names(unjudged);
        }
        if (situation.presets().isEmpty() && !pods.isEmpty()) {
            return "No member of a policy runs there.";
        }
        return situation.everyPod()
                ? NO_DATABASE
                : "Among the pods that were read, no database runs there.";
    }

    private static String keys(List<PodState> pods) {
        return pods.stream().map(PodState::key).collect(Collectors.joining(", "));
    }

    /**
     * Returns a note if a node has several copies of one volume, since a user expects a drain to
     * cost only one.
     */
    private static Stream<String> severalCopies(VolumeRepair volume, String node) {
        long here = volume.listed().serving().filter(node::equals).count();
        return here < 2
                ? Stream.empty()
                : Stream.of(
                        "%s has %d of the %d current copies of %s."
                                .formatted(
                                        node,
                                        here,
                                        volume.listed().serving().count(),
                                        volume.subject()));
    }
}
