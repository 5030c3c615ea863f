package dev.holdfast.benchmarks;

import java.nio.file.Path;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/** Parses a JSON file and keeps nothing. No question about the file can take less. */
public final class SkipThrough {
    private SkipThrough() {}

    /** Takes the file's name. */
    public static void main(String[] arguments) {
        try (JsonParser parser =
                new JsonFactory().createParser(ObjectReadContext.empty(), Path.of(arguments[0]))) {
            while (parser.nextToken() != null) {
                parser.skipChildren();
            }
        }
    }
}
