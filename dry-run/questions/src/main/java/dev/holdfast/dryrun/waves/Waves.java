package dev.holdfast.dryrun.waves;

import dev.holdfast.dryrun.drain.ReplacedCopies;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.dryrun.text.Lines;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.presets.discovery.Evidence;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The answer of {@code holdfast waves}: sets of nodes that may be drained at the same time, in the
 * order to drain them. An upgrade of 300 nodes may then take three waves, one for each zone.
 *
 * <p>Each wave is judged against the present state, so it may begin only when the pods of the one
 * before are back.
 *
 * @param found the waves according to what was read. Only {@link #waves} may be acted on
 * @param blocked the nodes that cannot go even alone, sorted
 * @param slower the budgets without which there are fewer waves
 * @param unknown what could not be read
 * @param notes what the answer takes for granted
 * @param evidence the weakest of the databases in the waves; absent where there is none
 */
public record Waves(
        WaveOptions options,
        List<Wave> found,
        List<Blocked> blocked,
        Optional<Slower> slower,
        List<String> unknown,
        List<String> notes,
        Optional<Evidence> evidence) {

    public Waves {
        found = List.copyOf(found);
        blocked = List.copyOf(blocked);
        unknown = List.copyOf(unknown);
        notes = List.copyOf(notes);
    }

    /**
     * Nodes that may be down together. The lists are sorted, and pods are {@code namespace/name}.
     *
     * @param zones those of the nodes
     * @param members the pods of databases there
     * @param leaders those of them that lead, by a report
     * @param waiting the pods that no other node takes, and that stay down until theirs is back
     * @param warnings what stops or is lost, although it is allowed
     * @param alerts those of the warnings that even the shortest text must print
     * @param replaced the copies of volumes that go with the nodes; absent unless they are replaced
     * @param border why the next wave is not a part of this one; absent for the last
     */
    public record Wave(
            List<String> nodes,
            List<String> zones,
            List<String> members,
            List<String> leaders,
            List<String> waiting,
            List<String> warnings,
            List<String> alerts,
            Optional<ReplacedCopies> replaced,
            Optional<WaveBlocker> border) {
        /** Returns this wave with one more warning, which is among its alerts. */
        Wave alerting(String text) {
            return new Wave(
                    nodes,
                    zones,
                    members,
                    leaders,
                    waiting,
                    Stream.concat(warnings.stream(), Stream.of(text)).toList(),
                    Stream.concat(alerts.stream(), Stream.of(text)).toList(),
                    replaced,
                    border);
        }

        /** Returns this wave with another reason why the next is not a part of it. */
        public Wave before(WaveBlocker next) {
            return new Wave(
                    nodes,
                    zones,
                    members,
                    leaders,
                    waiting,
                    warnings,
                    alerts,
                    replaced,
                    Optional.of(next));
        }
    }

    /** A node that cannot go even alone, and why. */
    public record Blocked(String node, WaveBlocker blocker) {}

    /**
     * PodDisruptionBudgets that cost waves.
     *
     * @param budgets {@code namespace/name}, the one that needs most waves first
     * @param wavesWithout how many there are without any budget
     * @param settings sentences about the settings of operators that remove them
     */
    public record Slower(List<String> budgets, int wavesWithout, List<String> settings) {}

    /**
     * Computes the waves. Equal questions about equal clusters get equal answers.
     *
     * @param databases the databases of the situation's view
     * @param unknown what could not be read
     */
    public static Waves of(
            Situation situation, Databases databases, WaveOptions options, List<String> unknown) {
        return new WavePlanner(situation, databases, options).waves(unknown);
    }

    /** The waves that may be taken: none while something could not be read. */
    public List<Wave> waves() {
        return unknown.isEmpty() ? found : List.of();
    }

    /** Yes if every node is in a wave, and no if one must stay. */
    public Result verdict() {
        if (blocked.stream().anyMatch(one -> one.blocker.cause() != WaveBlocker.Cause.UNKNOWN)) {
            return Result.FAIL;
        }
        return blocked.isEmpty() && unknown.isEmpty() ? Result.HOLD : Result.UNKNOWN;
    }

    /** Returns the whole text for a terminal. */
    public Lines lines() {
        return WavesText.of(this);
    }

    /** Returns this answer as unknown, for one more cause. */
    public Waves unknownBecause(String cause) {
        return new Waves(
                options,
                found,
                blocked,
                slower,
                Stream.concat(unknown.stream(), Stream.of(cause)).toList(),
                notes,
                evidence);
    }
}
