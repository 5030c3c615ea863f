package dev.holdfast.app.ask;

import dev.holdfast.dryrun.Format;
import dev.holdfast.dryrun.Printout;
import java.io.PrintWriter;
import picocli.CommandLine.Option;

/** How an answer is printed. */
final class Output {
    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            defaultValue = "table",
            description = "table, json or yaml (default: table)")
    private Format format = Format.table;

    Format format() {
        return format;
    }

    /** Whether a program is to read the answer. */
    boolean forPrograms() {
        return format != Format.table;
    }

    /** Whether a person reads the answer on a terminal that has colours. */
    boolean coloured() {
        return !forPrograms() && Colours.wanted();
    }

    /**
     * Prints an answer, with the findings of a table on standard error, and returns its exit code.
     */
    int print(PrintWriter out, PrintWriter err, Printout answer) {
        err.print(answer.warnings(format));
        err.flush();
        out.print(answer.in(format, coloured()));
        out.flush();
        return answer.exitCode();
    }
}
