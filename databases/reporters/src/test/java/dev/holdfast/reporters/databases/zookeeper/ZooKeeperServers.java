package dev.holdfast.reporters.databases.zookeeper;

import dev.holdfast.reporters.real.Asked;
import dev.holdfast.reporters.real.Installed;
import dev.holdfast.reporters.real.Layout;
import dev.holdfast.reporters.real.Servers;
import dev.holdfast.reporters.real.Wait;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Real servers of ZooKeeper, with the pods {@code zk-0} and so on, and a client for one znode. */
public final class ZooKeeperServers extends Servers {

    private static final AtomicInteger CLUSTERS = new AtomicInteger();
    private static final int GET_DATA = 4;
    private static final int SET_DATA = 5;

    private final Path installed = Installed.server("zookeeper");

    /**
     * @param nodes of the pods, such as {@code a1 b1 c1}
     */
    public ZooKeeperServers(String nodes) {
        this(nodes.split(" ", -1), CLUSTERS.incrementAndGet());
    }

    private ZooKeeperServers(String[] nodes, int number) {
        super(
                "zookeeper-" + number,
                Layout.of(
                        "127.40." + number,
                        IntStream.range(0, nodes.length)
                                .mapToObj(i -> "zk-" + i + "@" + nodes[i])
                                .toArray(String[]::new)));
    }

    /**
     * Starts all pods as one ensemble.
     *
     * @param words the four-letter words that are allowed
     */
    public void start(String words, String... observers) {
        for (String pod : layout.pods()) {
            // Each server listens at the ports of its own entry, and the others call those of the
            // wires.
            wires.forward(pod, layout.address(pod), 2888, 2889);
            wires.forward(pod, layout.address(pod), 3888, 3889);
            String entries =
                    layout.pods().stream()
                            .map(it ->
                                    "server.%d=%s:%s%s\n"
                                            .formatted(
                                                    id(it),
                                                    layout.address(it),
                                                    it.equals(pod) ? "2889:3889" : "2888:3888",
                                                    List.of(observers).contains(it)
                                                            ? ":observer"
                                                            : ""))
                            .collect(Collectors.joining());
            launch(pod, words, entries);
        }
        for (String pod : layout.pods()) {
            Wait.until(pod + " takes a write", () -> send(pod, SET_DATA));
        }
    }

    /**
     * Three pods in the middle of a scale-down from five: only the last one has the new list, and
     * it leads.
     */
    void startShrinking(String words) {
        for (String pod : layout.pods()) {
            Layout five = pod.equals("zk-2") ? layout : layout.with("zk-3@a1", "zk-4@a1");
            launch(
                    pod,
                    words,
                    five.pods().stream()
                            .map(it ->
                                    "server.%d=%s:2888:3888\n"
                                            .formatted(
                                                    five.pods().indexOf(it) + 1, five.address(it)))
                            .collect(Collectors.joining()));
        }
        for (String pod : layout.pods()) {
            Wait.until(pod + " takes a write", () -> send(pod, SET_DATA));
        }
    }

    /** Starts each pod as a server by itself. */
    void startAlone() {
        layout.pods().forEach(pod -> launch(pod, "srvr", ""));
        Wait.until(
                "all take writes",
                () -> send("zk-0", SET_DATA) && send("zk-1", SET_DATA) && send("zk-2", SET_DATA));
    }

    private int id(String pod) {
        return layout.pods().indexOf(pod) + 1;
    }

    private void launch(String pod, String words, String entries) {
        Path data = processes.write(pod + "/myid", "" + id(pod)).getParent();
        String settings =
                """
                dataDir=%s
                clientPortAddress=%s
                clientPort=2181
                admin.enableServer=false
                forceSync=no
                preAllocSize=64
                tickTime=500
                initLimit=40
                syncLimit=8
                4lw.commands.whitelist=%s
                """
                        .formatted(data, layout.address(pod), words);
        processes.start(
                pod,
                List.of(
                        Path.of(System.getProperty("java.home"), "bin/java").toString(),
                        "-Xmx96m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:-UsePerfData",
                        "-cp",
                        installed + "/lib/*",
                        "org.apache.zookeeper.server.quorum.QuorumPeerMain",
                        processes.write(pod + ".cfg", settings + entries).toString()));
    }

    /** A server goes for good, and stays in the configuration. */
    void remove(String pod) {
        processes.kill(pod);
        layout = layout.without(pod);
    }

    /** Opens a session, which needs a quorum, and reads or writes the root. */
    private boolean send(String pod, int operation) throws IOException {
        try (Socket socket = new Socket(layout.address(pod), 2181)) {
            socket.setSoTimeout(2000);
            exchange(
                    socket,
                    ByteBuffer.allocate(44)
                            .putInt(0)
                            .putLong(0)
                            .putInt(2000)
                            .putLong(0)
                            .putInt(16)
                            .put(new byte[16]));
            ByteBuffer request =
                    ByteBuffer.allocate(21).putInt(1).putInt(operation).putInt(1).put((byte) '/');
            return exchange(
                                    socket,
                                    operation == GET_DATA
                                            ? request.put((byte) 0)
                                            : request.putInt(0).putInt(-1))
                            .getInt(12)
                    == 0;
        }
    }

    private static ByteBuffer exchange(Socket socket, ByteBuffer request) throws IOException {
        request.flip();
        socket.getOutputStream()
                .write(
                        ByteBuffer.allocate(4 + request.limit())
                                .putInt(request.limit())
                                .put(request)
                                .array());
        DataInputStream in = new DataInputStream(socket.getInputStream());
        return ByteBuffer.wrap(in.readNBytes(in.readInt()));
    }

    private String entrance() {
        return layout.pods().stream().filter(layout::isUp).findFirst().orElseThrow();
    }

    @Override
    public Asked ask() {
        return Asked.by("zookeeper", layout);
    }

    @Override
    protected boolean reads() throws IOException {
        return send(entrance(), GET_DATA);
    }

    @Override
    protected boolean writes() throws IOException {
        return send(entrance(), SET_DATA);
    }
}
