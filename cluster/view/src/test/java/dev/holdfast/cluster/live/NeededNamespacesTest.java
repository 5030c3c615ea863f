package dev.holdfast.cluster.live;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class NeededNamespacesTest {
    private final NeededNamespaces needs = new NeededNamespaces();

    @Test
    void aNamespaceIsNeededFromTheFirstThatNamesItToTheLast() {
        assertThat(needs.put("a", Set.of("zk"), _ -> true, true)).containsExactly("zk");
        assertThat(needs.put("b", Set.of("zk"), _ -> true, true)).isEmpty();
        assertThat(needs.put("a", Set.of(), _ -> true, true)).isEmpty();
        assertThat(needs.dependentsOf("zk")).containsExactly("b");
        assertThat(needs.put("b", Set.of(), _ -> true, true)).containsExactly("zk");
    }

    @Test
    void aTenantStartsWatchesOnlyForAFewNamespacesThatExist() {
        Set<String> named =
                IntStream.range(0, 200).mapToObj(i -> "ns" + i).collect(Collectors.toSet());

        assertThat(needs.put("a", named, name -> !name.equals("ns0"), true))
                .hasSize(NeededNamespaces.MOST)
                .doesNotContain("ns0");
        assertThat(needs.naming("ns0")).containsExactly("a");
    }

    @Test
    void withoutAReleaseOtherNamesStartNoMoreWatchesThanTheLimit() {
        List<String> turned = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            turned.addAll(needs.put("a", Set.of("ns" + i), _ -> true, false));
        }

        assertThat(turned).hasSize(NeededNamespaces.MOST);
        assertThat(needs.put("a", Set.of("ns99"), _ -> true, true))
                .hasSize(NeededNamespaces.MOST + 1);
        assertThat(needs.all()).containsExactly("ns99");
    }
}
