package dev.holdfast.view.storage;

import dev.holdfast.policy.WellKnown;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Tells from a cloud's CSI driver how far its disks reach. The same table locates a volume that
 * exists, and one that a StorageClass is still to make. The parameters are those of {@code
 * pkg/parameters} in gcp-compute-persistent-disk-csi-driver, and of {@code pkg/azureutils} in
 * azuredisk-csi-driver.
 */
public final class CloudDisks {
    /** Where the copies of a disk are. */
    public enum Reach {
        /** In the zone of its first pod. */
        ZONE,
        /** In that zone, and in one other. */
        TWO_ZONES,
        ALL_ZONES,
        /** In one data centre, which the cloud calls a region or a location. */
        DATA_CENTRE,
        /** A dump lacks the parameter that tells. */
        UNKNOWN
    }

    private static final Pattern ZONAL =
            Pattern.compile(
                    "(ebs|pd|disk|disk2|diskplugin|blockvolume|cinder)\\.csi\\..*|csi\\.(hetzner|scaleway|exoscale)\\..*");

    private static final Set<String> GOOGLE = Set.of("pd.csi.storage.gke.io", "gcePersistentDisk");
    private static final Set<String> AZURE =
            Set.of("disk.csi.azure.com", "disk2.csi.azure.com", "azureDisk");

    /** The node label that names the data centre, by driver. */
    private static final Map<String, String> DATA_CENTRES =
            Map.of(
                    "csi.hetzner.cloud", "csi.hetzner.cloud/location",
                    "dobs.csi.digitalocean.com", "region",
                    "linodebs.csi.linode.com", "topology.linode.com/region",
                    "block.csi.vultr.com", "region");

    private CloudDisks() {}

    /** Whether a driver's disk has a copy in each zone that its node affinity names. */
    public static boolean replicates(String driver) {
        return GOOGLE.contains(driver) || AZURE.contains(driver);
    }

    /** Returns the node label by which a driver's disks name their one data centre. */
    public static Optional<String> dataCentreLabel(String driver) {
        return Optional.ofNullable(DATA_CENTRES.get(driver));
    }

    /**
     * Whether the value of a class's parameter tells how far its disks reach. Both drivers ignore
     * case.
     */
    public static boolean reads(String provisioner, String parameter) {
        String driver = CsiMigration.driverOf(provisioner);
        String key = parameter.toLowerCase(Locale.ROOT);
        return GOOGLE.contains(driver)
                ? Set.of("replication-type", "type").contains(key)
                : AZURE.contains(driver) && Set.of("skuname", "storageaccounttype").contains(key);
    }

    /**
     * Returns how far the new disks of a class reach; empty if its driver is none of a cloud's
     * disks.
     */
    public static Optional<Reach> of(String provisioner, Map<String, String> parameters) {
        String driver = CsiMigration.driverOf(provisioner);
        List<String> values =
                parameters.entrySet().stream()
                        .filter(each -> reads(provisioner, each.getKey()))
                        .map(each -> each.getValue().toLowerCase(Locale.ROOT))
                        .toList();
        if (values.contains("regional-pd")
                || values.contains("hyperdisk-balanced-high-availability")) {
            return Optional.of(Reach.TWO_ZONES);
        }
        if (values.stream().anyMatch(value -> value.endsWith("_zrs"))) {
            return Optional.of(Reach.ALL_ZONES);
        }
        if (values.contains(WellKnown.LEFT_OUT.toLowerCase(Locale.ROOT))) {
            return Optional.of(Reach.UNKNOWN);
        }
        if (DATA_CENTRES.containsKey(driver)) {
            return Optional.of(Reach.DATA_CENTRE);
        }
        return Optional.of(Reach.ZONE).filter(_ -> ZONAL.matcher(driver).matches());
    }

    /** Returns a phrase about the classes of a driver whose disks survive the loss of a zone. */
    public static Optional<String> zoneRedundantClass(String driver) {
        if (GOOGLE.contains(driver)) {
            return Optional.of(
                    "on Google Cloud, one with replication-type: regional-pd, or type: hyperdisk-balanced-high-availability");
        }
        if (AZURE.contains(driver)) {
            return Optional.of("on Azure, one with skuName: Premium_ZRS or StandardSSD_ZRS");
        }
        return Optional.of("EBS has none, so that takes EFS or replicated storage")
                .filter(_ -> driver.startsWith("ebs.csi."));
    }
}
