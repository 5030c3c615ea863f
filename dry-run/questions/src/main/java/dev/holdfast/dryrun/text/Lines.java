package dev.holdfast.dryrun.text;

import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.policy.document.Printable;
import dev.holdfast.reason.Remedy;
import dev.holdfast.reason.ToDo;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Builds the text that a command prints: paragraphs, commands and tables, wrapped at 80 columns
 * where the words allow it. Verdicts can be coloured. Control characters are escaped, because names
 * come from users' files.
 */
public final class Lines {
    public static final int WIDTH = 80;

    /** How many lines count as one screen. */
    public static final int SCREEN = 40;

    private static final String RESET = "\u001b[0m";

    /** The widest that a table's column gets, apart from the one that takes the remaining room. */
    private static final int NARROW = 28;

    private final List<String> lines = new ArrayList<>();
    private final List<Mark> marks = new ArrayList<>();

    /** A cell of a table. One with a result is a verdict, and gets its colour. */
    public record Cell(String text, Optional<Result> result) {
        public Cell {
            text = Printable.escape(text);
        }

        /** A cell that is no verdict. */
        public static Cell of(String text) {
            return new Cell(text, Optional.empty());
        }

        /** A verdict. */
        public static Cell of(String text, Result result) {
            return new Cell(text, Optional.of(result));
        }
    }

    /** The characters of a line that are a verdict. */
    private record Mark(int line, int from, int to, Result result) {}

    /** Adds a paragraph, or an item of a list; the lines after the first are indented under it. */
    public Lines add(String indent, String text) {
        String under = " ".repeat(indent.length() + (indent.endsWith("- ") ? 0 : 2));
        List<String> wrapped = Printable.wrapped(Printable.escape(text), WIDTH - under.length());
        for (int i = 0; i < wrapped.size(); i++) {
            lines.add((i == 0 ? indent : under) + wrapped.get(i));
        }
        return this;
    }

    /** Adds a paragraph that is a verdict as a whole. */
    public Lines verdict(String text, Result result) {
        int first = lines.size();
        add("", text);
        for (int line = first; line < lines.size(); line++) {
            marks.add(new Mark(line, 0, lines.get(line).length(), result));
        }
        return this;
    }

    /** Adds a paragraph whose first word is a verdict. */
    public Lines verdict(String word, Result result, String rest) {
        marks.add(new Mark(lines.size(), 0, word.length(), result));
        return add("", word + rest);
    }

    /** Adds a paragraph whose lines all have the same indent. */
    public Lines paragraph(String indent, String text) {
        Printable.wrapped(Printable.escape(text), WIDTH - indent.length())
                .forEach(line -> lines.add((indent + line).stripTrailing()));
        return this;
    }

    /** Adds a command to copy: it is never broken. */
    public Lines command(String text) {
        return command("  ", text);
    }

    /** Adds an indented command to copy. It is never wrapped. */
    public Lines command(String indent, String text) {
        lines.add(indent + Printable.escape(text));
        return this;
    }

    /** Adds an empty line, unless there is nothing before it. */
    public Lines gap() {
        if (!lines.isEmpty() && !lines.getLast().isEmpty()) {
            lines.add("");
        }
        return this;
    }

    /**
     * Adds rows under a header.
     *
     * @param wide the column that gets the room that the others leave
     */
    public Lines table(List<String> header, int wide, List<List<String>> rows) {
        return verdicts(header, wide, rows.stream().map(Lines::cells).toList());
    }

    private static List<Cell> cells(List<String> texts) {
        return texts.stream().map(Cell::of).toList();
    }

    /**
     * Adds rows under a header, like {@link #table}, with cells that may be coloured as verdicts.
     */
    public Lines verdicts(List<String> header, int wide, List<List<Cell>> rows) {
        int[] widths = new int[header.size()];
        int room = WIDTH - 2;
        for (int i = 0; i < widths.length; i++) {
            int column = i;
            int longest =
                    rows.stream().mapToInt(row -> row.get(column).text().length()).max().orElse(0);
            // A name is never broken, so its column is at least as wide.
            int word =
                    rows.stream()
                            .flatMap(row -> Stream.of(row.get(column).text().split(" ", -1)))
                            .mapToInt(String::length)
                            .max()
                            .orElse(0);
            widths[i] = Math.max(Math.max(header.get(i).length(), word), Math.min(longest, NARROW));
            room -= i == wide ? 0 : widths[i] + 3;
        }
        widths[wide] = Math.max(header.get(wide).length(), room);
        int needed = rows.stream().mapToInt(row -> row.get(wide).text().length()).max().orElse(0);
        widths[wide] = Math.max(header.get(wide).length(), Math.min(widths[wide], needed));
        row(cells(header), widths);
        rows.forEach(row -> row(row, widths));
        return this;
    }

    /**
     * Adds rows under a header, of which only the last column is broken. Where the others leave it
     * too little room, it goes below its row.
     */
    public Lines rows(List<String> header, List<List<Cell>> rows) {
        int last = header.size() - 1;
        int[] widths = new int[header.size()];
        widths[last] = WIDTH - 2;
        for (int i = 0; i < last; i++) {
            widths[i] = header.get(i).length();
            for (List<Cell> row : rows) {
                widths[i] = Math.max(widths[i], row.get(i).text().length());
            }
            widths[last] -= widths[i] + 3;
        }
        if (widths[last] >= NARROW
                || (header.get(last).isEmpty()
                        && rows.stream()
                                .allMatch(row -> row.get(last).text().length() <= widths[last]))) {
            row(cells(header), widths);
            rows.forEach(row -> row(row, widths));
        } else {
            columns(cells(header), Arrays.copyOf(widths, last));
            rows.forEach(row -> withLastBelow(row, widths));
        }
        return this;
    }

    private void withLastBelow(List<Cell> cells, int[] widths) {
        int last = widths.length - 1;
        columns(cells, Arrays.copyOf(widths, last));
        if (!cells.get(last).text().isEmpty()) {
            Printable.wrapped(cells.get(last).text(), WIDTH - 4)
                    .forEach(part -> lines.add("    " + part));
        }
    }

    private void row(List<Cell> cells, int[] widths) {
        int last = widths.length - 1;
        int start = 2 + Arrays.stream(widths, 0, last).sum() + 3 * last;
        if (Printable.wrapped(cells.get(last).text(), widths[last]).stream()
                .anyMatch(part -> part.length() > Math.max(widths[last], WIDTH - start))) {
            // A long name is never broken, so its cell goes below the row.
            withLastBelow(cells, widths);
        } else {
            columns(cells, widths);
        }
    }

    /** Adds one row, with each cell wrapped within its column. */
    private void columns(List<Cell> cells, int[] widths) {
        List<List<String>> wrapped = new ArrayList<>();
        int height = 0;
        for (int i = 0; i < widths.length; i++) {
            wrapped.add(Printable.wrapped(cells.get(i).text(), widths[i]));
            height = Math.max(height, wrapped.getLast().size());
        }
        for (int line = 0; line < height; line++) {
            StringBuilder text = new StringBuilder("  ");
            for (int i = 0; i < widths.length; i++) {
                List<String> cell = wrapped.get(i);
                String part = line < cell.size() ? cell.get(line) : "";
                int from = text.length();
                cells.get(i)
                        .result()
                        .ifPresent(result ->
                                marks.add(
                                        new Mark(
                                                lines.size(), from, from + part.length(), result)));
                text.append(part).append(" ".repeat(Math.max(0, widths[i] - part.length()) + 3));
            }
            lines.add(text.toString().stripTrailing());
        }
    }

    /** These lines if they fit one screen, and else a shorter text. */
    public Lines orIfTooLong(Supplier<Lines> shorter) {
        return lines.size() <= SCREEN ? this : shorter.get();
    }

    /** Returns all lines, each ending with a line break. */
    public String text() {
        return joined(lines);
    }

    /**
     * Returns all lines with ANSI colours: green for yes, red for no and yellow for unknown. The
     * words stay, so nothing is said by colour alone.
     */
    public String coloured() {
        List<String> coloured = new ArrayList<>(lines);
        // From the end, so that the places of the other marks stay right.
        for (Mark mark : marks.reversed()) {
            if (mark.from < mark.to) {
                coloured.set(
                        mark.line,
                        new StringBuilder(coloured.get(mark.line))
                                .insert(mark.to, RESET)
                                .insert(mark.from, colour(mark.result))
                                .toString());
            }
        }
        return joined(coloured);
    }

    private static String colour(Result result) {
        return switch (result) {
            case HOLD -> "\u001b[32m";
            case FAIL -> "\u001b[31m";
            case UNKNOWN -> "\u001b[33m";
        };
    }

    private static String joined(List<String> lines) {
        return lines.isEmpty() ? "" : String.join("\n", lines).stripTrailing() + "\n";
    }

    /** Adds what to do, and then each command on a line of its own. */
    public Lines toDo(ToDo toDo) {
        add("", "To do: " + toDo.text());
        toDo.commands().forEach(this::command);
        return this;
    }

    /** Adds a remedy, indented below its reason, and then its command. */
    public void toDo(Remedy remedy) {
        add("  ", "To do: " + remedy.action());
        remedy.command().ifPresent(command -> command("  " + command));
    }
}
