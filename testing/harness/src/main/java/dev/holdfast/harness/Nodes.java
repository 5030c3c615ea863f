package dev.holdfast.harness;

/** What the nodes of a control plane are. */
public enum Nodes {
    /** Objects that kwok keeps alive. Their pods run nothing. */
    SIMULATED,

    /**
     * Simulated nodes that can say no. They fail a pod that does not fit, and start none whose
     * ReadWriteOnce volume is in use on another node. That costs one more write for each pod.
     */
    STRICT,

    /**
     * kubelet, containerd and kube-proxy in namespaces of their own, at most nine, on the oldest
     * Kubernetes that Holdfast supports. They need root, and reach no server of the test.
     */
    REAL
}
