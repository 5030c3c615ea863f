package dev.holdfast.app;

import dev.holdfast.serving.log.LogQueue;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine;

/**
 * Uses the classes that small answers need, so that the JVM can keep them for later starts (JEP
 * 483). {@code ./holdfast} runs it after each build.
 */
final class Training {
    /** A cluster that does not answer. */
    private static final String NOBODY =
            """
            apiVersion: v1
            kind: Config
            clusters: [{name: a, cluster: {server: "https://127.0.0.1:1"}}]
            contexts: [{name: a, context: {cluster: a, user: a}}]
            users: [{name: a, user: {token: a}}]
            current-context: a
            """;

    /** The example cluster is YAML. */
    private static final String JSON = "{\"kind\": \"List\", \"items\": []}";

    private Training() {}

    /** The example cluster is the only argument. */
    public static void main(String[] arguments) throws IOException {
        String cluster = arguments[0];
        Path nobody = Files.createTempFile("holdfast", ".yaml");
        Files.writeString(nobody, NOBODY);
        Path json = Files.writeString(Files.createTempFile("holdfast", ".json"), JSON);
        run("survive", cluster);
        run("survive", cluster, "-o", "json");
        run("drain-check", "a1", "--state", cluster);
        run("lint", cluster);
        run("survive", cluster, json.toString());
        run("survive", "--kubeconfig", nobody.toString());
        Files.delete(nobody);
        Files.delete(json);
        LogQueue.end();
    }

    private static void run(String... arguments) {
        CommandLine line = Main.commandLine(arguments);
        PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
        line.setOut(nowhere).setErr(nowhere).execute(arguments);
    }
}
