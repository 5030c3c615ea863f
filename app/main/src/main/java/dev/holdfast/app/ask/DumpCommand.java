package dev.holdfast.app.ask;

import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.dataformat.yaml.YAMLMapper;
import tools.jackson.dataformat.yaml.YAMLWriteFeature;

/** {@code holdfast dump}. */
@Command(
        name = "dump",
        header = "Save a snapshot of the cluster's objects in a file",
        description =
                "Prints the cluster's objects with only the fields that Holdfast reads, and without Secrets. Names, labels and images remain. It reads all namespaces, unless -n selects one of a running cluster. Given files, it strips their unused fields.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  holdfast dump > dump.yaml  # then: holdfast survive dump.yaml",
            "  holdfast dump cluster.yaml -o json > clean.json  # cleans files or a bundle"
        },
        mixinStandardHelpOptions = true)
public final class DumpCommand implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @Mixin private ClusterOptions source = new ClusterOptions();

    @Parameters(
            arity = "0..*",
            paramLabel = "FILE|DIR",
            description = "a dump to read instead of the cluster, as with --state")
    private List<Path> files = new ArrayList<>();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            description = "yaml or json (default: yaml)")
    private Syntax syntax = Syntax.yaml;

    private enum Syntax {
        yaml,
        json
    }

    @Override
    public Integer call() throws CommandFailed {
        PrintWriter out = spec.commandLine().getOut();
        PrintWriter err = spec.commandLine().getErr();
        List<Map<String, Object>> objects = source.dump(files, err);
        // The kind comes last, as with kubectl, so that a truncated file is refused.
        mapper().writer()
                .with(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
                .without(StreamWriteFeature.AUTO_CLOSE_TARGET)
                .writeValue(out, Map.of("apiVersion", "v1", "items", objects, "kind", "List"));
        if (syntax == Syntax.json) {
            out.println();
        }
        // System.out keeps its errors from the writer around it.
        if (out.checkError() || System.out.checkError()) {
            throw new CommandFailed(
                    ExitCode.UNAVAILABLE,
                    "the dump could not be written to its end; is the disk full?");
        }
        err.printf(
                "holdfast: the dump has %s. It has no Secrets. The names of nodes, pods and"
                        + " namespaces remain, and so do labels and images.%n",
                counted(objects.subList(1, objects.size())));
        return ExitCode.OK;
    }

    private ObjectMapper mapper() {
        return switch (syntax) {
            case yaml ->
                    YAMLMapper.builder()
                            .disable(YAMLWriteFeature.WRITE_DOC_START_MARKER)
                            .disable(YAMLWriteFeature.SPLIT_LINES)
                            .build();
            case json ->
                    JsonMapper.builder()
                            .enable(JsonWriteFeature.ESCAPE_NON_ASCII)
                            .enable(SerializationFeature.INDENT_OUTPUT)
                            .build();
        };
    }

    private static String counted(List<Map<String, Object>> objects) {
        Map<String, Integer> kinds = new TreeMap<>();
        objects.forEach(each -> kinds.merge(String.valueOf(each.get("kind")), 1, Integer::sum));
        return kinds.entrySet().stream()
                .map(kind -> kind.getValue() + " " + kind.getKey())
                .collect(Collectors.joining(", "));
    }
}
