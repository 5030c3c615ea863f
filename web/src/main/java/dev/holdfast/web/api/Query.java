package dev.holdfast.web.api;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;

/** The fields of a URL's query or of a form. */
public record Query(Map<String, String> fields) {
    /**
     * Decoded.
     *
     * @throws IllegalArgumentException when an escape is none
     */
    public static Query of(String encoded) {
        Map<String, String> fields = new LinkedHashMap<>();
        for (String field : encoded.split("&", -1)) {
            int equals = field.indexOf('=');
            if (equals > 0) {
                fields.put(
                        decoded(field.substring(0, equals)), decoded(field.substring(equals + 1)));
            }
        }
        return new Query(fields);
    }

    private static String decoded(String text) {
        return URLDecoder.decode(text, StandardCharsets.UTF_8);
    }

    /** A path with one field; more may follow with {@code &}. */
    public static String url(String path, String field, String value) {
        return path + "?" + field + "=" + URLEncoder.encode(value, StandardCharsets.UTF_8);
    }

    /** A field; empty when it is absent. */
    public String get(String field) {
        return fields.getOrDefault(field, "");
    }
}
