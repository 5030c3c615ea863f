package dev.holdfast.e2e.setup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.e2e.fixture.Terminal;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import org.bouncycastle.crypto.generators.OpenBSDBCrypt;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A real registry on loopback, which asks for a login. */
final class Registry implements AutoCloseable {
    private static final String LOGIN =
            Base64.getEncoder().encodeToString("tester:secret".getBytes(UTF_8));

    private final Path folder;
    private final Terminal.Started process;
    private final String address;

    /** The calling test is skipped where the program cannot be had. */
    Registry(Terminal terminal) throws IOException {
        Path program = terminal.installed("scripts/tool", "docker-registry");
        folder = Files.createTempDirectory(terminal.folder(), "registry");
        String hash = OpenBSDBCrypt.generate("secret".toCharArray(), new byte[16], 4);
        Files.writeString(folder.resolve("users"), "tester:" + hash + "\n");
        String configuration =
                """
                version: 0.1
                http: {addr: "127.0.0.1:0"}
                storage: {filesystem: {rootdirectory: "%s/data"}}
                auth: {htpasswd: {realm: test, path: "%<s/users"}}
                """
                        .formatted(folder);
        process =
                terminal.start(
                        program,
                        "serve",
                        Files.writeString(folder.resolve("registry.yaml"), configuration));
        address = process.await("listening on (127\\.0\\.0\\.1:\\d+)");
    }

    /** Writes a base image as {@code docker save} does. Its one file is /etc/base. */
    static String base(Terminal terminal, String architecture) throws IOException {
        Path base = Files.createTempDirectory(terminal.folder(), "base");
        Files.createFile(Files.createDirectory(base.resolve("etc")).resolve("base"));
        terminal.succeed("tar", "-C", base, "-cf", base + "/layer.tar", "etc");
        Files.writeString(
                base.resolve("config.json"),
                """
                {"architecture": "%s", "os": "linux", "rootfs": {"type": "layers", "diff_ids": ["sha256:%s"]}}
                """
                        .formatted(
                                architecture,
                                terminal.succeed("sha256sum", base + "/layer.tar")
                                        .substring(0, 64)));
        Files.writeString(
                base.resolve("manifest.json"),
                "[{\"Config\": \"config.json\", \"Layers\": [\"layer.tar\"]}]");
        terminal.succeed(
                "tar",
                "-C",
                base,
                "-cf",
                base + ".tar",
                "manifest.json",
                "config.json",
                "layer.tar");
        return "tar://" + base + ".tar";
    }

    /** The processor of this machine, as images name it. */
    static String architecture() {
        return System.getProperty("os.arch").replace("aarch64", "arm64");
    }

    String image() {
        return address + "/holdfast:test";
    }

    /** A terminal in which {@code docker login} has been done. */
    Terminal loggedIn(Terminal terminal) throws IOException {
        Files.writeString(
                folder.resolve("config.json"),
                "{\"auths\": {\"%s\": {\"auth\": \"%s\"}}}".formatted(address, LOGIN));
        return terminal.with("DOCKER_CONFIG", folder).with("REGISTRY_AUTH_FILE", "");
    }

    /** Unpacks the layers of {@link #image} into a directory; returns its configuration. */
    JsonNode pull(Terminal terminal, Path root) throws IOException, InterruptedException {
        JsonMapper json = new JsonMapper();
        JsonNode manifest = json.readTree(get("manifests/test"));
        for (JsonNode layer : manifest.path("layers")) {
            terminal.succeed("tar", "-C", root, "-xpzf", blob(layer));
        }
        return json.readTree(blob(manifest.path("config")));
    }

    private Path blob(JsonNode descriptor) throws IOException, InterruptedException {
        return get("blobs/" + descriptor.path("digest").asString());
    }

    private Path get(String path) throws IOException, InterruptedException {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create("http://" + address + "/v2/holdfast/" + path))
                        .header("Authorization", "Basic " + LOGIN)
                        .header("Accept", "application/vnd.oci.image.manifest.v1+json")
                        .build();
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpResponse<Path> answer =
                    client.send(
                            request, BodyHandlers.ofFile(Files.createTempFile(folder, "got", "")));
            assertThat(answer.statusCode()).as(path).isEqualTo(200);
            return answer.body();
        }
    }

    @Override
    public void close() {
        process.close();
    }
}
