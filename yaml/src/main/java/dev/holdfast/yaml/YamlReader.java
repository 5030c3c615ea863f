package dev.holdfast.yaml;

import dev.holdfast.yaml.YamlNode.Entry;
import dev.holdfast.yaml.YamlNode.Mapping;
import dev.holdfast.yaml.YamlNode.Scalar;
import dev.holdfast.yaml.YamlNode.Sequence;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.DocumentStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.events.SequenceStartEvent;
import org.snakeyaml.engine.v2.events.StreamEndEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * Reads the documents of a YAML text with snakeyaml-engine's parser, and throws {@link InvalidYaml}
 * for a text that is refused. The library's {@code Load} is not used: it holds a whole dump in
 * memory, lets a key win over a later merge key unlike kubectl, and limits neither the depth nor
 * the size of expanded aliases.
 */
public final class YamlReader {
    /** How deep values may nest; custom resources stay far below. */
    public static final int DEEPEST = 200;

    /** How many characters the aliases of a text may add. An API server takes no longer object. */
    private static final long MOST_ADDED = 4 << 20;

    /** What an event adds to the size besides its text, as its punctuation would. */
    private static final int PUNCTUATION = 4;

    private static final String TAG = "tag:yaml.org,2002:";

    /**
     * The tags that mean what the bare word means. yq and Go write each merge key as {@code !!merge
     * <<}.
     */
    private static final Set<String> TYPED =
            Set.of(TAG + "bool", TAG + "int", TAG + "float", TAG + "merge");

    private static final LoadSettings SETTINGS =
            LoadSettings.builder()
                    // The default would refuse every dump above 3 MB.
                    .setCodePointLimit(Integer.MAX_VALUE)
                    // The library copies an unfinished word whenever it fills its buffer.
                    .setBufferSize(1 << 15)
                    .build();

    private final Iterator<Event> events;
    private final long maxSize;
    private final Map<Anchor, Anchored> anchors = new HashMap<>();
    private int line = 1;
    private long size;
    private long added;

    /**
     * Takes the items of a document's list one by one, so that a large dump needs little memory.
     */
    public interface Items {
        /** Is told the fields of the document that stand before the list. */
        void begin(Mapping before);

        void accept(YamlNode item) throws IOException;
    }

    private record Anchored(YamlNode node, long size) {}

    /**
     * Prepares to read a stream, which it does not close.
     *
     * @param maxSize the most characters that the text may have with its aliases expanded
     */
    public YamlReader(InputStream in, long maxSize) throws IOException {
        this.events = new Parse(SETTINGS).parseReader(new CheckedText(in)).iterator();
        this.maxSize = maxSize;
    }

    /**
     * Reads the next document, or returns null at the end of the text.
     *
     * @param items gets the items of a document that is a list or has the list {@code items}. That
     *     list is then empty in the result, unless it has an anchor or is an alias.
     */
    public @Nullable YamlNode next(@Nullable Items items) throws IOException {
        anchors.clear();
        for (Event event = event(); !(event instanceof StreamEndEvent); event = event()) {
            if (event instanceof DocumentStartEvent) {
                return node(event(), 0, items);
            }
        }
        return null;
    }

    /** The line that was read last, from 1. */
    public int line() {
        return line;
    }

    private YamlNode node(Event start, int depth, @Nullable Items items) throws IOException {
        if (start instanceof AliasEvent alias) {
            return anchored(alias);
        }
        checkDepth(depth, line);
        @Nullable Anchor anchor = ((NodeEvent) start).getAnchor().orElse(null);
        long before = size - sizeOf(start);
        anchors.remove(anchor);
        YamlNode node =
                switch (start) {
                    case ScalarEvent scalar -> scalar(scalar);
                    case SequenceStartEvent _ -> sequence(depth, anchor == null ? items : null);
                    default -> mapping(depth, depth == 0 ? items : null);
                };
        if (anchor != null) {
            anchors.put(anchor, new Anchored(node, size - before));
        }
        return node;
    }

    static void checkDepth(int depth, int line) {
        if (depth > DEEPEST) {
            throw new InvalidYaml(line, "has a nesting depth of more than " + DEEPEST);
        }
    }

    private YamlNode anchored(AliasEvent alias) {
        @Nullable Anchored anchored = anchors.get(alias.getAlias());
        if (anchored == null) {
            throw new InvalidYaml(
                    line,
                    "the alias *%s has no anchor before it in its document"
                            .formatted(alias.getAlias().getValue()));
        }
        size += anchored.size;
        added += anchored.size;
        long read = alias.getStartMark().map(Mark::getIndex).orElse(0);
        long allowed = Math.clamp(maxSize - read, 0, MOST_ADDED);
        if (added > allowed) {
            throw new InvalidYaml(
                    line,
                    "its aliases (*name) expand it by more than %d KiB, which is too much"
                            .formatted(allowed >> 10));
        }
        return anchored.node;
    }

    private Scalar scalar(ScalarEvent scalar) {
        String text = scalar.getValue();
        return switch (scalar.getTag().orElse(null)) {
            case null -> new Scalar(text, scalar.isPlain(), line);
            case TAG + "null" -> new Scalar("null", true, line);
            case TAG + "binary" -> new Scalar(YamlScalars.binary(text, line), false, line);
            case String tag -> new Scalar(text, TYPED.contains(tag), line);
        };
    }

    private Sequence sequence(int depth, @Nullable Items items) throws IOException {
        Sequence sequence = new Sequence(new ArrayList<>(), line);
        for (Event event = event(); !(event instanceof CollectionEndEvent); event = event()) {
            YamlNode item = node(event, depth + 1, null);
            if (items == null) {
                sequence.items().add(item);
            } else {
                items.accept(item);
            }
        }
        return sequence;
    }

    private Mapping mapping(int depth, @Nullable Items items) throws IOException {
        Mapping mapping = new Mapping(new ArrayList<>(), line);
        for (Event event = event(); !(event instanceof CollectionEndEvent); event = event()) {
            if (!(node(event, depth + 1, null) instanceof Scalar key)) {
                throw new InvalidYaml(line, "has a list or an object as a key");
            }
            @Nullable Items streamed = key.text().equals("items") ? items : null;
            if (streamed != null) {
                streamed.begin(mapping);
            }
            YamlNode value = node(event(), depth + 1, streamed);
            if (key.plain() && key.text().equals("<<")) {
                merge(mapping, value, key.line());
            } else {
                mapping.entries().add(new Entry(key, value, false));
            }
        }
        return mapping;
    }

    /**
     * As in kubectl, the later of a merge and a field wins, and within one merge the first object.
     */
    private static void merge(Mapping into, YamlNode value, int line) {
        for (YamlNode source :
                value instanceof Sequence several ? several.items().reversed() : List.of(value)) {
            if (!(source instanceof Mapping mapping)) {
                throw new InvalidYaml(
                        line, "a merge key (<<) needs an object, or a list of objects");
            }
            mapping.entries()
                    .forEach(each -> into.entries().add(new Entry(each.key(), each.value(), true)));
        }
    }

    private Event event() throws IOException {
        try {
            Event event = events.next();
            line = event.getStartMark().orElseThrow().getLine() + 1;
            size += sizeOf(event);
            return event;
        } catch (MarkedYamlEngineException e) {
            throw explained(e);
        } catch (YamlEngineException | NumberFormatException e) {
            if (e.getCause() instanceof IOException failure) {
                throw failure;
            }
            throw new InvalidYaml(line, String.valueOf(e.getMessage()));
        }
    }

    private static int sizeOf(Event event) {
        return PUNCTUATION + (event instanceof ScalarEvent scalar ? scalar.getValue().length() : 0);
    }

    private InvalidYaml explained(MarkedYamlEngineException e) {
        int at = e.getProblemMark().map(mark -> mark.getLine() + 1).orElse(line);
        // The library reports a wrong indentation in the words of its grammar.
        if (e.getProblem().startsWith("expected <block end>")) {
            return new InvalidYaml(
                    at,
                    "this line does not fit the lines above it; check its indentation and its quotes");
        }
        // An unclosed quote or a missing colon is noticed only in a later line.
        return new InvalidYaml(
                at,
                e.getProblem()
                        + e.getContextMark()
                                .map(mark -> mark.getLine() + 1)
                                .filter(start -> start < at)
                                .map(start -> ", %s from line %d".formatted(e.getContext(), start))
                                .orElse(""));
    }
}
