package dev.holdfast.dryrun.drain;

import dev.holdfast.dryrun.text.NodeNames;
import dev.holdfast.eviction.members.MembersProof;
import dev.holdfast.eviction.storage.ReplacedCopy;
import dev.holdfast.eviction.storage.ReplacedHostPath;
import dev.holdfast.eviction.storage.ReplacedImage;
import dev.holdfast.status.Wording;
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
 * The hostPaths and the copies of volumes, snapshots and backing images that are destroyed when
 * nodes are replaced, each with the reason why that is safe. Prints them as one sentence for a
 * terminal, and one by one in JSON.
 */
public record ReplacedCopies(
        List<ReplacedCopy> all, List<ReplacedImage> images, List<ReplacedHostPath> hostPaths) {
    public ReplacedCopies {
        all = List.copyOf(all);
        images = List.copyOf(images);
        hostPaths = List.copyOf(hostPaths);
    }

    /** Creates a list of only copies of volumes. */
    public ReplacedCopies(List<ReplacedCopy> all) {
        this(all, List.of(), List.of());
    }

    /**
     * One {@link ReplacedCopy} for programs.
     *
     * @param volume the name of the PersistentVolume, or else the storage system's name for the
     *     volume
     * @param reason why the copy may go, or "none"
     * @param provenBy for the reason {@code other_copy}, the host with that copy
     * @param members for the reason {@code database}, the members that have the data
     * @param proof for the reason {@code database}: {@code report} if fresh reports prove the data,
     *     or {@code readiness} if only the members' readiness does
     * @param kind {@code snapshot}, {@code backing_image} or {@code host_path}, which {@code
     *     volume} then names; absent for a volume
     * @param workload for a hostPath, {@code namespace/name} of the pod or workload that writes to
     *     it
     * @param trusted those of {@code members} that count only by {@code --trust}
     * @param trustedDatabases the databases of those members
     */
    public record Json(
            String node,
            String volume,
            boolean persistentVolume,
            Optional<String> claim,
            String reason,
            Optional<String> provenBy,
            Optional<List<String>> members,
            Optional<String> proof,
            Optional<String> kind,
            Optional<String> workload,
            Optional<List<String>> trusted,
            Optional<List<String>> trustedDatabases) {}

    /** The reasons in the order of the summary. Their names in lower case are those in JSON. */
    private enum Why {
        NONE("not known to be safe to destroy"),
        OTHER_COPY("with a current copy on a host that stays"),
        DATABASE("whose data other members have"),
        ACCEPTED("accepted with --accept-data-loss or --trust"),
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
                images.stream().filter(image -> names.contains(image.node())).toList(),
                hostPaths.stream().filter(path -> names.contains(path.node())).toList());
    }

    /** Returns a sentence that says how many copies go with these nodes, and for which reasons. */
    public String summary(List<String> nodes) {
        List<ReplacedImage> known = images.stream().filter(it -> it.name().isPresent()).toList();
        List<String> parts = new ArrayList<>();
        part(copiesOf("volume", all.size()), all.stream().map(ReplacedCopy::clearance).toList())
                .ifPresent(parts::add);
        part(
                        "the data in " + Wording.count(hostPaths.size(), "hostPath"),
                        hostPaths.stream().map(ReplacedHostPath::clearance).toList())
                .ifPresent(parts::add);
        known.stream()
                .collect(
                        Collectors.groupingBy(
                                it -> it.source().noun(), TreeMap::new, Collectors.toList()))
                .forEach((noun, some) ->
                        part(
                                        copiesOf(noun, some.size()),
                                        some.stream().map(ReplacedImage::clearance).toList())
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
                                .formatted(
                                        NodeNames.of(nodes),
                                        String.join(". It also destroys ", parts))
                        + trustText().map(" "::concat).orElse("");
    }

    /** Returns the sentence that names the databases which count only by {@code --trust}. */
    public Optional<String> trustText() {
        return MembersProof.Proven.trustText(
                Stream.concat(
                                all.stream().map(ReplacedCopy::clearance),
                                hostPaths.stream().map(ReplacedHostPath::clearance))
                        .flatMap(clearance -> trustedDatabases(clearance).stream())
                        .flatMap(List::stream)
                        .distinct()
                        .sorted()
                        .toList());
    }

    private static Optional<List<String>> trusted(Optional<ReplacedCopy.Clearance> clearance) {
        return byMembers(clearance)
                .map(ReplacedCopy.OtherMembers::trusted)
                .filter(names -> !names.isEmpty());
    }

    private static Optional<List<String>> trustedDatabases(
            Optional<ReplacedCopy.Clearance> clearance) {
        return byMembers(clearance)
                .map(ReplacedCopy.OtherMembers::trustedDatabases)
                .filter(names -> !names.isEmpty());
    }

    private static String copiesOf(String noun, int count) {
        return count == 1 ? "1 copy of a " + noun : count + " copies of " + noun + "s";
    }

    /** Counts the entries of one kind by their reasons. Empty if there are none. */
    private static Optional<String> part(
            String what, List<Optional<ReplacedCopy.Clearance>> clearances) {
        Map<Why, Integer> counts = new EnumMap<>(Why.class);
        clearances.forEach(clearance -> counts.merge(Why.of(clearance), 1, Integer::sum));
        return counts.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "%s: %s"
                                .formatted(
                                        what,
                                        counts.entrySet().stream()
                                                .map(count ->
                                                        count.getKey() == Why.DATABASE
                                                                ? ofMembers(clearances)
                                                                : count.getValue()
                                                                        + " "
                                                                        + count.getKey().text)
                                                .collect(Collectors.joining(", "))));
    }

    /** Counts the entries that other members prove, the weaker proof first. */
    private static String ofMembers(List<Optional<ReplacedCopy.Clearance>> clearances) {
        return clearances.stream()
                .flatMap(clearance -> byMembers(clearance).stream())
                .collect(
                        Collectors.groupingBy(
                                ReplacedCopy.OtherMembers::reported,
                                TreeMap::new,
                                Collectors.toList()))
                .entrySet()
                .stream()
                .map(proofs -> {
                    List<String> names =
                            proofs.getValue().stream()
                                    .flatMap(proof -> proof.members().stream())
                                    .distinct()
                                    .sorted()
                                    .toList();
                    return "%d %s%s, %s"
                            .formatted(
                                    proofs.getValue().size(),
                                    Why.DATABASE.text,
                                    names.isEmpty() ? "" : " (" + Wording.names(names) + ")",
                                    proofs.getKey()
                                            ? "as a report says"
                                            : "as far as their readiness shows");
                })
                .collect(Collectors.joining(", "));
    }

    private static Optional<ReplacedCopy.OtherMembers> byMembers(
            Optional<ReplacedCopy.Clearance> clearance) {
        return clearance.orElse(null) instanceof ReplacedCopy.OtherMembers members
                ? Optional.of(members)
                : Optional.empty();
    }

    /** Returns every entry for programs. */
    public List<Json> json() {
        return Stream.of(
                        all.stream().map(ReplacedCopies::json),
                        images.stream().map(ReplacedCopies::json),
                        hostPaths.stream().map(ReplacedCopies::json))
                .flatMap(entries -> entries)
                .toList();
    }

    private static Json json(ReplacedCopy copy) {
        return new Json(
                copy.node(),
                VolumeState.plainName(copy.volume().name()),
                copy.volume().hasPersistentVolume(),
                copy.claim(),
                reason(copy.clearance()),
                provenBy(copy.clearance()),
                byMembers(copy.clearance()).map(ReplacedCopy.OtherMembers::members),
                proof(copy.clearance()),
                Optional.empty(),
                Optional.empty(),
                trusted(copy.clearance()),
                trustedDatabases(copy.clearance()));
    }

    private static Json json(ReplacedImage image) {
        return new Json(
                image.node(),
                image.name().orElse("*"),
                false,
                Optional.empty(),
                reason(image.clearance()),
                provenBy(image.clearance()),
                Optional.empty(),
                Optional.empty(),
                Optional.of(
                        switch (image.source().kind()) {
                            case SNAPSHOT -> "snapshot";
                            case BACKING_IMAGE -> "backing_image";
                        }),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    private static Json json(ReplacedHostPath path) {
        return new Json(
                path.node(),
                path.path(),
                false,
                Optional.empty(),
                reason(path.clearance()),
                Optional.empty(),
                byMembers(path.clearance()).map(ReplacedCopy.OtherMembers::members),
                proof(path.clearance()),
                Optional.of("host_path"),
                Optional.of(path.owner()),
                trusted(path.clearance()),
                trustedDatabases(path.clearance()));
    }

    private static String reason(Optional<ReplacedCopy.Clearance> clearance) {
        return Why.of(clearance).name().toLowerCase(Locale.ROOT);
    }

    private static Optional<String> proof(Optional<ReplacedCopy.Clearance> clearance) {
        return byMembers(clearance).map(members -> members.reported() ? "report" : "readiness");
    }

    private static Optional<String> provenBy(Optional<ReplacedCopy.Clearance> clearance) {
        return clearance.orElse(null) instanceof ReplacedCopy.OtherCopy(String host)
                ? Optional.of(host)
                : Optional.empty();
    }
}
