package dev.holdfast.reporters.databases.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.report.Member;
import dev.holdfast.report.ReportSpec;
import dev.holdfast.reporters.Recorded;
import dev.holdfast.reporters.databases.lag.Replies;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Replays a healthy cluster of Patroni 4.1.5, with changes. */
final class PatroniTest {
    /** The standbys were recorded with nofailover, a moment before Patroni saw them run. */
    private final Replies replies =
            new Replies(getClass(), "patroni.json")
                    .set("/pay-1", "'state': 'running', 'tags': {}")
                    .set("/pay-2", "'state': 'running', 'tags': {}");

    private ReportSpec report(String... silent) {
        Recorded database = Recorded.of("pay", 3);
        for (String pod : List.of("pay-0", "pay-1", "pay-2")) {
            if (!List.of(silent).contains(pod)) {
                database.reply(pod, "/patroni", replies.at("/" + pod).toString());
            }
        }
        return database.reply(Recorded.ALL, "/cluster", replies.at("/cluster").toString())
                .reply(Recorded.ALL, "/config", replies.at("/config").toString())
                .report(new Patroni(Replies.AT_ONCE));
    }

    @Test
    void aMemberThatTheClusterListsAsStreamingMustSaySoItself() {
        assertThat(report("pay-2").members())
                .extracting(Member::current)
                .containsExactly(true, true, false);
    }

    @Test
    void aStandbyBeyondTheLimitOrOnAnotherTimelineIsBehind() {
        replies.set("/pay-1/xlog", "'received_location': 1000, 'replayed_location': 1000")
                .set("/pay-0/xlog", "'location': 53001000")
                .set("/pay-2", "'timeline': 9");

        assertThat(report().members().subList(1, 3))
                .extracting(it -> it.because().orElseThrow())
                .containsExactly("is 53 MB behind", "is not on the primary's timeline");
    }

    @Test
    void onlyTheSynchronousStandbyTakesOverAndStrictModeWaitsForIt() {
        replies.set("/config", "'synchronous_mode': 'on', 'synchronous_mode_strict': true")
                .set("/cluster/members/1", "'role': 'replica'")
                .set("/cluster/members/2", "'role': 'sync_standby'");

        assertThat(report().members())
                .extracting(Member::mayLead)
                .containsExactly(true, false, true);
        assertThat(report().groups().getFirst().write()).contains(2);
    }

    @Test
    void synchronousStandbyNamesOfTheUserCount() {
        replies.set("/config", "'synchronous_mode': false")
                .set(
                        "/config",
                        "'postgresql': {'parameters': {'synchronous_standby_names': 'ANY 2 (*)'}}");

        assertThat(report().groups().getFirst().write()).contains(3);
    }

    @Test
    void nobodyTakesOverInAPauseOrWithoutAPrimary() {
        assertThat(report("pay-0").members()).noneMatch(Member::mayLead);
        replies.set("/cluster", "'pause': true");
        assertThat(report().members())
                .extracting(Member::mayLead)
                .containsExactly(true, false, false);
    }

    @Test
    void noStandbyIsCurrentWithoutAPrimaryToCompareItWith() {
        assertThat(report("pay-0").members()).noneMatch(Member::current);
    }

    @Test
    void aStandbyClusterSaysThatItsSourceIsUnseen() {
        replies.set("/pay-0", "'role': 'standby_leader'")
                .set("/cluster/members/0", "'role': 'standby_leader'");

        assertThat(report().unseen()).anyMatch(it -> it.contains("source"));
    }

    @Test
    void twoPrimariesOrAMissingPositionAreAFailure() {
        replies.set("/pay-1", "'role': 'primary'");
        assertThat(report().failure())
                .contains("pay-0 and pay-1 both say that they are the primary");
        replies.set("/pay-1", "'role': 'replica', 'xlog': {}");
        assertThat(report().failure()).isPresent();
    }
}
