package dev.holdfast.presets.discovery;

import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.LabelSelector;
import dev.holdfast.presets.expression.TextTemplate;
import dev.holdfast.presets.format.Preset.PresetRole;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.presets.recognition.DatabaseSettings;
import dev.holdfast.presets.recognition.PolicyTree;
import dev.holdfast.presets.recognition.PoolClaims;
import dev.holdfast.presets.recognition.RecognisedDatabase;
import dev.holdfast.presets.recognition.Workload;
import dev.holdfast.replica.ExpectedMembers;
import dev.holdfast.view.PodState;
import dev.holdfast.view.RoleMembers;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A preset often takes a role's number of copies from its number of members. That number must not
 * fall while a pod is missing: an etcd with two of three pods still needs two. This class finds the
 * members of the roles of one database, and counts them together with the missing ones.
 *
 * <p>Roles and selectors are trees of maps here, with the fields of a policy's YAML.
 */
final class PresetMembers {
    private final JudgedView judged;
    private final RecognisedDatabase database;

    /** Selects all pods of the database. */
    private final Map<String, Object> selector;

    private final List<String> formerClaims;

    /**
     * The pods that the database's StatefulSets lack. Needed only where a role chooses its members
     * by a condition.
     */
    private final List<PodState> missing;

    /** Caches the counts, because the roles of many topics or pools have the same members. */
    private final Map<Map<String, Object>, Count> countsByTrialRole = new HashMap<>();

    /**
     * The members of a role.
     *
     * @param size the number of members, including missing ones; with several replica groups, such
     *     as shards, that of the largest
     */
    record Count(List<PodState> pods, int size) {}

    PresetMembers(JudgedView judged, PresetResources resources, RecognisedDatabase database) {
        this.judged = judged;
        this.database = database;
        this.selector =
                judged.selector(
                        PolicyTree.selector(database.preset(), database.labels()), database.pods());
        this.formerClaims =
                PoolClaims.left(
                                judged.view(),
                                resources,
                                database,
                                PolicyTree.decodedSelector(selector))
                        .orElse(List.of());
        this.missing =
                database.preset().roles().stream().anyMatch(role -> role.members().isPresent())
                        ? new Workload(database.pods()).missing(judged.view())
                        : List.of();
    }

    /** Returns the claims that removed members left, which count as no missing members. */
    List<String> formerClaims() {
        return formerClaims;
    }

    /**
     * Returns a policy's selector for some pods of the database and for the stand-ins that {@link
     * #selectorField} has added. With no pods, it selects the whole database.
     */
    Map<String, Object> selectorOf(List<PodState> pods) {
        if (pods.isEmpty() || pods.size() == database.pods().size()) {
            return selector;
        }
        Stream<PodState> missingMembers = missing.stream().filter(judged::isStandIn);
        return judged.selector(selector, Stream.concat(pods.stream(), missingMembers).toList());
    }

    /**
     * Translates the {@code members} of a preset's role, a condition on each pod, for a policy,
     * which can only select by labels.
     *
     * @return the fields to add to the role: a {@code selector}, or none if the role needs none;
     *     empty if no pod meets the condition
     */
    Optional<Map<String, Object>> selectorField(PresetRole role, DatabaseSettings settings) {
        if (role.members().isEmpty()) {
            return Optional.of(Map.of());
        }
        Map<String, Object> roleSelector =
                role.role().get("selector") instanceof Map<?, ?> template
                        ? TextTemplate.tree(template, settings)
                        : Map.of();
        LabelSelector candidates = PolicyTree.decodedSelector(roleSelector);
        List<PodState> members =
                Stream.concat(database.pods().stream(), missing.stream())
                        .filter(pod -> candidates.matches(pod.labels()))
                        .filter(pod -> role.members().get().holds(settings.of(List.of(pod))))
                        .toList();
        if (members.isEmpty()) {
            return Optional.empty();
        }
        // A missing member must be in the view, because it may need a label to be selected.
        members.stream().filter(Set.copyOf(missing)::contains).forEach(judged::standIn);
        Map<String, Object> narrowed = judged.among(roleSelector, members, database.pods());
        return Optional.of(narrowed.isEmpty() ? Map.of() : Map.of("selector", narrowed));
    }

    /** Finds and counts the members of a role, whose factor and quorum need not be filled in. */
    Count count(Map<String, Object> role) {
        return countsByTrialRole.computeIfAbsent(trialRole(role), this::countInTrialPolicy);
    }

    /** Returns a valid role with only the fields that select and group the members. */
    private static Map<String, Object> trialRole(Map<String, Object> role) {
        Map<String, Object> trial = new HashMap<>(role);
        trial.keySet().retainAll(List.of("selector", "members"));
        Map<Object, Object> replication = new HashMap<>();
        if (role.get("replication") instanceof Map<?, ?> fields) {
            replication.putAll(fields);
            replication.keySet().retainAll(List.of("by", "labels", "pattern"));
            // With "by: All" (each member has all data), ExpectedMembers would not look for
            // missing members, and leave that to the factor.
            replication.remove("by", "All");
        }
        replication.put("factor", 1);
        trial.put("replication", replication);
        return trial;
    }

    private Count countInTrialPolicy(Map<String, Object> role) {
        // A claim without a pod counts as a missing member. A second role with all other pods
        // keeps their roles' claims from counting for this one.
        Map<String, Object> all = Map.of("name", "all", "replication", Map.of("factor", 1));
        DataPlacementPolicy policy =
                PolicyTree.decoded(
                        PolicyTree.of(
                                database.namespace(),
                                database.policyName(),
                                selector,
                                List.of(role, all)));
        JudgedView.Probe probe = judged.probe(policy.asGenerated().withFormerClaims(formerClaims));
        RoleMembers members = probe.policy().roles().getFirst();
        Map<String, Integer> counts = new HashMap<>();
        members.groups().forEach(name -> counts.put(name, members.membersOf(name).size()));
        Collection<PodState> absent =
                ExpectedMembers.of(probe.view(), probe.policy(), /* role= */ 0);
        absent.forEach(
                pod -> members.groupsOf(pod).forEach(name -> counts.merge(name, 1, Integer::sum)));
        return new Count(
                members.all().values().stream()
                        .filter(pod -> !judged.isStandIn(pod))
                        .sorted(Comparator.comparing(PodState::name))
                        .toList(),
                counts.values().stream().mapToInt(Integer::intValue).max().orElse(0));
    }
}
