package dev.holdfast.web.page;

import dev.holdfast.serving.Reply;
import dev.holdfast.web.api.FailureStatus;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What all pages have around their content.
 *
 * <p>All links of the web UI are relative, because {@code holdfast page} has a token in its path.
 *
 * @param signsIn whether there is a way to sign out
 */
record Layout(boolean signsIn) {
    /** Nothing from elsewhere, nothing inline, and in nobody's frame. */
    private static final String POLICY =
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self';"
                    + " connect-src 'self'; form-action 'self'; base-uri 'none';"
                    + " frame-ancestors 'none'";

    /** For everything that this listener sends to browsers. */
    static final Map<String, String> SAFE =
            Map.of(
                    "Content-Security-Policy",
                    POLICY,
                    "X-Content-Type-Options",
                    "nosniff",
                    "Referrer-Policy",
                    "no-referrer",
                    "Cache-Control",
                    "no-store");

    /** The place of a page in the navigation. */
    enum Tab {
        OVERVIEW,
        NODES,
        TRY,
        NONE
    }

    /** A page that is there. */
    Reply page(Tab tab, String title, Html content, String about) {
        return reply(200, "ok", tab, title, content, Optional.of(about));
    }

    /** A page that says nothing about the cluster. */
    Reply text(String title, Html content) {
        return reply(200, "ok", Tab.NONE, title, content, Optional.empty());
    }

    /** Returns the page of the dry run. It is never reloaded, which would lose the user's text. */
    Reply form(Optional<FailureStatus> failure, Html content) {
        return reply(
                failure.map(FailureStatus::code).orElse(200),
                failure.map(FailureStatus::outcome).orElse("ok"),
                Tab.TRY,
                "Try a change",
                content,
                Optional.empty());
    }

    /** A page that says why there is none. */
    Reply failure(FailureStatus failure, String title, Html content) {
        return reply(failure.code(), failure.outcome(), Tab.NONE, title, content, Optional.empty());
    }

    private Reply reply(
            int status,
            String outcome,
            Tab tab,
            String title,
            Html content,
            Optional<String> about) {
        Html page =
                Html.of(
                        """
                        <!doctype html>
                        <html lang="en">
                        <head>
                        <meta charset="utf-8">
                        <meta name="viewport" content="width=device-width, initial-scale=1">
                        <meta name="color-scheme" content="light dark">
                        <title>{} - Holdfast</title>
                        <link rel="icon" href="./icon.svg">
                        <link rel="stylesheet" href="./page.css">
                        <script src="./page.js" defer></script>
                        {}</head>
                        <body>
                        <a class="skip" href="#main">Skip to the result</a>
                        <header class="bar">
                        <a class="brand" href="./"><img src="./icon.svg" alt="" width="22" height="22">Holdfast</a>
                        <nav aria-label="Pages">{}{}{}</nav>
                        {}</header>
                        <p id="state" role="status"></p>
                        <main id="main" tabindex="-1">
                        {}</main>
                        <footer><p id="about">{}</p></footer>
                        </body>
                        </html>
                        """,
                        title,
                        about.isPresent()
                                ? new Html(
                                        "<noscript><meta http-equiv=\"refresh\""
                                                + " content=\"30\"></noscript>\n")
                                : Html.NONE,
                        link("./", "Overview", tab == Tab.OVERVIEW),
                        link("./nodes", "Nodes", tab == Tab.NODES),
                        link("./try", "Try", tab == Tab.TRY),
                        signsIn && (about.isPresent() || tab == Tab.TRY)
                                ? new Html(
                                        "<form method=\"post\" action=\"./sign-out\">"
                                                + "<button>Sign out</button></form>\n")
                                : Html.NONE,
                        content,
                        about.orElse(""));
        Map<String, String> headers = new LinkedHashMap<>(SAFE);
        if (tab == Tab.TRY) {
            // Under no-referrer, a browser sends a form with the Origin "null".
            headers.put("Referrer-Policy", "same-origin");
        }
        return new Reply(
                status,
                "text/html; charset=utf-8",
                page.markup().getBytes(StandardCharsets.UTF_8),
                outcome,
                "",
                headers);
    }

    static Html link(String path, String text, boolean here) {
        return here
                ? Html.of("<a href=\"{}\" aria-current=\"page\">{}</a>", path, text)
                : Html.of("<a href=\"{}\">{}</a>", path, text);
    }
}
