package dev.holdfast.operations.state;

import dev.holdfast.cluster.object.WorkloadHostPaths;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.situation.NamespaceScope;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.eviction.DisruptionBudgets;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.presets.format.Preset;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.presets.generate.UnreadSettings;
import dev.holdfast.presets.recognition.AutoscalerStatus;
import dev.holdfast.presets.vendor.all.StorageOperators;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.Unread;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * What one source has read of a cluster: files, lists, or watches. This is the only place that
 * assembles a {@link Situation}, so all sources get the same answers from the same objects.
 *
 * @param resources the operators' resources and ConfigMaps that presets read. From a running
 *     cluster, each kind is listed when a preset first asks for it
 * @param time the time at which to judge the cluster
 * @param everyPod whether the pods of all namespaces were read
 * @param unread the objects that could not be read
 * @param coverage the namespaces that answers are about
 */
public record SituationInputs(
        ClusterView view,
        PresetResources resources,
        Instant time,
        boolean everyPod,
        List<Unread> unread,
        DisruptionBudgets budgets,
        NamespaceScope coverage) {
    /**
     * Returns the situation for a reader that may see more than Holdfast's leader, whose generated
     * policies are corrected by {@link UnreadSettings}.
     */
    public Situation situation(List<Preset> presets) {
        return of(UnreadSettings.applied(view, presets, resources), presets);
    }

    /** Returns the situation for the service, which reads the same objects as its leader. */
    public Situation served(List<Preset> presets) {
        return of(view, presets);
    }

    private Situation of(ClusterView judged, List<Preset> presets) {
        List<ListedFact> hostPaths = everyPod ? hostPathFacts() : List.of();
        return new Situation(
                hostPaths.isEmpty() ? judged : judged.apply(new Change.ListedPut(hostPaths)),
                presets,
                resources,
                time,
                everyPod,
                unread,
                budgets,
                coverage);
    }

    private List<ListedFact> hostPathFacts() {
        List<ListedFact> facts = new ArrayList<>();
        for (PresetResources.Kind kind : PresetResources.Kind.WITH_HOST_PATHS) {
            resources
                    .in(kind, "")
                    .ifPresentOrElse(
                            all -> facts.addAll(WorkloadHostPaths.among(all.values())),
                            () -> facts.add(new ListedFact.UnlistedWorkloads(kind.resource())));
        }
        facts.removeIf(fact ->
                fact instanceof ListedFact.WorkloadWithHostPaths its
                        && StorageOperators.ALL.stream()
                                .anyMatch(system -> system.isOwnWorker(its.template())));
        return facts;
    }

    /**
     * Returns questions that need no further request. For a running cluster, this finds the
     * databases now: that lists the resources which their presets read, and a list that fails makes
     * the answers unknown.
     *
     * @param options applies the command's options, such as {@code --policy}
     */
    Questions questions(List<Preset> presets, UnaryOperator<Situation> options) {
        Situation situation = options.apply(situation(presets));
        if (!(resources instanceof OperatorResources(_, ResourceLister lister))) {
            return new Questions(situation);
        }
        Databases databases = situation.databases(situation.view());
        if (everyPod) {
            lister.list(PresetResources.Kind.CONFIG_MAP, AutoscalerStatus.NAMESPACE);
        }
        List<Unread> failed = lister.finish();
        return failed.isEmpty()
                ? Questions.knowing(situation, databases)
                : new Questions(situation.lacking(failed));
    }
}
