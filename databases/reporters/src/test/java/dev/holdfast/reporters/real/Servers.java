package dev.holdfast.reporters.real;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.policy.PolicyStatus.Result;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/** A small cluster that starts so quickly that each scenario can have its own. */
public abstract class Servers implements AutoCloseable {
    /** Some times what a failover takes. */
    private static final Duration STOPPED = Duration.ofSeconds(8);

    protected final Processes processes;
    protected final Wires wires;
    protected Layout layout;

    protected Servers(String name, Layout layout) {
        this.processes = new Processes(name);
        this.wires = new Wires(processes);
        this.layout = layout;
    }

    /** Has the reporter ask. */
    public abstract Asked ask();

    /** Whether all keys can be read. */
    protected abstract boolean reads() throws IOException;

    /** Whether all shards take a write. */
    protected abstract boolean writes() throws IOException;

    /** Called between the answer and the loss, so that no early failover changes the state. */
    protected void beforeLoss() throws IOException {}

    public Layout layout() {
        return layout;
    }

    public Processes processes() {
        return processes;
    }

    public Wires wires() {
        return wires;
    }

    /** Kills a member, and makes its pod not Ready. */
    public void down(String pod) {
        processes.kill(pod);
        layout = layout.down(pod);
    }

    /** The server runs on, as that of another cluster. */
    public void disown(String pod) {
        layout = layout.without(pod);
    }

    /** Stops a member, whose pod stays Ready. */
    public void freeze(String pod) {
        processes.freeze(pod);
    }

    /**
     * Of three members, takes the leader to be in the zone {@code a}. Returns the others, in {@code
     * b} and {@code c}.
     */
    public List<String> placeAroundLeader() {
        AtomicReference<List<String>> followers = new AtomicReference<>();
        Wait.until(
                "there is a leader",
                () -> {
                    Asked asked = ask();
                    followers.set(
                            layout.pods().stream()
                                    .filter(pod -> !asked.member(pod).leads())
                                    .toList());
                    return followers.get().size() == 2;
                });
        String leader =
                layout.pods().stream()
                        .filter(pod -> !followers.get().contains(pod))
                        .findAny()
                        .orElseThrow();
        layout =
                layout.with(
                        leader + "@a1",
                        followers.get().getFirst() + "@b1",
                        followers.get().getLast() + "@c1");
        return followers.get();
    }

    /** Cuts the link between the two followers, for servers that use {@link #wires}. */
    public void cutFollowers() throws IOException {
        List<String> followers = placeAroundLeader();
        wires.cut(followers.getFirst(), followers.getLast());
    }

    /** Loses a zone in a state that stops everything, and that the database does not reveal. */
    public void loseUnrevealed(Score score, String state, String zone, String sentence) {
        // On a busy machine a member may seem down for a moment.
        AtomicReference<Asked> last = new AtomicReference<>();
        Wait.until(
                "the report says what it cannot see",
                () -> {
                    last.set(ask());
                    return last.get().toString().contains(sentence);
                });
        Asked asked = last.get();
        processes.kill(layout.in(zone));
        layout = layout.down(layout.in(zone));
        score.recordUnrevealed(
                state,
                asked,
                layout.in(zone).getFirst(),
                Truth.expecting(Truth.STOPS, STOPPED, this::reads, this::writes),
                sentence);
    }

    /** The processes of a pod. */
    protected List<String> processesOf(String pod) {
        return List.of(pod);
    }

    /**
     * Asks, kills the members of a zone, and records the answer with the truth. The same failure
     * also stands for the loss of a node that has these members.
     *
     * @param cause what the report must say
     */
    public void lose(Score score, String state, String zone, Truth expected, String cause)
            throws IOException {
        lose(score, state, zone, expected, cause, Score.Grade.RIGHT);
    }

    /** The same where the answer is known to be too careful. */
    public void lose(
            Score score, String state, String zone, Truth expected, String cause, Score.Grade grade)
            throws IOException {
        Truth said = grade == Score.Grade.RIGHT ? expected : Truth.STOPS;
        // On a busy machine a member may seem down for a moment. A yes is never asked again.
        AtomicReference<Asked> last = new AtomicReference<>();
        Wait.within(
                Duration.ofMinutes(1),
                () -> {
                    last.set(ask());
                    Answer answer = last.get().without(zone);
                    return (answer.writes() == Result.HOLD && !expected.writes())
                            || (answer.report().contains(cause)
                                    && (answer.reads() == Result.HOLD || !said.reads())
                                    && (answer.writes() == Result.HOLD || !said.writes()));
                });
        Asked asked = last.get();
        List<String> lost = layout.in(zone);
        beforeLoss();
        processes.kill(lost.stream().flatMap(pod -> processesOf(pod).stream()).toList());
        layout = layout.down(lost);
        Truth truth = Truth.expecting(expected, STOPPED, this::reads, this::writes);

        String node = zone + "1";
        Asked packed =
                asked.placed(lost.stream().map(pod -> pod + "@" + node).toArray(String[]::new));
        score.record(state, asked.without(zone), truth, grade);
        score.record(state, packed.without(node), truth, grade);
        assertThat(truth).isEqualTo(expected);
        assertThat(asked.toString()).contains(cause);
    }

    @Override
    public void close() {
        try (wires) {
            processes.close();
        }
    }
}
