package dev.holdfast.extender;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntSupplier;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.io.JsonStringEncoder;

/**
 * The NodeList that kube-scheduler sends without {@code nodeCacheCapable}. Only the names are read:
 * the view knows the nodes. Those that pass go back as they came, because kube-scheduler scores
 * what it gets.
 */
final class WholeNodes {
    private static final String PATH = "Nodes";
    private static final int MOST = 100_000;

    private final byte[] body;
    private final Map<String, Span> nodes = new LinkedHashMap<>();

    private record Span(int from, int to) {}

    private WholeNodes(byte[] body) {
        this.body = body;
    }

    /** Reads the list that comes next. */
    static WholeNodes read(JsonCursor cursor) throws BadRequest {
        cursor.peek();
        int start = cursor.at();
        WholeNodes whole = new WholeNodes(cursor.body());
        try (JsonParser parser = ExtenderJson.parser(cursor.body(), start)) {
            parser.nextToken();
            WireObjectReader wire = new WireObjectReader(parser, start);
            IntSupplier offset = () -> start + (int) parser.currentLocation().getByteOffset();
            wire.object(
                    PATH,
                    key -> {
                        if (key.equals("items")) {
                            wire.each(PATH + ".items", path -> whole.add(wire, path, offset));
                        }
                        return key.equals("items");
                    });
            cursor.moveTo(offset.getAsInt());
            return whole;
        } catch (JacksonException e) {
            throw ExtenderJson.problem(e, PATH, start);
        }
    }

    private void add(WireObjectReader wire, String path, IntSupplier offset) throws BadRequest {
        int from = offset.getAsInt() - 1;
        String field = path + ".metadata.name";
        List<String> name = new ArrayList<>();
        wire.object(
                path,
                key ->
                        key.equals("metadata")
                                && wire.object(
                                        path + ".metadata",
                                        inner ->
                                                inner.equals("name")
                                                        && name.add(wire.textOr(field, ""))));
        nodes.put(
                ExtenderJson.unicode(wire.required(String.join("", name), field), field, from),
                new Span(from, offset.getAsInt()));
        if (nodes.size() > MOST) {
            throw wire.problem(BadRequest.Kind.TOO_MANY, PATH, "more than " + MOST + " nodes");
        }
    }

    /** The same nodes as if only their names had come. */
    CandidateNodes names(NodeTable table) throws BadRequest {
        GrowingBytes names = new GrowingBytes(256).append('[');
        nodes.keySet()
                .forEach(name ->
                        names.append('"')
                                .append(JsonStringEncoder.getInstance().quoteAsUTF8(name))
                                .append("\","));
        return new NamesReader(new JsonCursor(names.close(']').toArray()), table).read();
    }

    /** A {@link FilterAnswer} with the Nodes in place of their names. */
    byte[] inPlaceOfNames(byte[] answer) {
        GrowingBytes out =
                new GrowingBytes(answer.length).append("{\"Nodes\":{\"metadata\":{},\"items\":[");
        try (JsonParser names = ExtenderJson.parser(answer, FilterAnswer.NAMES_AT)) {
            names.nextToken();
            while (names.nextToken() != JsonToken.END_ARRAY) {
                Span node = Objects.requireNonNull(nodes.get(names.getString()));
                out.append(Arrays.copyOfRange(body, node.from, node.to)).append(',');
            }
            int rest = FilterAnswer.NAMES_AT + (int) names.currentLocation().getByteOffset();
            return out.close(']')
                    .append("},\"NodeNames\":null")
                    .append(Arrays.copyOfRange(answer, rest, answer.length))
                    .toArray();
        }
    }
}
