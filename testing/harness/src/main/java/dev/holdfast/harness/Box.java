package dev.holdfast.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** One machine of namespaces and cgroups, as the script testing/harness/nodes/box makes it. */
final class Box {
    private static final int TAIL_LINES = 10;

    private final NodeKit kit;
    private final Site site;
    private final String name;
    private final Path disk;
    private final Path logs;

    Box(NodeKit kit, Site site, String name) {
        this.kit = kit;
        this.site = site;
        this.name = name;
        this.disk = disks(site.workspace().directory()).resolve(name);
        this.logs = site.logs().resolve(name).toAbsolutePath();
        try {
            Workspace.remove(logs);
            Files.createDirectories(disk);
            Files.createSymbolicLink(disk.resolve("log"), Files.createDirectories(logs));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot make " + disk, e);
        }
    }

    /** The command that ends all boxes of the workspace in this directory. */
    static List<String> stopAll(NodeKit kit, Path workspace) {
        return List.of(kit.script("box"), "stop-all", disks(workspace).toString());
    }

    private static Path disks(Path workspace) {
        return workspace.resolve("boxes");
    }

    String name() {
        return name;
    }

    /** It sees the workspace, the scripts and the programs at the paths that they have here. */
    void switchOn() {
        finish(
                box(
                        "start",
                        List.of(
                                kit.system().resolve("root").toString(),
                                site.workspace().directory().toString(),
                                kit.scripts().toString(),
                                kit.binaries().directory().toString())));
    }

    void cutPower() {
        finish(box("stop", List.of()));
    }

    /** Runs a command in it, to its end. */
    void run(List<String> command) {
        finish(inside(command));
    }

    /** Runs a verb of the script machine in it. */
    void machine(String... arguments) {
        run(Stream.concat(Stream.of(kit.script("machine")), Stream.of(arguments)).toList());
    }

    /** Lays a cable from this box's bridge to a node. */
    void plug(int number, Box node) {
        String pid = finish(node.box("pid", List.of())).strip();
        finish(inNetwork(List.of(kit.script("machine"), "plug", Integer.toString(number), pid)));
    }

    List<String> inside(List<String> command) {
        return box("run", command);
    }

    /** A command of this machine that has only the box's network, and keeps its process id. */
    List<String> inNetwork(List<String> command) {
        return box("network", command);
    }

    private List<String> box(String verb, List<String> arguments) {
        return Stream.concat(
                        Stream.of(kit.script("box"), verb, disk.toString()), arguments.stream())
                .toList();
    }

    private static String finish(List<String> command) {
        return Commands.run(Await.PATIENCE, Map.of(), command).orThrow().output();
    }

    /** The end of kubelet's log. */
    String tail() {
        try {
            Path log = logs.resolve("kubelet.log");
            List<String> lines =
                    Files.exists(log)
                            ? Files.readAllLines(log, StandardCharsets.ISO_8859_1)
                            : List.of();
            return "--- kubelet of %s%n%s%n"
                    .formatted(
                            name,
                            String.join(
                                    "\n",
                                    lines.subList(
                                            Math.max(0, lines.size() - TAIL_LINES), lines.size())));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the log of " + name, e);
        }
    }
}
