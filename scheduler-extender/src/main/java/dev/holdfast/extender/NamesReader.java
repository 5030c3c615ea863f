package dev.holdfast.extender;

import dev.holdfast.extender.BadRequest.Kind;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;

/** Reads an array of node names straight from the bytes into ids, without a string per name. */
final class NamesReader {
    private static final String PATH = "NodeNames";

    /** Limits the size of the answer, in which each name may have a long reason. */
    private static final int MAX_NAMES = 100_000;

    private final JsonCursor cursor;
    private final NodeTable table;
    private final @Nullable NameOrder order;

    /** The position in the cached order at which the next name is expected. */
    private int position;

    private int lookUps;

    NamesReader(JsonCursor cursor, NodeTable table) {
        this.cursor = cursor;
        this.table = table;
        this.order = table.order();
    }

    /** Reads the array that comes next. */
    CandidateNodes read() throws BadRequest {
        CandidateNodes offered = new CandidateNodes(cursor.body(), table.bound());
        if (cursor.peek() != '[') {
            throw new BadRequest(Kind.WRONG_TYPE, PATH, cursor.at(), "an array of names expected");
        }
        int start = cursor.at();
        cursor.expect('[', PATH);
        if (!cursor.take(']')) {
            do {
                readNames(offered);
                if (offered.count() > MAX_NAMES) {
                    throw new BadRequest(
                            Kind.TOO_MANY, PATH, cursor.at(), "more than " + MAX_NAMES + " names");
                }
            } while (cursor.take(','));
            cursor.expect(']', PATH);
        }
        offered.span(start, cursor.at());
        table.learn(offered, lookUps);
        return offered;
    }

    /** Reads as many names as match the cached order, or else looks up one name. */
    private void readNames(CandidateNodes offered) throws BadRequest {
        if (cursor.peek() != '"') {
            throw new BadRequest(
                    Kind.WRONG_TYPE,
                    PATH,
                    cursor.at(),
                    "a name in quotes expected, " + cursor.seen());
        }
        int start = cursor.at();
        if (order != null && readStretch(order, start, offered)) {
            return;
        }
        int id = lookUp(start);
        lookUps++;
        if (id < 0) {
            offered.addUnknown(start, cursor.at() - start);
            return;
        }
        offered.addKnown(id);
        position = order == null ? 0 : order.position(id) + 1;
    }

    private boolean readStretch(NameOrder order, int start, CandidateNodes offered) {
        int first = order.near(cursor.body(), start, position);
        if (first < 0) {
            return false;
        }
        int end = order.endOfStretch(cursor.body(), start, first);
        for (int at = first; at < end; at++) {
            offered.addKnown(order.id(at));
        }
        cursor.moveTo(start + order.length(first, end));
        position = end;
        return true;
    }

    /** Finds the name whose opening quote stands at {@code start} and moves behind its end. */
    private int lookUp(int start) throws BadRequest {
        byte[] body = cursor.body();
        int end = start + 1;
        while (end < body.length && body[end] != '"') {
            if (body[end] < ' ' || body[end] == '\\') {
                return lookUpUnusual(start);
            }
            end++;
        }
        if (end == body.length) {
            throw new BadRequest(Kind.NOT_JSON, PATH, start, "the body ends within a name");
        }
        cursor.moveTo(end + 1);
        return table.id(body, start + 1, end - start - 1);
    }

    /** A name with escapes, bytes beyond ASCII, or control characters, which JSON forbids. */
    private int lookUpUnusual(int start) throws BadRequest {
        try (JsonParser parser = ExtenderJson.parser(cursor.body(), start)) {
            parser.nextToken();
            String name = parser.getString();
            cursor.moveTo(start + (int) parser.currentLocation().getByteOffset());
            // The answer repeats these bytes.
            StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(cursor.body(), start, cursor.at() - start));
            return table.id(ExtenderJson.unicode(name, PATH, start));
        } catch (CharacterCodingException _) {
            throw new BadRequest(Kind.NOT_JSON, PATH, start, "a name is not in UTF-8");
        } catch (JacksonException e) {
            throw ExtenderJson.problem(e, PATH, start);
        }
    }
}
