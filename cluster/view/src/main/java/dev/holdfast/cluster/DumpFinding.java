package dev.holdfast.cluster;

import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.policy.document.Printable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * An error or a warning about a dump, a cluster saved in files. It has the file, the line, the
 * object and the field, so that the user can find the mistake. Control characters are escaped,
 * because the text comes from the files and goes to a terminal.
 *
 * @param file the file that has the mistake
 * @param line where the object begins, 0 when it is not one place
 * @param object the object as {@code Kind.group namespace/name}, empty when it is not one object
 * @param path the field, for example {@code spec.roles[0].survive}; empty for the object itself
 * @param message what is wrong
 * @param id the identity of the object, where it is one of Kubernetes
 * @param node the node that the object says it runs on
 */
public record DumpFinding(
        String file,
        int line,
        String object,
        String path,
        String message,
        Optional<ObjectId> id,
        Optional<String> node) {
    private static final Pattern VALUE = Pattern.compile("\"[^\"]*\"|[0-9]+");

    public DumpFinding {
        message = Printable.message(object + path, message);
        file = Printable.escape(file);
        object = Printable.escape(object);
        path = Printable.escape(path);
    }

    /** Makes a finding that is about no Kubernetes object. */
    public DumpFinding(String file, int line, String object, String path, String message) {
        this(file, line, object, path, message, Optional.empty(), Optional.empty());
    }

    /** Makes a finding about one Kubernetes object. */
    public DumpFinding(String file, int line, ObjectId id, String path, String message) {
        this(file, line, id.toString(), path, message, Optional.of(id), Optional.empty());
    }

    /**
     * Returns this finding with the node from the object's {@code spec.nodeName}, if it has one,
     * whatever else is wrong with the object.
     */
    public DumpFinding in(Map<?, ?> tree) {
        return tree.get("spec") instanceof Map<?, ?> spec
                        && spec.get("nodeName") instanceof String name
                ? new DumpFinding(file, line, object, path, message, id, Optional.of(name))
                : this;
    }

    /**
     * One line for each mistake, however many objects have it: the same mistake in the same field
     * of the same kind is named once, whatever the value is.
     */
    public static List<String> lines(List<DumpFinding> findings) {
        Map<String, List<DumpFinding>> alike = new LinkedHashMap<>();
        for (DumpFinding finding : findings) {
            String kind = finding.object.substring(0, Math.max(0, finding.object.indexOf(' ')));
            String mistake = finding.path + " " + VALUE.matcher(finding.message).replaceAll("");
            alike.computeIfAbsent(kind + " " + mistake, _ -> new ArrayList<>()).add(finding);
        }
        return alike.values().stream()
                .map(each ->
                        each.getFirst()
                                + (each.size() == 1
                                        ? ""
                                        : "; " + (each.size() - 1) + " more like it"))
                .toList();
    }

    @Override
    public String toString() {
        String place = line > 0 ? file + ":" + line : file;
        return place
                + ": "
                + (object.isEmpty() ? "" : object + ": ")
                + (path.isEmpty() ? "" : path + ": ")
                + message;
    }
}
