package dev.holdfast.presets.recognition;

import dev.holdfast.policy.LabelSelector;
import dev.holdfast.presets.expression.TextTemplate;
import dev.holdfast.presets.format.InvalidPresetException;
import dev.holdfast.presets.format.Preset;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.view.Bystanders;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A client or an exporter often has the labels of its database, and would be counted as a member.
 * This class takes such {@link Bystanders} out of the databases that presets have recognised. A
 * preset may give pods without data a role of their own, such as proxies, so each role is looked at
 * separately.
 *
 * <p>A <em>suspect</em> is a pod that looks like a bystander when it is compared with all pods of
 * its database. A role may still have it as a member.
 */
final class PresetBystanders {
    private PresetBystanders() {}

    static List<RecognisedDatabase> setAside(
            ClusterView view, PresetResources resources, Collection<RecognisedDatabase> all) {
        return all.stream()
                .filter(database -> !onlyStandsBy(view, database))
                .map(database -> withoutBystanders(view, resources, database))
                .toList();
    }

    /**
     * Whether a recognised database consists only of bystanders. Where names or settings tell the
     * databases of a preset apart (the expression {@code match.apart}), bystanders seem to be a
     * database of their own.
     */
    private static boolean onlyStandsBy(ClusterView view, RecognisedDatabase database) {
        if (database.preset().match().flatMap(Preset.Match::apart).isEmpty()
                || database.pods().stream().anyMatch(Workload::hasDisk)) {
            return false;
        }
        Stream<PodState> templatePods =
                view.statefulSets(database.namespace()).stream()
                        .filter(set -> hasLabelsOf(database.pods().getFirst(), set))
                        .map(set -> set.pod(0));
        return Bystanders.among(Stream.concat(templatePods, database.pods().stream()).toList())
                .containsAll(database.pods());
    }

    /** Moves a database's bystanders out of its pods. */
    private static RecognisedDatabase withoutBystanders(
            ClusterView view, PresetResources resources, RecognisedDatabase database) {
        List<PodState> suspects =
                database.preset().roles().isEmpty() ? List.of() : Bystanders.among(database.pods());
        if (suspects.isEmpty()) {
            return database;
        }
        DatabaseSettings settings = new DatabaseSettings(view, resources, database);
        RoleVerdicts verdicts = judgeByRoles(database, settings);
        Set<PodState> bystanders = new LinkedHashSet<>(verdicts.bystanders());
        // A pod without a role stays for its settings, unless no label tells it from a member.
        bystanders.addAll(labelledLikeMembers(view, suspects, verdicts.members()));
        // A member of one role stays, even if it is a bystander in another.
        bystanders.removeAll(verdicts.members());
        // A suspect without an owner goes even then: no chart makes a role of such pods.
        suspects.stream().filter(pod -> pod.owner().isEmpty()).forEach(bystanders::add);
        return new RecognisedDatabase(
                database.preset(),
                database.namespace(),
                database.labels(),
                database.apart(),
                database.pods().stream().filter(pod -> !bystanders.contains(pod)).toList(),
                List.copyOf(bystanders));
    }

    /**
     * The pods that are a member of some role, and those that are a bystander in some role. A pod
     * may be both.
     */
    private record RoleVerdicts(Set<PodState> members, Set<PodState> bystanders) {}

    /**
     * Compares the pods of each role with each other. A witness, which votes and has no data, is
     * always a member; the role's {@code replication.witness} selects such pods.
     */
    private static RoleVerdicts judgeByRoles(
            RecognisedDatabase database, DatabaseSettings settings) {
        Set<PodState> members = new HashSet<>();
        Set<PodState> bystanders = new LinkedHashSet<>();
        for (Preset.PresetRole role : database.preset().roles()) {
            Optional<LabelSelector> witnesses =
                    selector(role.role().get("replication"), "witness", settings);
            List<PodState> pods = podsOf(role, database, settings);
            Set<PodState> likeBystanders = Set.copyOf(Bystanders.among(pods));
            for (PodState pod : pods) {
                if (likeBystanders.contains(pod)
                        && witnesses.filter(it -> it.matches(pod.labels())).isEmpty()) {
                    bystanders.add(pod);
                } else {
                    members.add(pod);
                }
            }
        }
        return new RoleVerdicts(members, bystanders);
    }

    /**
     * Returns the pods that match a role's selector and meet its {@code members}, an optional
     * condition on each pod.
     */
    private static List<PodState> podsOf(
            Preset.PresetRole role, RecognisedDatabase database, DatabaseSettings settings) {
        LabelSelector selector =
                selector(role.role(), "selector", settings).orElse(LabelSelector.EVERYTHING);
        return database.pods().stream()
                .filter(pod -> selector.matches(pod.labels()))
                .filter(pod ->
                        role.members().map(it -> it.holds(settings.of(List.of(pod)))).orElse(true))
                .toList();
    }

    /** Returns the suspects that have all template labels of some member's StatefulSet. */
    private static List<PodState> labelledLikeMembers(
            ClusterView view, List<PodState> suspects, Set<PodState> members) {
        List<StatefulSetState> sets =
                members.stream()
                        .flatMap(pod -> Workload.statefulSet(view, pod).stream())
                        .distinct()
                        .toList();
        return suspects.stream()
                .filter(pod -> sets.stream().anyMatch(set -> hasLabelsOf(pod, set)))
                .toList();
    }

    /** Reads the selector in one field of a role's YAML tree; empty without that field. */
    private static Optional<LabelSelector> selector(
            @Nullable Object tree, String field, DatabaseSettings settings) {
        try {
            return tree instanceof Map<?, ?> fields
                            && fields.get(field) instanceof Map<?, ?> selector
                    ? Optional.of(PolicyTree.decodedSelector(TextTemplate.tree(selector, settings)))
                    : Optional.empty();
        } catch (InvalidPresetException _) {
            // The selector names a value that only the finished role has.
            return Optional.of(LabelSelector.NOTHING);
        }
    }

    private static boolean hasLabelsOf(PodState pod, StatefulSetState set) {
        return !set.templateLabels().isEmpty()
                && pod.labels().entrySet().containsAll(set.templateLabels().entrySet());
    }
}
