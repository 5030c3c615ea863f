package dev.holdfast.cluster.bundle;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.holdfast.cluster.document.ByteLimit;
import dev.holdfast.cluster.document.DocumentReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A tool that makes a support bundle goes on when a request fails, and notes the failure in a file.
 * This class reads those files of Troubleshoot and Rancher. Each failure becomes a {@link
 * BundleGap}, so that the objects are not taken for absent.
 */
final class CollectionErrors {
    /** The file in which Rancher's support-bundle-kit lists its failures. */
    static final String OF_RANCHER = "bundleGenerationError.log";

    private static final String OF_TROUBLESHOOT = "-errors";
    private static final String CUSTOM = "custom-resources";
    private static final int LONGEST = 16 << 20;
    private static final Pattern REQUEST =
            Pattern.compile(
                    "^Failed to [a-z ]+ /(?:api|apis/([^/ ]+))/[^/ ]+/(?:namespaces/([^/ ]+)/)?([^/: ]+):");

    private CollectionErrors() {}

    /**
     * Returns the resource that an error file of Troubleshoot is about; empty for any other file.
     */
    static Optional<String> subject(BundlePath place) {
        String name = place.resource();
        return place.maker() == BundleTool.TROUBLESHOOT && name.endsWith(OF_TROUBLESHOOT)
                ? Optional.of(
                        BundlePath.resource(
                                name.substring(0, name.length() - OF_TROUBLESHOOT.length())))
                : Optional.empty();
    }

    /**
     * Reads an error file of Troubleshoot. It has a list of errors, or an error for each namespace
     * or for each custom resource.
     */
    static List<BundleGap> ofTroubleshoot(BundleFile file, String subject) {
        String resource = subject.equals(CUSTOM) ? "" : subject;
        try {
            byte[] text = bytes(file);
            @Nullable Object errors =
                    new String(text, UTF_8).isBlank()
                            ? null
                            : DocumentReader.value(new ByteArrayInputStream(text), file.name());
            if (errors instanceof Map<?, ?> each) {
                return each.keySet().stream()
                        .map(key -> gap(file, subject, key.toString().split("/", 2)))
                        .toList();
            }
            return errors == null || errors.equals(List.of())
                    ? List.of()
                    : List.of(gap(file, resource, ""));
        } catch (IOException _) {
            // The file is there only if something failed.
            return List.of(gap(file, resource, ""));
        }
    }

    /**
     * Returns the gap for one key of Troubleshoot's error file, split at its slash: a namespace, or
     * for custom resources the resource and perhaps a namespace. A key of another form widens the
     * gap to all.
     */
    private static BundleGap gap(BundleFile file, String subject, String[] key) {
        if (subject.equals(CUSTOM)) {
            boolean isResource = key[0].matches("[a-z0-9-]+\\.[a-z0-9.-]+");
            return isResource ? gap(file, key[0], key.length > 1 ? key[1] : "") : gap(file, "", "");
        }
        String namespace = key[0].replaceFirst("\\.json$", "");
        return gap(file, subject, namespace.matches("[a-z0-9-]+") ? namespace : "");
    }

    /** Reads Rancher's error log, which has a line for each request that failed. */
    static List<BundleGap> ofRancher(BundleFile file) {
        List<BundleGap> gaps = new ArrayList<>();
        try {
            for (String line : new String(bytes(file), UTF_8).lines().toList()) {
                Matcher request = REQUEST.matcher(line);
                if (request.find()) {
                    String group = request.group(1) == null ? "" : "." + request.group(1);
                    String namespace = request.group(2) == null ? "" : request.group(2);
                    gaps.add(gap(file, request.group(3) + group, namespace));
                } else if (line.matches("Unable to fetch (cluster|namespaced) resources.*")) {
                    gaps.add(gap(file, "", ""));
                }
            }
        } catch (IOException _) {
            gaps.add(gap(file, "", ""));
        }
        return gaps;
    }

    private static byte[] bytes(BundleFile file) throws IOException {
        try (InputStream in = file.content().open()) {
            return new ByteLimit(in, LONGEST).readAllBytes();
        }
    }

    private static BundleGap gap(BundleFile file, String resource, String namespace) {
        return new BundleGap(
                resource,
                namespace,
                "%s says that %s%s could not be collected"
                        .formatted(
                                file.name(),
                                resource.isEmpty() ? "some objects" : resource,
                                namespace.isEmpty() ? "" : " of namespace " + namespace));
    }
}
