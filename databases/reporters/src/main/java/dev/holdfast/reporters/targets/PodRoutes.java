package dev.holdfast.reporters.targets;

import java.io.IOException;
import java.net.InetSocketAddress;

/** The way to a port of a pod: its own address, or a port-forwarding. Safe for concurrent use. */
@FunctionalInterface
public interface PodRoutes {
    /** The domain of most clusters' DNS. */
    String USUAL_DOMAIN = "cluster.local";

    /**
     * Where to connect. No name is looked up.
     *
     * @throws IOException when there is no way; its message goes into a report
     */
    InetSocketAddress to(String namespace, Pod pod, int port) throws IOException;

    /** The domain of the cluster's DNS. A name in another domain is no member. */
    default String clusterDomain() {
        return USUAL_DOMAIN;
    }
}
