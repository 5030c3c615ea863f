package dev.holdfast.quorum;

import java.util.Arrays;

/** Pairs of a domain's value and a member that its loss may harm: each once, sorted by value. */
final class Dependents {
    /** The value in the upper half, the member's number in the lower one. */
    private long[] pairs;

    private int size;

    /** With {@code copies}, only the copies of a member's data matter. */
    Dependents(Sites sites, int domain, Unit[] units, boolean copies) {
        pairs = new long[4 * units.length];
        for (int unit = 0; unit < units.length; unit++) {
            if (!copies) {
                add(sites, domain, unit, units[unit].runsAt());
                add(sites, domain, unit, units[unit].mayRunAt());
            }
            for (SiteNeed need : copies ? units[unit].living() : units[unit].serving()) {
                add(sites, domain, unit, need.sites());
            }
        }
        Arrays.sort(pairs, 0, size);
    }

    private void add(Sites sites, int domain, int unit, int... some) {
        for (int site : some) {
            int value = site < 0 ? -1 : sites.valueOf(domain, site);
            boolean wanted = value >= 0;
            for (int i = size - 1; wanted && i >= 0 && unit(i) == unit; i--) {
                wanted = value(i) != value;
            }
            if (wanted) {
                pairs = size < pairs.length ? pairs : Arrays.copyOf(pairs, 2 * size);
                pairs[size++] = (long) value << Integer.SIZE | unit;
            }
        }
    }

    int size() {
        return size;
    }

    int value(int pair) {
        return (int) (pairs[pair] >> Integer.SIZE);
    }

    int unit(int pair) {
        return (int) pairs[pair];
    }
}
