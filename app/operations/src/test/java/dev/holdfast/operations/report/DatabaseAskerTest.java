package dev.holdfast.operations.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.kube.ClusterClient;
import dev.holdfast.report.DataReport;
import dev.holdfast.report.ReportDocument;
import dev.holdfast.reporters.run.Round;
import dev.holdfast.reporters.targets.DatabaseAccess;
import dev.holdfast.reporters.targets.Pod;
import dev.holdfast.reporters.targets.Target;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.ReportState;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** What {@code --ask} does when a database cannot or must not be asked. */
final class DatabaseAskerTest {
    private static final Pod POD =
            new Pod("a", "u", true, 0, List.of("127.0.0.1"), true, "a", "", Map.of(), Map.of());
    private static final Round NO_WAY =
            new Round(
                    (_, _, _) -> {
                        throw new IOException("no way");
                    },
                    (_, _) -> Map.of(),
                    InstantSource.system());

    private static Target target(Optional<String> mistake, Optional<String> hint) {
        return new Target(
                "db",
                "store",
                "etcd",
                "etcd",
                List.of(POD),
                DatabaseAccess.PLAIN,
                mistake,
                hint,
                Optional.empty());
    }

    private static ClusterView withReportOf(String pod) {
        String spec =
                """
                observedAt: '2026-01-31T12:00:00Z'
                members: [{pod: %1$s, uid: u, current: false}]
                groups: [{name: all, members: [%1$s]}]
                """
                        .formatted(pod);
        DataReport report =
                new DataReport(
                        "db",
                        "store",
                        ReportDocument.SPEC.read(new YAMLMapper().readValue(spec, Map.class)));
        return ClusterView.of(
                List.of(
                        new Change.PodPut(PodState.pending("db", pod)),
                        new Change.ReportPut(new ReportState(report))));
    }

    @Test
    void aFailureKeepsTheNoesOfTheStoredReport() {
        DataReport asked =
                DatabaseAsker.ask(
                        NO_WAY, target(Optional.empty(), Optional.empty()), withReportOf("a"));

        assertThat(asked.name()).isEqualTo("store");
        assertThat(asked.spec().failure()).isPresent();
        assertThat(asked.spec().groups()).hasSize(1);
    }

    @Test
    void aStoredReportAboutOtherPodsIsNotReplaced() {
        DataReport asked =
                DatabaseAsker.ask(
                        NO_WAY, target(Optional.empty(), Optional.empty()), withReportOf("b"));

        assertThat(asked.name()).isEqualTo("store.asked");
        assertThat(asked.spec().groups()).isEmpty();
    }

    @Test
    void aMistakeInTheSettingsIsTheFailure() {
        Target target = target(Optional.of("wrong"), Optional.of("unlisted"));

        assertThat(DatabaseAsker.ask(NO_WAY, target, ClusterView.EMPTY).spec().failure())
                .contains("wrong; unlisted");
    }

    @Test
    void neitherTheHostsNetworkNorAnotherNamespaceIsReached() {
        Config nobody = Config.empty();
        nobody.setMasterUrl("http://127.0.0.1:1");
        try (KubernetesClient client = ClusterClient.of(nobody);
                PortForwards routes = new PortForwards(client, false, Optional.empty())) {
            assertThatThrownBy(() -> routes.to("db", POD, 22))
                    .hasMessageContaining("is on the host's network");
            assertThatThrownBy(() -> new ClusterSecrets(client, "you").read("db", "../../other/a"))
                    .hasMessageContaining("name is not valid");
        }
    }
}
