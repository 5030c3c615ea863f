package dev.holdfast.presets;

import dev.holdfast.policy.check.PolicyFinding;
import dev.holdfast.policy.check.PolicyValidator;
import dev.holdfast.policy.document.ValuePath;
import dev.holdfast.presets.expression.Expression;
import dev.holdfast.presets.expression.ExpressionNames;
import dev.holdfast.presets.expression.TextTemplate;
import dev.holdfast.presets.facts.InClusterStorage;
import dev.holdfast.presets.format.Pool;
import dev.holdfast.presets.format.Preset;
import dev.holdfast.presets.format.Preset.PresetRole;
import dev.holdfast.presets.format.ReportSection;
import dev.holdfast.presets.format.RoleReading;
import dev.holdfast.presets.format.SettingSource;
import dev.holdfast.presets.recognition.DatabaseSettings;
import dev.holdfast.presets.recognition.PolicyTree;
import dev.holdfast.presets.recognition.Recognition;
import dev.holdfast.reason.PolicyCode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A mistake in an administrator's preset, such as a misspelled name, would otherwise show only when
 * a database matches it, or never. This class finds such mistakes when the file is loaded, without
 * a cluster. It checks the names in the expressions, and tries each role with example values.
 */
public final class PresetCheck {
    private final Preset preset;

    /**
     * The names that expressions may use: built-in ones such as {@code members}, and the preset's
     * labels and values that were checked so far.
     */
    private final Set<String> knownNames = new HashSet<>(DatabaseSettings.OWN);

    private PresetCheck(Preset preset) {
        this.preset = preset;
    }

    /**
     * Ends without an exception when the preset has no mistake.
     *
     * @throws IllegalArgumentException or {@code InvalidPresetException} with the first mistake
     */
    public static void of(Preset preset) {
        new PresetCheck(preset).checkAll();
    }

    /**
     * Checks each section of the preset. Decoders and parsers are called only because they throw at
     * a mistake. Values become known names in their order, so that a value can use only earlier
     * ones.
     */
    private void checkAll() {
        // A preset without roles only says whether its pods keep data.
        require(
                preset.roles().isEmpty() == preset.keepsData().isPresent(),
                "needs either roles or keepsData");
        checkSelector();
        knownNames.addAll(preset.each());
        Stream.concat(preset.resource().stream(), preset.resources().values().stream())
                .forEach(this::checkResource);
        preset.values().forEach(this::checkValue);
        preset.pools().forEach(this::checkPool);
        checkPodConditions();
        preset.promotion().ifPresent(this::checkPromotion);
        preset.budgets().ifPresent(this::checkBudgets);
        checkHealthSigns();
        preset.promotion().ifPresent(it -> requireKnownNames(it.isolationCheck().stream()));
        preset.creator().ifPresent(it -> requireKnownNames(it.paused().stream()));
        preset.needs().forEach(this::checkNeed);
        checkRoles();
        preset.report().ifPresent(this::checkReport);
    }

    /**
     * Decodes the selector with an example value for the labels of {@code each}, which identify one
     * database, such as {@code strimzi.io/cluster}.
     */
    private void checkSelector() {
        Map<String, String> labels = new LinkedHashMap<>();
        preset.each().forEach(key -> labels.put(key, "x"));
        PolicyTree.decodedSelector(PolicyTree.selector(preset, labels));
    }

    /**
     * Checks what is asked of each pod: whether the preset knows it ({@code match}), which database
     * it is of ({@code apart}), whether no answer depends on its volumes ({@code unneeded}), and
     * whether further pods of its StatefulSet become copies by themselves ({@code joins}).
     */
    private void checkPodConditions() {
        preset.match().flatMap(Preset.Match::image).ifPresent(Recognition::imagePattern);
        requireKnownNames(preset.match().flatMap(Preset.Match::when).stream());
        requireKnownNames(preset.match().flatMap(Preset.Match::apart).stream());
        requireKnownNames(preset.unneeded().stream());
        requireKnownNames(preset.unfilled().stream());
        requireKnownNames(preset.retention().stream());
        requireKnownNames(preset.writes().stream().flatMap(Preset.Writes::conditions));
        requireKnownNames(preset.joins().stream());
    }

    /** Checks the section that says how a standby becomes primary through the API server. */
    private void checkPromotion(Preset.Promotes promotion) {
        requireKnownNames(
                Stream.of(promotion.when(), Optional.of(promotion.primary()), promotion.failsafe())
                        .flatMap(Optional::stream));
        promotion.operator().ifPresent(Recognition::imagePattern);
    }

    /**
     * Checks {@code lifts}: the PodDisruptionBudgets that allow no eviction until the operator
     * lifts them.
     */
    private void checkBudgets(Preset.Budgets budgets) {
        for (Preset.Lift lift : budgets.lifts()) {
            requireKnownNames(Stream.concat(lift.when().stream(), lift.members().stream()));
        }
    }

    /**
     * Checks the signs that a Ready pod does not serve ({@code down}), that others have taken over
     * a dead member's data ({@code out}), and that no answer may be yes ({@code doubts}).
     */
    private void checkHealthSigns() {
        requireKnownNames(preset.down().stream().map(Preset.Down::when));
        requireKnownNames(preset.down().stream().flatMap(sign -> sign.afterRestart().stream()));
        preset.out().ifPresent(out -> requireKnownNames(Stream.of(out.when(), out.at())));
        for (Preset.Doubt doubt : preset.doubts()) {
            requireKnownNames(Stream.concat(Stream.of(doubt.when()), doubt.members().stream()));
        }
    }

    /**
     * Checks an entry about a needed database, such as a ZooKeeper. {@code at} gives its addresses.
     */
    private void checkNeed(Preset.Need need) {
        requireKnownNames(Stream.concat(need.when().stream(), need.at().stream()));
    }

    /**
     * Checks the roles in order. A role with {@code sizeOf} takes its size from the earlier role of
     * that name.
     */
    private void checkRoles() {
        List<String> earlier = new ArrayList<>();
        for (PresetRole role : preset.roles()) {
            require(
                    role.sizeOf()
                            .map(name -> earlier.contains(name) && !name.equals(role.name()))
                            .orElse(true),
                    "sizeOf needs the name of an earlier role");
            earlier.add(role.name());
            checkRole(role);
        }
    }

    /** Checks a named setting, such as {@code copies}, and makes its name known. */
    private void checkValue(Preset.Value value) {
        value.from().forEach(this::checkSource);
        require(
                value.from().stream().allMatch(it -> it.role().isEmpty() && it.assumed().isEmpty()),
                "the value " + value.name() + " has role or assumed; move them to read");
        require(knownNames.add(value.name()), "the name " + value.name() + " is taken");
    }

    /** Checks the section that says how a reporter logs in to the database. */
    private void checkReport(ReportSection report) {
        report.values().forEach(this::checkValue);
        requireKnownNames(report.expressions());
        report.texts().forEach(text -> requireKnownNames(TextTemplate.expressions(text).stream()));
        require(
                report.tls().stream()
                        .allMatch(it -> it.certificate().isEmpty() == it.key().isEmpty()),
                "report.tls needs both certificate and key, or neither");
    }

    /**
     * Checks how an operator's resource is found: by its name, or by the field at the path {@code
     * key}.
     */
    private void checkResource(Preset.Resource resource) {
        resource.key().ifPresent(ValuePath::of);
        // A value may be read from this very resource.
        for (Expression expression : TextTemplate.expressions(resource.name())) {
            require(
                    preset.values().stream()
                            .map(Preset.Value::name)
                            .noneMatch(expression.names()::contains),
                    "the name of a resource can have labels of each, and no values");
        }
    }

    /**
     * Checks one role. {@code forEach} repeats it for each object of a resource, such as each
     * KafkaTopic, or for the {@code parts} of each object, and {@code only} chooses among these
     * objects.
     */
    private void checkRole(PresetRole role) {
        role.forEach().ifPresent(this::requireResource);
        role.parts().forEach(ValuePath::of);
        role.only()
                .ifPresent(only ->
                        requireKnownNames(Stream.of(only.when(), only.per(), only.least())));
        require(
                role.forEach().isPresent() || (role.parts().isEmpty() && role.only().isEmpty()),
                "parts and only need forEach");
        requireKnownNames(
                Stream.concat(
                        role.members().stream(), role.when().flatMap(Preset.When::holds).stream()));
        // serves tells which volumes a storage system's role keeps, so it may name their
        // attributes.
        Set<String> ofVolumes = new HashSet<>(knownNames);
        ofVolumes.addAll(InClusterStorage.NAMES);
        role.serves().ifPresent(serves -> requireKnownNames(serves, ofVolumes));
        requireValidPolicy(role.role());
        // Each entry of read replaces fields of the role: with those of a source that has a value,
        // or else with those of otherwise.
        for (RoleReading reading : role.read()) {
            requireValidPolicy(PolicyTree.merged(role.role(), reading.otherwise()));
            for (SettingSource source : reading.from()) {
                checkSource(source);
                requireValidPolicy(PolicyTree.merged(role.role(), source.role()));
            }
        }
    }

    /**
     * Checks that a role makes a valid policy with 3 members, and 1 for whatever is read. Labels
     * are texts, as in a cluster.
     */
    private void requireValidPolicy(Map<String, Object> role) {
        ExpressionNames example =
                name -> {
                    if (preset.each().contains(name)) {
                        return Optional.of("x");
                    }
                    return Optional.<Object>of(Set.of("members", "factor").contains(name) ? 3L : 1L)
                            .filter(_ -> knownNames.contains(name));
                };
        Map<String, Object> filled = TextTemplate.tree(role, example);
        if (!PolicyTree.accepts(filled)) {
            requireKnownNamesInNumbers(filled.get("replication"));
            requireKnownNamesInNumbers(filled.get("quorum"));
        }
        // Other errors may come from the example's sizes, or be fixed by another reading.
        for (PolicyFinding error :
                PolicyValidator.malformed(PolicyTree.decoded(PolicyTree.around(filled)))) {
            require(
                    !error.code().equals(PolicyCode.UNDECLARED_DOMAIN.id()),
                    error.path() + ": names an unknown domain; a preset has zone and node");
        }
    }

    /**
     * Checks the names in fields that should be numbers, for a better message. An expression with
     * an unknown name stays a text, of which the decoder can say little.
     */
    private void requireKnownNamesInNumbers(@Nullable Object fields) {
        if (fields instanceof Map<?, ?> map) {
            map.values().forEach(this::requireKnownNamesInNumbers);
        } else if (fields instanceof String text) {
            requireKnownNames(TextTemplate.expressions(text).stream());
        }
    }

    /**
     * Checks a source: one place that a setting is read from, such as a field of a resource or a
     * variable of the pods.
     */
    private void checkSource(SettingSource source) {
        checkPathAndResource(source);
        checkOptionsFitPlace(source);
        requireKnownNames(Stream.concat(source.when().stream(), source.value().stream()));
        Stream.concat(source.path().stream(), source.of().values().stream())
                .forEach(text -> requireKnownNames(TextTemplate.expressions(text).stream()));
    }

    /**
     * Checks that a source's {@code path} has an object to read: one of the preset's named {@code
     * resources}, the object of {@code forEach} ({@code item}), or by default the preset's {@code
     * resource}.
     */
    private void checkPathAndResource(SettingSource source) {
        source.path()
                .ifPresent(path -> ValuePath.of(TextTemplate.text(path, _ -> Optional.of("x"))));
        source.resource()
                .filter(name -> !name.equals(SettingSource.ITEM))
                .ifPresent(this::requireResource);
        require(
                source.path().isEmpty()
                        || source.resource().isPresent()
                        || preset.resource().isPresent(),
                "read needs a resource");
        require(
                source.resource().isEmpty() || source.path().isPresent(),
                "resource needs a path beside it");
    }

    /**
     * Checks that a source's options fit its place. {@code of} reads other pods, by their labels.
     * {@code find} extracts the value from a text, {@code take} combines several values, as by
     * their sum, and {@code unset} is the default.
     */
    private void checkOptionsFitPlace(SettingSource source) {
        boolean ofPods = source.isOfPods() || source.isComputedForPods();
        require(
                source.of().isEmpty() || ofPods,
                "of needs a place in the pods, or value with take");
        require(
                ofPods
                        || source.path().isPresent()
                        || Stream.of(source.find(), source.take(), source.unset())
                                .allMatch(Optional::isEmpty),
                "find, take and unset need a place to read");
    }

    private void requireResource(String name) {
        require(preset.resources().containsKey(name), "resources has no " + name);
    }

    private void requireKnownNames(Stream<Expression> expressions) {
        expressions.forEach(expression -> requireKnownNames(expression, knownNames));
    }

    private static void requireKnownNames(Expression expression, Set<String> knownNames) {
        for (String name : expression.names()) {
            require(
                    knownNames.contains(name),
                    "\"%s\" names %s, which is neither a label of each nor an earlier value%s"
                            .formatted(
                                    expression,
                                    name,
                                    name.matches(".*[-+*/][0-9]+")
                                            ? "; write a space on each side of an operator"
                                            : ""));
        }
    }

    private static void require(boolean condition, String mistake) {
        if (!condition) {
            throw new IllegalArgumentException(mistake);
        }
    }

    /**
     * Checks an entry that says where an operator's resource has the number of pods. Its
     * expressions may name only its own {@code values}, which are paths in that resource.
     */
    private void checkPool(Pool pool) {
        checkResource(pool.resource());
        require(!pool.selector().isEmpty(), "a pool needs a selector");
        require(!pool.ways().toList().isEmpty(), "a pool needs values");
        Stream.concat(
                        Stream.of(pool.replicas()),
                        Stream.concat(
                                        pool.selector().values().stream(),
                                        pool.labels().values().stream())
                                .flatMap(text -> TextTemplate.expressions(text).stream()))
                .flatMap(expression -> expression.names().stream())
                .forEach(name ->
                        require(pool.values().containsKey(name), "a pool has no value " + name));
    }
}
