package dev.holdfast.app.ask;

import dev.holdfast.dryrun.NodeChoice;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.view.ClusterView;
import java.io.File;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Catches a likely mistake in the arguments of {@code drain-check} and {@code waves}. Other
 * commands take a dump as an argument, but these take nodes, so {@code holdfast waves cluster.yaml}
 * gets an error that names {@code --state}.
 */
final class NodeArguments {
    /** Standard input, the name of a dump, or a path that cannot be {@code NAMESPACE/POD}. */
    private static final Pattern FILE =
            Pattern.compile("-|.*\\.(ya?ml|json|gz|tgz|tar|zip)|[./~].*|.*/.*/.*|.*/");

    private NodeArguments() {}

    /** Whether an argument is meant as a file, by its form. */
    static boolean isFile(String argument) {
        return FILE.matcher(argument).matches();
    }

    /**
     * Throws if an argument looks like a file.
     *
     * @param takes the start of the message, which says what the command takes instead
     */
    static void refuseFiles(String takes, List<String> arguments) throws CommandFailed {
        for (String argument : arguments) {
            if (isFile(argument) || (argument.contains("/") && new File(argument).exists())) {
                throw file(takes, argument);
            }
        }
    }

    /** The chosen nodes. A plain word is taken for a file only if no node has that name. */
    static List<String> resolve(String takes, NodeChoice choice, Questions cluster)
            throws CommandFailed, Unanswerable {
        ClusterView view = cluster.situation().view();
        for (String name : choice.names()) {
            if (view.nodeId(name) < 0 && new File(name).exists()) {
                throw file(takes, name);
            }
        }
        return choice.in(view);
    }

    private static CommandFailed file(String takes, String argument) {
        return new CommandFailed(ExitCode.USAGE, takes + "; for a file, write --state " + argument);
    }
}
