package dev.holdfast.app.laws;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Does to the objects of a cluster what a printed command would. */
record Typist(Recorded cluster, Instant now) {
    private static final Pattern WORD = Pattern.compile("'([^']*)'|\\S+");

    /**
     * The cluster afterwards; empty for a command that only shows something, opens an editor,
     * deletes the pod in question or is not kubectl's.
     */
    Optional<Recorded> type(String command) {
        String line =
                command.replaceAll("\\$\\(date [^)]*\\)", now.plus(Duration.ofHours(1)).toString());
        List<String> words =
                new ArrayList<>(
                        WORD.matcher(line)
                                .results()
                                .map(word -> word.group(word.group(1) == null ? 0 : 1))
                                .toList());
        String namespace = option(words, "-n");
        String patch = option(words, "-p");
        words.removeIf(word -> word.startsWith("--"));
        String verb = words.get(1);
        if (!words.getFirst().equals("kubectl") || Set.of("get", "edit", "delete").contains(verb)) {
            return Optional.empty();
        }
        if (verb.endsWith("cordon")) {
            words.add(2, "node");
        }
        words.addAll(2, List.of(words.remove(2).split("/", 2)));
        Recorded after = cluster.copy();
        // A recorded cluster may have pods without their StatefulSet or their StorageClass.
        return after.objects().stream()
                .filter(object ->
                        Recorded.isOf(object, words.get(2))
                                && object.at("/metadata/name").asString("").equals(words.get(3))
                                && object.at("/metadata/namespace").asString("").equals(namespace))
                .findFirst()
                .map(object -> {
                    switch (verb) {
                        case "annotate" ->
                                set(
                                        object.withObject("/metadata/annotations"),
                                        words.subList(4, words.size()));
                        case "label" ->
                                set(
                                        object.withObject("/metadata/labels"),
                                        words.subList(4, words.size()));
                        case "uncordon" ->
                                object.withObject("/spec")
                                        .put("unschedulable", false)
                                        .withArray("/taints")
                                        .removeIf(taint ->
                                                taint.path("key")
                                                        .asString()
                                                        .endsWith("/unschedulable"));
                        case "cordon" -> object.withObject("/spec").put("unschedulable", true);
                        case "scale" ->
                                object.withObject("/spec")
                                        .put(
                                                "replicas",
                                                Integer.parseInt(
                                                        command.replaceFirst(".*--replicas=", "")));
                        case "patch" -> patch(object, Recorded.JSON.readTree(patch));
                        default -> throw new AssertionError("cannot type " + command);
                    }
                    return after;
                });
    }

    private static String option(List<String> words, String name) {
        int at = words.indexOf(name);
        return words.remove(name) ? words.remove(at) : "";
    }

    private static void set(ObjectNode entries, List<String> pairs) {
        pairs.stream()
                .map(pair -> pair.split("=", 2))
                .forEach(pair -> entries.put(pair[0], pair[1]));
    }

    private static void patch(ObjectNode object, JsonNode patch) {
        if (patch.isArray()) {
            String path = patch.at("/0/path").asString();
            int last = path.lastIndexOf('/');
            object.withObject(path.substring(0, last))
                    .set(path.substring(last + 1), patch.at("/0/value"));
        } else {
            Recorded.JSON.readerForUpdating(object).readValue(patch);
        }
    }
}
