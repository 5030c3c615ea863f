package dev.holdfast.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The images of real nodes. Nodes reach no registry: each gets all images, also a later node. */
public final class NodeImages {
    /** Also in containerd.toml. */
    static final String PAUSE = "nodes.test/pause:1";

    private final NodeKit kit;
    private final Path folder;
    private final List<Path> loaded = new ArrayList<>();
    private final List<Box> nodes = new ArrayList<>();

    NodeImages(NodeKit kit, Path folder) {
        this.kit = kit;
        this.folder = folder;
    }

    /** An image like debian:13-slim, as {@code docker save} writes it. */
    public Path base() {
        return write("nodes.test/base:1", "", "", List.of("/bin/sh"));
    }

    /** Loads an image from a file as {@code docker save} writes it. */
    public void load(Path tar) {
        try {
            // Nodes see only the workspace.
            distribute(Files.copy(tar, newFile(), StandardCopyOption.REPLACE_EXISTING));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot copy " + tar, e);
        }
    }

    /** Loads the base with a file or directory of this machine at {@code target}. */
    public void add(String name, Path source, String target, String entryPoint) {
        distribute(write(name, source.toAbsolutePath().toString(), target, List.of(entryPoint)));
    }

    /** Loads the base with what a directory of this machine holds, at its root. */
    void addFiles(String name, Path directory) {
        add(name, directory, "/", "/bin/sh");
    }

    /** Loads an image with this cluster's kube-scheduler on the PATH. */
    public void addScheduler(String name) {
        addProgram(name, Path.of(kit.binaries().of("kube-scheduler")));
    }

    /** Loads an image with Debian's etcd on the PATH. */
    public void addEtcd(String name) {
        addProgram(name, kit.system().resolve("root/usr/bin/etcd"));
    }

    private void addProgram(String name, Path program) {
        String target = "/usr/local/bin/" + program.getFileName();
        add(name, program, target, target);
    }

    void addPause() {
        distribute(write(PAUSE, "", "", List.of("sleep", "infinity")));
    }

    private Path write(String name, String source, String target, List<String> entryPoint) {
        Path tar = newFile();
        var command =
                new ArrayList<>(
                        List.of(
                                kit.script("image"),
                                tar.toString(),
                                name,
                                kit.system().resolve("base.layer").toString(),
                                source,
                                target));
        command.addAll(entryPoint);
        Commands.run(Await.PATIENCE, Map.of(), command).orThrow();
        return tar;
    }

    private Path newFile() {
        try {
            return Files.createTempFile(folder, "image-", ".tar");
        } catch (IOException e) {
            throw new UncheckedIOException("cannot make a file in " + folder, e);
        }
    }

    private synchronized void distribute(Path tar) {
        loaded.add(tar);
        nodes.parallelStream().forEach(node -> load(node, tar));
    }

    /** A node keeps its images on its disk, so it gets them at its first start only. */
    synchronized void supply(Box node) {
        if (!nodes.contains(node)) {
            nodes.add(node);
            loaded.forEach(tar -> load(node, tar));
        }
    }

    private static void load(Box node, Path tar) {
        node.run(List.of("ctr", "--namespace=k8s.io", "images", "import", tar.toString()));
    }
}
