package dev.holdfast.controller.installation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.live.LiveOptions;
import dev.holdfast.policy.Amount;
import dev.holdfast.policy.DataLocality;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.Schedulers;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class InstallationFactsTest {
    private final SmallCluster cluster =
            new SmallCluster()
                    .nodes("a1", "a2", "b1", "c1")
                    .db("db-0@a1", "db-1@b1", "db-2@c1")
                    .replicated("db-0", Amount.Word.One, "a2")
                    .replicated("db-1", Amount.Word.One, "b1")
                    .replicated("db-2", Amount.Word.One, "a2");

    @Test
    void whatALeaderOfTheLastReleaseWroteIsRead() {
        String written =
                """
                {"time": "2026-03-01T12:00:00Z", "version": "0.7.0", "storage": [], "namespaces": [],
                 "webhooks": {"state": "COVERED", "cause": "", "unwritten": ""},
                 "scheduler": {"name": "default-scheduler", "own": false, "state": "MISSING", "cause": "", "probed": null, "doubt": "", "mismatch": null}}
                """;

        InstallationFacts facts = StatusConfigMap.decode(written).orElseThrow();

        assertThat(facts.scheduler().state()).isEqualTo(Schedulers.State.MISSING);
        assertThat(facts.remote()).isEmpty();
    }

    @Test
    void remotePodsCountOnlyWhereHoldfastDrawsThemToTheirCopies() {
        assertThat(ViewFacts.remote(cluster.view())).isEmpty();

        cluster.put(new Change.LocalityPut("ns", Optional.of(DataLocality.Mode.Preferred)));
        assertThat(ViewFacts.remote(cluster.view()))
                .contains(new InstallationFacts.Remote(2, 0, List.of("ns")));

        cluster.policy(
                "p",
                "{selector: {}, roles: [{replication: {factor: 3}, dataLocality: {mode: Required}}]}");
        assertThat(ViewFacts.remote(cluster.view()))
                .contains(new InstallationFacts.Remote(2, 2, List.of("ns")));
    }

    @ParameterizedTest
    @CsvSource({"driver.longhorn.io,1", "disk.csi.azure.com,0", "topolvm.io,0"})
    void aStorageSystemThatReplicatesIsMissedWhenOnlyItsClassIsLeft(String driver, int systems) {
        cluster.put(
                new Change.StorageClassPut(
                        SmallCluster.plainClass(
                                "disk", NodeAffinity.ANYWHERE, false, true, "", driver)));

        assertThat(ViewFacts.storage(cluster.view(), LiveOptions.defaults(), List.of()))
                .hasSize(systems)
                .allMatch(system -> system.state() == InstallationFacts.Storage.State.NOT_SERVED);
    }
}
