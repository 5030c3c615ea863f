package dev.holdfast.app;

import java.io.PrintWriter;
import java.io.StringWriter;
import picocli.CommandLine;

/** One run of the command line in this JVM. */
public record Run(int exitCode, String out, String err) {
    static {
        // No test asks the cluster of whoever runs it.
        System.setProperty("kubeconfig", "target/no-kubeconfig");
    }

    /** Runs a command to its end. */
    public static Run of(String... arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        CommandLine line =
                Main.commandLine(arguments)
                        .setOut(new PrintWriter(out))
                        .setErr(new PrintWriter(err));
        int exitCode = line.execute(arguments);
        return new Run(exitCode, out.toString(), err.toString());
    }

    /** Returns the output of a plan without the two questions before its verdict. */
    public String fromVerdict() {
        return out.replaceFirst("^Do all pods get a node.*\nDoes the data survive.*\n", "");
    }
}
