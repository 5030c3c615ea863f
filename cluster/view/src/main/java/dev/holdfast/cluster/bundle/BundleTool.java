package dev.holdfast.cluster.bundle;

/** The tools whose layouts are known. */
enum BundleTool {
    TROUBLESHOOT("the support bundle"),
    RANCHER("the support bundle"),
    MUST_GATHER("the must-gather"),
    VELERO("the backup"),
    CLUSTER_INFO("the output of cluster-info dump");

    private final String product;

    BundleTool(String product) {
        this.product = product;
    }

    /** What messages call the thing that it makes. */
    String product() {
        return product;
    }
}
