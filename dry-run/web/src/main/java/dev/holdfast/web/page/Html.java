package dev.holdfast.web.page;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Markup. Whatever is put into it as text stays text. */
record Html(String markup) {
    static final Html NONE = new Html("");

    /**
     * A template with a part for each <code>{}</code>, between tags or within quotes. Parts that
     * are {@link Html} are taken as they are, all others as text.
     */
    static Html of(String template, Object... parts) {
        StringBuilder markup = new StringBuilder();
        int from = 0;
        for (Object part : parts) {
            int at = template.indexOf("{}", from);
            if (at < 0) {
                throw new IllegalArgumentException("more parts than places in " + template);
            }
            markup.append(template, from, at);
            markup.append(part instanceof Html html ? html.markup : escaped(part.toString()));
            from = at + 2;
        }
        if (template.indexOf("{}", from) >= 0) {
            throw new IllegalArgumentException("fewer parts than places in " + template);
        }
        return new Html(markup.append(template, from, template.length()).toString());
    }

    /** A sentence, in which backticks mark code as they do on the command line. */
    static Html prose(String text) {
        return new Html(escaped(text).replaceAll("`([^`]+)`", "<code>$1</code>"));
    }

    /** One after the other. */
    static Html all(Stream<Html> parts) {
        return new Html(parts.map(Html::markup).collect(Collectors.joining()));
    }

    /** One after the other. */
    static Html all(Html... parts) {
        return all(List.of(parts).stream());
    }

    /** A table in a box that scrolls; nothing if it has no rows. */
    static Html table(String label, List<String> heads, Stream<Html> rows) {
        Html body = all(rows);
        return body.markup.isEmpty()
                ? NONE
                : of(
                        """
                        <div class="scroll" tabindex="0" role="region" aria-label="{}">
                        <table>
                        <thead><tr>{}</tr></thead>
                        <tbody>
                        {}</tbody>
                        </table>
                        </div>
                        """,
                        label,
                        all(heads.stream().map(head -> of("<th scope=\"col\">{}</th>", head))),
                        body);
    }

    /** A row of a {@link #table}. Its first cell names it. */
    static Html row(Object first, Object... cells) {
        return of(
                "<tr><th scope=\"row\">{}</th>{}</tr>\n",
                first,
                all(Stream.of(cells).map(cell -> of("<td>{}</td>", cell))));
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;")
                .replace("'", "&#39;");
    }
}
