package dev.holdfast.cluster.document;

import dev.holdfast.kube.UnreadFields;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Empties the lines of unread fields in the items of {@code kubectl get -o yaml}, so that the
 * parser has less to do. A field ends where the indentation does (YAML 1.2, section 8.2). Only
 * fields that stand alone on their line are entered, so a text is never taken for fields. Line
 * numbers stay.
 */
final class UnreadLines {
    private static final String ITEM = "- apiVersion: v1\n  kind: ";

    private UnreadLines() {}

    /** A field whose lines follow, and the column of its name. */
    private record Open(int column, UnreadFields unread) {}

    /** The items, which end with a line break, without what is not read. */
    static String emptied(String items, UnreadFields kinds) {
        StringBuilder kept = new StringBuilder(items.length());
        Deque<Open> open = new ArrayDeque<>();
        int copied = 0;
        for (int start = 0, end; (end = items.indexOf('\n', start)) >= 0; start = end + 1) {
            int first = start;
            while (items.charAt(first) == ' ') {
                first++;
            }
            if (first == end || items.charAt(first) == '#') {
                continue;
            }
            if (first == start) {
                open.clear();
                open.push(new Open(0, ofItem(items, start, kinds)));
                continue;
            }
            // The items of a list may stand in the column of its name.
            boolean item = items.charAt(first) == '-' && items.charAt(first + 1) <= ' ';
            int depth = open.size();
            while (open.element().column >= first - start + (item ? 1 : 0)) {
                open.pop();
            }
            boolean firstField = item || open.size() == depth;
            UnreadFields outer = open.element().unread;
            if (outer.isAll()) {
                kept.append(items, copied, start);
                copied = end;
            } else if (outer.isPart()) {
                int name = item ? first + 2 : first;
                int colon = endOfName(items, name, end);
                if (colon < 0) {
                    // kubectl writes no such line here. The parser gets all the rest of the object.
                    open.clear();
                    open.push(new Open(0, UnreadFields.NOTHING));
                    continue;
                }
                UnreadFields field = outer.at(items.substring(name, colon));
                open.push(
                        new Open(
                                name - start,
                                field.isAll() || colon + 1 == end ? field : UnreadFields.NOTHING));
                if (field.isAll()) {
                    if (firstField) {
                        // Without any name its object would be null.
                        kept.append(items, copied, colon + 1);
                    } else {
                        // A text above could take the empty lines as its own. A comment ends it.
                        kept.append(items, copied, start).append('#');
                    }
                    copied = end;
                }
            }
        }
        return kept.append(items, copied, items.length()).toString();
    }

    private static UnreadFields ofItem(String items, int start, UnreadFields kinds) {
        int kind = start + ITEM.length();
        return items.startsWith(ITEM, start)
                ? kinds.at(items.substring(kind, items.indexOf('\n', kind)))
                : UnreadFields.NOTHING;
    }

    /** Where the colon behind a plain name is; -1 for another line, or one that opens a bracket. */
    private static int endOfName(String items, int name, int end) {
        int at = name;
        while (at < end && items.charAt(at) != ':' && items.charAt(at) > ' ') {
            at++;
        }
        boolean named =
                at > name
                        && Character.isLetter(items.charAt(name))
                        && items.charAt(at) == ':'
                        && items.charAt(at + 1) <= ' ';
        boolean opens =
                at + 2 < end
                        && "[{".indexOf(items.charAt(at + 2)) >= 0
                        && "]}".indexOf(items.charAt(at + 3)) < 0;
        return named && !opens ? at : -1;
    }
}
