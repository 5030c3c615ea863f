package dev.holdfast.kube.config;

import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A mapping in a kubeconfig, such as a cluster or a user. A field that is missing counts as empty,
 * and unknown fields are ignored. A mistake names the field but never its value.
 */
final class KubeconfigEntry {
    /** kubectl reads YAML 1.1. */
    private static final Set<String> TRUE = Set.of("true", "yes", "y", "on");

    private final Path file;
    private final String where;
    private final Map<?, ?> fields;

    /**
     * @param file relative paths begin in its folder
     * @param where how messages name the entry
     */
    KubeconfigEntry(Path file, String where, Map<?, ?> fields) {
        this.file = file;
        this.where = where;
        this.fields = fields;
    }

    String where() {
        return where;
    }

    CommandFailed mistake(String what) {
        return new CommandFailed(ExitCode.DATA, where + ": " + what);
    }

    boolean has(String field) {
        return value(field) != null && !"".equals(value(field));
    }

    @Nullable Object value(String field) {
        return fields.get(field);
    }

    List<String> names() {
        return fields.keySet().stream().map(String::valueOf).toList();
    }

    String text(String field) throws CommandFailed {
        return text(field, value(field));
    }

    private String text(String field, @Nullable Object value) throws CommandFailed {
        return switch (value) {
            case null -> "";
            case Map<?, ?> _, List<?> _ -> throw mistake(field + " must be a string");
            default -> value.toString();
        };
    }

    boolean flag(String field) throws CommandFailed {
        return TRUE.contains(text(field).toLowerCase(Locale.ROOT));
    }

    List<String> texts(String field) throws CommandFailed {
        List<String> texts = new ArrayList<>();
        for (Object each : list(field)) {
            texts.add(text("each of " + field, each));
        }
        return texts;
    }

    KubeconfigEntry entry(String field) throws CommandFailed {
        return entry(field, value(field));
    }

    /** The cluster, user or context in an item of their list; messages call it by its name. */
    KubeconfigEntry named(String kind, KubeconfigEntry item) throws CommandFailed {
        return entry(kind + " " + item.text("name"), item.value(kind));
    }

    private KubeconfigEntry entry(String name, @Nullable Object value) throws CommandFailed {
        return switch (value) {
            case null -> new KubeconfigEntry(file, where + ": " + name, Map.of());
            case Map<?, ?> map -> new KubeconfigEntry(file, where + ": " + name, map);
            default -> throw mistake(name + " must be a mapping");
        };
    }

    List<KubeconfigEntry> entries(String field) throws CommandFailed {
        List<KubeconfigEntry> entries = new ArrayList<>();
        for (Object each : list(field)) {
            entries.add(entry(field + "[" + entries.size() + "]", each));
        }
        return entries;
    }

    private List<?> list(String field) throws CommandFailed {
        return switch (value(field)) {
            case null -> List.of();
            case List<?> list -> list;
            default -> throw mistake(field + " must be a list");
        };
    }

    Path path(String field) throws CommandFailed {
        try {
            return file.toAbsolutePath().resolveSibling(text(field)).normalize();
        } catch (InvalidPathException _) {
            throw mistake(field + " is no path");
        }
    }

    /** What stands in the file that a field names. */
    String content(String field) throws CommandFailed {
        Path path = path(field);
        try {
            return new String(Files.readAllBytes(path), StandardCharsets.UTF_8);
        } catch (IOException e) {
            // A key that was pasted into the wrong field is no name to print.
            String name = path.toString().length() < 200 ? path.toString() : "(a long name)";
            throw mistake(field + " " + SecretDocument.whyUnreadable(name, e));
        }
    }

    /** What stands in {@code FIELD-data} as base64, or else in the file that the field names. */
    Optional<String> pem(String field) throws CommandFailed {
        if (!has(field + "-data")) {
            return has(field) ? Optional.of(content(field)) : Optional.empty();
        }
        try {
            byte[] data = Base64.getDecoder().decode(text(field + "-data").replaceAll("\\s", ""));
            return Optional.of(new String(data, StandardCharsets.UTF_8));
        } catch (IllegalArgumentException _) {
            throw mistake(field + "-data is not base64");
        }
    }
}
