package dev.holdfast.app.command;

import dev.holdfast.dryrun.text.Lines;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A page of docs/codes for a terminal: 80 columns wide, and without the marks of Markdown. */
final class PlainText {
    private static final Pattern LINK = Pattern.compile("\\[([^]]+)]\\(([^)#]*)[^)]*\\)");
    private static final Pattern HEADING = Pattern.compile("\\*\\*(.+?)\\.?\\*\\* *(.*)");

    private PlainText() {}

    static String of(String markdown) {
        Lines lines = new Lines();
        boolean code = false;
        for (String line : markdown.lines().toList()) {
            if (line.startsWith("```")) {
                code = !code;
            } else if (code) {
                lines.command("  " + line);
            } else {
                add(lines, LINK.matcher(line).replaceAll(PlainText::link));
            }
        }
        return lines.text();
    }

    private static void add(Lines lines, String line) {
        Matcher heading = HEADING.matcher(line);
        if (line.isEmpty()) {
            lines.gap();
        } else if (line.startsWith("# ")) {
            lines.add("", line.substring(2));
        } else if (line.startsWith("- ")) {
            lines.add("  - ", line.substring(2));
        } else if (heading.matches()) {
            lines.add("", heading.group(1) + ":").paragraph("  ", heading.group(2));
        } else {
            lines.paragraph("  ", line);
        }
    }

    /** Another code needs no address; any other page is named by its place in a clone. */
    private static String link(MatchResult link) {
        String target = link.group(2);
        return Matcher.quoteReplacement(
                target.startsWith("../")
                        ? link.group(1) + " (" + Path.of("docs/codes", target).normalize() + ")"
                        : link.group(1));
    }
}
