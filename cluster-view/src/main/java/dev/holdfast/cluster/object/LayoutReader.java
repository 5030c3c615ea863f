package dev.holdfast.cluster.object;

import dev.holdfast.policy.Domain;
import dev.holdfast.view.CsiMigration;
import dev.holdfast.view.VolumeLayout;
import dev.holdfast.view.VolumeLayout.Trait;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads the parameters of a StorageClass that tell how many copies a new volume gets, and where.
 */
record LayoutReader(Field storageClass) {
    private static final String LINSTOR = "linstor.csi.linbit.com";

    VolumeLayout read() {
        String driver = CsiMigration.driverOf(storageClass.at("provisioner").text());
        return switch (driver) {
            case "driver.longhorn.io" -> longhorn();
            case LINSTOR -> linstor();
            case "io.openebs.csi-mayastor" -> anywhere("mayastor");
            case "pxd.portworx.com" -> anywhere("portworx");
            default ->
                    driver.endsWith("csi.ceph.com")
                            ? VolumeLayout.withAttributes(
                                    VolumeReader.cephPlace(storageClass.at("parameters")))
                            : VolumeLayout.UNKNOWN;
        };
    }

    /**
     * Longhorn takes a zone without a replica first (longhorn-manager, {@code
     * scheduler/replica_scheduler.go}).
     */
    private VolumeLayout longhorn() {
        Set<Trait> traits = EnumSet.noneOf(Trait.class);
        boolean pinned = parameter("dataLocality").equals("strict-local");
        if (pinned || parameter("dataLocality").equals("best-effort")) {
            traits.add(Trait.BESIDE_POD);
        }
        if (parameter("dataEngine").equals("v2")) {
            traits.add(Trait.BLOCK_DISK);
        }
        if (pinned) {
            traits.add(Trait.ONLY_BESIDE_COPY);
        }
        if (parameter("replicaZoneSoftAntiAffinity").equals("disabled")) {
            traits.add(Trait.STRICTLY_APART);
        }
        return new VolumeLayout(
                VolumeLayout.LONGHORN,
                pinned ? 1 : count(parameter("numberOfReplicas"), 0),
                traits,
                List.of(Domain.ZONE.key()),
                List.of(),
                words(parameter("nodeSelector")),
                words(parameter("diskSelector")),
                Map.of());
    }

    private VolumeLayout linstor() {
        Set<Trait> traits = EnumSet.of(Trait.STRICTLY_APART);
        if (!Set.of("off", "disabled")
                .contains(parameter("property." + LINSTOR + "/DrbdOptions/Resource/quorum"))) {
            traits.add(Trait.MAJORITY);
        }
        if (storageClass.at("volumeBindingMode").text().equals("WaitForFirstConsumer")
                && Set.of("", "AutoPlaceTopology", "FollowTopology")
                        .contains(ofLinstor("placementPolicy"))) {
            traits.add(Trait.BESIDE_POD);
        }
        if (!Set.of("", "true").contains(ofLinstor("allowRemoteVolumeAccess"))) {
            traits.add(Trait.ONLY_BESIDE_COPY);
        }
        return new VolumeLayout(
                "linstor",
                count(ofLinstor("placementCount"), count(ofLinstor("autoPlace"), 1)),
                traits,
                words(ofLinstor("replicasOnDifferent")).stream()
                        .filter(key -> !key.contains("="))
                        .toList(),
                words(ofLinstor("replicasOnSame")).stream()
                        .map(key -> key.split("=", 2)[0])
                        .toList(),
                List.of(),
                List.of(),
                Map.of());
    }

    /** For a system that guarantees only different nodes. */
    private VolumeLayout anywhere(String system) {
        return new VolumeLayout(
                system,
                count(parameter("repl"), 1),
                Set.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                Map.of());
    }

    private String ofLinstor(String key) {
        String qualified = parameter(LINSTOR + "/" + key);
        return (qualified.isEmpty() ? parameter(key) : qualified)
                .replaceAll("Aux/(topology/)?", "");
    }

    private String parameter(String key) {
        return Objects.toString(storageClass.at("parameters").at(key).value(), "");
    }

    private static int count(String text, int otherwise) {
        return text.matches("[1-9][0-9]?") ? Integer.parseInt(text) : otherwise;
    }

    private static List<String> words(String text) {
        return Stream.of(text.split("[, ]", -1)).filter(word -> !word.isEmpty()).toList();
    }
}
