package dev.holdfast.app.ask;

import dev.holdfast.dryrun.Lint;
import java.io.PrintWriter;
import java.util.function.Supplier;
import picocli.CommandLine.Option;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.dataformat.yaml.YAMLMapper;
import tools.jackson.dataformat.yaml.YAMLWriteFeature;

/** How an answer is printed. */
final class Output {
    /** Made when it is needed: to make one takes a tenth of the time of a small answer. */
    private static final class Json {
        static final JsonMapper MAPPER =
                JsonMapper.builder().enable(SerializationFeature.INDENT_OUTPUT).build();
    }

    /** For people or for programs. */
    enum Format {
        table("text/plain; charset=utf-8"),
        json("application/json"),
        yaml("application/yaml");

        private final String mediaType;

        Format(String mediaType) {
            this.mediaType = mediaType;
        }

        String mediaType() {
            return mediaType;
        }
    }

    /**
     * An answer in all its forms; only the one that is printed is made.
     *
     * @param tree for programs
     * @param findings what is doubtful about the policies
     */
    record Answer(Supplier<?> tree, Supplier<String> text, Lint findings, int exitCode) {}

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            defaultValue = "table",
            description = "table, json or yaml (default: table)")
    private Format format = Format.table;

    private final boolean local;

    /** As the command line says. */
    Output() {
        this.local = true;
    }

    /** For a caller of the server. */
    Output(Format format) {
        this.format = format;
        this.local = false;
    }

    Format format() {
        return format;
    }

    /** Whether a program is to read the answer. */
    boolean forPrograms() {
        return format != Format.table;
    }

    /**
     * Prints an answer, and returns its exit code: as JSON or YAML, or as text with the findings on
     * standard error.
     */
    int print(PrintWriter out, PrintWriter err, Answer answer) {
        if (forPrograms()) {
            print(out, answer.tree().get());
            return answer.exitCode();
        }
        answer.findings()
                .items()
                .forEach(item ->
                        err.println(
                                "holdfast: policy "
                                        + item.policy()
                                        + ": "
                                        + item.severity()
                                        + " "
                                        + item.finding()));
        err.flush();
        out.print(coloured(answer.text().get()));
        out.flush();
        return answer.exitCode();
    }

    /** An answer in this format, in colour if a person reads it on this terminal. */
    String coloured(String answer) {
        return local && !forPrograms() ? Colours.forTerminal(answer) : answer;
    }

    /** A tree of maps, lists, texts and numbers as JSON, in the order that it has. */
    static byte[] bytes(Object tree) {
        return Json.MAPPER.writeValueAsBytes(tree);
    }

    /** Prints a tree of maps, lists, texts and numbers as JSON or YAML. */
    void print(PrintWriter out, Object tree) {
        if (format == Format.yaml) {
            out.print(yaml().writeValueAsString(tree));
        } else {
            out.println(Json.MAPPER.writeValueAsString(tree));
        }
        out.flush();
    }

    private static YAMLMapper yaml() {
        return YAMLMapper.builder()
                .disable(YAMLWriteFeature.WRITE_DOC_START_MARKER)
                .disable(YAMLWriteFeature.SPLIT_LINES)
                .enable(YAMLWriteFeature.MINIMIZE_QUOTES)
                .enable(YAMLWriteFeature.ALWAYS_QUOTE_NUMBERS_AS_STRINGS)
                .build();
    }
}
