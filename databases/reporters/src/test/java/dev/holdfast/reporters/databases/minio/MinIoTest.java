package dev.holdfast.reporters.databases.minio;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.report.Group;
import dev.holdfast.report.Member;
import dev.holdfast.report.ReportSpec;
import dev.holdfast.reporters.Recorded;
import dev.holdfast.reporters.databases.lag.Replies;
import org.junit.jupiter.api.Test;

/** Replays four real servers with one drive each, with changes. The first drive is that of s-1. */
final class MinIoTest {
    private final Replies replies = new Replies(getClass(), "storageinfo.json");

    private ReportSpec report(int pods) {
        return Recorded.of("s", pods)
                .login("holdfast", "secret-key-1")
                .reply(Recorded.ALL, "/minio/admin/v3/storageinfo", replies.at("").toString())
                .report(new MinIo());
    }

    @Test
    void aWriteNeedsOneMoreThanHalfOfTheDrives() {
        Group set = report(4).groups().getFirst();

        assertThat(set.read()).contains(2);
        assertThat(set.write()).contains(3);
        assertThat(report(4).unseen()).anyMatch(it -> it.contains("not healed"));
    }

    @Test
    void drivesThatHealOrAreOfflineDoNotCount() {
        replies.set("/Disks/0", "'healing': true").set("/Disks/1", "'state': 'offline'");

        assertThat(report(4).members())
                .extracting(Member::current)
                .containsExactly(true, false, false, true);
    }

    @Test
    void aDriveThatOneServerDoesNotReachDoesNotCount() {
        String path = "/minio/admin/v3/storageinfo";
        Recorded database =
                Recorded.of("s", 4)
                        .login("holdfast", "secret-key-1")
                        .reply(Recorded.ALL, path, replies.at("").toString());
        database.reply(
                "s-3", path, replies.set("/Disks/0", "'state': 'offline'").at("").toString());

        assertThat(database.report(new MinIo()).members())
                .extracting(Member::current)
                .containsExactly(true, true, true, false);
    }

    @Test
    void aDriveWithoutAPodIsLacking() {
        assertThat(report(3).groups().getFirst().lacks()).contains(1);
    }

    @Test
    void aReplyThatLeavesOutAServerOrASetIsAFailure() {
        assertThat(report(5).failure()).contains("MinIO names no drive of s-4");
        replies.set("/Backend", "'TotalSets': [2000000000]");
        assertThat(report(4).failure()).contains("the drives of an erasure set do not add up");
    }
}
