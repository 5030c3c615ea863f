package dev.holdfast.quorum;

import dev.holdfast.quorum.ReplicaGroup.Harm;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * How far a replica group is from a goal; less is nearer. The margin alone is too coarse: from
 * 0/3/3 members in three zones to 2/2/2, the first move leaves it as it is. Each part is a count,
 * so no series of ever smaller shortfalls is endless.
 *
 * <p>With {@code moveBack}, placement uses the same comparison among otherwise equal nodes, so that
 * an evicted member does not return to the zone that it left.
 *
 * @param missing the units that the worst failure leaves too few; 0 if the goal holds
 * @param peaks for each domain that the goal loses, outermost first; empty if it holds
 */
public record Shortfall(int missing, List<Peak> peaks) implements Comparable<Shortfall> {
    /** The goal holds. */
    public static final Shortfall NONE = new Shortfall(0, List.of());

    private static final Comparator<Peak> BY_HARM =
            Comparator.comparingInt(Peak::units)
                    .thenComparing(Peak::crowded)
                    .thenComparingInt(Peak::values)
                    .thenComparingInt(Peak::members);

    public Shortfall {
        peaks = List.copyOf(peaks);
    }

    /**
     * The values of one domain whose loss hurts most.
     *
     * @param units what the loss of one of them takes
     * @param crowded whether they have more members than units, where a piece of data is on some
     *     members only. A further member there does not raise {@code units}, so without this it
     *     would pay to pile members up
     * @param values how many such values there are; 0 if they are crowded
     * @param members how many members run there; 0 where that does not count
     */
    public record Peak(int units, boolean crowded, int values, int members) {
        /**
         * @param members the value of each member
         * @param byMembers whether {@link #members} counts
         * @param chosen whether a piece of data is on some of the members only
         */
        static Peak of(List<Harm> harms, IntStream members, boolean byMembers, boolean chosen) {
            int most = harms.stream().mapToInt(Harm::units).max().orElse(0);
            Set<Integer> worst =
                    harms.stream()
                            .filter(harm -> harm.units() == most)
                            .map(Harm::value)
                            .collect(Collectors.toSet());
            int there = (int) members.filter(worst::contains).count();
            boolean crowded = chosen && !byMembers && there > most * worst.size();
            return new Peak(most, crowded, crowded ? 0 : worst.size(), byMembers ? there : 0);
        }
    }

    @Override
    public int compareTo(Shortfall other) {
        int order = Integer.compare(missing, other.missing);
        for (int i = 0; order == 0 && i < Math.min(peaks.size(), other.peaks.size()); i++) {
            order = BY_HARM.compare(peaks.get(i), other.peaks.get(i));
        }
        return order;
    }
}
