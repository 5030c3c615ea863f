package dev.holdfast.cluster;

import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.cluster.object.ObservedObject;
import dev.holdfast.policy.DataPlacementPolicy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * A dump (a cluster saved in files) may have an object more than once, for example from two runs of
 * kubectl. This class takes the version with the highest resourceVersion, so that the order of the
 * files does not decide. If the versions differ and nothing says which is newer, it reports an
 * error.
 *
 * @param ofBundle tests whether a file belongs to a support bundle, where duplicates are usual
 */
record ObjectVersions(
        Predicate<String> ofBundle, Consumer<DumpFinding> errors, Consumer<DumpFinding> warnings) {
    private static final Pattern VERSION = Pattern.compile("[0-9]{1,18}");

    /**
     * One occurrence of an object in a file.
     *
     * @param version its resourceVersion; 0 if it states none
     * @param copy the fields that were read of it, if the caller wants them
     */
    record Seen(
            ObjectId id,
            ObservedObject fact,
            long version,
            String file,
            int line,
            Map<String, Object> copy) {
        private DumpFinding finding(String message) {
            return new DumpFinding(file, line, id, "", message);
        }
    }

    /** The resourceVersion of an object; 0 if it states none. */
    static long of(Map<String, Object> object) {
        if (object.get("metadata") instanceof Map<?, ?> metadata
                && metadata.get("resourceVersion") instanceof String version
                && VERSION.matcher(version).matches()) {
            return Long.parseLong(version);
        }
        return 0;
    }

    /**
     * Returns each object once, sorted by identity. One whose newest versions conflict is left out.
     */
    List<Seen> newest(List<Seen> all) {
        List<Seen> ordered = new ArrayList<>(all);
        ordered.sort(Comparator.comparing(Seen::id).thenComparingLong(each -> -each.version));
        List<Seen> chosen = new ArrayList<>();
        for (int from = 0, to = 0; from < ordered.size(); from = to) {
            while (to < ordered.size() && ordered.get(to).id.equals(ordered.get(from).id)) {
                to++;
            }
            choose(ordered.subList(from, to)).ifPresent(chosen::add);
        }
        return chosen;
    }

    /**
     * Picks one occurrence of an object; empty if two differ and neither is newer. Two files of a
     * bundle with the same resourceVersion are no conflict, and the first by name is taken.
     */
    private Optional<Seen> choose(List<Seen> newestFirst) {
        Seen newest = newestFirst.getFirst();
        for (Seen other : newestFirst.subList(1, newestFirst.size())) {
            if (other.fact.equals(newest.fact)) {
                continue;
            }
            boolean bundled = ofBundle.test(newest.file) && ofBundle.test(other.file);
            if (other.version < newest.version) {
                if (!bundled) {
                    warnings.accept(
                            newest.finding(
                                    "is there in two versions; this one is newer and is taken"));
                }
                break;
            }
            if (!bundled || other.version == 0) {
                errors.accept(
                        other.finding(
                                "is also at %s:%d with other contents, and no resourceVersion says which is newer: remove one%s"
                                        .formatted(
                                                newest.file,
                                                newest.line,
                                                other.id.is(
                                                                DataPlacementPolicy.GROUP,
                                                                DataPlacementPolicy.KIND)
                                                        ? ", or give the edited policy with --policy"
                                                        : "")));
                return Optional.empty();
            }
            // One state of the object, in two API versions or formats.
            newest = other.file.compareTo(newest.file) < 0 ? other : newest;
        }
        return Optional.of(newest);
    }
}
