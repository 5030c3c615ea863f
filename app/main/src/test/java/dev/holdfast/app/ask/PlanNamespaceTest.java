package dev.holdfast.app.ask;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Which StatefulSet a name without a namespace means. */
final class PlanNamespaceTest {
    private static ClusterView with(ClusterView view, String namespace) {
        return view.apply(
                new Change.StatefulSetPut(
                        new StatefulSetState(
                                namespace,
                                "db",
                                3,
                                0,
                                PodState.pending(namespace, "*"),
                                List.of(),
                                Optional.empty())));
    }

    @Test
    void theContextComesFirstAndThenDefault() {
        ClusterView inDefault = with(ClusterView.EMPTY, "default");

        assertThat(PlanCommand.namespaceOf("sts/db", "shop", inDefault)).isEqualTo("default");
        assertThat(PlanCommand.namespaceOf("db", "shop", with(inDefault, "shop")))
                .isEqualTo("shop");
        assertThat(PlanCommand.namespaceOf("db", "shop", ClusterView.EMPTY)).isEqualTo("shop");
    }
}
