package dev.holdfast.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/**
 * A network namespace without a way out, in which the addresses of simulated pods are local. This
 * machine gets no link and no route.
 *
 * <p>One thread of this JVM lives in it, and only opens sockets. Any thread that it started would
 * be in that network, too.
 */
final class ClosedNetwork implements AutoCloseable {
    private static final int CLONE_NEWNET = 0x40000000;
    private static final int BACKLOG = 128;

    private final ExecutorService thread =
            Executors.newSingleThreadExecutor(
                    Thread.ofPlatform().daemon().name("closed-network").factory());
    private final List<Tunnel> tunnels = new CopyOnWriteArrayList<>();
    private final Path namespace;

    ClosedNetwork() {
        this.namespace = inside(ClosedNetwork::leaveThisNetwork);
        run("ip", "link", "set", "lo", "up");
        run("ip", "route", "add", "local", "10.244.0.0/16", "dev", "lo");
    }

    /** The addresses for the pods of one node. */
    static String podRange(int node) {
        return "10.244.%d.0/24".formatted(node);
    }

    /** Java has no other way to unshare(2). */
    @SuppressWarnings("restricted")
    private static Path leaveThisNetwork() throws IOException {
        Linker linker = Linker.nativeLinker();
        MethodHandle unshare =
                linker.downcallHandle(
                        linker.defaultLookup().findOrThrow("unshare"),
                        FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));
        int result;
        try {
            result = (int) unshare.invokeExact(CLONE_NEWNET);
        } catch (Throwable e) {
            throw new IOException("cannot call unshare", e);
        }
        if (result != 0) {
            throw new IOException("cannot make a network namespace");
        }
        return Path.of("/proc/thread-self").toRealPath().resolve("ns/net");
    }

    /** A command of this machine that has only this network, and keeps its process id. */
    List<String> command(String... words) {
        return Stream.concat(Stream.of("nsenter", "--net=" + namespace), Stream.of(words)).toList();
    }

    private void run(String... words) {
        Commands.run(Await.PATIENCE, Map.of(), command(words)).orThrow();
    }

    /** Listens on all addresses of this network. */
    ServerSocket listen(int port) {
        return inside(() -> new ServerSocket(port, BACKLOG));
    }

    /** Lets this network reach a loopback port of the machine, by the same number. */
    void letOut(int port) {
        tunnels.add(new Tunnel(listen(port), () -> Tunnel.End.of(connect(port))));
    }

    /** A loopback port of the machine that leads to a port of this network. */
    int letIn(int port) {
        int near = Ports.free();
        tunnels.add(new Tunnel(near, () -> Tunnel.End.of(insideOrThrow(() -> connect(port)))));
        return near;
    }

    private static Socket connect(int port) throws IOException {
        return new Socket(InetAddress.getLoopbackAddress(), port);
    }

    private <T> T inside(Callable<T> work) {
        try {
            return insideOrThrow(work);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private <T> T insideOrThrow(Callable<T> work) throws IOException {
        try {
            return thread.submit(work).get();
        } catch (ExecutionException e) {
            throw new IOException("failed in the closed network", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ControlPlaneException("interrupted in the closed network", e);
        }
    }

    @Override
    public void close() {
        tunnels.forEach(Tunnel::close);
        thread.shutdownNow();
    }
}
