package dev.holdfast.dryrun.situation;

import dev.holdfast.eviction.DisruptionBudgets;
import dev.holdfast.eviction.members.AcceptedPauses;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.presets.discovery.Evidence;
import dev.holdfast.presets.discovery.PresetMode;
import dev.holdfast.presets.facts.DrainConsent;
import dev.holdfast.presets.facts.NodeAutoscalers;
import dev.holdfast.presets.facts.RiskAcceptance;
import dev.holdfast.presets.format.Preset;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.Unread;
import dev.holdfast.whatif.Simulation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/**
 * A snapshot of a cluster with everything else that a question about it needs. It may come from
 * files, from lists, or from watches. Immutable.
 *
 * @param view the cluster with only the policies that it really has. {@link #databases} adds those
 *     of presets
 * @param presets the rules that recognize well-known databases
 * @param resources the operators' resources and ConfigMaps that presets read
 * @param now the time at which the snapshot is judged
 * @param everyPod whether all pods of the cluster are in the view, so that the room on its nodes is
 *     known
 * @param unread what could not be read. No answer that depends on it is yes
 * @param coverage the namespaces that answers are about
 * @param judging whether presets are used, which evidence a yes needs, and which risks a drain
 *     accepts
 */
public record Situation(
        ClusterView view,
        List<Preset> presets,
        PresetResources resources,
        Instant now,
        boolean everyPod,
        List<Unread> unread,
        DisruptionBudgets budgets,
        NamespaceScope coverage,
        PresetMode judging) {
    public Situation {
        view = view.at(now).lacking(unread);
        presets = List.copyOf(presets);
        unread = List.copyOf(unread);
    }

    /** Creates a situation in which presets are used, if there are any. */
    public Situation(
            ClusterView view,
            List<Preset> presets,
            PresetResources resources,
            Instant now,
            boolean everyPod,
            List<Unread> unread,
            DisruptionBudgets budgets,
            NamespaceScope coverage) {
        this(
                view,
                presets,
                resources,
                now,
                everyPod,
                unread,
                budgets,
                coverage,
                presets.isEmpty() ? PresetMode.POLICIES_ONLY : PresetMode.ALL);
    }

    /** Creates the situation of a whole cluster without PodDisruptionBudgets. */
    public Situation(
            ClusterView view,
            List<Preset> presets,
            PresetResources resources,
            Instant now,
            boolean everyPod,
            List<Unread> unread) {
        this(
                view,
                presets,
                resources,
                now,
                everyPod,
                unread,
                DisruptionBudgets.NONE,
                NamespaceScope.ALL);
    }

    /**
     * Returns the lists that could not be read. Leaves out single malformed objects, which concern
     * only some answers.
     */
    public List<Unread> unreadLists() {
        return unread.stream().filter(each -> !each.isSingleObject()).toList();
    }

    /**
     * Returns what makes the drain of every node unknown. That includes namespaces that were not
     * read, since a node may run pods of any.
     */
    public List<Unread> unreadOfAllNodes() {
        if (everyPod) {
            return unreadLists();
        }

        Unread otherNamespaces =
                new Unread(coverage.whyPodsAreMissing(view.hasEveryPod()), "", false, false);
        return Stream.concat(unreadLists().stream(), Stream.of(otherNamespaces)).toList();
    }

    /** The texts of {@link #unreadLists}. */
    public List<String> causes() {
        return Unread.causes(unreadLists());
    }

    /**
     * The single objects that cannot be read, and concern a policy or pod, {@code namespace/name}.
     */
    public List<Unread> unreadableAbout(String key) {
        return Unread.about(key, unread).stream().filter(Unread::isSingleObject).toList();
    }

    /** What answers about all databases leave out, in whole sentences. */
    public List<String> notes() {
        return Stream.concat(
                        Unread.hiding(unread).stream().limit(1).map(Unread::mayHide),
                        coverage.note().stream())
                .toList();
    }

    /** Returns this situation after some changes to its view. */
    public Situation with(List<Change> changes) {
        ClusterView changed = view.applyAll(changes);
        return new Situation(
                changed, presets, resources, now, everyPod, unread, budgets, coverage, judging);
    }

    /** Returns this situation without any DataReport. */
    public Situation withoutReports() {
        List<Change> gone = new ArrayList<>();
        view.forEachReport(state ->
                gone.add(new Change.ReportGone(state.report().namespace(), state.report().name())));
        return with(gone);
    }

    /** Returns this situation with a {@linkplain ClusterView#metered metered} view. */
    public Situation metered(LongConsumer meter) {
        return new Situation(
                view.metered(meter),
                presets,
                resources,
                now,
                everyPod,
                unread,
                budgets,
                coverage,
                judging);
    }

    public Situation at(Instant time) {
        return new Situation(
                view, presets, resources, time, everyPod, unread, budgets, coverage, judging);
    }

    public Situation with(NamespaceScope others) {
        return new Situation(
                view, presets, resources, now, everyPod, unread, budgets, others, judging);
    }

    public Situation with(PresetResources others) {
        return new Situation(
                view, presets, others, now, everyPod, unread, budgets, coverage, judging);
    }

    public Situation with(DisruptionBudgets others) {
        return new Situation(
                view, presets, resources, now, everyPod, unread, others, coverage, judging);
    }

    public Situation with(PresetMode mode) {
        return new Situation(
                view, presets, resources, now, everyPod, unread, budgets, coverage, mode);
    }

    /** Returns this situation with further objects that could not be read. */
    public Situation lacking(List<Unread> more) {
        return new Situation(
                view,
                presets,
                resources,
                now,
                everyPod,
                Stream.concat(unread.stream(), more.stream()).toList(),
                budgets,
                coverage,
                judging);
    }

    /** Returns this situation with the rule that a yes on weaker evidence counts as unknown. */
    public Situation requiring(Evidence required) {
        return with(new PresetMode(judging.generates(), required, judging.consent()));
    }

    /** Returns this situation with risks that the user of a drain accepts. */
    public Situation accepting(DrainConsent consent) {
        return with(new PresetMode(judging.generates(), judging.required(), consent));
    }

    /**
     * Finds the databases in a view of this cluster, and generates a policy from a preset for each
     * that has none.
     */
    public Databases databases(ClusterView state) {
        return Databases.of(state.at(now).lacking(unread), presets, resources, judging);
    }

    /**
     * Whether somebody accepts that a drain leaves a pod down.
     *
     * @param judged the view with the policies that presets add
     */
    public boolean mayBeDown(ClusterView judged, PodState pod) {
        return judged.policiesOf(pod).isEmpty()
                ? judging.consent().pause() || RiskAcceptance.isAnnotated(judged, resources, pod)
                : AcceptedPauses.mayBeDown(judged, pod, now);
    }

    /**
     * Returns the budgets and the autoscalers for simulations of a view. The result is for one
     * thread.
     */
    public Simulation.Surroundings surroundings(ClusterView judged) {
        return new Simulation.Surroundings(
                budgets, new NodeAutoscalers(judged, resources)::addNodeFor);
    }
}
