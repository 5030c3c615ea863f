package dev.holdfast.app.ask;

import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine.Option;

/** The option {@code --trust} of the commands that are about destroying a member's disk. */
public final class TrustOption {
    @Option(
            names = "--trust",
            paramLabel = "NAMESPACE/NAME",
            split = ",",
            description =
                    "confirm that this database's other members have all data of a disk that will be destroyed. Check that first. It covers only the disks that exist now; may be repeated")
    private Set<String> names = new TreeSet<>();

    /**
     * Refuses a value that cannot name a database, and the option where no disk is destroyed.
     *
     * @param otherwise the error for that
     */
    public void check(boolean destroys, String otherwise) throws CommandFailed {
        if (!names.isEmpty() && !destroys) {
            throw new CommandFailed(ExitCode.USAGE, otherwise);
        }
        if (!names.stream().allMatch(name -> name.matches("[^/]+/[^/]+"))) {
            throw new CommandFailed(ExitCode.USAGE, "--trust names a database as NAMESPACE/NAME");
        }
    }

    /** Returns the names of the databases. */
    public Set<String> names() {
        return names;
    }
}
