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
    private final Set<String> names = new HashSet<>(DatabaseSettings.OWN);

    private PresetCheck(Preset preset) {
        this.preset = preset;
    }

    /**
     * Ends without an exception when the preset has no mistake.
     *
     * @throws IllegalArgumentException or {@code InvalidPresetException} with the first mistake
     */
    public static void of(Preset preset) {
        new PresetCheck(preset).all();
    }

    /**
     * Checks each section of the preset. Decoders and parsers are called only because they throw at
     * a mistake. Values become known names in their order, so that a value can use only earlier
     * ones.
     */
    private void all() {
        require(
                preset.roles().isEmpty() == preset.keepsData().isPresent(),
                "needs either roles or keepsData");
        Map<String, String> labels = new LinkedHashMap<>();
        preset.each().forEach(key -> labels.put(key, "x"));
        PolicyTree.decodedSelector(PolicyTree.selector(preset, labels));
        names.addAll(preset.each());
        Stream.concat(preset.resource().stream(), preset.resources().values().stream())
                .forEach(this::resource);
        preset.values().forEach(this::value);
        preset.pools().forEach(this::pool);
        preset.match().flatMap(Preset.Match::image).ifPresent(Recognition::imagePattern);
        requireKnownNames(preset.match().flatMap(Preset.Match::when).stream());
        requireKnownNames(preset.match().flatMap(Preset.Match::apart).stream());
        requireKnownNames(preset.unneeded().stream());
        requireKnownNames(preset.joins().stream());
        preset.promotion()
                .ifPresent(how -> {
                    requireKnownNames(
                            Stream.of(how.when(), Optional.of(how.primary()), how.failsafe())
                                    .flatMap(Optional::stream));
                    how.operator().ifPresent(Recognition::imagePattern);
                });
        preset.budgets()
                .ifPresent(budgets ->
                        budgets.lifts()
                                .forEach(lift ->
                                        requireKnownNames(
                                                Stream.concat(
                                                        lift.when().stream(),
                                                        lift.members().stream()))));
        requireKnownNames(preset.down().stream().map(Preset.Down::when));
        preset.out().ifPresent(out -> requireKnownNames(Stream.of(out.when(), out.at())));
        preset.doubts()
                .forEach(it ->
                        requireKnownNames(
                                Stream.concat(Stream.of(it.when()), it.members().stream())));
        preset.promotion().ifPresent(it -> requireKnownNames(it.isolationCheck().stream()));
        preset.needs()
                .forEach(it ->
                        requireKnownNames(Stream.concat(it.when().stream(), it.at().stream())));
        List<String> earlier = new ArrayList<>();
        for (PresetRole role : preset.roles()) {
            require(
                    role.sizeOf()
                            .map(name -> earlier.contains(name) && !name.equals(role.name()))
                            .orElse(true),
                    "sizeOf needs the name of an earlier role");
            earlier.add(role.name());
            role(role);
        }
        preset.report().ifPresent(this::report);
    }

    private void value(Preset.Value value) {
        value.from().forEach(this::source);
        require(
                value.from().stream().allMatch(it -> it.role().isEmpty() && it.assumed().isEmpty()),
                "the value " + value.name() + " has role or assumed; move them to read");
        require(names.add(value.name()), "the name " + value.name() + " is taken");
    }

    private void report(ReportSection report) {
        report.values().forEach(this::value);
        requireKnownNames(report.expressions());
        report.texts().forEach(text -> requireKnownNames(TextTemplate.expressions(text).stream()));
        require(
                report.tls().stream()
                        .allMatch(it -> it.certificate().isEmpty() == it.key().isEmpty()),
                "report.tls needs both certificate and key, or neither");
    }

    private void resource(Preset.Resource resource) {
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

    private void role(PresetRole role) {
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
        Set<String> ofVolumes = new HashSet<>(names);
        ofVolumes.addAll(InClusterStorage.NAMES);
        role.serves().ifPresent(serves -> requireKnownNames(serves, ofVolumes));
        makesPolicy(role.role());
        for (RoleReading reading : role.read()) {
            makesPolicy(PolicyTree.merged(role.role(), reading.otherwise()));
            for (SettingSource source : reading.from()) {
                source(source);
                makesPolicy(PolicyTree.merged(role.role(), source.role()));
            }
        }
    }

    /**
     * Checks that a role makes a valid policy with 3 members, and 1 for whatever is read. Labels
     * are texts, as in a cluster.
     */
    private void makesPolicy(Map<String, Object> role) {
        ExpressionNames example =
                name -> {
                    if (preset.each().contains(name)) {
                        return Optional.of("x");
                    }
                    return Optional.<Object>of(Set.of("members", "factor").contains(name) ? 3L : 1L)
                            .filter(_ -> names.contains(name));
                };
        Map<String, Object> filled = TextTemplate.tree(role, example);
        if (!PolicyTree.accepts(filled)) {
            knownInNumbers(filled.get("replication"));
            knownInNumbers(filled.get("quorum"));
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
    private void knownInNumbers(@Nullable Object fields) {
        if (fields instanceof Map<?, ?> map) {
            map.values().forEach(this::knownInNumbers);
        } else if (fields instanceof String text) {
            requireKnownNames(TextTemplate.expressions(text).stream());
        }
    }

    private void source(SettingSource source) {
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
        requireKnownNames(Stream.concat(source.when().stream(), source.value().stream()));
        Stream.concat(source.path().stream(), source.of().values().stream())
                .forEach(text -> requireKnownNames(TextTemplate.expressions(text).stream()));
    }

    private void requireResource(String name) {
        require(preset.resources().containsKey(name), "resources has no " + name);
    }

    private void requireKnownNames(Stream<Expression> expressions) {
        expressions.forEach(expression -> requireKnownNames(expression, names));
    }

    private static void requireKnownNames(Expression expression, Set<String> names) {
        for (String name : expression.names()) {
            require(
                    names.contains(name),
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

    private void pool(Pool pool) {
        resource(pool.resource());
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
