package dev.holdfast.oracle;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** A plain document as a parser gives it, read by path; what is not there reads as empty. */
record Tree(@Nullable Object value) {

    private static final YAMLMapper YAML = new YAMLMapper();
    private static final Map<String, Tree> READ = new ConcurrentHashMap<>();

    /** Reads YAML; the same text is read once. */
    static Tree yaml(String text) {
        return READ.computeIfAbsent(text, one -> new Tree(YAML.readValue(one, Object.class)));
    }

    Tree at(String... path) {
        @Nullable Object at = value;
        for (String field : path) {
            at = at instanceof Map<?, ?> map ? map.get(field) : null;
        }
        return new Tree(at);
    }

    /** A copy with another value at the path; null removes the field. */
    Tree with(@Nullable Object changed, String... path) {
        if (path.length == 0) {
            return new Tree(changed);
        }
        Map<String, Object> copy = new LinkedHashMap<>();
        if (value instanceof Map<?, ?> map) {
            map.forEach((key, field) -> copy.put(String.valueOf(key), field));
        }
        String[] rest = List.of(path).subList(1, path.length).toArray(String[]::new);
        @Nullable Object field = at(path[0]).with(changed, rest).value();
        if (field == null) {
            copy.remove(path[0]);
        } else {
            copy.put(path[0], field);
        }
        return new Tree(copy);
    }

    boolean present() {
        return value != null;
    }

    List<Tree> items() {
        return value instanceof List<?> list ? list.stream().map(Tree::new).toList() : List.of();
    }

    /** The strings of a list. */
    List<String> strings() {
        return items().stream().map(item -> item.text("")).toList();
    }

    Map<String, String> texts() {
        Map<String, String> texts = new LinkedHashMap<>();
        if (value instanceof Map<?, ?> map) {
            map.forEach((key, text) -> texts.put(String.valueOf(key), String.valueOf(text)));
        }
        return texts;
    }

    Optional<String> maybe() {
        return Optional.ofNullable(value).map(String::valueOf);
    }

    String text(String otherwise) {
        return maybe().orElse(otherwise);
    }

    int number(int otherwise) {
        return value instanceof Number number ? number.intValue() : otherwise;
    }

    boolean flag() {
        return Boolean.TRUE.equals(value);
    }

    /** YAML. */
    @Override
    public String toString() {
        return YAML.writeValueAsString(value);
    }
}
