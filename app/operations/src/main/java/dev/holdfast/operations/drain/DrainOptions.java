package dev.holdfast.operations.drain;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.holdfast.dryrun.waves.WaveOptions;
import dev.holdfast.presets.facts.DrainConsent;
import dev.holdfast.reason.HoldfastCommand;
import dev.holdfast.reason.ShellCommand;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The arguments of {@code holdfast drain}.
 *
 * @param selection the arguments that choose the nodes, to tell one drain from another
 * @param command the user's command, which is run for each emptied node; may be empty
 * @param max the most nodes in one wave
 * @param parallel the most commands at the same time
 * @param timeout how long each step may take
 * @param patience how long to wait for an obstacle that was there from the start, or is unlikely to
 *     go away by itself
 * @param restartWait how long a node may take to go down after its command has ended
 * @param lossOf the workloads whose data may be lost, from {@code --accept-data-loss}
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
        ACCEPT_PAUSE,

        ASK,
        REQUIRE_REPORTED,

        /** The user has given {@code --restart-wait}, so its value is not the default. */
        RESTART_WAIT
    }

    boolean has(Flag flag) {
        return flags.contains(flag);
    }

    DrainConsent consent() {
        return new DrainConsent(
                has(Flag.ACCEPT_PAUSE), has(Flag.DELETE_EMPTYDIR_DATA), lossOf, Map.of());
    }

    WaveOptions ofWaves(List<String> nodes, boolean advises) {
        return new WaveOptions(nodes, max, replaces(), advises, has(Flag.SKIP_RECOVERY));
    }

    /**
     * Returns the command that gives a member new claims. It gets the drain's options about the
     * other members' data, because it needs the same proof.
     *
     * @param destroyed whether the member's data is gone already. Otherwise the command gets no
     *     {@code --trust}, which would also cover volumes that are newer than the user's check
     */
    String move(ClusterView view, PodState member, boolean destroyed) {
        Set<String> trusted = view.facts(member.namespace()).accepted().trusted().keySet();
        return HoldfastCommand.move(member.namespace(), member.name())
                + (!destroyed && has(Flag.REQUIRE_REPORTED) ? " --require reported" : "")
                + view.policiesOf(member).stream()
                        .map(policy -> policy.policy().key())
                        .filter(database -> destroyed && trusted.contains(database))
                        .map(database -> " " + ShellCommand.of("--trust", database))
                        .collect(Collectors.joining());
    }

    public boolean replaces() {
        return has(Flag.REPLACE);
    }

    /**
     * Returns how long to wait for a node to go down. Empty if only the timeout ends that wait: a
     * node that is replaced late must not get pods again first.
     */
    Optional<Duration> timeToGoDown() {
        return replaces() && (command.isEmpty() || !restartWait.isZero())
                ? Optional.empty()
                : Optional.of(restartWait);
    }

    /**
     * Returns whether a node that stays up stops the drain. Its command may only have scheduled the
     * reboot, which would then overlap with the next wave.
     */
    boolean requiresRestart() {
        return !restartWait.isZero() && !has(Flag.RESTART_WAIT);
    }

    /**
     * Returns an id that is equal for drains which do the same to a node. It is a hash, because a
     * command may contain secrets.
     */
    String work() {
        return hash(replaces() + "\0" + String.join("\0", command));
    }

    /** Returns an id that is equal for drains which do the same to the same choice of nodes. */
    String run() {
        return hash(work() + selection);
    }

    private static String hash(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).toString().substring(0, 13);
    }
}
