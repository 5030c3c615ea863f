package dev.holdfast.presets.discovery;

import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.GeneratedRules;
import dev.holdfast.policy.LabelSelector;
import dev.holdfast.policy.Quorum;
import dev.holdfast.presets.expression.ExpressionNames;
import dev.holdfast.presets.expression.TextTemplate;
import dev.holdfast.presets.facts.InClusterStorage;
import dev.holdfast.presets.format.Preset;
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
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A preset describes the databases of an operator or a chart in general, for example that a Kafka
 * has the roles controllers and brokers. This class makes the policy for one such database. For
 * each role it finds the pods, counts them together with the missing ones, and has {@link
 * RoleReader} fill in the settings.
 */
final class PresetPolicy {
    private final JudgedView judged;
    private final RecognisedDatabase database;
    private final DatabaseSettings settings;
    private final Map<String, Object> selector;
    private final List<String> formerClaims;

    /**
     * The pods that the database's StatefulSets lack. Needed only where a role chooses its members
     * by a condition.
     */
    private final List<PodState> missing;

    private final List<Map<String, Object>> roles = new ArrayList<>();
    private final Map<String, PresetBasis> basis = new LinkedHashMap<>();
    private final Set<String> unreplicated = new HashSet<>();
    private final List<PodState> unreplicatedPods = new ArrayList<>();
    private final List<InClusterStorage.Role> storageByVolume = new ArrayList<>();
    private final Map<String, Map<Integer, Quorum>> quorums = new HashMap<>();
    private final Set<String> members = new HashSet<>();
    private final Map<Map<String, Object>, Group> groups = new HashMap<>();

    /** The sizes of the preset's roles, by their names. */
    private final Map<String, Integer> sizes = new HashMap<>();

    /** The name of each role so far, by its members and rules, to find repeats. */
    private final Map<List<Object>, String> namesByRules = new HashMap<>();

    /**
     * The members of a role.
     *
     * @param size the size of the largest replica group, with members that should be there and are
     *     not
     */
    private record Group(List<PodState> pods, int size) {}

    /**
     * Makes the roles of the database. This may add labels and stand-ins for missing pods to {@code
     * judged}.
     *
     * @throws dev.holdfast.presets.format.InvalidPresetException when the preset makes no valid
     *     role from what the cluster has
     */
    PresetPolicy(JudgedView judged, PresetResources resources, RecognisedDatabase database) {
        this.judged = judged;
        this.database = database;
        this.settings = new DatabaseSettings(judged.view(), resources, database);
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
        database.preset().values().stream().filter(Preset.Value::mark).forEach(this::mark);
        // Roles of one name are alternatives: the first that applies is taken.
        Set<List<Object>> taken = new HashSet<>();
        for (PresetRole role : database.preset().roles()) {
            for (DatabaseSettings its : subjects(role)) {
                List<Object> name = List.of(role.name(), its.itemKey());
                if (!taken.contains(name) && add(role, its)) {
                    taken.add(name);
                }
            }
        }
    }

    /**
     * For a preset's named value with {@code mark: true}: gives each pod for which the value is
     * known a label with it, so that roles can select or group by the value.
     */
    private void mark(Preset.Value value) {
        for (PodState pod : database.pods()) {
            settings.of(List.of(pod))
                    .get(value.name())
                    .ifPresent(its -> judged.mark(pod, value.name(), its.toString()));
        }
    }

    /**
     * Returns the settings for each role that a preset's role yields: one for the database, or with
     * {@code forEach} one for each object, such as a KafkaTopic.
     */
    private Collection<DatabaseSettings> subjects(PresetRole role) {
        List<DatabaseSettings> all =
                role.forEach()
                        .map(resource -> settings.forEach(resource, role.parts()))
                        .orElse(List.of(settings));
        return role.only().map(only -> chosen(only, all)).orElse(all);
    }

    /**
     * Picks the objects that stand for all others, where there are too many for a role each. Among
     * those that meet {@code when}, the expression {@code per} forms groups, and the object with
     * the smallest {@code least} stands for its group.
     */
    private static Collection<DatabaseSettings> chosen(
            Preset.Only only, List<DatabaseSettings> all) {
        // An object without a number may be the worst.
        record Ranked(DatabaseSettings object, long rank) {}
        Map<Optional<Object>, Ranked> least = new LinkedHashMap<>();
        for (DatabaseSettings object : all) {
            if (only.when().holds(object)) {
                long rank =
                        only.least().value(object).orElse("") instanceof Long number
                                ? number
                                : Long.MIN_VALUE;
                least.merge(
                        only.per().value(object),
                        new Ranked(object, rank),
                        (first, next) -> next.rank < first.rank ? next : first);
            }
        }
        return least.values().stream().map(Ranked::object).toList();
    }

    /** The policy; empty where the preset has no role for these pods. */
    Optional<Databases.Known> known() {
        if (roles.isEmpty()) {
            return Optional.empty();
        }
        // What keeps data and has no role is left to the general rules.
        List<PodState> covered =
                database.pods().stream()
                        .filter(pod -> members.contains(pod.name()) || !needsRole(pod))
                        .toList();
        Map<String, Object> exact =
                covered.isEmpty() || covered.size() == database.pods().size()
                        ? selector
                        : judged.selector(
                                selector,
                                Stream.concat(
                                                covered.stream(),
                                                missing.stream().filter(judged::isStandIn))
                                        .toList());
        return Optional.of(
                new Databases.Known(
                        database.preset().database(),
                        Databases.Origin.PRESET,
                        PolicyTree.of(
                                database.namespace(),
                                judged.freeName(database.namespace(), database.policyName()),
                                exact,
                                roles),
                        basis,
                        unreplicated));
    }

    private boolean needsRole(PodState pod) {
        return (Workload.hasDisk(pod) && !settings.isUnneeded(pod))
                || ReportedRoles.isInGroup(judged.view(), pod);
    }

    List<PodState> unreplicatedPods() {
        return unreplicatedPods;
    }

    GeneratedRules rules() {
        return new GeneratedRules(Optional.empty(), quorums);
    }

    List<String> formerClaims() {
        return formerClaims;
    }

    List<InClusterStorage.Role> storageByVolume() {
        return storageByVolume;
    }

    /**
     * Adds a role to the policy if it has members here and its conditions hold. Returns whether
     * that is so.
     *
     * <p>The settings may depend on the number of members, and the members on the settings. So it
     * counts the members of the template, reads the settings for that number, and reads them once
     * more if they then select other members.
     */
    private boolean add(PresetRole presetRole, DatabaseSettings names) {
        Optional<Map<String, Object>> selectorField = membersSelector(presetRole, names);
        if (selectorField.isEmpty()) {
            return false;
        }
        Map<String, Object> template =
                PolicyTree.merged(TextTemplate.tree(presetRole.role(), names), selectorField.get());
        Group group = group(template);
        // Recorded even if the role does not apply, because a later role may take its size from
        // this one, by naming it in sizeOf.
        sizes.merge(presetRole.name(), Math.max(1, group.size), Math::max);
        if (group.size == 0
                || !presetRole.when().map(when -> fits(when, group, names)).orElse(true)) {
            return false;
        }
        int size = presetRole.sizeOf().map(sizes::get).orElse(group.size);

        RoleReader.Read read = RoleReader.read(presetRole, sized(names, group.pods, size));
        Map<String, Object> rules = PolicyTree.merged(read.role(), selectorField.get());
        Group counted = group(rules);
        if (!counted.equals(group)) {
            // What was read selects other members, or groups them otherwise.
            int recounted = presetRole.sizeOf().map(sizes::get).orElse(Math.max(1, counted.size));
            read = RoleReader.read(presetRole, sized(names, counted.pods, recounted));
            rules = PolicyTree.merged(read.role(), selectorField.get());
        }
        String name = enter(rules, read.basis(), counted);
        // The quorums for a scale-up or scale-down. The first count only centres the sizes to try.
        OtherSizes.quorums(
                        rules,
                        size,
                        other ->
                                RoleReader.read(presetRole, sized(names, counted.pods, other))
                                        .role())
                .ifPresent(byFactor -> quorums.put(name, byFactor));
        // Tries two more members: a role that still has one copy then gains nothing from growing.
        if (hasOneCopy(rules)
                && hasOneCopy(
                        RoleReader.read(presetRole, sized(names, counted.pods, size + 2)).role())) {
            unreplicated.add(name);
            unreplicatedPods.addAll(counted.pods);
        }
        // In a storage system, serves is a condition on a volume: this role keeps its data.
        presetRole
                .serves()
                .ifPresent(serves ->
                        storageByVolume.add(
                                new InClusterStorage.Role(
                                        name, volume -> serves.holds(withVolume(volume, names)))));
        return true;
    }

    /**
     * Whether a role has a single copy by its nature. With {@code by: Any} it has not: the factor
     * is then a setting of the database, which can be raised.
     */
    private static boolean hasOneCopy(Map<String, Object> role) {
        return role.get("replication") instanceof Map<?, ?> replication
                && String.valueOf(replication.get("factor")).equals("1")
                && !"Any".equals(replication.get("by"));
    }

    private static ExpressionNames withVolume(Map<String, String> volume, ExpressionNames names) {
        return name ->
                InClusterStorage.NAMES.contains(name)
                        ? Optional.ofNullable(volume.get(name))
                        : names.get(name);
    }

    /**
     * Returns the settings of a role's pods, with {@code members} set to a size. Where all of the
     * role's pods are missing, the database's other pods tell the settings.
     */
    private static DatabaseSettings sized(DatabaseSettings names, List<PodState> pods, int size) {
        return (pods.isEmpty() ? names : names.of(pods)).with("members", (long) size);
    }

    /**
     * Whether a role applies: its {@code when} may list the allowed numbers of members and of
     * volumes per member, and have a further condition.
     */
    private static boolean fits(Preset.When when, Group group, DatabaseSettings names) {
        int volumes = group.pods.stream().mapToInt(pod -> pod.claims().size()).max().orElse(0);
        return (when.members().isEmpty() || when.members().contains(group.size))
                && (when.volumes().isEmpty() || when.volumes().contains(volumes))
                && when.holds()
                        .map(it -> it.holds(sized(names, group.pods, group.size)))
                        .orElse(true);
    }

    /**
     * Turns a role's {@code members}, a condition on each pod, into a field {@code selector} for
     * the role; empty when no pod meets the condition.
     */
    private Optional<Map<String, Object>> membersSelector(PresetRole role, DatabaseSettings names) {
        if (role.members().isEmpty()) {
            return Optional.of(Map.of());
        }
        Map<String, Object> own =
                role.role().get("selector") instanceof Map<?, ?> its
                        ? TextTemplate.tree(its, names)
                        : Map.of();
        LabelSelector wide = PolicyTree.decodedSelector(own);
        List<PodState> pods =
                Stream.concat(database.pods().stream(), missing.stream())
                        .filter(pod -> wide.matches(pod.labels()))
                        .filter(pod -> role.members().get().holds(names.of(List.of(pod))))
                        .toList();
        if (pods.isEmpty()) {
            return Optional.empty();
        }
        Set<PodState> absent = Set.copyOf(missing);
        pods.stream().filter(absent::contains).forEach(judged::standIn);
        Map<String, Object> exact = judged.among(own, pods, database.pods());
        return Optional.of(exact.isEmpty() ? Map.of() : Map.of("selector", exact));
    }

    /**
     * Finds and counts a role's members. The real factor may depend on the count, so this uses a
     * trial role with the same members and a factor of 1.
     */
    private Group group(Map<String, Object> role) {
        Map<String, Object> probe = new HashMap<>(role);
        probe.keySet().retainAll(List.of("selector", "members"));
        Map<Object, Object> replication = new HashMap<>();
        if (role.get("replication") instanceof Map<?, ?> fields) {
            replication.putAll(fields);
            replication.keySet().retainAll(List.of("by", "labels", "pattern"));
            // With "by: All" (each member has all data), ExpectedMembers would not look for
            // missing members, and leave that to the factor.
            replication.remove("by", "All");
        }
        replication.put("factor", 1);
        probe.put("replication", replication);
        return groups.computeIfAbsent(probe, this::counted);
    }

    private Group counted(Map<String, Object> role) {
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
        RoleMembers its = probe.policy().roles().getFirst();
        Map<String, Integer> counts = new HashMap<>();
        its.groups().forEach(name -> counts.put(name, its.membersOf(name).size()));
        Collection<PodState> absent =
                ExpectedMembers.of(probe.view(), probe.policy(), /* role= */ 0);
        absent.forEach(
                pod -> its.groupsOf(pod).forEach(name -> counts.merge(name, 1, Integer::sum)));
        return new Group(
                its.all().values().stream()
                        .filter(pod -> !judged.isStandIn(pod))
                        .sorted(Comparator.comparing(PodState::name))
                        .toList(),
                counts.values().stream().mapToInt(Integer::intValue).max().orElse(0));
    }

    /**
     * Adds a finished role, and returns its name. A role with the same members and rules as an
     * earlier one would only repeat it in answers, so the earlier one's name is returned instead.
     */
    private String enter(Map<String, Object> role, PresetBasis roleBasis, Group group) {
        List<String> names = group.pods.stream().map(PodState::name).toList();
        Map<String, Object> rules = new HashMap<>(role);
        rules.keySet().removeAll(List.of("name", "selector"));
        members.addAll(names);
        return namesByRules.computeIfAbsent(
                List.of(names, rules),
                _ -> {
                    String wanted = Objects.toString(role.get("name"), "members");
                    String name =
                            basis.containsKey(wanted)
                                    ? RecognisedDatabase.plainName(wanted + "-" + roles.size())
                                    : wanted;
                    roles.add(PolicyTree.merged(role, Map.of("name", name)));
                    basis.put(name, roleBasis);
                    return name;
                });
    }
}
