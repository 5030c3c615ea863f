package dev.holdfast.benchmarks.upgrade;

/** One change that a watch has shown. */
sealed interface Event {
    /** The resourceVersion. One etcd holds pods and nodes, so it orders both. 0 is the start. */
    long revision();

    /**
     * @param node empty while the pod is not bound, and once it is gone
     * @param ready Ready and not terminating
     */
    record OfPod(long revision, String name, String node, boolean ready) implements Event {}

    record OfNode(
            long revision, String name, String zone, boolean ready, boolean cordoned, String bootId)
            implements Event {}
}
