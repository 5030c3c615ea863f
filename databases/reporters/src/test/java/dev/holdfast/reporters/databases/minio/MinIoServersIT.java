package dev.holdfast.reporters.databases.minio;

import static dev.holdfast.reporters.databases.minio.MinIoCluster.KEYS;
import static dev.holdfast.reporters.real.Truth.READS_ONLY;
import static dev.holdfast.reporters.real.Truth.STOPS;
import static dev.holdfast.reporters.real.Truth.WORKS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.reporters.ask.DatabaseConnection.Login;
import dev.holdfast.reporters.real.Answer;
import dev.holdfast.reporters.real.Score;
import dev.holdfast.reporters.real.Truth;
import dev.holdfast.reporters.real.Wait;
import dev.holdfast.reporters.targets.DatabaseAccess;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
final class MinIoServersIT {
    private static final Score SCORE = new Score("MinIO 2025-01-20");
    private static final String[] FOUR = {"s-0@a1", "s-1@a2", "s-2@b1", "s-3@c1"};
    private static final String[] SIX = {
        "s-0@a1", "s-1@a2", "s-2@b1", "s-3@b2", "s-4@c1", "s-5@c2"
    };

    private static void lose(MinIoCluster cluster, String state, String place, Truth expected) {
        Wait.until("MinIO answers", () -> cluster.ask(KEYS, Map.of()).report().failure().isEmpty());
        Answer answer = cluster.ask(KEYS, Map.of()).without(place);
        cluster.kill(place);
        SCORE.record(state, answer, cluster.truth(expected));
    }

    @Test
    void halfOfTheDrivesOnlyRead() throws IOException {
        try (MinIoCluster cluster = new MinIoCluster(FOUR)) {
            cluster.start(1, Map.of(), Map.of());
            assertThat(
                            cluster.ask(new Login(KEYS.user(), "wrong-key"), Map.of())
                                    .report()
                                    .failure())
                    .isPresent();
            assertThat(cluster.ask(DatabaseAccess.PLAIN).report().failure().orElseThrow())
                    .contains("admin:StorageInfo");

            lose(cluster, "4 x 1", "c1", WORKS);
            lose(cluster, "4 x 1, one down", "b1", READS_ONLY);
            assertThat(cluster.ask(DatabaseAccess.PLAIN).report().groups().getFirst().because())
                    .contains("MinIO says that it has no write quorum");
        }
    }

    @Test
    void aServerHoldsSeveralDrivesOfASet() throws IOException {
        try (MinIoCluster cluster = new MinIoCluster(FOUR)) {
            cluster.start(4, Map.of(), Map.of());
            lose(cluster, "4 x 4", "c1", WORKS);
            lose(cluster, "4 x 4, one down", "b1", STOPS);
        }
    }

    @Test
    void aDeadDriveCounts() throws IOException {
        try (MinIoCluster cluster = new MinIoCluster(SIX)) {
            cluster.start(1, Map.of(), Map.of());
            cluster.breakDrive("s-5");
            Wait.until(
                    "the drive is offline",
                    () -> !cluster.ask(KEYS, Map.of()).member("s-5").current());
            lose(cluster, "6 x 1, a dead drive", "b", READS_ONLY);
        }
    }

    @Test
    void theConfiguredParityCounts() throws IOException {
        try (MinIoCluster cluster = new MinIoCluster(SIX)) {
            cluster.start(1, Map.of("MINIO_STORAGE_CLASS_STANDARD", "EC:1"), Map.of());
            Answer answer = cluster.ask(KEYS, Map.of()).without("b");
            cluster.kill("b");
            // MinIO gives new objects more parity while drives are offline. The old ones are lost.
            SCORE.record(
                    "6 x 1, EC:1",
                    answer,
                    cluster.truth(new Truth(false, true)),
                    Score.Grade.FALSE_NO);
        }
    }

    @Test
    void reducedRedundancyIsUnseenUnlessAnOptionTells() throws IOException {
        try (MinIoCluster cluster = new MinIoCluster(SIX)) {
            cluster.start(1, Map.of(), Map.of("X-Amz-Storage-Class", "REDUCED_REDUNDANCY"));
            assertThat(cluster.ask(KEYS, Map.of()).report().unseen())
                    .anyMatch(it -> it.contains("REDUCED_REDUNDANCY"));
            Answer answer = cluster.ask(KEYS, Map.of("reducedRedundancy", "true")).without("b");
            cluster.kill("b");
            SCORE.record(
                    "6 x 1, reduced redundancy, option set",
                    answer,
                    cluster.truth(new Truth(false, true)),
                    Score.Grade.FALSE_NO);
        }
    }
}
