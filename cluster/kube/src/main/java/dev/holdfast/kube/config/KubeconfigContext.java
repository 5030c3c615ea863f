package dev.holdfast.kube.config;

import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A context of a kubeconfig, with its cluster and user.
 *
 * @param files where it was read; none for the service account of a pod
 * @param namespace empty when it names none
 */
record KubeconfigContext(
        List<Path> files,
        String name,
        String namespace,
        KubeconfigEntry cluster,
        KubeconfigEntry user) {

    /**
     * Reads kubeconfigs. The first file that has a name, or a current context, wins.
     *
     * @param wanted empty: the current context
     * @return empty when none is wanted and none is current
     */
    static Optional<KubeconfigContext> read(List<Path> files, Optional<String> wanted)
            throws CommandFailed {
        List<KubeconfigEntry> roots = new ArrayList<>();
        String name = wanted.orElse("");
        for (Path file : files) {
            KubeconfigEntry root = root(file);
            roots.add(root);
            name = name.isEmpty() ? root.text("current-context") : name;
        }
        if (name.isEmpty()) {
            return Optional.empty();
        }
        @Nullable KubeconfigEntry context = find(roots, "context", name);
        if (context == null) {
            throw mistake(
                    files, "has no context " + name + "; kubectl config get-contexts lists them");
        }
        @Nullable KubeconfigEntry cluster = find(roots, "cluster", context.text("cluster"));
        if (cluster == null) {
            throw context.mistake("there is no cluster \"" + context.text("cluster") + "\"");
        }
        @Nullable KubeconfigEntry user = find(roots, "user", context.text("user"));
        return Optional.of(
                new KubeconfigContext(
                        files,
                        name,
                        context.text("namespace"),
                        cluster,
                        user == null ? nobody(files, context) : user));
    }

    /** A mistake that is not in one of the files. */
    static CommandFailed mistake(List<Path> files, String what) {
        String names = files.stream().map(Path::toString).collect(Collectors.joining(", "));
        return new CommandFailed(ExitCode.DATA, "kubeconfig " + names + ": " + what);
    }

    private static KubeconfigEntry nobody(List<Path> files, KubeconfigEntry context) {
        return new KubeconfigEntry(
                files.getFirst(), context.where() + ", which has no user", Map.of());
    }

    private static KubeconfigEntry root(Path file) throws CommandFailed {
        String where = "kubeconfig " + file;
        try {
            return new KubeconfigEntry(file, where, SecretDocument.read(Files.readAllBytes(file)));
        } catch (IOException e) {
            throw new CommandFailed(ExitCode.DATA, SecretDocument.whyUnreadable(where, e));
        } catch (SecretDocument.Unreadable e) {
            throw new CommandFailed(ExitCode.DATA, where + ": " + e.getMessage());
        }
    }

    private static @Nullable KubeconfigEntry find(
            List<KubeconfigEntry> roots, String kind, String name) throws CommandFailed {
        for (KubeconfigEntry root : roots) {
            for (KubeconfigEntry item : root.entries(kind + "s").reversed()) {
                if (item.text("name").equals(name)) {
                    return root.named(kind, item);
                }
            }
        }
        return null;
    }

    /** The cluster that this process runs in, and its service account; empty without one. */
    static Optional<KubeconfigContext> ofPod(ProcessEnvironment environment) throws CommandFailed {
        String host = environment.variable("KUBERNETES_SERVICE_HOST");
        Path token = environment.serviceAccount().resolve("token");
        if (host.isEmpty() || Files.notExists(token)) {
            return Optional.empty();
        }
        String where = "the pod's service account";
        String port = environment.variable("KUBERNETES_SERVICE_PORT");
        Map<String, String> cluster = new HashMap<>();
        cluster.put(
                "server", "https://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + port);
        if (Files.exists(token.resolveSibling("ca.crt"))) {
            cluster.put("certificate-authority", "ca.crt");
        }
        KubeconfigEntry account =
                new KubeconfigEntry(
                        token, where, Map.of("tokenFile", "token", "namespace", "namespace"));
        String namespace =
                Files.exists(account.path("namespace")) ? account.content("namespace").strip() : "";
        return Optional.of(
                new KubeconfigContext(
                        List.of(),
                        "",
                        namespace,
                        new KubeconfigEntry(token, where, cluster),
                        account));
    }

    /**
     * The user as the files have it now.
     *
     * @throws CommandFailed also when the context leads to another server by now, whose credentials
     *     ours must not get; or acts as somebody else, since a client keeps its headers
     */
    KubeconfigEntry currentUser() throws CommandFailed {
        // A pipe, as from --kubeconfig <(...), can be read only once.
        if (files.isEmpty() || !files.stream().allMatch(Files::isRegularFile)) {
            return user;
        }
        KubeconfigContext now = read(files, Optional.of(name)).orElseThrow();
        if (!now.cluster.text("server").equals(cluster.text("server"))) {
            throw now.cluster.mistake("has another server now; start Holdfast again to use it");
        }
        if (!Impersonation.of(now.user).equals(Impersonation.of(user))) {
            throw now.user.mistake("acts as another user now; start Holdfast again to do so");
        }
        return now.user;
    }
}
