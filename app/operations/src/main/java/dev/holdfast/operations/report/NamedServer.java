package dev.holdfast.operations.report;

import dev.holdfast.cluster.rest.RestEndpoint;
import dev.holdfast.cluster.storage.StorageProfile;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.policy.document.Printable;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One parsed value of the option {@code --storage}, such as {@code
 * linstor=piraeus/linstor-controller:3370}. It names the REST API of a storage system that keeps
 * the places of its copies outside Kubernetes.
 *
 * @param service present if the server is reached through the API server. The endpoint then has its
 *     address inside the cluster
 */
public record NamedServer(RestEndpoint endpoint, Optional<ServiceName> service) {

    private static final String NAME = "([a-z0-9](?:[-a-z0-9]{0,61}[a-z0-9])?)";
    private static final Pattern SERVICE = Pattern.compile(NAME + "/" + NAME + ":([0-9]{1,5})");
    private static final List<String> FILES = List.of("token", "ca", "certificate", "key");

    /** A port of a Service. */
    public record ServiceName(String namespace, String name, int port) {
        @Override
        public String toString() {
            return namespace + "/" + name + ":" + port;
        }
    }

    /**
     * Reads all values of the option.
     *
     * @throws CommandFailed when one is wrong, or two have the same profile
     */
    public static List<NamedServer> allOf(List<String> values, List<StorageProfile> profiles)
            throws CommandFailed {
        try {
            List<NamedServer> all = values.stream().map(value -> of(value, profiles)).toList();
            if (all.stream().map(each -> each.endpoint.profile().name()).distinct().count()
                    < all.size()) {
                throw new IllegalArgumentException("a profile has two servers; name one");
            }
            return all;
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "--storage: " + Printable.escape(String.valueOf(e.getMessage())));
        }
    }

    /**
     * Parses {@code PROFILE=SERVER}, which may be followed by {@code ,token=FILE} and the files for
     * TLS.
     */
    private static NamedServer of(String value, List<StorageProfile> profiles) {
        List<String> parts = List.of(value.split(",", -1));
        String[] server = parts.getFirst().split("=", 2);
        Matcher named = SERVICE.matcher(server[server.length - 1]);
        if (server.length < 2 || !(named.matches() || server[1].contains("://"))) {
            throw new IllegalArgumentException(
                    "give PROFILE=NAMESPACE/SERVICE:PORT or PROFILE=URL");
        }
        // Before a message can repeat the address.
        if (server[1].contains("@") || server[1].contains("?")) {
            throw new IllegalArgumentException(
                    "the address may have no credentials or query; use a token file");
        }
        Map<String, Path> files = files(parts.subList(1, parts.size()));
        Optional<Path> token = Optional.ofNullable(files.remove("token"));
        Optional<RestEndpoint.TlsFiles> tls =
                files.isEmpty()
                        ? Optional.empty()
                        : Optional.of(
                                new RestEndpoint.TlsFiles(
                                        Optional.ofNullable(files.get("ca")),
                                        Optional.ofNullable(files.get("certificate")),
                                        Optional.ofNullable(files.get("key"))));
        Optional<ServiceName> service =
                named.matches()
                        ? Optional.of(
                                new ServiceName(
                                        named.group(1),
                                        named.group(2),
                                        Integer.parseInt(named.group(3))))
                        : Optional.empty();
        String url =
                service.map(its ->
                                "%s://%s.%s.svc:%d"
                                        .formatted(
                                                tls.isPresent() ? "https" : "http",
                                                its.name,
                                                its.namespace,
                                                its.port))
                        .orElse(server[1]);
        return new NamedServer(
                new RestEndpoint(
                        RestEndpoint.profile(server[0], profiles),
                        URI.create(url),
                        token,
                        tls,
                        RestEndpoint.Timing.DEFAULT,
                        RestEndpoint.MAX_BYTES),
                service);
    }

    /** A message never repeats a value: somebody may give the token in place of its file. */
    private static Map<String, Path> files(List<String> parts) {
        Map<String, Path> files = new HashMap<>();
        for (String part : parts) {
            String[] pair = part.split("=", 2);
            if (pair.length < 2 || !FILES.contains(pair[0]) || files.containsKey(pair[0])) {
                throw new IllegalArgumentException(
                        "only token=FILE, ca=FILE, certificate=FILE and key=FILE may follow the server, each once");
            }
            Path file = Path.of(pair[1]);
            if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
                throw new IllegalArgumentException(pair[0] + "= names no file that can be read");
            }
            files.put(pair[0], file);
        }
        return files;
    }
}
