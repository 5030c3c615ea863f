package dev.holdfast.operations.drain;

import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** What a person does in Longhorn between two runs of a drain. */
record Administrator(LateLonghorn longhorn) {
    private static final String VOLUME = "(?:PVC ns/|volume )(v\\d)(?: of longhorn)?";

    private static final Pattern DELETE =
            Pattern.compile("delete the replicas? of " + VOLUME + " on ([^.;\\n]*)");

    private static final Pattern NODE = Pattern.compile("\\b[a-c]\\d\\b");

    /** Does what the output of a drain advises, in its order. */
    void follow(String output) {
        output.lines()
                .filter(line -> DELETE.matcher(line).find())
                .reduce((_, last) -> last)
                .ifPresent(this::deleteReplicas);
        if (output.contains("start a pod with the PVC")) {
            output.lines()
                    .filter(line -> line.contains("start a pod with the PVC"))
                    .flatMap(line -> Pattern.compile("\\bv\\d\\b").matcher(line).results())
                    .map(MatchResult::group)
                    .distinct()
                    .forEach(longhorn::attachForAWhile);
        }
        longhorn.settle();
    }

    private void deleteReplicas(String line) {
        DELETE.matcher(line)
                .results()
                .forEach(advice ->
                        NODE.matcher(advice.group(2))
                                .results()
                                .forEach(node ->
                                        longhorn.model.deleteReplica(
                                                advice.group(1), node.group())));
    }

    /** Raises the number of replicas so that a node can go, and lets Longhorn fill the new one. */
    void addReplica(String volume) {
        longhorn.model.setReplicas(volume, longhorn.model.nodes().size());
        longhorn.attachForAWhile(volume);
    }

    /** Deletes the claim and the retained PersistentVolume of a volume that no pod uses. */
    void removeUnusedClaim(String volume) {
        if (longhorn.cluster.view().pod("ns", volume) == null) {
            longhorn.deletePersistentVolume(volume);
            longhorn.settle();
        }
    }
}
