package dev.holdfast.dryrun.waves;

import static java.util.Objects.requireNonNull;

import dev.holdfast.dryrun.drain.DrainAssessor;
import dev.holdfast.dryrun.drain.DrainCheck;
import dev.holdfast.dryrun.drain.DrainOutcomes;
import dev.holdfast.dryrun.drain.DrainSteps;
import dev.holdfast.dryrun.drain.LostCopy;
import dev.holdfast.dryrun.drain.NodePods;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.dryrun.waves.Waves.Blocked;
import dev.holdfast.dryrun.waves.Waves.Wave;
import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.members.AcceptedPauses;
import dev.holdfast.eviction.members.DrainedPods;
import dev.holdfast.eviction.members.UnfilledMembers;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.presets.discovery.Evidence;
import dev.holdfast.reason.Remedy;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.storage.StorageHabit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Computes the answer of {@code holdfast waves}. It sets aside the nodes that cannot be drained
 * even alone, lets {@link WaveSearch} split the others into waves, and adds the warnings and the
 * reason why each wave ends where it does.
 */
final class WavePlanner {

    private final Situation situation;
    private final Databases databases;
    private final WaveOptions options;
    private final ClusterView view;
    private final WaveCandidates candidates;
    private final WaveBudgets budgets;
    private final DrainAssessor assessor;

    private final WaveDraft.Rules rules;
    private final StoppedVolumes stoppedVolumes;
    private final WaveOutcomes outcomes;
    private final List<LostCopy> lost = new ArrayList<>();

    /** By node name, what keeps the node from being drained even alone. */
    private final Map<String, Optional<WaveBlocker>> blockersAlone = new TreeMap<>();

    WavePlanner(Situation situation, Databases databases, WaveOptions options) {
        this.situation = situation;
        this.databases = databases;
        this.options = options;
        this.view = databases.view();

        this.stoppedVolumes = new StoppedVolumes(view);

        this.assessor = new DrainAssessor(situation, databases, options.replace());

        this.outcomes = new WaveOutcomes(view, assessor);
        PodShapes shapes = new PodShapes(view);
        LackOfRoom lacks = new LackOfRoom(situation, shapes);
        this.budgets = new WaveBudgets(view, assessor.holds(), situation.budgets(), lacks::waits);
        this.rules =
                new WaveDraft.Rules(
                        assessor.none(),
                        shapes,
                        lacks,
                        new ClusterServices(view),
                        new StatelessWorkloads(lacks),
                        assessor.applications(),
                        options.max(),
                        true);
        this.candidates =
                new WaveCandidates(
                        view,
                        new NodePods(databases),
                        assessor,
                        budgets,
                        rules.services(),
                        situation.now());
    }

    /**
     * Computes the answer. Waves with leaders come last, so that each leader moves only once.
     *
     * @param unknown what could not be read
     */
    Waves waves(List<String> unknown) {
        List<CandidateNode> nodes =
                options.nodes().stream()
                        .map(candidates::of)
                        .filter(node ->
                                blocker(node, assess(node).ifDataIsSafe()).isEmpty()
                                        || !isBlocked(node))
                        .collect(Collectors.toCollection(ArrayList::new));
        keepCopies(nodes);
        keepUnfilledData(nodes);
        List<WaveDraft> drafts =
                new ArrayList<>(
                        new WaveSearch(rules, this::isBlocked, WaveSearch.THOROUGH).fewest(nodes));
        drafts.sort(Comparator.comparing(this::usesUpTargets).thenComparingInt(WaveDraft::leaders));
        List<Wave> waves = new ArrayList<>(explained(drafts));
        RefilledMembers.stops(view, waves)
                .forEach(stop ->
                        waves.set(stop.wave(), waves.get(stop.wave()).alerting(stop.text())));
        List<CandidateNode> going =
                drafts.stream().flatMap(draft -> draft.nodes().stream()).toList();
        Optional<Waves.Slower> slower =
                options.advises()
                        ? new SlowBudgets(
                                        databases,
                                        situation.budgets(),
                                        new WaveSearch(
                                                rules.withoutBudgets(),
                                                this::isBlocked,
                                                WaveSearch.QUICK))
                                .of(going, waves.size())
                        : Optional.empty();
        List<Blocked> blocked = new ArrayList<>();
        // A node may go with others although it cannot go alone.
        going.forEach(node -> blockersAlone.remove(node.name()));
        blockersAlone.forEach(
                (node, why) -> why.ifPresent(it -> blocked.add(new Blocked(node, it))));
        List<PodState> members = oneOfEachRole(going);
        return new Waves(
                options,
                waves,
                blocked,
                slower,
                unknown,
                notes(members, waves),
                members.stream().map(databases::evidence).reduce(Evidence::and));
    }

    /**
     * Returns whether a wave should come last. It has a node whose copies must move away and cannot
     * come back, so they would fill the nodes that later waves need.
     */
    private boolean usesUpTargets(WaveDraft draft) {
        return view.storageSystems().stream()
                .flatMap(system -> system.hosts().stream())
                .filter(hosts -> hosts.habits().contains(StorageHabit.MOVES_ALL))
                .anyMatch(hosts ->
                        draft.nodes().stream()
                                .anyMatch(node -> hosts.closed().containsKey(node.name())));
    }

    DrainSteps steps(String node) {
        return assessor.of(List.of(node)).steps();
    }

    /** Removes the nodes that must stay, because they have a copy that nothing would rebuild. */
    private void keepCopies(List<CandidateNode> nodes) {
        Map<String, CandidateNode> byName =
                nodes.stream().collect(Collectors.toMap(CandidateNode::name, node -> node));
        assessor.of(nodes.stream().map(CandidateNode::name).toList()).lostCopies().stream()
                .filter(copy -> !isBlocked(requireNonNull(byName.get(copy.node()))))
                .forEach(lost::add);
        // A new node may take the copies of a replaced one.
        boolean onlyLast = options.replace() || options.mayDegrade();
        Map<String, List<LostCopy>> kept =
                (onlyLast ? LostCopy.lastOf(lost, options.replace()) : lost)
                        .stream().collect(Collectors.groupingBy(LostCopy::node));
        kept.forEach((node, copies) ->
                blockersAlone.put(node, Optional.of(WaveBlocker.Degraded.of(copies, onlyLast))));
        nodes.removeIf(node -> kept.containsKey(node.name()));
    }

    /**
     * Removes the nodes that must stay, because the earlier ones empty members that their database
     * does not fill again. A replacement stops for a person instead; see {@link RefilledMembers}.
     */
    private void keepUnfilledData(List<CandidateNode> nodes) {
        UnfilledMembers emptied = new UnfilledMembers(view, situation.now());
        for (CandidateNode node :
                options.replace() ? List.<CandidateNode>of() : List.copyOf(nodes)) {
            List<PodState> unfilled =
                    emptied.among(
                            node.members().stream()
                                    .filter(pod -> !DrainedPods.staysOnNode(pod))
                                    .toList());
            EvictionAnswer answer =
                    unfilled.isEmpty() || isBlocked(node)
                            ? EvictionAnswer.ALLOWED
                            : emptied.add(unfilled);
            if (!answer.allowed()) {
                blockersAlone.put(node.name(), Optional.of(new WaveBlocker.Data(answer, false)));
                nodes.remove(node);
            }
        }
    }

    private boolean isBlocked(CandidateNode node) {
        return blockersAlone
                .computeIfAbsent(
                        node.name(),
                        _ ->
                                blocker(node, assess(node).verdict())
                                        .or(() -> new WaveDraft(rules).add(List.of(node))))
                .isPresent();
    }

    private DrainAssessor.Assessment assess(CandidateNode node) {
        return assessor.of(List.of(node.name()), node.members(), _ -> true);
    }

    /** What keeps a node from every wave, apart from room. */
    private Optional<WaveBlocker> blocker(CandidateNode node, DrainAssessor.Verdict verdict) {
        EvictionAnswer answer = verdict.answer();
        return switch (verdict.kind()) {
            case DATA_AT_RISK -> Optional.of(new WaveBlocker.Data(answer, heals(node, answer)));
            case NODES_UNREAD, POD_STAYS_PENDING ->
                    Optional.of(new WaveBlocker.Data(answer, false));
            // The answer says once that all its waves are unknown.
            case CLUSTER_UNREAD, ALLOWED -> budgets.endless(node.evicted());
        };
    }

    /**
     * Returns whether a refusal may end by itself, because a volume only lacks copies that are
     * being rebuilt after an earlier wave.
     */
    private boolean heals(CandidateNode node, EvictionAnswer answer) {
        return answer.reasons().stream()
                        .flatMap(reason -> reason.remedies().stream())
                        .anyMatch(Remedy.CopyVolumes.class::isInstance)
                && rules.none().lacksCopies(node.name());
    }

    /**
     * Finds for each wave what keeps the next one from joining it. If nothing does, the two are
     * merged.
     */
    private List<Wave> explained(List<WaveDraft> drafts) {
        List<Wave> waves = new ArrayList<>();
        for (int i = 0; i < drafts.size(); i++) {
            WaveDraft draft = drafts.get(i);
            Optional<WaveBlocker> border = Optional.empty();
            while (border.isEmpty() && i + 1 < drafts.size()) {
                border = draft.add(drafts.get(i + 1).nodes());
                if (border.isEmpty()) {
                    drafts.remove(i + 1);
                }
            }
            confirm(draft, border, waves);
        }
        return waves;
    }

    /**
     * Adds a wave. If the simulation leaves a member Pending that its database needs, that member's
     * node goes in a wave of its own.
     */
    private void confirm(WaveDraft draft, Optional<WaveBlocker> border, List<Wave> waves) {
        @Nullable PodState stuck =
                draft.nodes().size() > 1 ? outcomes.unconfirmed(draft).orElse(null) : null;
        WaveDraft own = new WaveDraft(rules);
        WaveDraft rest = new WaveDraft(rules);
        if (stuck != null
                && own.add(draft.nodes().stream().filter(node -> stuck.isOn(node.name())).toList())
                        .isEmpty()
                && outcomes.unconfirmed(own).isEmpty()
                && rest.add(
                                draft.nodes().stream()
                                        .filter(node -> !stuck.isOn(node.name()))
                                        .toList())
                        .isEmpty()) {
            waves.add(
                    wave(
                            own,
                            Optional.of(
                                    new WaveBlocker.NoRoom(
                                            stuck.key(), AcceptedPauses.remedy(view, stuck)))));
            confirm(rest, border, waves);
        } else {
            waves.add(wave(draft, border));
        }
    }

    /** Describes a finished wave, with its warnings. */
    private Wave wave(WaveDraft draft, Optional<WaveBlocker> border) {
        Set<String> names =
                draft.nodes().stream().map(CandidateNode::name).collect(Collectors.toSet());
        Set<String> warnings =
                new LinkedHashSet<>(
                        LostCopy.warnings(
                                lost.stream()
                                        .filter(copy -> names.contains(copy.node()))
                                        .toList()));
        DrainAssessor.Assessment together = assessor.of(names.stream().sorted().toList());
        warnings.addAll(together.redundancyWarnings());
        warnings.addAll(draft.warnings());
        draft.nodes()
                .forEach(node -> warnings.addAll(assess(node).ifDataIsSafe().answer().warnings()));
        draft.nodes()
                .forEach(node ->
                        budgets.holds(node.evicted()).stream()
                                .filter(hold -> hold.operator().isEmpty() || hold.isOnDeadNode())
                                .map(hold ->
                                        hold.isOnDeadNode() ? hold.textWithRemedy() : hold.text())
                                .forEach(warnings::add));
        outcomes.of(draft).map(DrainOutcomes::warnings).ifPresent(warnings::addAll);
        Wave wave =
                new Wave(
                        names.stream().sorted().toList(),
                        draft.nodes().stream()
                                .map(CandidateNode::zone)
                                .filter(zone -> !zone.isEmpty())
                                .distinct()
                                .sorted()
                                .toList(),
                        keys(draft.nodes().stream().flatMap(node -> node.members().stream())),
                        keys(draft.nodes().stream().flatMap(node -> node.leaders().stream())),
                        outcomes.waiting(draft),
                        List.copyOf(warnings),
                        List.of(),
                        together.replacedCopies(),
                        border);
        return stoppedVolumes.warning(names).map(wave::alerting).orElse(wave);
    }

    private static List<String> keys(Stream<PodState> pods) {
        return pods.map(PodState::key).distinct().sorted().toList();
    }

    /**
     * Returns one member of each role on these nodes, which is enough for the notes about what is
     * assumed.
     */
    private List<PodState> oneOfEachRole(List<CandidateNode> nodes) {
        Set<List<Object>> seen = new HashSet<>();
        return nodes.stream()
                .flatMap(node -> node.members().stream())
                .filter(pod ->
                        view.policiesOf(pod).stream()
                                .anyMatch(policy ->
                                        seen.add(
                                                List.of(
                                                        policy.policy().key(),
                                                        policy.rolesOf(pod)))))
                .sorted(Comparator.comparing(PodState::key))
                .toList();
    }

    private List<String> notes(List<PodState> members, List<Wave> waves) {
        Set<String> notes = new LinkedHashSet<>();
        if (waves.size() > 1) {
            notes.add(
                    "Begin a wave when the members of the last one are back and current. Pods that move change the later waves, so check again before each wave, as holdfast drain does.");
        }
        if (waves.size() > 1 && rules.none().hasCopies()) {
            notes.add("Also wait until the storage system has rebuilt the copies of all volumes.");
        }
        if (outcomes.hasEstimates()) {
            notes.add(
                    "The cluster is large, so the pods that stay Pending are only estimated for some waves. holdfast drain-check NODE simulates a node.");
        }
        DrainCheck.unreadBudgets(situation).ifPresent(notes::add);
        List<String> policies =
                members.stream()
                        .flatMap(pod -> view.policiesOf(pod).stream())
                        .map(policy -> policy.policy().key())
                        .distinct()
                        .toList();
        databases.unasked(policies, _ -> true, "waves").ifPresent(notes::add);
        members.stream()
                .filter(pod -> databases.evidence(pod).compareTo(Evidence.DECLARED) < 0)
                .forEach(pod -> databases.assumed(pod).ifPresent(notes::add));
        notes.addAll(DataVolume.assumptions(view, members));
        return List.copyOf(notes);
    }
}
