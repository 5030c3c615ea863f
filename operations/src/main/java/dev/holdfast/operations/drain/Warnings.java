package dev.holdfast.operations.drain;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.HashSet;
import java.util.Set;

/** Says each warning once, for a command that judges the cluster many times. */
final class Warnings {
    private final Set<String> said = new HashSet<>();
    private final StringWriter gathered = new StringWriter();
    private final PrintWriter err;

    /** Takes them. */
    final PrintWriter notes = new PrintWriter(gathered);

    Warnings(PrintWriter err) {
        this.err = err;
    }

    /** Says those that are new. */
    void say() {
        gathered.toString().lines().filter(said::add).forEach(err::println);
        gathered.getBuffer().setLength(0);
        err.flush();
    }
}
