package dev.holdfast.app.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code holdfast crd}. */
@Command(
        name = "crd",
        header = "Print the CustomResourceDefinitions",
        description = "Prints the CustomResourceDefinition of DataPlacementPolicy, for kubectl.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  holdfast crd | kubectl apply -f -",
            "  holdfast crd --reports | kubectl apply -f -"
        },
        mixinStandardHelpOptions = true)
public final class CrdCommand implements Callable<Integer> {
    @Option(
            names = "--reports",
            description = "print the CustomResourceDefinition of DataReport instead")
    private boolean reports;

    @Spec private CommandSpec spec;

    @Override
    public Integer call() {
        PrintWriter out = spec.commandLine().getOut();
        String plural = reports ? "datareports" : "dataplacementpolicies";
        text(plural + ".holdfast.dev.yaml")
                .lines()
                .filter(line -> !line.startsWith("#"))
                .forEach(out::println);
        out.flush();
        return 0;
    }

    /** The committed manifest, which the build puts beside this class. */
    private static String text(String file) {
        try (@Nullable InputStream in = CrdCommand.class.getResourceAsStream(file)) {
            return new String(Objects.requireNonNull(in, file).readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
