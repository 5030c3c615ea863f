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

/**
 * The NodeList that kube-scheduler sends without {@code nodeCacheCapable}. Only the names are read:
 * Holdfast watches the nodes itself. Those that pass go back as they came, because kube-scheduler
 * scores what it gets.
 */
final class WholeNodes {
    private static final String PATH = "Nodes";
    private static final int MAX_NODES = 100_000;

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
            wire.field(
                    PATH,
                    "items",
                    items -> wire.each(items, path -> whole.add(wire, path, offset)));
            cursor.moveTo(offset.getAsInt());
            return whole;
        } catch (JacksonException e) {
            throw ExtenderJson.problem(e, PATH, start);
        }
    }

    private void add(WireObjectReader wire, String path, IntSupplier offset) throws BadRequest {
        // The parser has just read the opening brace.
        int from = offset.getAsInt() - 1;
        String field = path + ".metadata.name";
        List<String> name = new ArrayList<>();
        wire.field(
                path,
                "metadata",
                metadata -> wire.field(metadata, "name", at -> name.add(wire.textOr(at, ""))));
        nodes.put(
                ExtenderJson.unicode(wire.required(String.join("", name), field), field, from),
                new Span(from, offset.getAsInt()));
        if (nodes.size() > MAX_NODES) {
            throw wire.problem(BadRequest.Kind.TOO_MANY, PATH, "more than " + MAX_NODES + " nodes");
        }
    }

    /** Returns the nodes as if the request had listed only their names. */
    CandidateNodes names(NodeTable table) throws BadRequest {
        GrowingBytes names = new GrowingBytes(256).append('[');
        nodes.keySet().forEach(name -> names.appendQuoted(name).append(','));
        return new NamesReader(new JsonCursor(names.close(']').toArray()), table).read();
    }

    /**
     * Rewrites a {@link FilterAnswer}, replacing each feasible node's name with its Node object.
     */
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
