package dev.holdfast.e2e.setup;

import static dev.holdfast.e2e.fixture.Terminal.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.e2e.fixture.Helm;
import dev.holdfast.e2e.fixture.Terminal;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.Scheduler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A release from a fresh clone of the last commit, and each of its files in the program that it is
 * for. {@link PackageIT} and {@link ImageIT} have what is quick.
 */
@Tag("full")
@ControlPlane(scheduler = Scheduler.MANUAL)
final class ReleaseKT {
    private static final String IMAGE = "registry.example:5000/data/holdfast:1.2.3";
    private static final String[] AS_OWNER = {};
    private static final JsonMapper JSON = new JsonMapper();

    @TempDir private static Path folder;
    private static Terminal developer;
    private static Path clone;
    private static Path release;

    private final Cluster cluster;

    ReleaseKT(Cluster cluster) {
        this.cluster = cluster;
    }

    @BeforeAll
    static void cloneAndPackage() throws IOException {
        developer = Terminal.ofDeveloper(folder).with("SKIP_BUILD", "");
        clone = cloned("for a release");
        String base = Registry.base(developer, Registry.architecture());
        String printed =
                developer.succeed(
                        clone.resolve("scripts/package"), "--image", IMAGE, "--base", base);
        release = Path.of(printed.strip());
    }

    private static Path cloned(String name) {
        developer.succeed("git", "clone", "--depth=1", "file://" + ROOT, name);
        return folder.resolve(name);
    }

    @Test
    void theFirstQuestionOfTheReadmeWorksInAFreshClone() throws IOException {
        Path fresh = cloned("for the readme");
        Terminal user = new Terminal(fresh, developer.environment());
        Matcher first =
                Pattern.compile(
                                "```console\n\\$ (\\./holdfast [^\n]+)\n(.*?)(\\.\\.\\.\n)?```",
                                Pattern.DOTALL)
                        .matcher(Files.readString(fresh.resolve("README.md")));
        assertThat(first.find()).isTrue();

        assertThat(user.succeed("sh", "-c", first.group(1))).startsWith(first.group(2));
        assertThat(user.run("./holdfast", "survive", "--kubeconfig", cluster.kubeconfig()).err())
                .as("a question about a cluster prepares nothing more")
                .doesNotContain("preparing", "building");
    }

    @Test
    void kustomizeInstallsFromAGitUrl() {
        String url = "file://" + ROOT + "//manifests/install";

        cluster.kubectl("apply", "-k", url).orThrow();

        awaitPods("holdfast", "holdfast:");
    }

    @Test
    void oneFileInstalls() throws IOException {
        Path file = Unpacked.file(release, "-install.yaml");

        cluster.kubectl("apply", "-f", file.toString()).orThrow();

        awaitPods("holdfast", IMAGE);
        cluster.kubectl("get", "dpp,placementledgers", "-A").orThrow();
    }

    @Test
    void theChartInstallsWithoutValues() throws IOException {
        // Helm takes over what the other tests have installed.
        Helm.on(cluster, folder)
                .run(
                        "install",
                        "safety",
                        Unpacked.file(release, "\\.tgz").toString(),
                        "--namespace=charted",
                        "--create-namespace",
                        "--take-ownership",
                        "--force-conflicts");

        awaitPods("charted", IMAGE);
    }

    private void awaitPods(String namespace, String image) {
        cluster.await(
                () ->
                        cluster.client().pods().inNamespace(namespace).list().getItems().stream()
                                .flatMap(pod -> pod.getSpec().getContainers().stream())
                                .anyMatch(container -> container.getImage().startsWith(image)),
                "a pod with the image " + image);
    }

    @Test
    void krewInstallsThePlugin() throws IOException {
        Path krew = developer.installed("scripts/tool", "krew");
        Path root = folder.resolve("krew");
        // An empty index of plugins, so that krew fetches none.
        developer.succeed("git", "init", root.resolve("index/default"));
        Terminal user =
                developer
                        .with("KREW_ROOT", root)
                        .with("KREW_NO_UPGRADE_CHECK", 1)
                        .withOnPath(developer.installed("testing/harness/binaries/build"))
                        .withOnPath(root.resolve("bin"));

        user.succeed(
                krew,
                "install",
                "--manifest=" + Unpacked.file(release, "-krew.yaml"),
                "--archive=" + Unpacked.file(release, "-linux-.*"));

        Path home =
                root.resolve("bin/kubectl-holdfast").toRealPath().resolveSibling("..").normalize();
        new Unpacked(home).answersSurvive(user, AS_OWNER, "kubectl", "holdfast");
    }

    @Test
    void theImageFileHoldsAWorkingHoldfast() throws IOException, InterruptedException {
        Path root = Files.createDirectory(folder.resolve("image"));
        developer.succeed("tar", "-C", root, "-xf", Unpacked.file(release, "-image-.*"));
        JsonNode manifest = JSON.readTree(root.resolve("manifest.json")).get(0);
        for (JsonNode layer : manifest.path("Layers")) {
            developer.succeed("tar", "-C", root, "-xpzf", root.resolve(layer.asString()));
        }
        Unpacked image = new Unpacked(root.resolve("opt/holdfast"));
        Terminal container = Terminal.bare(folder, "cat", "cut", "cksum", "sha256sum");

        assertThat(manifest.at("/RepoTags/0").asString()).isEqualTo(IMAGE);
        image.answersSurvive(container, AS_OWNER, image.launcher());
        image.servesFilter(container, AS_OWNER, image.launcher());
    }

    @Test
    void theSbomNamesEveryLibraryAndNoOther() throws IOException {
        JsonNode sbom = JSON.readTree(Unpacked.file(release, "\\.cdx\\.json"));
        List<String> jars =
                developer
                        .succeed("tar", "-tzf", Unpacked.file(release, "-portable.*"))
                        .lines()
                        .filter(file -> file.endsWith(".jar") && !file.endsWith("-app.jar"))
                        .map(file -> Path.of(file).getFileName().toString())
                        .toList();

        assertThat(sbom.path("bomFormat").asString()).isEqualTo("CycloneDX");
        assertThat(sbom.path("components").values())
                .extracting(jar ->
                        jar.get("name").asString() + "-" + jar.get("version").asString() + ".jar")
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(jars);
    }

    @Test
    void everyFileHasItsChecksum() throws IOException {
        String checked = developer.succeed("env", "-C", release, "sha256sum", "-c", "SHA256SUMS");

        try (Stream<Path> files = Files.list(release)) {
            assertThat(files.map(file -> file.getFileName() + ": OK"))
                    .containsExactlyInAnyOrderElementsOf(
                            (checked + "SHA256SUMS: OK").lines().toList())
                    .hasSize(8);
        }
    }

    @Test
    void theSameBuildGivesTheSameArchives() throws IOException {
        developer
                .with("SKIP_BUILD", 1)
                .succeed(clone.resolve("scripts/package"), "--out", "again", "archive", "portable");

        for (String file : List.of("-linux-.*", "-portable.*")) {
            Path again = Unpacked.file(folder.resolve("again"), file);
            assertThat(Files.mismatch(again, Unpacked.file(release, file))).as(file).isEqualTo(-1);
        }
    }
}
