package dev.holdfast.app;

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
final class AotTraining {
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

    private AotTraining() {}

    /**
     * Asks some questions. Standard input is a larger cluster as JSON.
     *
     * @param arguments the folder of the examples, and {@code dump} or {@code cluster}: what later
     *     questions are about
     */
    public static void main(String[] arguments) throws IOException {
        String cluster = arguments[0] + "/demo/cluster";
        run("survive", cluster, arguments[0] + "/store.yaml");
        run("survive", cluster, "-o", "json");
        run("drain-check", "a1", "--state", cluster);
        run("lint", cluster);
        if (arguments[1].equals("cluster")) {
            Path nobody = Files.writeString(Files.createTempFile("holdfast", ".yaml"), NOBODY);
            run("survive", "--kubeconfig", nobody.toString());
            Files.delete(nobody);
        }
        Main.main(new String[] {"survive", "-"});
    }

    private static void run(String... arguments) {
        CommandLine line = Main.commandLine(arguments);
        PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
        line.setOut(nowhere).setErr(nowhere).execute(arguments);
    }
}
