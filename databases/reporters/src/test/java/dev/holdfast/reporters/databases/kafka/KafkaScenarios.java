package dev.holdfast.reporters.databases.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.report.ReportSpec;
import dev.holdfast.reporters.Conversation;
import dev.holdfast.reporters.real.Answer;
import dev.holdfast.reporters.real.Asked;
import dev.holdfast.reporters.real.Layout;
import dev.holdfast.reporters.real.Score;
import dev.holdfast.reporters.real.Truth;
import dev.holdfast.reporters.real.Wait;
import dev.holdfast.reporters.targets.DatabaseAccess;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.NewTopic;

/** One cluster with the topic {@code main}, which is asked, hurt, tried and healed again. */
final class KafkaScenarios implements AutoCloseable {
    static final Conversation.Framing FRAMES = new Conversation.Framing(4);

    /** Twice the time in which a dead broker is fenced. */
    private static final Duration FAILOVER = Duration.ofSeconds(12);

    final KafkaServers servers;
    final KafkaClient client;
    private final Layout layout;
    private final Score score;

    KafkaScenarios(String version, Layout layout, KafkaServers servers) {
        this.layout = layout;
        this.servers = servers;
        this.client = servers.client();
        this.score = new Score("Kafka " + version);
    }

    static NewTopic topic(String name, int copies, int minIsr) {
        return new NewTopic(name, 6, (short) copies)
                .configs(Map.of("min.insync.replicas", "" + minIsr));
    }

    /** The first report that shows a state. */
    Asked ask(Layout as, String file, Predicate<ReportSpec> shows) {
        Asked[] last = new Asked[1];
        boolean shown =
                Wait.within(
                        Duration.ofSeconds(90),
                        () -> {
                            last[0] =
                                    Conversation.record(
                                            "kafka", as, DatabaseAccess.PLAIN, file, FRAMES);
                            return last[0].report().failure().isEmpty()
                                    && shows.test(last[0].report());
                        });
        assertThat(shown).as("%s in %s", file, last[0]).isTrue();
        return last[0];
    }

    /** A report in which nobody is behind. */
    Asked askHealthy(String file) {
        return ask(
                layout,
                file,
                report ->
                        report.members().stream().allMatch(member -> member.current())
                                && report.groups().stream().allMatch(it -> it.behind().isEmpty()));
    }

    /**
     * Kills the pods of a place right after a write, and scores what was answered for it.
     *
     * @param same other answers for the loss of the same pods, by state
     */
    void lose(String state, Asked asked, String place, boolean works, Map<String, Answer> same) {
        Wait.until("all partitions take writes", client::writes);
        servers.processes().kill(asked.layout().in(place));
        Truth truth = truth(works);
        assertThat(truth.writes()).as("writes when %s", state).isEqualTo(works);
        record(state, asked.without(place), truth);
        same.forEach((other, answer) -> record(other, answer, truth));
    }

    Truth truth(boolean works) {
        return Truth.expecting(
                works ? Truth.WORKS : Truth.STOPS, FAILOVER, client::reads, client::writes);
    }

    /** The same for a node, and for its zone, in which it has the only pod. */
    void loseNode(String state, Asked asked, String node, boolean works) {
        lose(state, asked, node, works, Map.of(state, asked.without(node.substring(0, 1))));
    }

    /** Below the minimum of the ISR, it is a matter of timing whether the last record is read. */
    private void record(String state, Answer answer, Truth truth) {
        boolean lucky = truth.equals(Truth.READS_ONLY) && answer.reads() == Result.FAIL;
        score.record(state, answer, truth, lucky ? Score.Grade.FALSE_NO : Score.Grade.RIGHT);
    }

    /** Starts all that were killed, and deletes these topics. */
    void heal(String... topics) {
        servers.restart(layout.pods());
        List.of(topics).forEach(client::delete);
        client.awaitInSync("main");
    }

    @Override
    public void close() {
        try (servers) {
            client.close();
        }
    }
}
