package dev.holdfast.dryrun.lint;

import static dev.holdfast.dryrun.Examples.withRole;
import static dev.holdfast.testkit.SmallCluster.DB;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class LintTest {
    private static SmallCluster cluster() {
        return withRole("replication: {factor: 1}").nodes("a1", "b1");
    }

    private static Lint lint(ClusterView view) {
        return Lint.of(Databases.without(view));
    }

    @Test
    void aSelectorWithAWrongValueIsShownWhatPodsHave() {
        Lint lint =
                lint(
                        cluster()
                                .db("db-0")
                                .change("db-0", pod -> pod.labels = Map.of("app", "pg"))
                                .view());

        assertThat(lint.lines().text())
                .isEqualTo(
                        """
                        error: db/db HF7011 spec.selector: matches no pod in namespace db; pods there
                          have app=pg
                        """);
    }

    @Test
    void aPolicyInTheWrongNamespaceIsShownTheRightOne() {
        PodState elsewhere = PodState.pending("prod", "db-0").with(pod -> pod.labels = DB);

        Lint lint = lint(cluster().put(new Change.PodPut(elsewhere)).view());

        assertThat(lint.lines().text()).contains("namespace prod would match");
    }

    @Test
    void aPolicyWithMembersOrWithoutAnyPodIsFine() {
        assertThat(lint(cluster().db("db-0@a1").view()).items()).isEmpty();
        assertThat(lint(cluster().view()).items()).isEmpty();
    }
}
