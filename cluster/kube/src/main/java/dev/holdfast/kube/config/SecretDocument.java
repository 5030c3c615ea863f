package dev.holdfast.kube.config;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.Iterator;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.schema.CoreSchema;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** YAML or JSON that has credentials. The messages of parsers quote the text, so none is kept. */
final class SecretDocument {
    private static final LoadSettings YAML =
            LoadSettings.builder()
                    .setSchema(new CoreSchema())
                    .setAllowDuplicateKeys(true)
                    .setCodePointLimit(Integer.MAX_VALUE)
                    .setMaxAliasesForCollections(10_000)
                    .build();

    private SecretDocument() {}

    /** The message has a line number at most. */
    static final class Unreadable extends Exception {
        private static final long serialVersionUID = 1L;

        Unreadable(String message) {
            super(message);
        }
    }

    /** The first document; an empty text is an empty mapping. */
    static Map<?, ?> read(byte[] text) throws Unreadable {
        return switch (parse(text)) {
            case null -> Map.of();
            case Map<?, ?> map -> map;
            default -> throw new Unreadable("is no mapping in YAML or JSON");
        };
    }

    private static @Nullable Object parse(byte[] text) throws Unreadable {
        try {
            Iterator<Object> documents =
                    new Load(YAML)
                            .loadAllFromInputStream(new ByteArrayInputStream(text))
                            .iterator();
            return documents.hasNext() ? documents.next() : null;
        } catch (YamlEngineException notYaml) {
            try {
                // The YAML parser refuses JSON that is indented with tabs.
                return JsonMapper.shared().readValue(text, Object.class);
            } catch (JacksonException _) {
                throw new Unreadable("is neither YAML nor JSON" + line(notYaml));
            }
        }
    }

    private static String line(YamlEngineException failure) {
        return failure instanceof MarkedYamlEngineException marked
                ? marked.getProblemMark()
                        .map(Mark::getLine)
                        .map(line -> "; see line " + (line + 1))
                        .orElse("")
                : "";
    }

    static String whyUnreadable(String file, IOException failure) {
        return file
                + ": "
                + switch (failure) {
                    case NoSuchFileException _ -> "no such file";
                    case AccessDeniedException _ -> "permission denied";
                    default -> "cannot be read: " + failure.getMessage();
                };
    }
}
