package dev.holdfast.reporters.real;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.policy.PolicyStatus.Result;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;

/**
 * Compares answers with the truth. Each scenario is a row in {@code target/databases}, and {@code
 * testing/harness/servers/score} adds them up.
 */
public final class Score {
    private final Path folder;
    private final String database;

    /**
     * @param database with its version, such as {@code etcd 3.4.16}
     */
    public Score(String database) {
        this(Path.of("target/databases"), database);
    }

    Score(Path folder, String database) {
        this.folder = folder;
        this.database = database;
    }

    /** How an answer compares with the truth, from the best to the worst. */
    public enum Grade {
        RIGHT,
        UNKNOWN,
        FALSE_NO,
        FALSE_YES;

        static Grade of(Result answer, boolean truth) {
            return switch (answer) {
                case HOLD -> truth ? RIGHT : FALSE_YES;
                case FAIL -> truth ? FALSE_NO : RIGHT;
                case UNKNOWN -> UNKNOWN;
            };
        }

        Grade orWorse(Grade other) {
            return compareTo(other) >= 0 ? this : other;
        }

        String words() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    /** Records a scenario whose answers for reads and writes must be right. */
    public void record(String state, Answer answer, Truth truth) {
        record(state, answer, truth, Grade.RIGHT);
    }

    /** Records a scenario that must have this grade. A false yes always fails, also of a drain. */
    public void record(String state, Answer answer, Truth truth, Grade expected) {
        Grade grade = row(state, answer, truth);
        String told = "%s, %s: %s, but %s".formatted(database, state, truth, answer);
        assertThat(grade).as("%s", told).isNotEqualTo(Grade.FALSE_YES).isEqualTo(expected);
        assertThat(ofDrain(answer, truth))
                .as("the drain of %s", told)
                .isNotEqualTo(Optional.of(Grade.FALSE_YES));
    }

    private static Optional<Grade> ofDrain(Answer answer, Truth truth) {
        return answer.drain().map(it -> Grade.of(it, truth.equals(Truth.WORKS)));
    }

    private Grade row(String state, Answer answer, Truth truth) {
        Grade grade =
                Grade.of(answer.reads(), truth.reads())
                        .orWorse(Grade.of(answer.writes(), truth.writes()));
        Optional<Grade> drain = ofDrain(answer, truth);
        String scenario = String.join("\t", database, state, answer.loss());
        write(
                folder,
                scenario,
                String.join(
                        "\t",
                        word(answer.reads()),
                        word(truth.reads()),
                        word(answer.writes()),
                        word(truth.writes()),
                        grade.words(),
                        answer.drain().map(Score::word).orElse("-"),
                        drain.map(Grade::words).orElse("-")));
        return grade;
    }

    /**
     * Records the loss of a member's zone and that of its node, in a state that stops writes and
     * that the database does not reveal. The answer must say so, and each yes counts as a false
     * one.
     */
    public void recordUnrevealed(
            String state, Asked asked, String lost, Truth truth, String sentence) {
        row(state, asked.without(asked.layout().zone(lost)), truth);
        row(state, asked.without(asked.layout().node(lost)), truth);
        assertThat(truth.writes()).as("writes when %s", state).isFalse();
        assertThat(asked.toString()).contains(sentence);
    }

    /** Records what happened in one state of a {@link DiskTrial}. */
    void recordDisks(String state, DiskTrial.Count count) {
        write(
                folder.resolve("disks"),
                database + "\t" + state,
                "%d\t%d\t%d\t%d\t%d\t%s"
                        .formatted(
                                count.questions,
                                count.yeses,
                                count.destroyed.size(),
                                count.lost,
                                count.discarded,
                                String.join("; ", count.answers)));
    }

    /** A file for each scenario, so that a second run replaces its row. */
    private static void write(Path folder, String scenario, String outcome) {
        try {
            Files.createDirectories(folder);
            Files.writeString(
                    folder.resolve(UUID.nameUUIDFromBytes(scenario.getBytes(UTF_8)) + ".tsv"),
                    scenario + "\t" + outcome + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String word(Result answer) {
        return answer == Result.UNKNOWN ? "unknown" : word(answer == Result.HOLD);
    }

    private static String word(boolean works) {
        return works ? "yes" : "no";
    }
}
