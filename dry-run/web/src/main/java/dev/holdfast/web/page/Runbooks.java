package dev.holdfast.web.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.holdfast.serving.Reply;
import dev.holdfast.serving.RoutedRequest;
import dev.holdfast.web.api.FailureStatus;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;
import org.jspecify.annotations.Nullable;

/**
 * The pages of docs/alerts and docs/codes, which the build puts beside this class. The {@code
 * runbook_url} of an alert leads here, and so does each code on the page. They say nothing about a
 * cluster, so nobody has to sign in.
 */
final class Runbooks {
    private Runbooks() {}

    /** Returns a code such as HF1004 as a link to its page; nothing for none. */
    static Html link(String code) {
        return code.isEmpty()
                ? Html.NONE
                : Html.of("<a href=\"./runbook?code={}\">{}</a>", code, code);
    }

    static Reply of(RoutedRequest request, Layout layout) {
        String code = request.parameter("code");
        String page = code.isEmpty() ? "alerts/" + request.parameter("alert") : "codes/" + code;
        if (!page.matches("alerts/[A-Za-z]{1,64}|codes/HF[0-9]{4}")) {
            return none();
        }
        try (@Nullable InputStream in = Runbooks.class.getResourceAsStream(page + ".md")) {
            return in == null
                    ? none()
                    : layout.text(
                            page.substring(page.indexOf('/') + 1),
                            rendered(new String(in.readAllBytes(), UTF_8)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Html rendered(String markdown) {
        List<Extension> tables = List.of(TablesExtension.create());
        Node document = Parser.builder().extensions(tables).build().parse(markdown);
        document.accept(new Links());
        return Html.of(
                "<article>\n{}</article>\n",
                new Html(
                        HtmlRenderer.builder()
                                .extensions(tables)
                                .escapeHtml(true)
                                .build()
                                .render(document)));
    }

    /**
     * Only these pages of the manual are served, so a link to another becomes its text and its
     * path.
     */
    private static final class Links extends AbstractVisitor {
        private static final Pattern SERVED =
                Pattern.compile("(?:\\.\\./\\w+/)?(HF[0-9]{4}|Holdfast[A-Za-z]+)\\.md(?:#.*)?");

        @Override
        public void visit(Link link) {
            Matcher served = SERVED.matcher(link.getDestination());
            if (served.matches()) {
                link.setDestination(
                        "./runbook?"
                                + (served.group(1).startsWith("HF") ? "code=" : "alert=")
                                + served.group(1));
            } else if (!link.getDestination().startsWith("https://")) {
                while (link.getFirstChild() != null) {
                    link.insertBefore(link.getFirstChild());
                }
                // Terms link to the glossary, which would only clutter the text.
                if (link.getDestination().startsWith("../")
                        && !link.getDestination().contains("concepts.md")) {
                    link.insertBefore(
                            new Text(
                                    " ("
                                            + link.getDestination()
                                                    .replaceFirst("^\\.\\./", "docs/")
                                                    .replace("docs/../", "")
                                            + ")"));
                }
                link.unlink();
            }
        }
    }

    private static Reply none() {
        return FailureStatus.NOT_FOUND.reply(
                "there is no such alert or code; name one, as in /runbook?alert=HoldfastDataAtRisk");
    }
}
