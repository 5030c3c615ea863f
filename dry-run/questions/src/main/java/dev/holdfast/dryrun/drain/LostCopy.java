package dev.holdfast.dryrun.drain;

import dev.holdfast.eviction.volume.VolumeRepair;
import dev.holdfast.reason.StorageRemedy;
import dev.holdfast.status.Wording;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/**
 * A copy of a volume that would be lost with the drain of its node, because the storage system
 * would not rebuild it. By default, for example, Longhorn rebuilds no replica of a detached volume.
 * Draining node after node could then take all copies, although each single drain looks safe.
 *
 * @param why what keeps the storage system from rebuilding it
 */
public record LostCopy(String node, VolumeRepair volume, StorageRemedy.NoRebuild why) {
    /**
     * Returns one copy of each volume that would lose all its copies. The nodes of these copies
     * must stay, so they are chosen to be few.
     *
     * @param all the lost copies on all nodes that are to go
     * @param replace whether new nodes come, which may take copies
     */
    public static List<LostCopy> lastOf(List<LostCopy> all, boolean replace) {
        Map<String, List<LostCopy>> byVolume =
                all.stream()
                        .filter(copy -> !replace || !(copy.why instanceof StorageRemedy.OpenNode))
                        .collect(
                                Collectors.groupingBy(
                                        copy -> copy.volume.claim(),
                                        TreeMap::new,
                                        Collectors.toList()));
        Set<String> kept = new HashSet<>();
        List<LostCopy> last = new ArrayList<>();
        for (List<LostCopy> its : byVolume.values()) {
            VolumeRepair volume = its.getFirst().volume;
            List<String> lost = its.stream().map(LostCopy::node).toList();
            if (volume.listed()
                    .current()
                    .filter(host -> volume.listed().runs(volume.view(), host))
                    .allMatch(lost::contains)) {
                last.add(
                        Collections.max(
                                its,
                                Comparator.comparing((LostCopy copy) -> kept.contains(copy.node))
                                        .thenComparing(LostCopy::node)));
                kept.add(last.getLast().node);
            }
        }
        return last;
    }

    /** Returns a clause for each node and cause, with what to do. */
    public static List<String> warnings(List<LostCopy> all) {
        return clauses(all, (first, claims) -> first.text(claims) + "; " + first.why.action());
    }

    /**
     * Returns a clause for each node and cause, without what to do.
     *
     * @param last whether these are the copies that {@link #lastOf} chose
     */
    public static List<String> reasons(List<LostCopy> all, boolean last) {
        return clauses(
                all,
                (first, claims) ->
                        last
                                ? "%s would have the last copy of %s once the other nodes are done: %s"
                                        .formatted(first.node, claims, first.why.cause())
                                : first.text(claims));
    }

    private String text(String claims) {
        return "%s would lose the copy on %s, which is not rebuilt: %s"
                .formatted(claims, node, why.cause());
    }

    /** Returns one clause for all copies with the same node and cause. */
    private static List<String> clauses(
            List<LostCopy> all, BiFunction<LostCopy, String, String> clause) {
        return all.stream()
                .collect(
                        Collectors.groupingBy(
                                copy -> List.of(copy.node, copy.why),
                                LinkedHashMap::new,
                                Collectors.toList()))
                .values()
                .stream()
                .map(alike -> clause.apply(alike.getFirst(), subjects(alike)))
                .toList();
    }

    /** For example {@code claims db/a, db/b}. Volumes without a claim are called volumes. */
    private static String subjects(List<LostCopy> copies) {
        List<VolumeRepair> volumes = copies.stream().map(LostCopy::volume).toList();
        return volumes.size() > 1
                        && volumes.stream()
                                .allMatch(its -> its.view().claimOf(its.volume().name()) != null)
                ? "PVCs "
                        + Wording.names(volumes.stream().map(VolumeRepair::claim).sorted().toList())
                : Wording.names(volumes.stream().map(VolumeRepair::subject).sorted().toList());
    }
}
