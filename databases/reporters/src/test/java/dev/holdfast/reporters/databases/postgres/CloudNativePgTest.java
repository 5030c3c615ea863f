package dev.holdfast.reporters.databases.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.report.Member;
import dev.holdfast.report.ReportSpec;
import dev.holdfast.reporters.Recorded;
import dev.holdfast.reporters.databases.lag.Replies;
import org.junit.jupiter.api.Test;

/** The replies follow the instance manager's source. None was recorded. */
final class CloudNativePgTest {
    private static final String PRIMARY =
            """
            {"isPrimary": true, "systemID": "7", "currentLsn": "0/5000000", "replicationInfo": [
              {"applicationName": "pay-1", "state": "streaming", "syncState": "quorum"},
              {"applicationName": "pay-2", "state": "streaming", "syncState": "quorum"}]}
            """;
    private static final String STANDBY =
            """
            {"isPrimary": false, "systemID": "7", "receivedLsn": "0/5000000", "replayLsn": "0/5000000",
             "isWalReceiverActive": true}
            """;

    private final Recorded database =
            Recorded.of("pay", 3)
                    .reply(Recorded.ALL, "/pg/status", STANDBY)
                    .reply("pay-0", "/pg/status", PRIMARY);

    private ReportSpec report() {
        return database.report(new CloudNativePg(Replies.AT_ONCE));
    }

    private Member last(String status) {
        database.reply("pay-2", "/pg/status", status);
        return report().members().getLast();
    }

    @Test
    void writesWaitForAStandbyUnlessDurabilityIsOnlyPreferred() {
        assertThat(report().members()).allMatch(Member::current);
        assertThat(report().groups())
                .extracting(it -> it.write().orElse(0))
                .containsExactlyInAnyOrder(0, 2);
        database.option("dataDurability", "preferred");
        assertThat(report().groups()).singleElement().matches(it -> it.write().isEmpty());
    }

    @Test
    void standbysThatLagAreFencedOrSayNothingAreBehind() {
        assertThat(last(STANDBY.replace("0/5", "0/1")).because()).contains("is 67 MB behind");
        assertThat(last("{\"isPrimary\": false, \"mightBeUnavailable\": true}").because())
                .contains("is fenced, or restarts");
        assertThat(last(STANDBY.replace("true", "false")).current()).isFalse();
        assertThat(last("{}").current()).isFalse();
    }

    @Test
    void noStandbyIsCurrentWithoutAPrimaryToCompareItWith() {
        database.reply("pay-0", "/pg/status", "{}");

        assertThat(report().members()).noneMatch(Member::current);
    }

    @Test
    void twoPrimariesAreAFailure() {
        database.reply("pay-2", "/pg/status", PRIMARY);

        assertThat(report().failure()).contains("pay-0 and pay-2 are both the primary");
    }
}
