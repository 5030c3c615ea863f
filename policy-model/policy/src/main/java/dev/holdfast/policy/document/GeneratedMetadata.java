package dev.holdfast.policy.document;

import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.GeneratedState;
import dev.holdfast.policy.WellKnown;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The label and the annotations of a policy that the leader keeps. They count only while nobody
 * else has edited or applied its spec. From then on the policy is that person's.
 */
public final class GeneratedMetadata {
    private static final String APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

    /** Helm 3 makes its objects with neither kind of apply. */
    private static final String RELEASE = "meta.helm.sh/release-name";

    /** The keys of the annotations. */
    public static final List<String> ANNOTATIONS =
            List.of(
                    WellKnown.DATABASE,
                    WellKnown.ASSUMED,
                    WellKnown.ASSUMED_ROLES,
                    WellKnown.NOT_ENFORCED,
                    WellKnown.OWNERS,
                    WellKnown.UNREAD,
                    WellKnown.FORMER_CLAIMS,
                    WellKnown.WITHOUT_CLAIMS,
                    WellKnown.QUORUMS,
                    WellKnown.SPEC_DIGEST);

    private GeneratedMetadata() {}

    /** The annotations for a policy. */
    public static Map<String, String> annotations(DataPlacementPolicy policy, GeneratedState kept) {
        Map<String, String> all = new TreeMap<>(RulesAnnotations.write(policy.rules()));
        all.put(WellKnown.DATABASE, kept.database());
        all.put(WellKnown.ASSUMED, kept.assumed());
        all.put(WellKnown.ASSUMED_ROLES, String.join(",", kept.assumedRoles()));
        all.put(WellKnown.NOT_ENFORCED, kept.guess().orElse(""));
        all.put(WellKnown.OWNERS, String.join(",", kept.owners()));
        all.put(WellKnown.UNREAD, String.join(",", kept.unread()));
        all.put(WellKnown.FORMER_CLAIMS, String.join(",", policy.formerClaims()));
        all.put(WellKnown.SPEC_DIGEST, digest(policy));
        all.values().removeIf(String::isEmpty);
        return all;
    }

    /**
     * Whether anybody but the leader has written {@code spec.moveBack}. Client-side apply leaves
     * the owner of an unchanged field as it is.
     *
     * @param leader the name of the leader's field manager
     */
    public static boolean hasWrittenMoveBack(Map<?, ?> metadata, String leader) {
        return String.valueOf(map(metadata.get("annotations")).get(APPLIED))
                        .contains("\"moveBack\"")
                || (metadata.get("managedFields") instanceof List<?> entries
                        && entries.stream()
                                .map(GeneratedMetadata::map)
                                .filter(entry -> !leader.equals(entry.get("manager")))
                                .anyMatch(entry ->
                                        map(map(entry.get("fieldsV1")).get("f:spec"))
                                                .containsKey("f:moveBack")));
    }

    /** A policy with what its metadata say. */
    static DataPlacementPolicy read(Map<?, ?> metadata, DataPlacementPolicy policy) {
        Map<?, ?> notes = map(metadata.get("annotations"));
        if (!isMarked(metadata)) {
            return policy;
        }
        if (notes.containsKey(APPLIED)
                || notes.containsKey(RELEASE)
                || applied(metadata).stream().anyMatch(fields -> fields.containsKey("f:spec"))
                || !digest(policy).equals(notes.get(WellKnown.SPEC_DIGEST))) {
            return policy.asTakenOver();
        }
        return policy.withFormerClaims(list(notes, WellKnown.FORMER_CLAIMS))
                .with(
                        RulesAnnotations.read(
                                list(notes, WellKnown.WITHOUT_CLAIMS),
                                list(notes, WellKnown.QUORUMS)))
                .withGeneratedState(
                        new GeneratedState(
                                text(notes, WellKnown.DATABASE),
                                text(notes, WellKnown.ASSUMED),
                                list(notes, WellKnown.ASSUMED_ROLES),
                                Optional.of(text(notes, WellKnown.NOT_ENFORCED))
                                        .filter(guess -> !guess.isEmpty()),
                                list(notes, WellKnown.OWNERS),
                                list(notes, WellKnown.UNREAD)));
    }

    /** Whether a policy has the marks, whether they count or not. */
    public static boolean isMarked(Map<?, ?> metadata) {
        return "true".equals(map(metadata.get("labels")).get(WellKnown.GENERATED))
                && map(metadata.get("annotations")).containsKey(WellKnown.SPEC_DIGEST);
    }

    /** Whether somebody's manifest has the label, so that a GitOps tool would put it back. */
    public static boolean isInManifest(Map<?, ?> metadata) {
        Map<?, ?> notes = map(metadata.get("annotations"));
        return text(notes, APPLIED).contains(WellKnown.GENERATED)
                || notes.containsKey(RELEASE)
                || applied(metadata).stream()
                        .map(fields -> map(map(fields.get("f:metadata")).get("f:labels")))
                        .anyMatch(labels -> labels.containsKey("f:" + WellKnown.GENERATED));
    }

    /** The fields of each server-side apply. The leader makes none. */
    private static List<? extends Map<?, ?>> applied(Map<?, ?> metadata) {
        return metadata.get("managedFields") instanceof List<?> entries
                ? entries.stream()
                        .map(GeneratedMetadata::map)
                        .filter(entry -> "Apply".equals(entry.get("operation")))
                        .map(entry -> map(entry.get("fieldsV1")))
                        .toList()
                : List.of();
    }

    /**
     * Of the spec with its defaults. Stored policies have it, so a new field must be left out while
     * it is not set.
     */
    private static String digest(DataPlacementPolicy policy) {
        Object spec = sorted(Objects.requireNonNull(PolicyEncoder.encode(policy).get("spec")));
        // FNV-1a. It is to notice an edit, not to keep anybody out.
        long hash = 0xcbf29ce484222325L;
        for (int letter : spec.toString().chars().toArray()) {
            hash = (hash ^ letter) * 0x100000001b3L;
        }
        return "%016x".formatted(hash);
    }

    private static Object sorted(Object tree) {
        return switch (tree) {
            case Map<?, ?> fields -> {
                Map<String, Object> inOrder = new TreeMap<>();
                fields.forEach((name, value) -> inOrder.put(name.toString(), sorted(value)));
                yield inOrder;
            }
            case List<?> items -> items.stream().map(GeneratedMetadata::sorted).toList();
            default -> tree;
        };
    }

    private static Map<?, ?> map(@Nullable Object tree) {
        return tree instanceof Map<?, ?> fields ? fields : Map.of();
    }

    private static String text(Map<?, ?> notes, String key) {
        return notes.get(key) instanceof String text ? text : "";
    }

    private static List<String> list(Map<?, ?> notes, String key) {
        String text = text(notes, key);
        return text.isEmpty() ? List.of() : List.of(text.split(",", -1));
    }
}
