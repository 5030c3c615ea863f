package dev.holdfast.cluster.bundle;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Tools that make support bundles and backups put each resource at a fixed path, such as
 * Troubleshoot's {@code cluster-resources/pods/shop.json}. This record is what such a path says. It
 * tells which objects are missing when the file cannot be read.
 *
 * @param root the path of the bundle's top folder, with its last slash
 * @param resource for example {@code statefulsets.apps}
 * @param namespace empty for all namespaces, or for a resource that has none
 * @param again whether the file repeats another one in an API version that is not the preferred one
 */
record BundlePath(BundleTool maker, String root, String resource, String namespace, boolean again) {
    private static final String END = "\\.(?:json|ya?ml)(?:\\.gz)?";

    /** The first layout that matches a path is used. {@code N} stands for any one name. */
    private static final List<Layout> LAYOUTS =
            List.of(
                    new Layout(
                            BundleTool.TROUBLESHOOT,
                            "cluster-resources/(?:custom-resources/)?(?<resource>N)(?:/(?<namespace>N))?"),
                    new Layout(
                            BundleTool.RANCHER,
                            "yamls/(?:cluster|namespaced/(?<namespace>N))/(?:(?<group>N)/)?v[0-9][a-z0-9]*/(?<resource>N)"),
                    new Layout(
                            BundleTool.VELERO,
                            "resources/(?<resource>N)/(?:N-preferredversion/|(?<again>v[0-9][a-z0-9]*)/)?(?:cluster|namespaces/(?<namespace>N))/N"),
                    new Layout(
                            BundleTool.MUST_GATHER,
                            "namespaces/(?<namespace>N)/(?<resource>pods)/N/N"),
                    new Layout(
                            BundleTool.MUST_GATHER,
                            "(?:cluster-scoped-resources|namespaces/(?<namespace>N))/(?<group>core|apps|batch|policy|autoscaling|[^/.]+\\.N)/(?<resource>N)(?:/N)?"));

    /** The API's names of resources, by the names that Troubleshoot has for them. */
    private static final Map<String, String> RESOURCES =
            Map.of(
                    "pvs", "persistentvolumes",
                    "pvcs", "persistentvolumeclaims",
                    "statefulsets", "statefulsets.apps",
                    "storage-classes", "storageclasses.storage.k8s.io",
                    "storage", "storageclasses.storage.k8s.io",
                    "pod-disruption-budgets", "poddisruptionbudgets.policy");

    private record Layout(BundleTool maker, Pattern path) {
        Layout(BundleTool maker, String path) {
            this(maker, Pattern.compile("(?<![^/])" + path.replace("N", "[^/]+") + END + "\\z"));
        }
    }

    /** Empty for a path of no known layout. */
    static Optional<BundlePath> of(String path) {
        for (Layout layout : LAYOUTS) {
            Matcher found = layout.path.matcher(path);
            if (found.find()) {
                String group = part(found, "group");
                String name = part(found, "resource");
                return Optional.of(
                        new BundlePath(
                                layout.maker,
                                path.substring(0, found.start()),
                                group.isEmpty() || group.equals("core")
                                        ? resource(name)
                                        : name + "." + group,
                                part(found, "namespace"),
                                !part(found, "again").isEmpty()));
            }
        }
        return Optional.empty();
    }

    /** Returns the API's name of a resource, given a tool's name for it. */
    static String resource(String name) {
        return RESOURCES.getOrDefault(name, name);
    }

    private static String part(Matcher found, String name) {
        @Nullable String part = found.namedGroups().containsKey(name) ? found.group(name) : null;
        return part == null ? "" : part;
    }
}
