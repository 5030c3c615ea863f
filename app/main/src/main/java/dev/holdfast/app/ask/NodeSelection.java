package dev.holdfast.app.ask;

import dev.holdfast.dryrun.NodeChoice;
import dev.holdfast.dryrun.Unanswerable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code [NODE...] [-l SELECTOR]}: the nodes that a command is about. */
public final class NodeSelection {
    @Parameters(paramLabel = "NODE", arity = "0..*", description = "only these nodes")
    private List<String> names = new ArrayList<>();

    @Mixin private Selector selector = new Selector();

    /**
     * Returns the chosen nodes. Call it before the cluster is read, so that a mistake is reported
     * at once.
     *
     * @throws Unanswerable when it is wrong for any cluster
     */
    public NodeChoice choice() throws Unanswerable {
        return selector.with(names);
    }

    /** {@code -l} alone, for a command whose arguments are not all nodes. */
    public static final class Selector {
        @Option(
                names = {"-l", "--selector"},
                paramLabel = "SELECTOR",
                description = "the nodes that match this label selector, as in kubectl")
        private Optional<String> text = Optional.empty();

        /**
         * The choice of this option and the command's names of nodes.
         *
         * @throws Unanswerable when it is wrong for any cluster
         */
        public NodeChoice with(List<String> names) throws Unanswerable {
            return NodeChoice.of(names, text);
        }
    }
}
