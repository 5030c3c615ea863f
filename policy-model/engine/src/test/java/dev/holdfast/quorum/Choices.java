package dev.holdfast.quorum;

import dev.holdfast.policy.Replication.Rack;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** All choices that a database may make, one by one: members are bits. */
final class Choices {
    private Choices() {}

    /** A rack of which a choice may have so many members; empty: as many racks as there are. */
    static Optional<Rack> rack(Optional<Integer> max) {
        return Optional.of(new Rack("zone", Optional.empty(), max));
    }

    /**
     * The admissible sets of members.
     *
     * @param racks the rack of each member
     */
    static List<Integer> of(int[] racks, int factor, Optional<Rack> rule) {
        int size = Math.min(factor, racks.length);
        if (rule.flatMap(Rack::max).isEmpty()) {
            int most = (int) Arrays.stream(racks).distinct().count();
            return sets(racks, size)
                    .filter(set ->
                            rule.isEmpty() || inRacks(set, racks).length == Math.min(size, most))
                    .boxed()
                    .toList();
        }
        List<Integer> found = new ArrayList<>();
        for (int most = rule.get().max().get(); found.isEmpty(); most++) {
            int allowed = most;
            sets(racks, size)
                    .filter(set ->
                            Arrays.stream(inRacks(set, racks)).allMatch(count -> count <= allowed))
                    .forEach(found::add);
        }
        return found;
    }

    private static IntStream sets(int[] racks, int size) {
        return IntStream.range(0, 1 << racks.length).filter(set -> Integer.bitCount(set) == size);
    }

    /** How many members of a set each rack has that has any. */
    private static int[] inRacks(int set, int[] racks) {
        int[] counts = new int[racks.length];
        for (int member = 0; member < racks.length; member++) {
            counts[racks[member]] += set >> member & 1;
        }
        return Arrays.stream(counts).filter(count -> count > 0).toArray();
    }

    /** A rack for each member, so that the racks are numbered from 0 in the order of members. */
    static List<int[]> racks(int members) {
        List<int[]> all = List.of(new int[0]);
        for (int member = 0; member < members; member++) {
            List<int[]> more = new ArrayList<>();
            for (int[] before : all) {
                int next = Arrays.stream(before).max().orElse(-1) + 1;
                for (int rack = 0; rack <= next; rack++) {
                    int[] racks = Arrays.copyOf(before, member + 1);
                    racks[member] = rack;
                    more.add(racks);
                }
            }
            all = more;
        }
        return all;
    }

    /** How many members of a set are in each of the racks. */
    static int[] count(int set, int[] racks, int length) {
        int[] counts = new int[length];
        for (int member = 0; member < racks.length; member++) {
            counts[racks[member]] += set >> member & 1;
        }
        return counts;
    }
}
