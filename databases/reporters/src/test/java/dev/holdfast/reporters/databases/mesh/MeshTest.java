package dev.holdfast.reporters.databases.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.reporters.Recorded;
import dev.holdfast.reporters.targets.Pod;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class MeshTest {
    private static final List<Pod> PODS = Recorded.pods("db", 4);

    @Test
    void whatIsLeftOfAnyMeshReachesEachOtherInBothDirections() {
        for (int links = 0; links < 1 << 16; links++) {
            int bits = links;
            BiPredicate<Pod, Pod> reaches =
                    (from, to) ->
                            from.equals(to)
                                    || (bits >> (4 * PODS.indexOf(from) + PODS.indexOf(to)) & 1)
                                            == 1;
            List<Pod> left = new ArrayList<>(PODS);
            left.removeAll(new Mesh(reaches).cutOff(PODS));

            if (left.isEmpty()
                    || !left.stream()
                            .allMatch(
                                    from -> left.stream().allMatch(to -> reaches.test(from, to)))) {
                throw new AssertionError("links %x leave %s".formatted(links, left));
            }
        }
    }

    @Test
    void aMemberThatNobodyReachesIsCutOffAlone() {
        assertThat(new Mesh((_, to) -> !to.equals(PODS.getFirst())).cutOff(PODS))
                .containsExactly(PODS.getFirst());
        assertThat(new Mesh((_, _) -> true).cutOff(PODS)).isEmpty();
    }
}
