package dev.holdfast.operations;

import dev.holdfast.cluster.live.CommandView;
import dev.holdfast.cluster.live.ViewListener;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.kube.config.Kubeconfig;
import dev.holdfast.presets.facts.DrainConsent;
import dev.holdfast.view.PodState;
import java.io.PrintWriter;
import java.util.function.Predicate;

/**
 * Reads a cluster as {@code drain-check} does. Each call reads it again, and tells warnings to
 * {@code err}.
 */
public interface ClusterReader {
    /** Whether it is a running cluster, and not a dump. */
    boolean isLive();

    /** The running cluster, once it has been read. */
    Kubeconfig kubeconfig() throws CommandFailed;

    /** All namespaces as they are now. */
    Questions read(PrintWriter err) throws CommandFailed;

    /** Begins to watch all namespaces of the running cluster. The caller closes the view. */
    Watched watch(ViewListener listener, DrainConsent consent, PrintWriter err)
            throws CommandFailed;

    /** A watched cluster, and how it is judged. */
    interface Watched {
        CommandView view();

        /** Judges the view as it is. That looks at every pod. */
        Questions questions() throws CommandFailed;

        /**
         * The same for whoever needs only its nodes and pods. It does not know yet what presets
         * cannot read.
         */
        Questions unjudged() throws CommandFailed;
    }

    /** One namespace as it is now. */
    Questions read(String namespace, PrintWriter err) throws CommandFailed;

    /**
     * The same cluster as {@code --ask} and {@code --require} want it judged.
     *
     * @param about the pods whose databases are asked
     */
    Questions asked(Questions read, Predicate<PodState> about, PrintWriter err)
            throws CommandFailed;
}
