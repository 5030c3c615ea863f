package dev.holdfast.harness;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * What real nodes are made of.
 *
 * @param scripts the folder testing/harness/nodes
 * @param system what the script build made: a root file system and the base layer of images
 * @param binaries with kubelet and kube-proxy
 */
record NodeKit(Path scripts, Path system, Binaries binaries) {

    private static final int CANNOT_RUN_HERE = 3;

    /** What a search came to. */
    sealed interface Search {
        default NodeKit orThrow() {
            return switch (this) {
                case Found(NodeKit kit) -> kit;
                case Missing(String remedy) -> throw new ControlPlaneException(remedy);
            };
        }

        /** All is there. */
        record Found(NodeKit kit) implements Search {}

        /** This machine cannot run real nodes; {@code remedy} says what it lacks. */
        record Missing(String remedy) implements Search {}
    }

    static Search search() {
        return Binaries.inClone(Path.of(""), "testing/harness/nodes")
                .map(NodeKit::search)
                .orElse(new Search.Missing("real nodes need the folder testing/harness/nodes"));
    }

    static Search search(Path scripts) {
        var directories = new ArrayList<Path>();
        for (String script : List.of("build", "../binaries/old-kubernetes")) {
            CommandResult result =
                    Commands.run(
                            Await.PATIENCE,
                            Binaries.INSTALL_NOTHING,
                            List.of(scripts.resolve(script).toString()));
            if (result.exitCode() == CANNOT_RUN_HERE) {
                return new Search.Missing(result.errors().strip());
            }
            directories.add(Path.of(result.orThrow().output().strip()));
        }
        return new Search.Found(
                new NodeKit(scripts, directories.getFirst(), new Binaries(directories.getLast())));
    }

    String script(String name) {
        return scripts.resolve(name).toString();
    }
}
