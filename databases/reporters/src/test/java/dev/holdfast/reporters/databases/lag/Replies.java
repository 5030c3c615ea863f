package dev.holdfast.reporters.databases.lag;

import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Recorded replies that a test changes before it replays them. */
public final class Replies {
    /** Asks again without waiting. */
    public static final CatchUp AT_ONCE = new CatchUp(List.of(Duration.ZERO));

    private static final JsonMapper JSON = new JsonMapper();

    private final ObjectNode root;

    /** Reads a file beside a test. */
    public Replies(Class<?> test, String file) {
        InputStream in = Objects.requireNonNull(test.getResourceAsStream(file), file);
        root = (ObjectNode) JSON.readTree(in);
    }

    /** The object at a JSON pointer. */
    public ObjectNode at(String pointer) {
        return (ObjectNode) root.requiredAt(pointer);
    }

    /** Sets fields of that object. They are JSON with single quotes, without the braces. */
    public Replies set(String pointer, String fields) {
        at(pointer).setAll((ObjectNode) JSON.readTree("{" + fields.replace('\'', '"') + "}"));
        return this;
    }
}
