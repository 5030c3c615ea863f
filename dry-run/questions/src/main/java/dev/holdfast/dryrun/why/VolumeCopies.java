package dev.holdfast.dryrun.why;

import dev.holdfast.replica.DataVolume;
import dev.holdfast.status.Wording;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Copies;
import dev.holdfast.view.Copy;
import dev.holdfast.view.PodState;
import dev.holdfast.view.VolumeState;
import dev.holdfast.view.rules.NamedPlaces;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The line of {@code holdfast why} that says where the data of one volume is, and how Holdfast
 * knows.
 *
 * @param places the nodes or zones that the volume's node affinity names
 */
public record VolumeCopies(String name, Copies copies, NamedPlaces places) {

    /** Returns an entry for each bound claim of a pod. */
    public static List<VolumeCopies> of(ClusterView view, PodState pod) {
        List<VolumeCopies> mounted = new ArrayList<>();
        for (DataVolume data : DataVolume.allOf(view, pod)) {
            @Nullable VolumeState volume = data.volume();
            if (volume != null) {
                mounted.add(
                        new VolumeCopies(
                                volume.name(),
                                volume.copies(),
                                NamedPlaces.in(view, volume.affinity())));
            }
        }
        return mounted;
    }

    /** The nodes with a copy, as far as somebody lists them. */
    public List<String> nodes() {
        return copies instanceof Copies.Listed listed
                ? listed.copies().stream().map(Copy::node).toList()
                : List.of();
    }

    /** Returns the line. */
    public String text() {
        return "Copies of volume "
                + name
                + ": "
                + switch (copies) {
                    case Copies.FromAffinity() -> byAffinity();
                    case Copies.Elsewhere(String keptBy) -> "kept by " + keptBy + ".";
                    case Copies.Unknown(String cause, _, _, _) -> "unknown: " + cause + ".";
                    case Copies.Listed listed ->
                            places(listed)
                                    + ". Source: "
                                    + listed.source()
                                    + (listed.stale()
                                            ? ", which is silent now; they still count."
                                            : ".")
                                    + tie(listed);
                };
    }

    /**
     * Returns a sentence if the volume cannot be attached beside each of its copies. A node
     * affinity may outlast the reason for it.
     */
    private String tie(Copies.Listed listed) {
        if (listed.traits().pinned()) {
            return listed.copies().size() > 1
                    ? " It can be attached only on a node with a current copy."
                    : " It can be attached only on the node with its copy.";
        }
        return places.kind() == NamedPlaces.Kind.Nodes
                        && !listed.current().allMatch(places.values()::contains)
                ? " The node affinity of the PersistentVolume allows only %s."
                        .formatted(Wording.names(new TreeSet<>(places.values())))
                : "";
    }

    private String byAffinity() {
        if (places.kind() == NamedPlaces.Kind.Zones && places.values().equals(Set.of(""))) {
            return "one, which only nodes without a zone can attach.";
        }
        String names = Wording.names(new TreeSet<>(places.values()));
        return switch (places.kind()) {
            case Nodes -> "one, on node " + names + ".";
            case Zones ->
                    places.values().size() == 1
                            ? "one, in zone " + names + "."
                            : "in the zones " + names + ".";
            case Other -> "one, where the nodes have the label value " + names + ".";
            case Nothing -> "one, wherever the node affinity of the volume matches.";
        };
    }

    private static String places(Copies.Listed listed) {
        return listed.copies().stream()
                .map(copy -> copy.node() + " " + copy.state() + remark(copy.standing()))
                .collect(Collectors.joining(", "));
    }

    private static String remark(Copy.Standing standing) {
        return switch (standing) {
            case USUAL, VOTES, PRESUMED, MAY_BE_AHEAD, SUPPOSED_STOPPED -> "";
            case DISPUTED -> " (but the volume is degraded)";
            case NO_VOTE -> " (a connection is down)";
            case DISKLESS -> " (no disk)";
        };
    }
}
