package dev.holdfast.operations.drain;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.holdfast.dryrun.waves.WaveOptions;
import dev.holdfast.presets.facts.DrainConsent;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * What a drain was asked to do.
 *
 * @param selection the arguments that choose the nodes, to tell one drain from another
 * @param command is run for each node; may be empty
 * @param max the most nodes in one wave
 * @param parallel the most commands at the same time
 * @param timeout for each step
 * @param patience for what will hardly end by itself
 * @param restartWait for a node to go down after its command has ended
 * @param lossOf see {@link DrainConsent}
 */
public record DrainOptions(
        String selection,
        List<String> command,
        int max,
        int parallel,
        Duration timeout,
        Duration patience,
        Duration restartWait,
        Set<Flag> flags,
        Set<String> lossOf) {
    /** The options without a value. */
    public enum Flag {
        REPLACE,
        FORCE,
        DELETE_EMPTYDIR_DATA,
        RESUME,
        START_OVER,
        SKIP_RECOVERY,
        ALLOW_WORSE_PLACEMENT,
        ACCEPT_PAUSE
    }

    boolean has(Flag flag) {
        return flags.contains(flag);
    }

    DrainConsent consent() {
        return new DrainConsent(has(Flag.ACCEPT_PAUSE), has(Flag.DELETE_EMPTYDIR_DATA), lossOf);
    }

    WaveOptions ofWaves(List<String> nodes, boolean advises) {
        return new WaveOptions(nodes, max, replaces(), advises, has(Flag.SKIP_RECOVERY));
    }

    boolean replaces() {
        return has(Flag.REPLACE);
    }

    /**
     * How long a node may take to go down after its command; empty when it has to. A node that is
     * replaced late must not get its members back first.
     */
    Optional<Duration> timeToGoDown() {
        return replaces() && (command.isEmpty() || !restartWait.isZero())
                ? Optional.empty()
                : Optional.of(restartWait);
    }

    /**
     * The same for drains that do the same to a node. A command may hold secrets, so it is a hash.
     */
    String work() {
        return hash(replaces() + "\0" + String.join("\0", command));
    }

    /** The same for drains that also choose the same nodes. */
    String run() {
        return hash(work() + selection);
    }

    private static String hash(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).toString().substring(0, 13);
    }
}
