package dev.holdfast.operations.state;

import dev.holdfast.cluster.Dump;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.presets.dump.ReadSettings;
import java.time.Instant;
import java.util.Optional;

/**
 * A cluster that a command has read once, from files or by lists.
 *
 * @param read the objects, with the errors that were found in them
 * @param questions judges them by the cluster's own policies and by presets
 * @param time when they were listed, or the newest time in the files
 * @param settings the settings that presets read; present if the cluster was read for a dump
 * @param unusable why nothing can be judged; empty if something can
 */
public record LoadedQuestions(
        Dump read,
        Questions questions,
        Optional<Instant> time,
        Optional<ReadSettings> settings,
        Optional<String> unusable) {
    /** Tells a user how to make a dump that suffices for every question. */
    public static final String HOW_TO_GET_ONE =
            "run: holdfast dump, or: kubectl get nodes,pods,pv,pvc,storageclasses,csinodes,statefulsets,deployments,cronjobs,pdb -A -o yaml";

    /** Begins the error for a state without nodes, in which no failure can be judged. */
    public static final String NO_NODES = "the state has no nodes, so nothing can be checked; ";

    /**
     * Throws with this exit code if nothing can be judged.
     *
     * @throws CommandFailed when nothing can
     */
    public void requireUsable(int exitCode) throws CommandFailed {
        if (unusable.isPresent()) {
            throw new CommandFailed(exitCode, unusable.get());
        }
    }
}
