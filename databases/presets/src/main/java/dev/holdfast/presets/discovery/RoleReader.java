package dev.holdfast.presets.discovery;

import dev.holdfast.policy.Uncertainty;
import dev.holdfast.presets.expression.ExpressionNames;
import dev.holdfast.presets.expression.TextTemplate;
import dev.holdfast.presets.format.Preset.PresetRole;
import dev.holdfast.presets.format.RoleReading;
import dev.holdfast.presets.format.SettingSource;
import dev.holdfast.presets.recognition.DatabaseSettings;
import dev.holdfast.presets.recognition.DatabaseSettings.Trace;
import dev.holdfast.presets.recognition.PolicyTree;
import dev.holdfast.presets.recognition.RecognisedDatabase;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Puts what the cluster says about a database into one role of its preset. */
final class RoleReader {
    private final DatabaseSettings settings;
    private final List<Layer> layers = new ArrayList<>();
    private final Map<String, List<String>> says = new LinkedHashMap<>();
    private final List<String> assumed = new ArrayList<>();
    private final List<String> gaps = new ArrayList<>();

    /** Of all that the role reads, also of the values that its fields name. */
    private final Trace whole = new Trace();

    /**
     * A role with what it rests on.
     *
     * @param role as in a policy
     */
    record Read(Map<String, Object> role, PresetBasis basis) {}

    /**
     * Fields of the role, which replace those of earlier layers, with the names for their texts.
     */
    private record Layer(Map<String, Object> fields, ExpressionNames names) {}

    private RoleReader(DatabaseSettings settings) {
        this.settings = settings.tracing(whole);
    }

    /**
     * A role as the cluster has it.
     *
     * @param settings of its members
     */
    static Read read(PresetRole given, DatabaseSettings settings) {
        RoleReader reader = new RoleReader(settings);
        reader.layers.add(new Layer(given.role(), reader.settings));
        reader.assumed.add(TextTemplate.text(given.assumed(), settings));
        given.read().forEach(reader::read);
        Map<String, Object> role = reader.doubted(role(reader.layers));
        reader.assumed.addAll(reader.gaps);
        reader.assumed.addAll(reader.whole.withheld());
        settings.unlistedSubjects(given).forEach(reader.assumed::add);
        List<String> read = new ArrayList<>();
        reader.says.forEach((origin, what) ->
                read.add(
                        (origin.isEmpty() ? "With " : "Read from " + origin + ": ")
                                + String.join(", ", what)
                                + "."));
        return new Read(
                role,
                new PresetBasis(
                        PresetBasis.joined(read.stream()),
                        PresetBasis.joined(reader.assumed.stream())));
    }

    /** Where members disagree, no default stands in for what they say. */
    private Map<String, Object> doubted(Map<String, Object> role) {
        return whole.disputes().stream()
                .findFirst()
                .map(dispute -> doubted(role, new Uncertainty(Uncertainty.As.BestCase, dispute)))
                .orElse(role);
    }

    /** A role with a doubt on top of its own. */
    static Map<String, Object> doubted(Map<String, Object> role, Uncertainty doubt) {
        Uncertainty both =
                role.get("uncertain") instanceof Map<?, ?> own
                        ? new Uncertainty(
                                        Uncertainty.As.valueOf(String.valueOf(own.get("as"))),
                                        String.valueOf(own.get("because")))
                                .and(doubt)
                        : doubt;
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("as", both.as().name());
        fields.put("because", both.because());
        return PolicyTree.merged(role, Map.of("uncertain", fields));
    }

    private void read(RoleReading reading) {
        List<String> missed = new ArrayList<>();
        for (SettingSource source : reading.from()) {
            Trace trace = whole.part();
            Optional<Object> value = settings.tracing(trace).read(source, true);
            missed.addAll(trace.gaps());
            if (value.isPresent()) {
                DatabaseSettings names = settings.with("value", value.get()).tracing(trace);
                layers.add(new Layer(source.role(), names));
                // A preset may make nonsense of a value that nobody thought of.
                if (PolicyTree.accepts(role(layers))) {
                    String said = TextTemplate.text(source.says(), names);
                    says.computeIfAbsent(
                                    String.join(" and ", trace.origins()), _ -> new ArrayList<>())
                            .add(said);
                    assumed.add(TextTemplate.text(source.assumed(), names));
                    return;
                }
                layers.removeLast();
                missed.add(
                        "The preset cannot interpret %s."
                                .formatted(TextTemplate.text(source.says(), names)));
            }
        }
        layers.add(new Layer(reading.otherwise(), settings));
        assumed.add(TextTemplate.text(reading.assumed(), settings));
        gaps.addAll(missed);
    }

    /** The factor is filled in first, because other fields may name it. */
    private static Map<String, Object> role(List<Layer> layers) {
        List<Layer> ofReplication =
                layers.stream()
                        .flatMap(layer ->
                                Stream.ofNullable(layer.fields.get("replication"))
                                        .map(fields ->
                                                new Layer(
                                                        Map.of("replication", fields),
                                                        layer.names)))
                        .toList();
        Optional<Long> factor =
                filled(ofReplication, Optional.empty()).get("replication")
                                        instanceof Map<?, ?> replication
                                && replication.get("factor") instanceof Integer number
                        ? Optional.of(number.longValue())
                        : Optional.empty();
        return filled(layers, factor);
    }

    private static Map<String, Object> filled(List<Layer> layers, Optional<Long> factor) {
        Map<String, Object> role = Map.of();
        for (Layer layer : layers) {
            role =
                    PolicyTree.merged(
                            role,
                            TextTemplate.tree(layer.fields, layer.names.and("factor", factor)));
        }
        role.computeIfPresent("name", (_, name) -> RecognisedDatabase.plainName(name.toString()));
        return role;
    }
}
