package dev.holdfast.dryrun.plan;

import dev.holdfast.dryrun.plan.PlacementReview.AnswerDocument;
import dev.holdfast.dryrun.plan.PlacementReview.Status;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Which fields the API's answer to a {@link PlacementReview} includes. The command line of the
 * first release refuses an answer with a field that it does not know, so newer fields are sent only
 * to a client that asks with {@code ?fields=all}.
 */
public enum AnswerFields {
    /**
     * The fields of the first release with this API, and texts no longer than it accepts. This set
     * must never grow.
     */
    FIRST,
    /** All fields, for a client that skips those it does not know. */
    ALL;

    private static final int LONGEST_TEXT = 2048;
    private static final Set<String> OF_STATE = Set.of("result", "works", "because");

    /** The first fields of each object, by the name of the field that holds it. */
    private static final Map<String, Set<String>> FIRST_FIELDS =
            Map.of(
                    "",
                    Set.of("apiVersion", "kind", "status"),
                    "status",
                    Set.of(
                            "verdict",
                            "summary",
                            "next",
                            "members",
                            "goals",
                            "notModelled",
                            "assumed"),
                    "members",
                    Set.of("name", "change", "node", "from", "domains", "because", "refused"),
                    "refused",
                    Set.of("nodes", "code", "message", "field", "observed", "limit", "fixes"),
                    "goals",
                    Set.of("policy", "role", "goal", "before", "after"),
                    "before",
                    OF_STATE,
                    "after",
                    OF_STATE);

    /** Returns the answer's document as maps and lists. */
    public Object write(Status status) {
        Object all =
                PlacementReview.ANSWER.write(
                        new AnswerDocument(
                                PlacementReview.API_VERSION, PlacementReview.KIND, status));
        return this == ALL ? all : first("", all);
    }

    /**
     * Removes the newer fields from a part of the answer, and shortens long texts.
     *
     * @param field the name of the field that holds the value
     */
    private static Object first(String field, Object value) {
        return switch (value) {
            case Map<?, ?> object when FIRST_FIELDS.containsKey(field) -> {
                Map<Object, Object> kept = new LinkedHashMap<>();
                object.forEach((name, inner) -> kept.put(name, first(name.toString(), inner)));
                kept.keySet().retainAll(FIRST_FIELDS.getOrDefault(field, Set.of()));
                yield kept;
            }
            case List<?> items -> items.stream().map(item -> first(field, item)).toList();
            case String text when text.length() > LONGEST_TEXT ->
                    text.substring(0, text.offsetByCodePoints(LONGEST_TEXT - 2, -1)) + "...";
            default -> value;
        };
    }
}
