package dev.holdfast.app.command;

import dev.holdfast.dryrun.text.Lines;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A page of docs/codes for a terminal: 80 columns wide, and without the marks of Markdown. */
final class PlainText {
    private static final Pattern LINK = Pattern.compile("\\[([^]]+)]\\(([^)#]*)[^)]*\\)");
    private static final Pattern HEADING = Pattern.compile("\\*\\*(.+?)\\.?\\*\\* *(.*)");

    private PlainText() {}

    static String of(String markdown) {
        Lines lines = new Lines();
        boolean code = false;
        List<String> header = List.of();
        for (String line : markdown.lines().toList()) {
            if (line.startsWith("```")) {
                code = !code;
            } else if (code) {
                lines.command("  " + line);
            } else if (!line.startsWith("|")) {
                header = List.of();
                add(lines, withoutLinks(line));
            } else if (header.isEmpty()) {
                header = cells(line);
            } else if (!line.startsWith("|-")) {
                addRow(lines, header, cells(line));
            }
        }
        return lines.text();
    }

    private static String withoutLinks(String line) {
        return LINK.matcher(line).replaceAll(PlainText::link);
    }

    private static List<String> cells(String row) {
        return Stream.of(withoutLinks(row).substring(1).split("\\|", 0))
                .map(String::strip)
                .toList();
    }

    /** The sentences of a table do not fit side by side, so each row is an item of a list. */
    private static void addRow(Lines lines, List<String> header, List<String> cells) {
        lines.add("  - ", cells.getFirst());
        for (int i = 1; i < cells.size(); i++) {
            lines.add("      ", header.get(i) + ": " + cells.get(i));
        }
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
        // The path of the concepts after each term would hide the text.
        return Matcher.quoteReplacement(
                target.startsWith("../") && !target.startsWith("../concepts.md")
                        ? link.group(1) + " (" + Path.of("docs/codes", target).normalize() + ")"
                        : link.group(1));
    }
}
