package dev.holdfast.presets.generate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.policy.Goal;
import dev.holdfast.presets.testkit.ProtectedNamespace;
import dev.holdfast.testkit.SmallCluster;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The zones of Holdfast's configuration in generated policies. */
final class ListedZonesTest {
    private final ProtectedNamespace namespace =
            new ProtectedNamespace(new SmallCluster("db").nodes("a1", "a2", "b1"));

    private List<String> listed() {
        return namespace.policy().spec().domains().getFirst().values();
    }

    private Goal zoneGoal() {
        return namespace.policy().spec().roles().getFirst().survive().getFirst();
    }

    @Test
    void aPolicyListsTheConfiguredZonesAndDropsThemWithTheKey() {
        namespace.set("kv", 3, ProtectedNamespace.ETCD, "a1", "b1", "a2");
        assertThat(listed()).isEmpty();
        assertThat(zoneGoal().mustBePossible()).isFalse();

        namespace.zones = List.of("a", "b", "c");
        assertThat(listed()).containsExactly("a", "b", "c");
        assertThat(zoneGoal().mustBePossible()).isTrue();
        assertThat(namespace.keep()).isZero();

        namespace.zones = List.of();
        assertThat(listed()).isEmpty();
    }
}
