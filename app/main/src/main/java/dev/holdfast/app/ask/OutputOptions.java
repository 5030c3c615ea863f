package dev.holdfast.app.ask;

import dev.holdfast.dryrun.OutputFormat;
import dev.holdfast.dryrun.Printout;
import java.io.PrintWriter;
import picocli.CommandLine.Option;

/**
 * The options {@code -o} and {@code --verbose}, and the printing of an answer by them. Commands
 * offer different formats, so each has the subclass that lists its own.
 */
abstract class OutputOptions {
    /** The option of a command without a JUnit report. */
    static class Plain extends OutputOptions {
        private enum Choice {
            table,
            json,
            yaml
        }

        @Option(
                names = {"-o", "--output"},
                paramLabel = "FORMAT",
                description = "table, json or yaml (default: table)")
        private Choice choice = Choice.table;

        @Override
        OutputFormat format() {
            return OutputFormat.valueOf(choice.name());
        }
    }

    /** The options of a command whose answer may be long. */
    static final class WithVerbose extends Plain {
        @Option(names = "--verbose", description = "do not shorten long output")
        private boolean verbose;

        @Override
        boolean isVerbose() {
            return verbose;
        }
    }

    /** The options of a command with a JUnit report. */
    static final class WithReport extends OutputOptions {
        @Option(names = "--verbose", description = "do not shorten long output")
        private boolean verbose;

        @Override
        boolean isVerbose() {
            return verbose;
        }

        @Option(
                names = {"-o", "--output"},
                paramLabel = "FORMAT",
                description = "table, json, yaml or junit (default: table)")
        private OutputFormat format = OutputFormat.table;

        @Override
        OutputFormat format() {
            return format;
        }
    }

    abstract OutputFormat format();

    /** Whether the text is to leave nothing out. */
    boolean isVerbose() {
        return false;
    }

    /** Whether a program is to read the answer. */
    boolean forPrograms() {
        return format() != OutputFormat.table;
    }

    /** Whether a person reads the answer on a terminal that has colours. */
    boolean coloured() {
        return !forPrograms() && Colours.wanted();
    }

    /**
     * Prints an answer, and returns its exit code. With the format {@code table}, warnings about
     * policies go to standard error.
     */
    int print(PrintWriter out, PrintWriter err, Printout answer) {
        err.print(answer.warnings(format()));
        err.flush();
        out.print((isVerbose() ? answer.verbose() : answer).in(format(), coloured()));
        out.flush();
        return answer.exitCode();
    }
}
