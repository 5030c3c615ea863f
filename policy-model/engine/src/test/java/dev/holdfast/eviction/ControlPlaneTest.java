package dev.holdfast.eviction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.eviction.members.ControlPlane;
import dev.holdfast.eviction.storage.NodeDrain;
import dev.holdfast.eviction.storage.StorageDrain;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Control-plane nodes whose etcd is not seen. Sets of nodes are bit masks. */
final class ControlPlaneTest {
    private static List<String> names(int mask) {
        return IntStream.range(0, 5)
                .filter(i -> (mask >> i & 1) == 1)
                .mapToObj(i -> "cp" + i)
                .toList();
    }

    private static EvictionAnswer drain(
            int size, int down, int going, boolean replace, Map<String, String> labels) {
        ClusterView view = ClusterView.EMPTY;
        for (String name : names((1 << size) - 1)) {
            NodeState node = NodeState.ready(name, labels);
            view =
                    view.apply(
                                    new Change.NodePut(
                                            names(down).contains(name) ? node.notReady(0) : node))
                            .apply(new Change.PodPut(ControlPlane.voter(name)));
        }
        return NodeDrain.together(
                view,
                StorageDrain::ofEverything,
                names(going),
                names(going).stream().map(ControlPlane::voter).toList(),
                Instant.EPOCH,
                replace);
    }

    @Test
    void ofThreeOrMoreOneRunningNodeGoesAtATimeAndNoneWhileAnotherIsDown() {
        for (int size = 3; size <= 5; size++) {
            for (int down = 0; down < 1 << size; down++) {
                for (int going = 1; going < 1 << size; going++) {
                    int running = Integer.bitCount(going & ~down);
                    boolean may = running == 0 || (running == 1 && down == 0);
                    boolean quorum = Integer.bitCount(down) * 2 < size;

                    assertThat(drain(size, down, going, false, Map.of()).allowed())
                            .as("%s of %d, %s down", names(going), size, names(down))
                            .isEqualTo(may);
                    assertThat(drain(size, down, going, true, Map.of()).allowed())
                            .as("replacing %s of %d, %s down", names(going), size, names(down))
                            .isEqualTo(may && quorum);
                }
            }
        }
    }

    @Test
    void aSoleNodeGoesWithAWarning() {
        EvictionAnswer answer = drain(1, 0, 1, false, Map.of());

        assertThat(answer.allowed()).isTrue();
        assertThat(answer.outages()).singleElement().asString().contains("stops until cp0 is back");
    }

    @Test
    void oneOfTwoGoesOnlyWithConsent() {
        assertThat(
                        drain(2, 0, 1, false, Map.of())
                                .reasons()
                                .getFirst()
                                .remedies()
                                .getFirst()
                                .command())
                .contains("kubectl label node cp0 holdfast.dev/datastore=may-pause");
        assertThat(drain(2, 0, 1, false, Map.of("holdfast.dev/datastore", "may-pause")).allowed())
                .isTrue();
    }

    @Test
    void neitherASoleNodeNorOneOfTwoIsReplaced() {
        for (int size = 1; size <= 2; size++) {
            for (int down = 0; down <= 1; down++) {
                assertThat(
                                drain(
                                                size,
                                                down,
                                                1,
                                                true,
                                                Map.of("holdfast.dev/datastore", "may-pause"))
                                        .result())
                        .isEqualTo(EvictionResult.REFUSED);
            }
        }
    }
}
