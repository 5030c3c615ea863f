package dev.holdfast.cluster.storage;

import dev.holdfast.cluster.object.ListedCopy;
import dev.holdfast.view.VolumeState.Copy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** What the copies of one volume come to. */
final class CopyStates {
    private static final List<Copy.State> BEST_FIRST =
            List.of(
                    Copy.State.Current,
                    Copy.State.Moving,
                    Copy.State.Unknown,
                    Copy.State.DiskFailed,
                    Copy.State.Rebuilding,
                    Copy.State.Leaving,
                    Copy.State.Stale,
                    Copy.State.TieBreaker);

    private CopyStates() {}

    /**
     * Whether a copy may lack writes, although it calls itself current. After a split brain both
     * sides do that. The side that is in use has the newest writes; if none is, either may.
     */
    static boolean isCutOff(ListedCopy one, List<ListedCopy> all) {
        List<ListedCopy> writers = all.stream().filter(CopyStates::writesNow).toList();
        // A writer that is offline now may have said before that it wrote alone.
        if (writers.isEmpty()
                && all.stream()
                        .anyMatch(other -> other.writer() && other.cutOff().contains(one.node()))) {
            return true;
        }
        return (writers.isEmpty()
                        ? all.stream().filter(other -> other.copy().serves())
                        : writers.stream())
                .anyMatch(other ->
                        one.cutOff().contains(other.node()) || other.cutOff().contains(one.node()));
    }

    /** A host that is offline is still listed as it was last seen. */
    static boolean writesNow(ListedCopy one) {
        return one.writer() && (one.copy().serves() || isTieBreaker(one.copy()));
    }

    static boolean isTieBreaker(Copy copy) {
        return copy.state() == Copy.State.TieBreaker;
    }

    /**
     * The copies and their tie-breakers. Several tie-breakers share one vote, which their majority
     * has. So it is unknown whether any one of them counts.
     */
    static List<Copy> withOneMoreVote(List<Copy> copies, List<Copy> tieBreakers) {
        List<Copy> all = new ArrayList<>(copies);
        for (Copy one : tieBreakers) {
            all.add(tieBreakers.size() == 1 ? one : new Copy(one.node(), Copy.State.Unknown));
        }
        return all;
    }

    /**
     * Copies by the names of their Nodes, sorted. Leftovers beside a better copy of the same volume
     * on the same node (a failed replica that was rebuilt there) say nothing and are left out.
     */
    static List<Copy> merged(List<Copy> listed, UnaryOperator<String> nodeName) {
        Map<String, List<Copy>> byNode = new TreeMap<>();
        for (Copy copy : listed) {
            String node = nodeName.apply(copy.node());
            byNode.computeIfAbsent(node, _ -> new ArrayList<>())
                    .add(new Copy(node, copy.state(), copy.since(), copy.past()));
        }
        List<Copy> merged = new ArrayList<>();
        for (List<Copy> here : byNode.values()) {
            here.sort(Comparator.comparingInt(copy -> BEST_FIRST.indexOf(copy.state())));
            Copy best = here.getFirst();
            if (best.state() == Copy.State.Current) {
                here.stream()
                        .filter(copy -> copy.state() == Copy.State.Current)
                        .forEach(merged::add);
            } else {
                merged.add(best);
            }
        }
        return merged;
    }
}
