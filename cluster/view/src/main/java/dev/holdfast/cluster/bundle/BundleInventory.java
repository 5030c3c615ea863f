package dev.holdfast.cluster.bundle;

import dev.holdfast.cluster.document.UnreadableDocumentException;
import dev.holdfast.policy.document.Printable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** What was learnt about the files of a dump while they were read, besides their objects. */
public final class BundleInventory {
    /** Each cluster has them, and nobody picks them for a bundle of some namespaces. */
    private static final List<String> SIGNS_OF_ALL = List.of("kube-public", "kube-node-lease");

    /**
     * Only {@code kubectl cluster-info dump} writes these files, in a folder for each namespace.
     */
    private static final Pattern OF_CLUSTER_INFO =
            Pattern.compile(
                    "(?<=/)([^/]+)/(replication-controllers\\.(json|yaml)|[^/]+/logs\\.txt)\\z");

    private static final Pattern IN_CLUSTER_INFO =
            Pattern.compile("(?:([^/]+)/)?([a-z-]+)\\.(json|yaml)\\z");

    /** Paths in any folder that say that the file has nothing that is read. */
    private static final Pattern NOT_NEEDED =
            Pattern.compile(
                    "/(pod-?)?logs?/|/(events?|logs?|services|endpoints|endpointslices|secrets|leases|ingress(es)?|deployments|replicasets|daemonsets|jobs|cronjobs"
                            + "|serviceaccounts|(cluster)?role(binding)?s|networkpolicies|horizontalpodautoscalers|replicationcontrollers|controllerrevisions|podtemplates|ingressclasses|customresourcedefinitions|apiservices|[a-z]+webhookconfigurations|certificatesigningrequests)"
                            + "(\\.[a-z0-9.]+)?(/[^/]+)?\\z");

    /** Names in any folder that promise objects. */
    private static final Pattern NEEDED =
            Pattern.compile(
                    "/([^/]*[^a-z/])?(nodes|pods|pvs?|pvcs?|persistentvolume(claim)?s|statefulsets|sts|storageclasses|dataplacementpolicies|datareports)([^a-z/][^/]*)\\z");

    /** So many are told apart. */
    static final int MOST_GAPS = 10_000;

    private static final BundleGap ANYTHING =
            new BundleGap("", "", "the bundle lacks more than can be named");

    private final Set<BundleTool> makers = EnumSet.noneOf(BundleTool.class);
    private final Map<String, BundleTool> roots = new HashMap<>();
    private final Map<String, BundlePath> places = new HashMap<>();
    private final Set<String> collected = new HashSet<>();
    private final Set<String> existing = new HashSet<>();
    private final Map<String, Failure> unreadable = new LinkedHashMap<>();

    /** The path of each such file, by its name. */
    private final Map<String, String> withoutObjects = new LinkedHashMap<>();

    /** The path of each empty file, by its name. */
    private final Map<String, String> empty = new LinkedHashMap<>();

    /** The same for files with objects whose kind nothing tells. */
    private final Map<String, String> withoutKind = new LinkedHashMap<>();

    private final Set<BundleGap> gaps = new LinkedHashSet<>();

    private record Failure(String path, UnreadableDocumentException cause) {}

    /** Of objects that stood in no file. */
    public BundleInventory() {}

    void found(BundleFile entry, Optional<BundlePath> place) {
        Matcher sign = OF_CLUSTER_INFO.matcher(entry.path());
        if (place.isPresent()) {
            BundlePath known = place.get();
            places.put(key(entry.name()), known);
            roots.put(known.root(), known.maker());
            madeBy(known.maker());
            // Rancher and Velero write no empty list, and collect a namespace whole.
            if (known.resource().equals("pods")
                    || known.maker() == BundleTool.RANCHER
                    || known.maker() == BundleTool.VELERO) {
                collected.add(known.namespace());
            }
        } else if (sign.find()) {
            roots.put(entry.path().substring(0, sign.start()), BundleTool.CLUSTER_INFO);
            madeBy(BundleTool.CLUSTER_INFO);
            collected.add(sign.group(1));
        }
    }

    void foundLogs(BundleFile entry) {
        try (InputStream in = entry.content().open()) {
            byte[] start = in.readNBytes(WithoutLogs.START.length());
            if (new String(start, StandardCharsets.ISO_8859_1).equals(WithoutLogs.START)) {
                found(entry, Optional.empty());
            }
        } catch (IOException _) {
            // No answer needs a log.
        }
    }

    void madeBy(BundleTool maker) {
        makers.add(maker);
    }

    void exists(String namespace) {
        existing.add(namespace);
    }

    void lacks(List<BundleGap> more) {
        more.forEach(gap -> gaps.add(gaps.size() < MOST_GAPS ? gap : ANYTHING));
    }

    void unreadable(BundleFile entry, UnreadableDocumentException cause) {
        unreadable.put(key(entry.name()), new Failure(entry.path(), cause));
    }

    void withoutObjects(BundleFile entry) {
        withoutObjects.put(entry.name(), entry.path());
    }

    void empty(String name, String path) {
        empty.put(name, path);
    }

    void withoutKind(BundleFile entry) {
        withoutKind.put(entry.name(), entry.path());
    }

    /** The empty files that are no usual part of a bundle. */
    List<String> emptyFiles() {
        return empty.entrySet().stream()
                .filter(file -> root(file.getValue()).isEmpty())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Whether a bundle has the list of a namespace's pods, even an empty one. */
    public boolean hasCollected(String namespace) {
        return collected.contains(namespace);
    }

    /** An object of a file that {@link #isOfBundle is of a bundle} is left out. */
    public void spoiled(String file, String why) {
        @Nullable BundlePath place = places.get(key(file));
        if (place != null) {
            lacks(List.of(new BundleGap(place.resource(), place.namespace(), file + " " + why)));
        }
    }

    /** Whether a known tool wrote this file, so that nobody can be asked to fix it. */
    public boolean isOfBundle(String file) {
        return places.containsKey(key(file));
    }

    /** Whether this file could not be read to its end, so that none of its objects counts. */
    public boolean isDropped(String file) {
        return !unreadable.isEmpty() && unreadable.containsKey(key(file));
    }

    /** Why files were dropped. */
    public List<UnreadableDocumentException> failures() {
        return unreadable.values().stream().map(Failure::cause).toList();
    }

    /** The files without objects that are no usual part of a bundle. */
    List<String> foreign() {
        return withoutObjects.entrySet().stream()
                .filter(file -> root(file.getValue()).isEmpty())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** What messages call the bundle; empty when no known tool made the files. */
    public Optional<String> bundle() {
        return makers.stream().findFirst().map(BundleTool::product);
    }

    /** What files may have held that were not read, and what was not collected; of any kind. */
    public List<BundleGap> gaps() {
        List<BundleGap> all = new ArrayList<>(gaps);
        unreadable.forEach((file, failure) ->
                gap(file, failure.path, file + " cannot be read", promisesObjects(failure.path))
                        .ifPresent(all::add));
        withoutObjects.forEach((file, path) ->
                gap(file, path, file + " has no Kubernetes objects", false)
                        .filter(gap -> !gap.resource().isEmpty() || promisesObjects(path))
                        .ifPresent(all::add));
        empty.forEach((file, path) ->
                gap(file, path, file + " is empty", promisesObjects(path)).ifPresent(all::add));
        withoutKind.forEach((file, path) ->
                gap(file, path, file + " has an object without a kind", promisesObjects(path))
                        .ifPresent(all::add));
        return all;
    }

    private static boolean promisesObjects(String path) {
        return NEEDED.matcher(path.toLowerCase(Locale.ROOT)).find();
    }

    /**
     * What a file may have held.
     *
     * @param anywhere whether it counts even in a folder of other things
     */
    private Optional<BundleGap> gap(String file, String path, String cause, boolean anywhere) {
        @Nullable BundlePath place = places.get(key(file));
        if (place != null) {
            return Optional.of(new BundleGap(place.resource(), place.namespace(), cause));
        }
        Optional<String> root = root(path);
        String inside = path.substring(root.map(String::length).orElse(0));
        Matcher listed = IN_CLUSTER_INFO.matcher(inside);
        if (root.isPresent()
                && roots.get(root.get()) == BundleTool.CLUSTER_INFO
                && listed.matches()
                && listed.group(1) != null) {
            return Optional.of(
                    new BundleGap(BundlePath.resource(listed.group(2)), listed.group(1), cause));
        }
        // People add their own files at the top of a bundle; its other folders have logs and such.
        boolean aside = root.isPresent() && inside.contains("/");
        return !anywhere && (aside || NOT_NEEDED.matcher(path.toLowerCase(Locale.ROOT)).find())
                ? Optional.empty()
                : Optional.of(new BundleGap("", "", cause));
    }

    /** Findings name their files so. */
    private static String key(String file) {
        return Printable.escape(file);
    }

    /** The innermost bundle that has this path. */
    private Optional<String> root(String path) {
        for (int end = path.lastIndexOf('/'); end >= 0; end = path.lastIndexOf('/', end - 1)) {
            if (roots.containsKey(path.substring(0, end + 1))) {
                return Optional.of(path.substring(0, end + 1));
            }
        }
        return Optional.empty();
    }

    /**
     * The namespaces of a bundle that may not have all; empty for a bundle of all, and for files
     * that no known tool made.
     *
     * @param withPods the namespaces of which pods were read
     */
    public Optional<NavigableSet<String>> only(Set<String> withPods) {
        NavigableSet<String> covered = new TreeSet<>(collected);
        covered.addAll(withPods);
        covered.remove("");
        // Troubleshoot collects all namespaces unless it is told otherwise, and lists them.
        boolean meantForAll =
                SIGNS_OF_ALL.stream().anyMatch(covered::contains)
                        || (makers.contains(BundleTool.TROUBLESHOOT) && existing.isEmpty());
        return makers.isEmpty() || (meantForAll && covered.containsAll(existing))
                ? Optional.empty()
                : Optional.of(covered);
    }
}
