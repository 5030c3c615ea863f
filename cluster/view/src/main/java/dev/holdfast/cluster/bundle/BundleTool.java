package dev.holdfast.cluster.bundle;

/**
 * The tools that save a cluster's objects in a folder layout that Holdfast knows. Their output is
 * called a bundle.
 */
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

    /** Returns what messages call the tool's output. */
    String product() {
        return product;
    }
}
