package dev.holdfast.web.api;

import dev.holdfast.serving.Reply;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * The version of Holdfast in the API's results. A command reads only those of its own version,
 * since another may skip a part of the question.
 */
public final class ApiVersion {
    /** The name of the header. */
    public static final String HEADER = "Holdfast-Version";

    /** The version of this program. */
    public static final String OWN =
            Objects.requireNonNullElse(
                    ApiVersion.class.getPackage().getImplementationVersion(), "unpackaged");

    private ApiVersion() {}

    /** Returns a reply with the header. */
    static Reply addTo(Reply reply) {
        Map<String, String> headers = new HashMap<>(reply.headers());
        headers.put(HEADER, OWN);
        return reply.with(headers);
    }
}
