package dev.holdfast.kube.config;

import dev.holdfast.exit.CommandFailed;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The headers for a user's {@code as}, {@code as-uid}, {@code as-groups} and extras. */
record Impersonation(List<Map.Entry<String, String>> headers) implements Interceptor {

    static Impersonation of(KubeconfigEntry user) throws CommandFailed {
        List<Map.Entry<String, String>> headers = new ArrayList<>();
        if (user.has("as-uid")) {
            headers.add(header("Uid", user.text("as-uid")));
        }
        user.texts("as-groups").forEach(group -> headers.add(header("Group", group)));
        KubeconfigEntry extras = user.entry("as-user-extra");
        for (String key : extras.names()) {
            String escaped = URLEncoder.encode(key, StandardCharsets.UTF_8).replace("+", "%20");
            extras.texts(key).forEach(value -> headers.add(header("Extra-" + escaped, value)));
        }
        if (user.has("as")) {
            headers.add(header("User", user.text("as")));
        } else if (!headers.isEmpty()) {
            throw user.mistake("as-uid, as-groups and as-user-extra need a user in as");
        }
        return new Impersonation(List.copyOf(headers));
    }

    /** The API server reads UTF-8, and the client writes one byte for each character. */
    private static Map.Entry<String, String> header(String name, String value) {
        return Map.entry(
                "Impersonate-" + name,
                new String(value.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1));
    }

    @Override
    public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
        headers.forEach(header -> builder.header(header.getKey(), header.getValue()));
    }
}
