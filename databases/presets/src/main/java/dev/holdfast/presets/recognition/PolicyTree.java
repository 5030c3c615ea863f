package dev.holdfast.presets.recognition;

import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.LabelSelector;
import dev.holdfast.policy.document.DecodedPolicy;
import dev.holdfast.policy.document.PolicyDecoder;
import dev.holdfast.policy.document.Problem;
import dev.holdfast.policy.document.RecordDocument;
import dev.holdfast.presets.expression.TextTemplate;
import dev.holdfast.presets.format.InvalidPresetException;
import dev.holdfast.presets.format.Preset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A generated policy is built as a tree of maps and lists, like parsed YAML, so that {@code
 * holdfast init} can print it without all the defaults. This class builds, merges and decodes such
 * trees.
 */
public final class PolicyTree {
    private static final RecordDocument<LabelSelector> SELECTOR =
            RecordDocument.of(LabelSelector.class);

    private PolicyTree() {}

    public static Map<String, Object> of(
            String namespace,
            String name,
            Map<String, Object> selector,
            List<Map<String, Object>> roles) {
        Map<String, Object> metadata = new LinkedHashMap<>();
        metadata.put("name", name);
        metadata.put("namespace", namespace);
        Map<String, Object> spec = new LinkedHashMap<>();
        spec.put("selector", selector);
        spec.put("roles", roles);
        Map<String, Object> document = new LinkedHashMap<>();
        document.put("apiVersion", DataPlacementPolicy.GROUP + "/" + DataPlacementPolicy.VERSION);
        document.put("kind", DataPlacementPolicy.KIND);
        document.put("metadata", metadata);
        document.put("spec", spec);
        return document;
    }

    /**
     * The selector of a preset for one database, given the values of the labels that identify it
     * ({@link Preset#each}).
     */
    public static Map<String, Object> selector(Preset preset, Map<String, String> labels) {
        Map<String, Object> own =
                TextTemplate.tree(preset.selector(), name -> Optional.ofNullable(labels.get(name)));
        return PolicyTree.merged(Map.of("matchLabels", new LinkedHashMap<>(labels)), own);
    }

    /**
     * Reads a selector.
     *
     * @throws InvalidPresetException when the tree is not valid
     */
    public static LabelSelector decodedSelector(Object selector) {
        try {
            return SELECTOR.read(selector);
        } catch (IllegalArgumentException e) {
            throw new InvalidPresetException("makes no selector: " + e.getMessage());
        }
    }

    public static Map<String, Object> encodedSelector(LabelSelector selector) {
        return SELECTOR.write(selector);
    }

    /**
     * Reads a policy.
     *
     * @throws InvalidPresetException when the tree is not valid
     */
    public static DataPlacementPolicy decoded(Map<String, Object> document) {
        return switch (PolicyDecoder.decode(document)) {
            case DecodedPolicy.Ok(DataPlacementPolicy policy) -> policy.asGenerated();
            case DecodedPolicy.Refused refused ->
                    throw new InvalidPresetException(
                            "makes no policy: "
                                    + refused.problems().stream()
                                            .map(Problem::toString)
                                            .collect(Collectors.joining("; ")));
        };
    }

    /** Wraps a role in a minimal policy, so that the role can be decoded and checked. */
    public static Map<String, Object> around(Map<String, Object> role) {
        return of("default", "x", Map.of("matchLabels", Map.of("x", "x")), List.of(role));
    }

    /** Whether a policy may have this role. */
    public static boolean accepts(Map<String, Object> role) {
        return PolicyDecoder.decode(around(role)) instanceof DecodedPolicy.Ok;
    }

    /**
     * Merges two trees, and the maps within them. Where both have a field, the value in {@code
     * more} wins.
     */
    public static Map<String, Object> merged(Map<?, ?> tree, Map<?, ?> more) {
        Map<String, Object> merged = new LinkedHashMap<>();
        tree.forEach((key, value) -> merged.put(String.valueOf(key), value));
        more.forEach((key, value) ->
                merged.merge(
                        String.valueOf(key),
                        value,
                        (old, added) ->
                                old instanceof Map<?, ?> fields && added instanceof Map<?, ?> others
                                        ? merged(fields, others)
                                        : added));
        return merged;
    }
}
