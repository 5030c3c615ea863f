package dev.holdfast.eviction;

import static java.util.Objects.requireNonNull;

import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.VolumeState;
import dev.holdfast.view.VolumeState.Copies.Listed;
import dev.holdfast.view.VolumeState.Copy;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A copy that may have been filled from a wiped one. If a wiped disk returns with its old identity,
 * Longhorn runs the empty replica as a good one, and may rebuild others from it. Such a copy does
 * not count until it is deleted or filled again, or a person vouches for it. This is a stored
 * format, as a part of {@link WipedNode}.
 *
 * @param id as in {@link Copy.Past}
 * @param filled when the rebuild ended, in seconds since the epoch
 */
public record DoubtfulCopy(String volume, String node, int id, long filled) {
    public DoubtfulCopy {
        requireNonNull(volume);
        requireNonNull(node);
    }

    static DoubtfulCopy of(String volume, Copy copy) {
        return new DoubtfulCopy(volume, copy.node(), copy.past().id(), copy.past().filled());
    }

    Stream<DoubtfulCopy> renamed(RenamedVolumes names) {
        return names.namesOf(volume, node, new Copy.Past(id, filled, 0)).stream()
                .map(name -> new DoubtfulCopy(name, node, id, filled));
    }

    /**
     * Whether the node has the label that vouches for this copy, or for one that was filled later.
     */
    boolean isVouchedFor(ClusterView view) {
        @Nullable NodeState state = view.node(node);
        String label =
                state == null ? "" : state.labels().getOrDefault(WellKnown.COPIES_INTACT, "");
        return label.matches(WellKnown.FILLED_UNTIL + "[0-9]{1,18}")
                && filled <= Long.parseLong(label.substring(WellKnown.FILLED_UNTIL.length()));
    }

    boolean is(Copy copy) {
        return equals(of(volume, copy));
    }

    /**
     * False only if the storage system lists the volume's copies, and this one is not among them.
     */
    boolean mayExist(ClusterView view) {
        // Of several copies on a node that are not current, a view has only one.
        return VolumeRepair.of(view, view.volume(volume))
                .map(its ->
                        its.listed().has(node, Copy.State.Unknown)
                                || its.listed().copies().stream().anyMatch(this::is))
                .orElse(true);
    }

    /** Returns a volume in which the state of this copy is unknown, unless the copy has failed. */
    VolumeState uncountedIn(VolumeState state, long wiped) {
        if (!(state.copies() instanceof Listed listed)) {
            return state;
        }
        Copy unknown = new Copy(node, Copy.State.Unknown, 0, new Copy.Past(id, filled, wiped));
        return state.withCopies(
                listed.with(
                        listed.copies().stream()
                                .map(copy -> is(copy) && copy.mayServe() ? unknown : copy)
                                .toList()));
    }
}
