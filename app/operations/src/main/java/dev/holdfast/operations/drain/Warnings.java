package dev.holdfast.operations.drain;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.HashSet;
import java.util.Set;

/**
 * Prints each warning only once, for a command that reads the cluster many times and would get the
 * same warnings each time.
 */
public final class Warnings {
    private final Set<String> said = new HashSet<>();
    private final StringWriter gathered = new StringWriter();
    private final PrintWriter err;

    /** The writer that collects warnings until {@link #say} is called. */
    public final PrintWriter notes = new PrintWriter(gathered);

    public Warnings(PrintWriter err) {
        this.err = err;
    }

    /** Prints the collected lines that were not printed before. */
    public void say() {
        gathered.toString().lines().filter(said::add).forEach(err::println);
        gathered.getBuffer().setLength(0);
        err.flush();
    }
}
