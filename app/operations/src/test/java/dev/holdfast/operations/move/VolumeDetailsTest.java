package dev.holdfast.operations.move;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.exit.CommandFailed;
import dev.holdfast.move.check.MoveDecision.Aim;
import dev.holdfast.move.check.MoveDecision.Go;
import dev.holdfast.move.check.MoveDecision.Way;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.VolumeState;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimSpec;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimSpecBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Whether the new claim of db-0 gets a volume, and one that is large enough. */
final class VolumeDetailsTest {
    private final SmallCluster cluster =
            new SmallCluster("db").nodes("a1", "c1").db("db-0@a1").zonal("db-0", "a");
    private final List<PersistentVolume> volumes = new ArrayList<>();

    private void volume(String name, @Nullable String storageClass, String size) {
        volumes.add(
                new PersistentVolumeBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .endMetadata()
                        .withNewSpec()
                        .withStorageClassName(storageClass)
                        .addToCapacity("storage", new Quantity(size))
                        .endSpec()
                        .build());
        cluster.put(
                new Change.VolumePut(
                        new VolumeState(
                                name,
                                NodeAffinity.ANYWHERE,
                                new VolumeState.Copies.FromAffinity(),
                                "")));
    }

    private Go go(Aim aim) {
        return new Go(
                Way.PARK_AND_EMPTY,
                cluster.pod("db-0"),
                List.of("c1"),
                cluster.view().claims("db"),
                true,
                aim,
                List.of());
    }

    private static Map<String, PersistentVolumeClaimSpec> template(@Nullable String storageClass) {
        return Map.of(
                "data-db-0",
                new PersistentVolumeClaimSpecBuilder()
                        .withStorageClassName(storageClass)
                        .withNewResources()
                        .addToRequests("storage", new Quantity("10Gi"))
                        .endResources()
                        .build());
    }

    private void require(Aim aim, @Nullable String storageClass) throws CommandFailed {
        new VolumeDetails(volumes).requireFree(cluster.view(), go(aim), template(storageClass));
    }

    @Test
    void aClassThatDoesNotExistNeedsAFreeVolumeAndGivesNoBetterPlace() {
        assertThatThrownBy(() -> require(Aim.ANY_PLACE, "manual"))
                .hasMessageContaining("StorageClass manual was not found");

        volume("spare", "manual", "10Gi");

        assertThatCode(() -> require(Aim.ANY_PLACE, "manual")).doesNotThrowAnyException();
        assertThatThrownBy(() -> require(Aim.BETTER_PLACE, "manual"))
                .hasMessageContaining("WaitForFirstConsumer");
    }

    @Test
    void aTemplateWithoutAClassNeedsADefaultOrAFreeVolume() {
        assertThatThrownBy(() -> require(Aim.ANY_PLACE, null))
                .hasMessageContaining("gets no StorageClass");

        cluster.put(
                new Change.StorageClassPut(
                        SmallCluster.plainClass(
                                "disks", NodeAffinity.ANYWHERE, false, true, "", "")));
        assertThatCode(() -> require(Aim.BETTER_PLACE, null)).doesNotThrowAnyException();
        assertThatThrownBy(() -> require(Aim.ANY_PLACE, ""))
                .hasMessageContaining("gets no StorageClass");

        volume("spare", null, "10Gi");
        assertThatCode(() -> require(Aim.ANY_PLACE, "")).doesNotThrowAnyException();
    }

    @Test
    void aVolumeThatWasExpandedIsWarnedOf() {
        volume("pv-data-db-0", "disks", "10Gi");
        assertThat(new VolumeDetails(volumes).smaller(go(Aim.ANY_PLACE), template("disks")))
                .isEmpty();

        volumes.clear();
        volume("pv-data-db-0", "disks", "500Gi");
        assertThat(new VolumeDetails(volumes).smaller(go(Aim.ANY_PLACE), template("disks")))
                .singleElement()
                .asString()
                .contains("data-db-0 asks for 10Gi", "has 500Gi");
    }
}
