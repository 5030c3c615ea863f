package dev.holdfast.quorum;

import dev.holdfast.policy.Replication;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Which of the members hold the same piece of data, and how many of them the worst case loses: any
 * {@code size} of the members, as far as racks allow it.
 *
 * @param size how many members a piece of data is on
 * @param inRack how many members each rack has; the last entry counts those of unknown racks
 * @param least how many members each rack has of every choice
 * @param most how many members a rack may have of one choice
 * @param assume how unknown racks are taken
 */
public record ReplicaChoice(int size, int[] inRack, int least, int most, Assume assume) {
    static final int ANY_NUMBER = Integer.MAX_VALUE;

    /** All members hold all data. */
    public static final ReplicaChoice EVERYBODY =
            new ReplicaChoice(ANY_NUMBER, new int[1], 0, ANY_NUMBER, Assume.WORST);

    /**
     * The choices that a database has that chooses by itself ({@code by: Any}). With a rack and no
     * maximum it takes as many racks as there are, and repeats any (Cassandra's
     * NetworkTopologyStrategy). A maximum that leaves no choice stands for the next one that does.
     *
     * @param units the members, of whom each counts once
     * @param factor how many members hold a piece of data, if there are as many
     * @param racks how many racks are told apart
     */
    public static ReplicaChoice of(
            List<Unit> units,
            int factor,
            int racks,
            Optional<Replication.Rack> rack,
            Assume assume) {
        int[] inRack = new int[racks + 1];
        for (Unit unit : units) {
            inRack[unit.rack() == Unit.UNKNOWN ? racks : unit.rack()]++;
        }
        int size = Math.min(factor, units.size());
        if (rack.isEmpty()) {
            return new ReplicaChoice(size, inRack, 0, ANY_NUMBER, assume);
        }
        boolean everyRack = rack.get().max().isEmpty() && size >= racks;
        int most = rack.get().max().orElse(size > racks ? size : 1);
        while (capped(inRack, most) < size) {
            most++;
        }
        return new ReplicaChoice(size, inRack, everyRack ? 1 : 0, most, assume);
    }

    /**
     * These choices and all that there could be if the members of some racks were in any others.
     *
     * @param guessed racks that were made up for one member each
     */
    public ReplicaChoice withAnyRackFor(Collection<Integer> guessed, Replication.Rack rack) {
        int[] known = inRack.clone();
        guessed.forEach(each -> known[each] = 0);
        int limit = rack.max().orElse(size > racks() - guessed.size() ? size : 1);
        while (limit < size && capped(known, limit) < size) {
            limit++;
        }
        return new ReplicaChoice(size, inRack, 0, limit, assume);
    }

    /** How many racks are told apart. */
    int racks() {
        return inRack.length - 1;
    }

    /**
     * The greatest loss of one choice when some members are down. A rack without one of them still
     * has its {@code least} of the choice.
     *
     * @param down how many units are down, by rack; the last entry counts those of unknown racks
     */
    int worst(int[] down) {
        int all = capped(down, ANY_NUMBER);
        if (all == 0 || (least == 0 && most >= size)) {
            return Math.min(size, all);
        }
        if (inRack[racks()] > 0) {
            return assume == Assume.WORST
                    ? Math.min(size, all)
                    : Math.max(1, size - (capped(inRack, ANY_NUMBER) - all));
        }
        int untouched = racks() - capped(down, 1);
        return Math.min(size - least * untouched, capped(down, most));
    }

    private static int capped(int[] counts, int most) {
        int sum = 0;
        for (int count : counts) {
            sum += Math.min(most, count);
        }
        return sum;
    }
}
