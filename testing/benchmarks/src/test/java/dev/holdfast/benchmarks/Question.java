package dev.holdfast.benchmarks;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A call that is made again and again, whose right answer is known. */
final class Question {
    private static final JsonMapper JSON = new JsonMapper();

    private final String path;
    private final byte[] body;
    private final Predicate<JsonNode> right;

    /** Most answers are the same bytes again, which is quicker to see than what they say. */
    private volatile byte[] seen = {};

    private Question(String path, byte[] body, Predicate<JsonNode> right) {
        this.path = path;
        this.body = body;
        this.right = right;
    }

    /** On which of so many nodes may the waiting member run? On those of its own zone. */
    static Question filter(MadeUpDump made, int offered) {
        byte[] body = made.request(offered);
        Set<String> expected = inLastZone(made, body);
        return new Question(
                "/extender/filter",
                body,
                answer -> names(answer.path("NodeNames").valueStream()).equals(expected));
    }

    /** Which of so many nodes are the best for it? The same. */
    static Question prioritize(MadeUpDump made, int offered) {
        byte[] body = made.request(offered);
        Set<String> expected = inLastZone(made, body);
        return new Question("/extender/prioritize", body, answer -> best(answer).equals(expected));
    }

    /** May it be created? Yes, with changes. */
    static Question create(MadeUpDump made) {
        return new Question(
                "/admission/pods",
                Request.review("team-0", made.pending()),
                answer ->
                        answer.path("response").path("allowed").asBoolean(false)
                                && answer.path("response").has("patch"));
    }

    private static Set<String> inLastZone(MadeUpDump made, byte[] body) {
        Set<String> offered = names(JSON.readTree(body).path("NodeNames").valueStream());
        offered.removeIf(node -> !made.isInLastZone(node));
        if (offered.isEmpty()) {
            throw new IllegalArgumentException("no node is better than the others");
        }
        return offered;
    }

    private static Set<String> best(JsonNode scores) {
        int most = scores.valueStream().mapToInt(Question::score).max().orElse(0);
        return names(
                scores.valueStream()
                        .filter(each -> score(each) == most)
                        .map(each -> each.path("Host")));
    }

    private static int score(JsonNode entry) {
        return entry.path("Score").asInt(0);
    }

    private static Set<String> names(Stream<JsonNode> texts) {
        return texts.map(JsonNode::asString).collect(Collectors.toSet());
    }

    /**
     * Asks it.
     *
     * @throws IOException when there is no answer or a wrong one
     */
    void ask(Caller caller) throws IOException {
        byte[] answer = caller.post(path, body);
        if (!Arrays.equals(answer, seen)) {
            if (!isRight(answer)) {
                throw new IOException(
                        path + " is answered: " + new String(answer, StandardCharsets.UTF_8));
            }
            seen = answer;
        }
    }

    private boolean isRight(byte[] answer) {
        try {
            return right.test(JSON.readTree(answer));
        } catch (JacksonException _) {
            return false;
        }
    }
}
