package dev.holdfast.dryrun.situation;

import dev.holdfast.eviction.DisruptionBudgets;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.presets.discovery.Evidence;
import dev.holdfast.presets.discovery.PresetMode;
import dev.holdfast.presets.facts.DrainConsent;
import dev.holdfast.presets.format.Preset;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.DatabaseNeed;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A cluster that is asked about.
 *
 * @param view with its own policies only
 * @param presets know databases
 * @param resources say more about those databases
 * @param now as the engine takes it
 * @param everyPod whether all pods of the cluster are in the view, so that the room on its nodes is
 *     known
 * @param unread what could not be read, because of which no answer is yes
 * @param coverage the namespaces that answers are about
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
        view = view.at(now);
        presets = List.copyOf(presets);
        unread = List.copyOf(unread);
    }

    /** A cluster of which all is judged; without presets, only what its policies cover. */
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

    /** A whole cluster without PodDisruptionBudgets. */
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
     * Objects that the cluster may have, and that were not read.
     *
     * @param text says which and why, for people
     * @param namespace whose databases they concern; empty: all
     * @param needed whether answers about places are wrong without them. Without a storage system's
     *     own objects copies are unknown, and said to be.
     * @param hidesData whether they may be members, nodes or copies, so that a no may be wrong, too
     * @param node present for one object that cannot be read. It concerns only its namespace, the
     *     nodes of the databases there, and this node. The name is empty if it has no node
     */
    public record Unread(
            String text,
            String namespace,
            boolean needed,
            boolean hidesData,
            Optional<String> node) {
        /** Objects that may concern any node. */
        public Unread(String text, String namespace, boolean needed, boolean hidesData) {
            this(text, namespace, needed, hidesData, Optional.empty());
        }

        /** A resource that may not be listed, for example {@code replicas.longhorn.io}. */
        public Unread(String resource, boolean needed) {
            this("you may not list " + resource, "", needed, false);
        }

        /** Those that concern a policy or pod, {@code namespace/name}. */
        public static List<Unread> about(String key, List<Unread> all) {
            return all.stream()
                    .filter(each ->
                            each.namespace.isEmpty() || key.startsWith(each.namespace + "/"))
                    .toList();
        }

        /** Those that concern a database, or one that it needs. */
        public static List<Unread> about(
                String policy, List<DatabaseNeed> needs, List<Unread> all) {
            return Stream.concat(Stream.of(policy), needs.stream().map(DatabaseNeed::policy))
                    .flatMap(key -> about(key, all).stream())
                    .distinct()
                    .toList();
        }

        /** Whether an answer is unknown because of these. */
        public static boolean voids(Result answer, List<Unread> unread) {
            return switch (answer) {
                case HOLD -> !unread.isEmpty();
                case FAIL -> unread.stream().anyMatch(Unread::hidesData);
                case UNKNOWN -> unread.stream().anyMatch(Unread::needed);
            };
        }

        /** Why whole databases may be missing from an answer; empty when none may. */
        public static List<String> hiding(List<Unread> unread) {
            return causes(unread.stream().filter(Unread::hidesData).toList());
        }

        /** The sentence for one cause of {@link #hiding}. */
        public static String mayHide(String cause) {
            return "Databases may be missing from this answer: " + cause + ".";
        }

        /** For people. */
        public static List<String> causes(List<Unread> unread) {
            return unread.stream().map(Unread::text).distinct().toList();
        }
    }

    /** What could not be read, but for single objects: those concern only some answers. */
    public List<Unread> unreadAtLarge() {
        return unread.stream().filter(each -> each.node.isEmpty()).toList();
    }

    /** The same for people. */
    public List<String> causes() {
        return Unread.causes(unreadAtLarge());
    }

    /**
     * The single objects that cannot be read, and concern a policy or pod, {@code namespace/name}.
     */
    public List<Unread> unreadableAbout(String key) {
        return Unread.about(key, unread).stream().filter(each -> each.node.isPresent()).toList();
    }

    /** What answers about all databases leave out, in whole sentences. */
    public List<String> notes() {
        return Stream.concat(
                        Unread.hiding(unread).stream().limit(1).map(Unread::mayHide),
                        coverage.note().stream())
                .toList();
    }

    /** The same cluster after some changes. */
    public Situation with(List<Change> changes) {
        ClusterView changed = view;
        for (Change change : changes) {
            changed = changed.apply(change);
        }
        return new Situation(
                changed, presets, resources, now, everyPod, unread, budgets, coverage, judging);
    }

    /** The same cluster without its reports. */
    public Situation withoutReports() {
        List<Change> gone = new ArrayList<>();
        view.forEachReport(state ->
                gone.add(new Change.ReportGone(state.report().namespace(), state.report().name())));
        return with(gone);
    }

    /** The same cluster at another time. */
    public Situation at(Instant time) {
        return new Situation(
                view, presets, resources, time, everyPod, unread, budgets, coverage, judging);
    }

    /** The same cluster with other resources. */
    public Situation with(PresetResources others) {
        return new Situation(
                view, presets, others, now, everyPod, unread, budgets, coverage, judging);
    }

    /** The same cluster with other PodDisruptionBudgets. */
    public Situation with(DisruptionBudgets others) {
        return new Situation(
                view, presets, resources, now, everyPod, unread, others, coverage, judging);
    }

    /** The same cluster, in which a yes with weaker evidence is unknown. */
    public Situation requiring(Evidence required) {
        return new Situation(
                view,
                presets,
                resources,
                now,
                everyPod,
                unread,
                budgets,
                coverage,
                new PresetMode(judging.generates(), required, judging.consent()));
    }

    /** This cluster, in which a drain accepts these risks. */
    public Situation accepting(DrainConsent consent) {
        return new Situation(
                view,
                presets,
                resources,
                now,
                everyPod,
                unread,
                budgets,
                coverage,
                new PresetMode(judging.generates(), judging.required(), consent));
    }

    /** Another state of the cluster, with policies of presets where it has none. */
    public Databases databases(ClusterView state) {
        return Databases.of(state.at(now), presets, resources, judging);
    }
}
