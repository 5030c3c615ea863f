package dev.holdfast.kube.config;

import dev.holdfast.exit.CommandFailed;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The files, variables and clock of a user. */
final class Home {
    static final String V1 = "client.authentication.k8s.io/v1";

    /** The fields of a user whose plugin is the one of {@link #plugin}. */
    static final String EXEC = exec("interactiveMode: Never");

    private final Path folder;
    private final Map<String, String> variables = new HashMap<>();
    private volatile Instant now = Instant.now();

    Home(Path folder) {
        this.folder = folder;
        variables.put("KUBECONFIG", file("config").toString());
    }

    static String exec(String fields) {
        return "exec: {apiVersion: %s, command: ./plugin, %s}".formatted(V1, fields);
    }

    Path file(String name) {
        return folder.resolve(name);
    }

    Path write(String name, String text) throws IOException {
        Files.createDirectories(file(name).getParent());
        return Files.writeString(file(name), text);
    }

    /** Writes the file {@code config} from the fields of its cluster and of its user. */
    Path kubeconfig(String cluster, String user) throws IOException {
        return write(
                "config",
                """
                apiVersion: v1
                kind: Config
                current-context: x
                contexts: [{name: x, context: {cluster: c, user: u}}]
                clusters: [{name: c, cluster: {%s}}]
                users: [{name: u, user: {%s}}]
                """
                        .formatted(cluster, user));
    }

    /** A plugin that counts its runs, and runs a script in this folder. */
    void plugin(String script) throws IOException {
        Files.setPosixFilePermissions(
                write("plugin", "#!/bin/sh\ncd \"${0%/*}\"\necho >>runs\n" + script + "\n"),
                PosixFilePermissions.fromString("rwx------"));
    }

    /** An ExecCredential with these fields in its status. */
    static String answer(String status) {
        return "{\"apiVersion\": \"%s\", \"kind\": \"ExecCredential\", \"status\": {%s}}"
                .formatted(V1, status);
    }

    int runs() throws IOException {
        return Files.exists(file("runs")) ? Files.readAllLines(file("runs")).size() : 0;
    }

    Map<String, String> variables() {
        return variables;
    }

    /** Sets variables that are written as {@code A=1;B=2}. */
    void export(String assignments) {
        for (String each : assignments.split(";", -1)) {
            if (!each.isEmpty()) {
                String[] parts = each.split("=", 2);
                variables.put(parts[0], parts[1]);
            }
        }
    }

    Instant now() {
        return now;
    }

    void pass(Duration time) {
        now = now.plus(time);
    }

    ProcessEnvironment environment() {
        List<Path> kubeconfigs =
                Stream.of(variables.getOrDefault("KUBECONFIG", "").split(File.pathSeparator, -1))
                        .map(Path::of)
                        .toList();
        return new ProcessEnvironment(kubeconfigs, variables, file("account"), this::now);
    }

    Kubeconfig open() throws CommandFailed {
        return Kubeconfig.of(Optional.empty(), Optional.empty(), environment());
    }
}
