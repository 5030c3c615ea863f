package dev.holdfast.reporters.ask;

import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * Reads the fields that a reply must have. One that is missing or of another type is no default.
 */
public final class ReplyFields {
    private ReplyFields() {}

    /** A text that is not empty. */
    public static String text(JsonNode parent, String field) throws Unanswered {
        JsonNode value = parent.path(field);
        require(value.isString() && !value.stringValue().isEmpty(), field);
        return value.stringValue();
    }

    /** True or false. */
    public static boolean flag(JsonNode parent, String field) throws Unanswered {
        require(parent.path(field).isBoolean(), field);
        return parent.path(field).booleanValue();
    }

    /** A whole number. */
    public static long number(JsonNode parent, String field) throws Unanswered {
        JsonNode value = parent.path(field);
        require(value.isIntegralNumber() && value.canConvertToLong(), field);
        return value.longValue();
    }

    /** A list, which may be empty. */
    public static JsonNode list(JsonNode parent, String field) throws Unanswered {
        require(parent.path(field).isArray(), field);
        return parent.path(field);
    }

    /** A list of texts, which may be empty. */
    public static List<String> texts(JsonNode parent, String field) throws Unanswered {
        List<String> texts = new ArrayList<>();
        for (JsonNode value : list(parent, field)) {
            require(value.isString() && !value.stringValue().isEmpty(), field);
            texts.add(value.stringValue());
        }
        return texts;
    }

    /**
     * Refuses a reply unless a field is as it should be.
     *
     * @param field a name that the reporter knows, never a part of the reply
     */
    public static void require(boolean valid, String field) throws Unanswered {
        if (!valid) {
            throw new Unanswered(Unanswered.Kind.NONSENSE, "a reply has no valid " + field);
        }
    }
}
