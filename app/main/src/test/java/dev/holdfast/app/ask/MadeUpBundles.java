package dev.holdfast.app.ask;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.holdfast.cluster.bundle.DumpReader;
import dev.holdfast.cluster.object.ObjectId;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.dataformat.yaml.YAMLMapper;

/**
 * One cluster in the layouts of several tools, each as the texts of its files by their paths. It
 * has three instances of PostgreSQL on Longhorn in namespace db, which survive the loss of a zone.
 */
final class MadeUpBundles {
    private static final Path SOURCE =
            Path.of("src/test/resources/field/incidents/troubleshoot-bundle/bundle");
    private static final JsonMapper JSON = new JsonMapper();
    private static final YAMLMapper YAML = new YAMLMapper();

    private MadeUpBundles() {}

    private static List<Map<String, Object>> objects() throws IOException {
        List<Map<String, Object>> objects = new ArrayList<>();
        DumpReader.read(List.of(SOURCE), 1 << 20, (object, _, _) -> objects.add(object));
        return objects;
    }

    /** Core objects without their kinds, as its older releases write them. */
    static Map<String, String> troubleshoot() throws IOException {
        Map<String, String> names =
                Map.of("persistentvolumes", "pvs", "persistentvolumeclaims", "pvcs");
        Map<String, String> files =
                files(
                        id ->
                                id.group().isEmpty()
                                        ? "cluster-resources/"
                                                + names.getOrDefault(plural(id), plural(id))
                                                + below(id.namespace())
                                                + ".json"
                                        : "cluster-resources/custom-resources/%s.%s/%s.yaml"
                                                .formatted(plural(id), id.group(), id.namespace()),
                        (id, items) ->
                                id.group().isEmpty()
                                        ? json(withoutKinds(items))
                                        : yaml(items)
                                                .replace(
                                                        "  status:\n",
                                                        "  status:\n    ip: ***HIDDEN***\n"));
        files.put("version.yaml", "apiVersion: troubleshoot.sh/v1beta2\nkind: SupportBundle\n");
        files.put("analysis.json", "[]");
        files.put("cluster-resources/pods-errors.json", "");
        files.put("cluster-resources/ingress-errors.json", "{\"db\": \"forbidden\"}");
        return files;
    }

    static Map<String, String> rancher() throws IOException {
        Map<String, String> files =
                files(
                        id ->
                                "yamls/%s/%s/%s.yaml"
                                        .formatted(
                                                id.namespace().isEmpty()
                                                        ? "cluster"
                                                        : "namespaced/" + id.namespace(),
                                                id.group().isEmpty()
                                                        ? "v1"
                                                        : id.group() + "/v1beta2",
                                                plural(id)),
                        (_, items) ->
                                yaml(Map.of(
                                                "apiVersion",
                                                "v1",
                                                "kind",
                                                "List",
                                                "items",
                                                items,
                                                "metadata",
                                                Map.of("continue", "")))
                                        .replace("\"\"", "\"null\"")
                                        .replace(
                                                "    - type:",
                                                "    - lastProbeTime: \"null\"\n      type:"));
        files.put("nodes/n1.zip", "PK\3\4 logs");
        files.put(
                "bundleGenerationError.log",
                "Failed to get /api/v1/namespaces/db/bindings: not found\n");
        return files;
    }

    static Map<String, String> mustGather() throws IOException {
        Map<String, String> files =
                files(
                        id ->
                                "image/%s/%s/%s.yaml"
                                        .formatted(
                                                id.namespace().isEmpty()
                                                        ? "cluster-scoped-resources"
                                                        : "namespaces/" + id.namespace(),
                                                id.group().isEmpty() ? "core" : id.group(),
                                                plural(id)),
                        (id, items) ->
                                yaml(
                                        Map.of(
                                                "apiVersion",
                                                "v1",
                                                "kind",
                                                id.kind() + "List",
                                                "items",
                                                items)));
        for (Map<String, Object> object : objects()) {
            ObjectId id = ObjectId.of(object);
            if (id.kind().equals("Pod")) {
                files.put(
                        "image/namespaces/%s/pods/%s/%2$s.yaml"
                                .formatted(id.namespace(), id.name()),
                        yaml(object));
            }
        }
        files.put(
                "image/namespaces/db/apps/statefulsets.yaml",
                "apiVersion: apps/v1\nitems: null\nkind: StatefulSetList\n");
        files.put("image/etcd_info/member_list.json", "{\"members\": []}");
        return files;
    }

    static Map<String, String> velero() throws IOException {
        Map<String, String> files = new TreeMap<>();
        for (Map<String, Object> object : objects()) {
            ObjectId id = ObjectId.of(object);
            String resource =
                    "resources/" + plural(id) + (id.group().isEmpty() ? "" : "." + id.group());
            String file =
                    (id.namespace().isEmpty() ? "/cluster/" : "/namespaces/" + id.namespace() + "/")
                            + id.name()
                            + ".json";
            files.put(resource + file, json(object));
            files.put(resource + "/v1-preferredversion" + file, json(object));
            files.put(resource + "/v1beta1" + file, json(object).replace("nodeID", "node"));
        }
        return files;
    }

    /** In the order in which kubectl prints them. */
    static Map<String, String> clusterInfo(Function<Object, String> format) throws IOException {
        Map<String, String> lists =
                files(
                        id ->
                                (id.namespace().isEmpty() ? "" : id.namespace() + "/")
                                        + plural(id)
                                        + ".json",
                        (id, items) -> format.apply(typed(id.kind(), withoutKinds(items))));
        Map<String, String> files = new LinkedHashMap<>();
        files.put("nodes.json", lists.get("nodes.json"));
        for (String namespace : List.of("kube-system", "db")) {
            files.put(
                    namespace + "/replication-controllers.json",
                    format.apply(typed("ReplicationController", List.of())));
            files.put(namespace + "/pods.json", lists.get(namespace + "/pods.json"));
            files.put(
                    namespace + "/p/logs.txt",
                    """
                    ==== START logs for container c of pod %1$s/p ====
                    {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "logged"}}
                    no line end==== END logs for container c of pod %1$s/p ====
                    """
                            .formatted(namespace));
        }
        return files;
    }

    private static Map<String, Object> typed(String kind, List<?> items) {
        Map<String, Object> list = new LinkedHashMap<>();
        list.put("kind", kind + "List");
        list.put("apiVersion", "v1");
        list.put("items", items);
        return list;
    }

    private static Map<String, String> files(
            Function<ObjectId, String> path,
            BiFunction<ObjectId, List<Map<String, Object>>, String> text)
            throws IOException {
        Map<String, String> files = new TreeMap<>();
        objects().stream()
                .collect(Collectors.groupingBy(object -> path.apply(ObjectId.of(object))))
                .forEach((file, items) ->
                        files.put(file, text.apply(ObjectId.of(items.getFirst()), items)));
        return files;
    }

    private static List<Map<String, Object>> withoutKinds(List<Map<String, Object>> items) {
        items.forEach(item -> item.keySet().removeAll(List.of("apiVersion", "kind")));
        return items;
    }

    private static String plural(ObjectId id) {
        return id.kind().toLowerCase(Locale.ROOT) + "s";
    }

    private static String below(String namespace) {
        return namespace.isEmpty() ? "" : "/" + namespace;
    }

    static String json(Object value) {
        return JSON.writeValueAsString(value) + "\n";
    }

    static String yaml(Object value) {
        return YAML.writeValueAsString(value);
    }

    /** Writes a zip, a tar, a tar with gzip or a folder, as the name of the path says. */
    static Path write(Path to, Map<String, String> files) throws IOException {
        String name = to.getFileName().toString();
        if (name.endsWith("zip")) {
            try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(to))) {
                for (Map.Entry<String, String> file : files.entrySet()) {
                    zip.putNextEntry(new ZipEntry(file.getKey()));
                    zip.write(file.getValue().getBytes(UTF_8));
                }
            }
        } else if (name.endsWith("tar") || name.endsWith("tgz")) {
            try (OutputStream out = Files.newOutputStream(to);
                    var tar =
                            new TarArchiveOutputStream(
                                    name.endsWith("tgz") ? new GZIPOutputStream(out) : out)) {
                tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
                for (Map.Entry<String, String> file : files.entrySet()) {
                    byte[] bytes = file.getValue().getBytes(UTF_8);
                    TarArchiveEntry entry = new TarArchiveEntry(file.getKey(), true);
                    entry.setSize(bytes.length);
                    tar.putArchiveEntry(entry);
                    tar.write(bytes);
                    tar.closeArchiveEntry();
                }
            }
        } else {
            for (Map.Entry<String, String> file : files.entrySet()) {
                Path path = to.resolve(file.getKey());
                Files.createDirectories(path.getParent());
                Files.writeString(path, file.getValue());
            }
        }
        return to;
    }
}
