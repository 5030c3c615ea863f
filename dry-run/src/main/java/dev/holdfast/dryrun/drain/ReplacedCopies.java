package dev.holdfast.dryrun.drain;

import dev.holdfast.dryrun.text.NodeNames;
import dev.holdfast.eviction.storage.ReplacedCopy;
import dev.holdfast.status.Wording;
import dev.holdfast.view.VolumeState;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The copies of volumes that are destroyed when nodes are replaced, each with the reason why that
 * is safe. Prints them as one sentence for a terminal, and one by one in JSON.
 */
public record ReplacedCopies(List<ReplacedCopy> all) {
    public ReplacedCopies {
        all = List.copyOf(all);
    }

    /**
     * One {@link ReplacedCopy} for programs.
     *
     * @param volume the name of the PersistentVolume, or else the storage system's name for the
     *     volume
     * @param reason why the copy may go, or "none"
     * @param provenBy for the reason {@code other_copy}, the host with that copy
     * @param members for the reason {@code database}, the members that have the data
     */
    public record Json(
            String node,
            String volume,
            boolean persistentVolume,
            Optional<String> claim,
            String reason,
            Optional<String> provenBy,
            Optional<List<String>> members) {}

    /** The reasons in the order of the summary. Their names in lower case are those in JSON. */
    private enum Why {
        NONE("without a reason to go"),
        OTHER_COPY("with a current copy on a host that stays"),
        DATABASE("whose data other members have"),
        ACCEPTED("accepted with --accept-data-loss"),
        NEVER_WRITTEN("never written"),
        BEING_DELETED("being deleted by the storage system"),
        AVAILABLE("Available and never claimed"),
        RELEASED("Released with the reclaim policy Delete"),
        EPHEMERAL("ephemeral");

        private final String text;

        Why(String text) {
            this.text = text;
        }

        static Why of(ReplacedCopy copy) {
            return copy.clearance().map(Why::of).orElse(NONE);
        }

        private static Why of(ReplacedCopy.Clearance clearance) {
            return switch (clearance) {
                case ReplacedCopy.OtherCopy _ -> OTHER_COPY;
                case ReplacedCopy.OtherMembers _ -> DATABASE;
                case ReplacedCopy.LossAccepted _ -> ACCEPTED;
                case ReplacedCopy.NoData.NEVER_WRITTEN -> NEVER_WRITTEN;
                case ReplacedCopy.NoData.BEING_DELETED -> BEING_DELETED;
                case ReplacedCopy.NoData.AVAILABLE -> AVAILABLE;
                case ReplacedCopy.NoData.RELEASED -> RELEASED;
                case ReplacedCopy.NoData.EPHEMERAL -> EPHEMERAL;
            };
        }
    }

    /** Returns the copies on some of the nodes. */
    public ReplacedCopies on(List<String> nodes) {
        Set<String> names = Set.copyOf(nodes);
        return new ReplacedCopies(
                all.stream().filter(copy -> names.contains(copy.node())).toList());
    }

    /** Returns a sentence that says how many copies go with these nodes, and for which reasons. */
    public String summary(List<String> nodes) {
        if (all.isEmpty()) {
            return "No copy of a volume is on %s.".formatted(NodeNames.of(nodes));
        }
        Map<Why, Integer> counts = new EnumMap<>(Why.class);
        all.forEach(copy -> counts.merge(Why.of(copy), 1, Integer::sum));
        return "Replacing %s destroys %s: %s."
                .formatted(
                        NodeNames.of(nodes),
                        all.size() == 1 ? "1 copy of a volume" : all.size() + " copies of volumes",
                        counts.entrySet().stream()
                                .map(count ->
                                        count.getValue()
                                                + " "
                                                + count.getKey().text
                                                + (count.getKey() == Why.DATABASE
                                                        ? namedMembers()
                                                        : ""))
                                .collect(Collectors.joining(", ")));
    }

    private String namedMembers() {
        List<String> names =
                all.stream()
                        .flatMap(copy -> membersOf(copy).orElse(List.of()).stream())
                        .distinct()
                        .sorted()
                        .toList();
        return names.isEmpty() ? "" : " (" + Wording.names(names) + ")";
    }

    private static Optional<List<String>> membersOf(ReplacedCopy copy) {
        return copy.clearance().orElse(null)
                        instanceof ReplacedCopy.OtherMembers(List<String> members)
                ? Optional.of(members)
                : Optional.empty();
    }

    /** Returns every copy for programs. */
    public List<Json> json() {
        return all.stream()
                .map(copy ->
                        new Json(
                                copy.node(),
                                VolumeState.plainName(copy.volume().name()),
                                copy.volume().hasPersistentVolume(),
                                copy.claim(),
                                Why.of(copy).name().toLowerCase(Locale.ROOT),
                                copy.clearance().orElse(null)
                                                instanceof ReplacedCopy.OtherCopy(String host)
                                        ? Optional.of(host)
                                        : Optional.empty(),
                                membersOf(copy)))
                .toList();
    }
}
