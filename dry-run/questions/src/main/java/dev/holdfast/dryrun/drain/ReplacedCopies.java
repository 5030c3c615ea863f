package dev.holdfast.dryrun.drain;

import dev.holdfast.dryrun.text.NodeNames;
import dev.holdfast.eviction.storage.ReplacedCopy;
import dev.holdfast.eviction.storage.ReplacedImage;
import dev.holdfast.status.Wording;
import dev.holdfast.view.DiskImage;
import dev.holdfast.view.VolumeState;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The copies of volumes, snapshots and backing images that are destroyed when nodes are replaced,
 * each with the reason why that is safe. Prints them as one sentence for a terminal, and one by one
 * in JSON.
 */
public record ReplacedCopies(List<ReplacedCopy> all, List<ReplacedImage> images) {
    public ReplacedCopies {
        all = List.copyOf(all);
        images = List.copyOf(images);
    }

    /** Creates a list without snapshots and backing images. */
    public ReplacedCopies(List<ReplacedCopy> all) {
        this(all, List.of());
    }

    /**
     * One {@link ReplacedCopy} for programs.
     *
     * @param volume the name of the PersistentVolume, or else the storage system's name for the
     *     volume
     * @param reason why the copy may go, or "none"
     * @param provenBy for the reason {@code other_copy}, the host with that copy
     * @param members for the reason {@code database}, the members that have the data
     * @param kind {@code snapshot} or {@code backing_image}, which {@code volume} then names;
     *     absent for a volume
     */
    public record Json(
            String node,
            String volume,
            boolean persistentVolume,
            Optional<String> claim,
            String reason,
            Optional<String> provenBy,
            Optional<List<String>> members,
            Optional<String> kind) {}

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

        static Why of(Optional<ReplacedCopy.Clearance> clearance) {
            return clearance.map(Why::of).orElse(NONE);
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
                all.stream().filter(copy -> names.contains(copy.node())).toList(),
                images.stream().filter(image -> names.contains(image.node())).toList());
    }

    /** Returns a sentence that says how many copies go with these nodes, and for which reasons. */
    public String summary(List<String> nodes) {
        List<ReplacedImage> known = images.stream().filter(it -> it.name().isPresent()).toList();
        List<String> parts = new ArrayList<>();
        part("volume", all.stream().map(ReplacedCopy::clearance)).ifPresent(parts::add);
        known.stream()
                .collect(
                        Collectors.groupingBy(
                                it -> it.source().noun(), TreeMap::new, Collectors.toList()))
                .forEach((noun, some) ->
                        part(noun, some.stream().map(ReplacedImage::clearance))
                                .ifPresent(parts::add));
        images.stream()
                .filter(it -> it.name().isEmpty())
                .map(it ->
                        "any of %s's %ss there, which were not read"
                                .formatted(it.source().product(), it.source().noun()))
                .distinct()
                .forEach(parts::add);
        return parts.isEmpty()
                ? "No copy of a volume is on %s.".formatted(NodeNames.of(nodes))
                : "Replacing %s destroys %s."
                        .formatted(NodeNames.of(nodes), String.join(". It also destroys ", parts));
    }

    /** Counts the copies of one kind by their reasons. Empty if there are none. */
    private Optional<String> part(
            String noun, Stream<Optional<ReplacedCopy.Clearance>> clearances) {
        Map<Why, Integer> counts = new EnumMap<>(Why.class);
        clearances.forEach(clearance -> counts.merge(Why.of(clearance), 1, Integer::sum));
        int total = counts.values().stream().mapToInt(count -> count).sum();
        return total == 0
                ? Optional.empty()
                : Optional.of(
                        "%s: %s"
                                .formatted(
                                        total == 1
                                                ? "1 copy of a " + noun
                                                : total + " copies of " + noun + "s",
                                        counts.entrySet().stream()
                                                .map(count ->
                                                        count.getValue()
                                                                + " "
                                                                + count.getKey().text
                                                                + (count.getKey() == Why.DATABASE
                                                                        ? namedMembers()
                                                                        : ""))
                                                .collect(Collectors.joining(", "))));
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
        return Stream.concat(
                        all.stream().map(ReplacedCopies::json),
                        images.stream().map(ReplacedCopies::json))
                .toList();
    }

    private static Json json(ReplacedCopy copy) {
        return new Json(
                copy.node(),
                VolumeState.plainName(copy.volume().name()),
                copy.volume().hasPersistentVolume(),
                copy.claim(),
                Why.of(copy.clearance()).name().toLowerCase(Locale.ROOT),
                provenBy(copy.clearance()),
                membersOf(copy),
                Optional.empty());
    }

    private static Json json(ReplacedImage image) {
        return new Json(
                image.node(),
                image.name().orElse("*"),
                false,
                Optional.empty(),
                Why.of(image.clearance()).name().toLowerCase(Locale.ROOT),
                provenBy(image.clearance()),
                Optional.empty(),
                Optional.of(
                        image.source() == DiskImage.Source.LONGHORN
                                ? "backing_image"
                                : "snapshot"));
    }

    private static Optional<String> provenBy(Optional<ReplacedCopy.Clearance> clearance) {
        return clearance.orElse(null) instanceof ReplacedCopy.OtherCopy(String host)
                ? Optional.of(host)
                : Optional.empty();
    }
}
