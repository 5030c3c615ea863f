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

    /** One after the other. */
    static Html all(Stream<Html> parts) {
        return new Html(parts.map(Html::markup).collect(Collectors.joining()));
    }

    /** One after the other. */
    static Html all(Html... parts) {
        return all(List.of(parts).stream());
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;")
                .replace("'", "&#39;");
    }
}
