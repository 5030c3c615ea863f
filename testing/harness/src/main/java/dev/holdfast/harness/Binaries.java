package dev.holdfast.harness;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Where the programs of the control plane lie.
 *
 * @param directory holds all of {@link #NAMES}
 */
record Binaries(Path directory) {
    static final List<String> NAMES =
            List.of(
                    "etcd",
                    "kube-apiserver",
                    "kube-controller-manager",
                    "kube-scheduler",
                    "kubectl",
                    "kwok");

    /** System property and environment variable that name a directory of ready-made programs. */
    static final String PROPERTY = "holdfast.control-plane.binaries";

    static final String VARIABLE = "HOLDFAST_CONTROL_PLANE_BINARIES";

    /** System property that names the build script. */
    static final String SCRIPT_PROPERTY = "holdfast.binaries.script";

    /** With this environment, a script that installs a program only looks for it. */
    static final Map<String, String> INSTALL_NOTHING = Map.of("HOLDFAST_INSTALL", "no");

    /** What a search for the programs came to. */
    sealed interface Search {
        default Binaries orThrow() {
            return switch (this) {
                case Found(Binaries binaries) -> binaries;
                case Missing(String remedy) -> throw new ControlPlaneException(remedy);
            };
        }

        /** All are there. */
        record Found(Binaries binaries) implements Search {}

        /** Some are missing; {@code remedy} is the one line that says how to get them. */
        record Missing(String remedy) implements Search {}
    }

    String of(String name) {
        return directory.resolve(name).toString();
    }

    /** Searches once per JVM, and builds nothing. */
    static Search search() {
        return Once.RESULT;
    }

    /** Searches the given properties and variables, then asks the build script. */
    static Search search(
            Map<String, String> properties,
            Map<String, String> environment,
            Path workingDirectory) {
        for (String given :
                List.of(
                        properties.getOrDefault(PROPERTY, ""),
                        environment.getOrDefault(VARIABLE, ""),
                        environment.getOrDefault("KUBEBUILDER_ASSETS", ""))) {
            if (!given.isEmpty() && isComplete(Path.of(given))) {
                return new Search.Found(new Binaries(Path.of(given)));
            }
        }
        return script(properties, workingDirectory)
                .map(Binaries::built)
                .orElseGet(() ->
                        new Search.Missing(
                                remedy("no build script testing/harness/binaries/build found")));
    }

    private static boolean isComplete(Path directory) {
        return NAMES.stream().allMatch(name -> Files.isExecutable(directory.resolve(name)));
    }

    private static Optional<Path> script(Map<String, String> properties, Path workingDirectory) {
        @Nullable String given = properties.get(SCRIPT_PROPERTY);
        if (given != null) {
            return Optional.of(Path.of(given)).filter(Files::exists);
        }
        return inClone(workingDirectory, "testing/harness/binaries/build");
    }

    /** A file or folder of the clone that the working directory is in. */
    static Optional<Path> inClone(Path workingDirectory, String path) {
        return Stream.iterate(workingDirectory.toAbsolutePath(), Objects::nonNull, Path::getParent)
                .map(folder -> folder.resolve(path))
                .filter(Files::exists)
                .findFirst();
    }

    private static Search built(Path script) {
        CommandResult found =
                Commands.run(Await.PATIENCE, INSTALL_NOTHING, List.of("sh", script.toString()));
        return found.exitCode() == 0
                ? new Search.Found(new Binaries(Path.of(found.output().strip())))
                : new Search.Missing(remedy(script + " ended with status " + found.exitCode()));
    }

    private static String remedy(String cause) {
        return cause
                + "; to run these tests install Go 1.26 or newer and run testing/harness/binaries/build, or set KUBEBUILDER_ASSETS to a directory with "
                + String.join(", ", NAMES);
    }

    private static final class Once {
        static final Search RESULT =
                search(properties(), System.getenv(), Path.of(System.getProperty("user.dir", ".")));

        private static Map<String, String> properties() {
            return System.getProperties().stringPropertyNames().stream()
                    .collect(Collectors.toMap(key -> key, key -> System.getProperty(key, "")));
        }
    }
}
