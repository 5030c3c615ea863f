package dev.holdfast.policy.document;

import java.util.function.Supplier;

/** A place in a document, written as people write it: {@code spec.roles[0].lose["a/b"]}. */
record JsonPath(Supplier<String> written) {
    static final JsonPath ROOT = new JsonPath(() -> "");

    String text() {
        return written.get();
    }

    JsonPath field(String name) {
        return new JsonPath(() -> joined(text(), name));
    }

    private static String joined(String before, String name) {
        String dot = before.isEmpty() ? "" : ".";
        return before + (name.matches("[A-Za-z_][\\w-]*") ? dot + name : "[\"" + name + "\"]");
    }

    JsonPath item(int index) {
        return new JsonPath(() -> text() + "[" + index + "]");
    }
}
