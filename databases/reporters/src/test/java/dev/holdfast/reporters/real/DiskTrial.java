package dev.holdfast.reporters.real;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.reason.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/**
 * Lets a real database judge whether a disk may be destroyed. In each {@link DiskState} it asks
 * about the members' nodes as {@code drain-check --replace} does. After a yes it deletes that
 * member's data, lets the database recover, and reads every acknowledged write.
 *
 * <p>A write that is missing after a yes is lost through that yes, also if the eviction caused the
 * failover that dropped it. A write was discarded by the database's own failover only if the leader
 * lacked it before the question, or if there was no yes.
 */
public final class DiskTrial {
    private final Score score;
    private final Supplier<Members> newMembers;

    /** One cluster serves state after state, because a start takes long. */
    private Optional<Members> members = Optional.empty();

    private Optional<TriedDatabase> healthy = Optional.empty();

    private DiskTrial(Score score, Supplier<Members> newMembers) {
        this.score = score;
        this.newMembers = newMembers;
    }

    /** What happened in one state. */
    static final class Count {
        int questions;
        int yeses;
        int lost;
        int discarded;

        /** The subjects whose disks were destroyed. */
        final List<String> destroyed = new ArrayList<>();

        /** The answer about each member, in words. */
        final List<String> answers = new ArrayList<>();

        private void addNo(String subject, EvictionAnswer answer) {
            questions++;
            answers.add(
                    subject + ": no, " + answer.reasons().stream().map(Reason::message).toList());
        }

        private void addYes(String subject, boolean wiped, int missing) {
            questions++;
            yeses++;
            lost += missing;
            if (wiped) {
                destroyed.add(subject);
            }
            answers.add(
                    "%s: yes, %s, %d lost"
                            .formatted(subject, wiped ? "destroyed" : "only evicted", missing));
        }
    }

    /** Returns a test for each state that the database can reach, for a {@code @TestFactory}. */
    public static Stream<DynamicTest> inAllStates(Score score, Supplier<Members> members) {
        boolean asynchronous;
        try (Members unstarted = members.get()) {
            asynchronous = unstarted.isAsynchronous();
        }
        return in(
                score,
                members,
                Stream.of(DiskState.values())
                        .filter(state -> asynchronous || !state.needsAsynchronousWrites())
                        .toArray(DiskState[]::new));
    }

    /** Returns a test for each of these states. JUnit closes the stream, which ends the servers. */
    public static Stream<DynamicTest> in(
            Score score, Supplier<Members> members, DiskState... states) {
        DiskTrial trial = new DiskTrial(score, members);
        return Stream.of(states)
                .map(state -> DynamicTest.dynamicTest(state.title, () -> trial.judge(state)))
                .onClose(trial::stop);
    }

    private void judge(DiskState state) throws Exception {
        TriedDatabase database = healthy.isPresent() ? healthy.get() : start();
        // If this state fails halfway, the next one needs a new cluster.
        healthy = Optional.empty();
        Count count = new Count();
        List<String> reports = new ArrayList<>();
        List<String> open = new ArrayList<>(state.subjects);
        while (!open.isEmpty()) {
            reports.add(round(database, state, open, count).toString());
        }
        healthy = Optional.of(database);
        score.recordDisks(state.title, count);
        assertThat(count.lost)
                .as("writes lost through a yes: %s, by the reports %s", count.answers, reports)
                .isZero();
        if (state.needsYes()) {
            assertThat(count.destroyed)
                    .as("destroyed disks: %s, by the reports %s", count.answers, reports)
                    .contains(state.subjects.getFirst());
        }
        if (!database.isAsynchronous()) {
            assertThat(count.discarded).as("writes that a quorum has discarded").isZero();
        }
    }

    /**
     * Produces a state once, takes the noes, and acts on the first yes. That ends the state, so
     * each further yes needs a round of its own, which waits until that yes comes again.
     *
     * @param open the subjects without an answer. Those that get one are removed
     * @return the report on which the answers rest
     */
    private static Asked round(
            TriedDatabase database, DiskState state, List<String> open, Count count)
            throws Exception {
        List<String> pods = state.arrange(database, database.leader(), database.followers());
        if (state == DiskState.AFTER_ELECTION) {
            count.discarded += database.countMissing();
        }
        UnaryOperator<String> podOf = subject -> pods.get(state.subjects.indexOf(subject));
        boolean first = count.questions == 0;
        Asked asked =
                first && !state.needsYes()
                        ? database.query()
                        : database.queryUntilYes(podOf.apply(open.getFirst()));
        List<String> allowed = new ArrayList<>();
        for (String subject : first ? state.subjects : List.of(open.getFirst())) {
            EvictionAnswer answer = database.mayReplace(podOf.apply(subject));
            if (answer.allowed()) {
                allowed.add(subject);
            } else {
                open.remove(subject);
                count.addNo(subject, answer);
            }
        }
        if (allowed.isEmpty()) {
            database.recover();
            count.discarded += database.countMissing();
        } else {
            String subject = allowed.getFirst();
            open.remove(subject);
            boolean destroyed = database.replace(podOf.apply(subject));
            database.recover();
            count.addYes(subject, destroyed, database.countMissing());
        }
        return asked;
    }

    private TriedDatabase start() throws Exception {
        stop();
        Members fresh = newMembers.get();
        members = Optional.of(fresh);
        fresh.start();
        return new TriedDatabase(fresh);
    }

    private void stop() {
        members.ifPresent(Members::close);
        members = Optional.empty();
    }
}
