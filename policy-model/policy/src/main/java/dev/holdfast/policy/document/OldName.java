package dev.holdfast.policy.document;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Every name of a release that has a successor, or has lost its meaning. Each is read or written
 * for good, and {@code docs/reference/stability.md} lists it.
 */
public enum OldName {
    /** A field of a role. */
    CONVERGE("converge", "dataLocality", "rename it to dataLocality, which wins if both are set"),
    /** A field of {@code replication}. It keeps its meaning, which is wider than the new one. */
    VOTES("votes", "nonVoting", "select the members without a vote by nonVoting"),
    /** A value of {@code replication.by}. It keeps its meaning, too. */
    BY_ANNOTATION("Annotation", "Labels", "use by: Labels, or by: Any where groups overlap"),
    /** A key of the configuration's {@code extender}. */
    STANCE(
            "stance",
            "failurePolicy",
            "use failurePolicy, with Fail for strict and Ignore for lenient",
            Map.of("strict", "Fail", "lenient", "Ignore")),
    /** An option of {@code survive}. */
    RATES("--rates", "--exposure", "the file is not read; --exposure says how close a loss is"),
    /** A field of a role in the JSON of {@code survive}. */
    EXPECTED_MINUTES(
            "expectedMinutes", "exposure", "Holdfast does not estimate minutes; read exposure"),
    /** A field of a goal in the JSON of {@code survive}. */
    WITNESS("witness", "breakingFailure", "read breakingFailure"),
    /** A metric, as Micrometer names it. */
    PODS_KICKED(
            "holdfast.pods.kicked", "holdfast.pods.requeued", "use holdfast_pods_requeued_total");

    private final String old;
    private final String successor;
    private final String advice;

    @SuppressWarnings("ImmutableEnumChecker") // Map.of
    private final Map<String, String> values;

    OldName(String old, String successor, String advice) {
        this(old, successor, advice, Map.of());
    }

    OldName(String old, String successor, String advice, Map<String, String> values) {
        this.old = old;
        this.successor = successor;
        this.advice = advice;
        this.values = values;
    }

    /** The name in the release. */
    public String old() {
        return old;
    }

    /** What whoever uses it is told. */
    public String warning() {
        return old + " is deprecated; " + advice;
    }

    /** A copy of an object with the old field's value under the new name, unless that is set. */
    public Map<?, ?> translate(Map<?, ?> object) {
        @Nullable Object value = object.get(old);
        if (value == null || object.get(successor) != null) {
            return object;
        }
        return with(
                object,
                successor,
                value instanceof String word ? values.getOrDefault(word, word) : value);
    }

    /** A policy's {@code spec} that fits the schema, with its renamed fields translated. */
    static Map<?, ?> translateSpec(Map<?, ?> spec) {
        if (!(spec.get("roles") instanceof List<?> roles)) {
            return spec;
        }
        return with(
                spec,
                "roles",
                roles.stream().map(role -> CONVERGE.translate((Map<?, ?>) role)).toList());
    }

    private static Map<?, ?> with(Map<?, ?> object, String key, Object value) {
        Map<Object, Object> copy = new LinkedHashMap<>(object);
        copy.put(key, value);
        return copy;
    }
}
