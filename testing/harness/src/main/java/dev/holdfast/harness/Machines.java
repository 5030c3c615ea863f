package dev.holdfast.harness;

import java.util.List;

/** The machines behind the nodes, and the network in which the API server reaches their pods. */
interface Machines extends AutoCloseable {
    /** Before any program of the control plane starts. */
    void prepare();

    /**
     * The command for etcd or kube-apiserver, whose port then answers on this machine's loopback.
     */
    List<String> inNetwork(List<String> command, int port);

    List<String> apiServerFlags();

    /** After the API server has started. */
    void start();

    /** Makes nodes exist and returns their names; they may not be ready yet. */
    List<String> provide(NodeSpec spec);

    /** Makes the directory of a volume on its node. */
    void format(LocalVolume volume);

    void fail(String node);

    void heal(String node);

    /** An image whose container does nothing until it is ended. */
    String podImage();

    /** The ends of their logs. */
    String tails();

    @Override
    void close();
}
