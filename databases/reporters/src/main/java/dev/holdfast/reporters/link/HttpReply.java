package dev.holdfast.reporters.link;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.holdfast.reporters.ask.DatabaseConnection;
import dev.holdfast.reporters.ask.Unanswered;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A reply of HTTP that has been received in full. */
public final class HttpReply implements DatabaseConnection.Reply {
    /** What a tree takes for one token, about. Three bytes of a reply can be an object. */
    private static final int TOKEN_BYTES = 48;

    /** What a reporter keeps of one element of a list, about. */
    private static final int ELEMENT_BYTES = 80;

    /** Of one element of an array that is read piece by piece. */
    private static final int MOST_TOKENS = 100_000;

    private static final JsonMapper JSON =
            JsonMapper.builder(
                            JsonFactory.builder()
                                    .streamReadConstraints(
                                            StreamReadConstraints.builder()
                                                    .maxNestingDepth(RoundLimits.JSON_DEPTH)
                                                    .build())
                                    .build())
                    .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .build();

    private final String pod;
    private final int status;
    private final Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final List<byte[]> body;
    private final RoundAllowance allowance;

    HttpReply(
            String pod,
            int status,
            Iterable<Map.Entry<String, String>> headers,
            List<byte[]> body,
            RoundAllowance allowance) {
        this.pod = pod;
        this.status = status;
        headers.forEach(header -> this.headers.putIfAbsent(header.getKey(), header.getValue()));
        this.body = body;
        this.allowance = allowance;
    }

    /** A reply that came another way than over a link, with no limit on its size. */
    public static HttpReply of(String pod, int status, Map<String, String> headers, String body) {
        return new HttpReply(
                pod,
                status,
                headers.entrySet(),
                List.of(body.getBytes(UTF_8)),
                new RoundAllowance(Long.MAX_VALUE, new Semaphore(Integer.MAX_VALUE)));
    }

    /** This reply, unless it refuses the login. */
    public HttpReply ifAccepted() throws Unanswered {
        if (status == 401 || status == 403) {
            String what =
                    status == 401 ? "refuses the login" : "says that the login lacks a permission";
            throw new Unanswered(
                    Unanswered.Kind.LOGIN, "%s %s (HTTP %d)".formatted(pod, what, status));
        }
        return this;
    }

    @Override
    public int status() {
        return status;
    }

    @Override
    public Optional<String> header(String name) {
        return Optional.ofNullable(headers.get(name));
    }

    @Override
    public String text() {
        try {
            // The bytes in one piece, and two for each character.
            allowance.hold(3 * body.stream().mapToLong(piece -> piece.length).sum());
            return new String(stream().readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public JsonNode json() throws Unanswered {
        requireOk();
        return jsonOfAnyStatus();
    }

    @Override
    public JsonNode jsonOfAnyStatus() throws Unanswered {
        allowance.hold(TOKEN_BYTES * measure().tokens());
        return JSON.readTree(stream());
    }

    @Override
    public void elements(Element each) throws IOException {
        requireOk();
        if (measure().largestElement() > MOST_TOKENS) {
            throw nonsense("a list whose elements are too large");
        }
        try (JsonParser parser = JSON.createParser(stream())) {
            if (parser.nextToken() != JsonToken.START_ARRAY) {
                throw nonsense("something else than a list");
            }
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                allowance.hold(ELEMENT_BYTES);
                each.read(JSON.readTree(parser));
            }
        }
    }

    private void requireOk() throws Unanswered {
        // A proxy that finds no server behind it answers in plain text.
        if (status >= 500 && isJson()) {
            throw Unanswered.ownError(pod + " answers with HTTP " + status);
        }
        if (status != 200) {
            throw nonsense("HTTP " + status);
        }
    }

    private boolean isJson() {
        try {
            var _ = measure();
            return true;
        } catch (Unanswered _) {
            return false;
        }
    }

    private record Size(long tokens, long largestElement) {}

    /** Checks that the body is one value, without making a tree of it. */
    private Size measure() throws Unanswered {

        long tokens = 0;
        long before = 0;
        long largest = 0;
        try (JsonParser parser = JSON.createParser(stream())) {
            while (parser.nextToken() != null) {
                tokens++;
                int depth = parser.streamReadContext().getNestingDepth();
                if (depth <= 1) {
                    largest = Math.max(largest, tokens - before);
                    before = tokens;
                }
                if (depth == 0) {
                    if (parser.nextToken() != null) {
                        break;
                    }
                    return new Size(tokens, largest);
                }
            }
        } catch (JacksonException _) {
            throw nonsense("something else than JSON");
        }
        throw nonsense("something else than JSON");
    }

    private InputStream stream() {
        return new SequenceInputStream(
                Collections.enumeration(body.stream().map(ByteArrayInputStream::new).toList()));
    }

    private Unanswered nonsense(String what) {
        return new Unanswered(Unanswered.Kind.NONSENSE, pod + " answers with " + what);
    }
}
