package dev.holdfast.presets.discovery;

import dev.holdfast.policy.GeneratedRules;
import dev.holdfast.policy.Quorum;
import dev.holdfast.presets.discovery.PresetMembers.Count;
import dev.holdfast.presets.expression.ExpressionNames;
import dev.holdfast.presets.expression.TextTemplate;
import dev.holdfast.presets.facts.InClusterStorage;
import dev.holdfast.presets.facts.UnreadByPod;
import dev.holdfast.presets.format.Preset;
import dev.holdfast.presets.format.Preset.PresetRole;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.presets.format.SettingSource;
import dev.holdfast.presets.recognition.DatabaseSettings;
import dev.holdfast.presets.recognition.DatabaseSettings.Trace;
import dev.holdfast.presets.recognition.PolicyTree;
import dev.holdfast.presets.recognition.RecognisedDatabase;
import dev.holdfast.presets.recognition.Workload;
import dev.holdfast.view.PodState;
import dev.holdfast.view.database.UnreadObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A preset describes the databases of an operator or a chart in general, for example that a Kafka
 * has the roles controllers and brokers. This class makes the policy for one such database. For
 * each role, {@link PresetMembers} counts the members, and {@link RoleReader} fills the preset's
 * template with that count and with the database's settings.
 *
 * <p>The <em>subject</em> of a role is the database, or one of its objects with a replication of
 * its own, such as a Kafka topic. Roles are trees of maps here, with the fields of a policy's YAML.
 */
final class PresetPolicy {
    private final JudgedView judged;
    private final RecognisedDatabase database;
    private final DatabaseSettings settings;
    private final PresetMembers members;

    private final List<Map<String, Object>> roles = new ArrayList<>();
    private final Set<String> podsWithRole = new HashSet<>();

    /** What was read and what was assumed for each role, by its name. */
    private final Map<String, PresetBasis> basis = new LinkedHashMap<>();

    /** The name of each role so far, by its members and rules, to find repeats. */
    private final Map<List<Object>, String> namesByRules = new HashMap<>();

    /** The sizes of the preset's roles, by name. A later role can take one with {@code sizeOf}. */
    private final Map<String, Integer> sizes = new HashMap<>();

    private final Map<String, Map<Integer, Quorum>> quorumsAtOtherSizes = new HashMap<>();
    private final UnreadByPod unread = new UnreadByPod();
    private final Set<String> unreplicatedRoles = new HashSet<>();
    private final List<PodState> unreplicatedPods = new ArrayList<>();
    private final List<InClusterStorage.Role> volumeRoles = new ArrayList<>();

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
        this.members = new PresetMembers(judged, resources, database);
        database.preset().values().stream().filter(Preset.Value::mark).forEach(this::labelPods);
        // Roles of one name are alternatives: for each subject, the first that applies is taken.
        Set<List<Object>> taken = new HashSet<>();
        for (PresetRole role : database.preset().roles()) {
            for (DatabaseSettings subject : RoleSubjects.of(role, settings)) {
                List<Object> key = List.of(role.name(), subject.itemKey());
                if (!taken.contains(key) && addIfApplies(role, subject)) {
                    taken.add(key);
                }
            }
        }
    }

    /** Returns the policy; empty where the preset has no role for these pods. */
    Optional<Databases.Known> policy() {
        if (roles.isEmpty()) {
            return Optional.empty();
        }
        // A pod that keeps data and has no role is left out, so that the general rules judge it.
        List<PodState> covered =
                database.pods().stream()
                        .filter(pod -> podsWithRole.contains(pod.name()) || !needsRole(pod))
                        .toList();
        Map<String, Object> selector = members.selectorOf(covered);
        String name = judged.freeName(database.namespace(), database.policyName());
        return Optional.of(
                new Databases.Known(
                        database.preset().database(),
                        Databases.Origin.PRESET,
                        PolicyTree.of(database.namespace(), name, selector, roles),
                        basis,
                        unreplicatedRoles));
    }

    /** Returns the pods of the roles that have one copy, however many members they get. */
    List<PodState> unreplicatedPods() {
        return unreplicatedPods;
    }

    /** Returns the quorums that the roles would have after a scale-up or a scale-down. */
    GeneratedRules rules() {
        return new GeneratedRules(Optional.empty(), quorumsAtOtherSizes);
    }

    /** Returns the objects with settings of the roles that were not read. */
    UnreadByPod unread() {
        return unread;
    }

    /** Returns the claims that removed members left, which count as no missing members. */
    List<String> formerClaims() {
        return members.formerClaims();
    }

    /** Returns the roles that keep other pods' volumes. Only a storage system has any. */
    List<InClusterStorage.Role> volumeRoles() {
        return volumeRoles;
    }

    private boolean needsRole(PodState pod) {
        return (Workload.hasDisk(pod) && !settings.isUnneeded(pod))
                || ReportedRoles.isInGroup(judged.view(), pod);
    }

    /**
     * Gives each pod its value of a setting as a label, so that roles can select or group by it.
     */
    private void labelPods(Preset.Value setting) {
        for (PodState pod : database.pods()) {
            settings.of(List.of(pod))
                    .get(setting.name())
                    .ifPresent(value -> judged.mark(pod, setting.name(), value.toString()));
        }
    }

    /** Adds a role if it has members and its conditions hold, and returns whether that is so. */
    private boolean addIfApplies(PresetRole role, DatabaseSettings subject) {
        Optional<Map<String, Object>> selectorField = members.selectorField(role, subject);
        if (selectorField.isEmpty()) {
            // The role has a condition for its members, and no pod meets it.
            return false;
        }
        Template template = new Template(role, subject, selectorField.get());
        Count count = members.count(template.unfilled());
        // Recorded even if the role does not apply, because a later role may take this size.
        sizes.merge(role.name(), Math.max(1, count.size()), Math::max);
        Trace condition = new Trace();
        boolean applies =
                new Template(role, subject.tracing(condition), selectorField.get())
                        .appliesTo(count);
        noteUnread(count, condition.unread());
        if (!applies) {
            return false;
        }
        add(template, count);
        return true;
    }

    private void add(Template template, Count firstCount) {
        RoleReader.Read filled =
                template.fill(firstCount.pods(), sizeOf(template.role, firstCount));
        // The settings may change the count. If they divide six pods into two shards, for example,
        // the role must be filled in again for three members.
        Count count = members.count(filled.role());
        int size = sizeOf(template.role, count);
        if (!count.equals(firstCount)) {
            filled = template.fill(count.pods(), size);
        }
        String name = addUnlessRepeated(filled, count.pods());
        noteUnread(count, filled.unread());

        IntFunction<Map<String, Object>> atSize =
                other -> template.read(count.pods(), other).role();
        OtherSizes.quorums(filled.role(), size, atSize)
                .ifPresent(byFactor -> quorumsAtOtherSizes.put(name, byFactor));
        // A role that still has one copy with two more members gains nothing from a scale-up.
        if (hasOneCopy(filled.role())
                && hasOneCopy(atSize.apply(size + 2))
                && !isFactorOfMembers(template.role)) {
            unreplicatedRoles.add(name);
            unreplicatedPods.addAll(count.pods());
        }
        template.keptVolumes()
                .ifPresent(kept -> volumeRoles.add(new InClusterStorage.Role(name, kept)));
    }

    /** No setting makes a role of one member more demanding. */
    private void noteUnread(Count count, Set<UnreadObject> objects) {
        if (count.size() > 1) {
            unread.add(database, count.pods(), objects);
        }
    }

    private int sizeOf(PresetRole role, Count count) {
        return role.sizeOf().map(sizes::get).orElse(Math.max(1, count.size()));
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

    /**
     * Whether a role has a copy on each member, and its factor is read only to learn how many
     * members there should be, as from {@code spec.instances}.
     */
    private static boolean isFactorOfMembers(PresetRole role) {
        Function<Map<String, Object>, Stream<String>> factor =
                fields ->
                        fields.get("replication") instanceof Map<?, ?> its
                                        && its.containsKey("factor")
                                ? Stream.of(String.valueOf(its.get("factor")))
                                : Stream.empty();
        return factor.apply(role.role()).anyMatch("<members>"::equals)
                && role.read().stream()
                        .flatMap(reading ->
                                Stream.concat(
                                        Stream.of(reading.otherwise()),
                                        reading.from().stream().map(SettingSource::role)))
                        .flatMap(factor)
                        .allMatch("<value>"::equals);
    }

    /**
     * Adds a finished role, and returns its name. A role with the same members and rules as an
     * earlier one would only repeat it in answers, so the earlier one's name is returned instead.
     */
    private String addUnlessRepeated(RoleReader.Read filled, List<PodState> pods) {
        List<String> podNames = pods.stream().map(PodState::name).toList();
        podsWithRole.addAll(podNames);
        Map<String, Object> rules = new HashMap<>(filled.role());
        rules.keySet().removeAll(List.of("name", "selector"));
        return namesByRules.computeIfAbsent(List.of(podNames, rules), _ -> addWithFreeName(filled));
    }

    private String addWithFreeName(RoleReader.Read filled) {
        String wanted = Objects.toString(filled.role().get("name"), "members");
        String name =
                basis.containsKey(wanted)
                        ? RecognisedDatabase.plainName(wanted + "-" + roles.size())
                        : wanted;
        roles.add(PolicyTree.merged(filled.role(), Map.of("name", name)));
        basis.put(name, filled.basis());
        return name;
    }

    /**
     * A preset's role for one subject, before its number of members is filled in.
     *
     * @param subject the settings of the database, or of one object such as a Kafka topic
     * @param selectorField selects the members, where the preset chooses them by a condition;
     *     otherwise an empty map
     */
    private record Template(
            PresetRole role, DatabaseSettings subject, Map<String, Object> selectorField) {
        Map<String, Object> unfilled() {
            return PolicyTree.merged(TextTemplate.tree(role.role(), subject), selectorField);
        }

        RoleReader.Read fill(List<PodState> pods, int size) {
            RoleReader.Read read = read(pods, size);
            return new RoleReader.Read(
                    PolicyTree.merged(read.role(), selectorField), read.basis(), read.unread());
        }

        /**
         * Fills in the role without {@code selectorField}, which is enough to learn factor and
         * quorum.
         */
        RoleReader.Read read(List<PodState> pods, int size) {
            return RoleReader.read(role, settingsOf(pods, size));
        }

        boolean appliesTo(Count count) {
            return count.size() > 0 && role.when().map(when -> meets(when, count)).orElse(true);
        }

        /**
         * Checks the allowed numbers of members and of volumes per member, and a free condition.
         */
        private boolean meets(Preset.When when, Count count) {
            int volumes =
                    count.pods().stream().mapToInt(pod -> pod.claims().size()).max().orElse(0);
            return (when.members().isEmpty() || when.members().contains(count.size()))
                    && (when.volumes().isEmpty() || when.volumes().contains(volumes))
                    && when.holds()
                            .map(condition ->
                                    condition.holds(settingsOf(count.pods(), count.size())))
                            .orElse(true);
        }

        /**
         * Where all of the role's pods are missing, the database's other pods tell the settings.
         */
        private DatabaseSettings settingsOf(List<PodState> pods, int size) {
            return (pods.isEmpty() ? subject : subject.of(pods)).with("members", (long) size);
        }

        /** For a role of a storage system, tests by a volume's attributes whether it keeps it. */
        Optional<Predicate<Map<String, String>>> keptVolumes() {
            return role.serves().map(condition -> volume -> condition.holds(settingsWith(volume)));
        }

        private ExpressionNames settingsWith(Map<String, String> volume) {
            return name ->
                    InClusterStorage.NAMES.contains(name)
                            ? Optional.ofNullable(volume.get(name))
                            : subject.get(name);
        }
    }
}
