package dev.holdfast.quorum;

import dev.holdfast.quorum.ReplicaGroup.Measure;
import java.util.ArrayList;
import java.util.List;

/**
 * Which members can restart elsewhere together after a failure.
 *
 * <p>Several members can move at once, but not to a node that they may not share.
 */
public final class Failover {
    /** Tries before the best way that was found has to do. */
    private static final int BUDGET = 5_000;

    private final Sites sites;
    private final List<Cap> caps;
    private long work;

    /** At most so many members in one value of a domain. */
    public record Cap(int domain, int max) {}

    Failover(Sites sites, List<Cap> caps) {
        this.sites = sites;
        this.caps = caps;
    }

    /** Whether the restart of one member may stand in the way of another's. */
    boolean limited() {
        return !caps.isEmpty();
    }

    /** Whether each member restarts, so that together they have the most units. */
    boolean[] after(Unit[] units, DomainOutage lost, Measure measure) {
        boolean[] restarted = new boolean[units.length];
        List<Integer> movers = new ArrayList<>();
        List<Integer> taken = new ArrayList<>();
        for (int i = 0; i < units.length; i++) {
            if (units[i].isUp(lost)) {
                taken.add(units[i].runsAt());
            } else if (units[i].canRestart(lost)) {
                restarted[i] = true;
                movers.add(i);
            }
        }
        if (!caps.isEmpty() && !movers.isEmpty()) {
            Search search = new Search(units, lost, measure, movers);
            // Where members already break a cap, no restart keeps it.
            if (taken.stream().noneMatch(site -> search.exceeds(site, taken, 0))) {
                search.place(0, taken, 0);
                work += (long) search.tries * units.length;
            }
            movers.forEach(mover -> restarted[mover] = search.best.contains(mover));
        }
        return restarted;
    }

    /** How many members were looked at so far. */
    long work() {
        return work;
    }

    private final class Search {
        private final Unit[] units;
        private final DomainOutage lost;
        private final Measure measure;
        private final List<Integer> movers;
        private final int all;
        private final List<Integer> placed = new ArrayList<>();
        private List<Integer> best = List.of();
        private int most = -1;
        private int tries;

        Search(Unit[] units, DomainOutage lost, Measure measure, List<Integer> movers) {
            this.units = units;
            this.lost = lost;
            this.measure = measure;
            this.movers = movers;
            this.all = movers.stream().mapToInt(mover -> measure.of(units[mover])).sum();
        }

        void place(int at, List<Integer> taken, int weight) {
            if (weight > most) {
                most = weight;
                best = List.copyOf(placed);
            }
            if (at == movers.size() || most == all || ++tries >= BUDGET) {
                return;
            }
            int mover = movers.get(at);
            for (int site : units[mover].mayRunAt()) {
                if (!lost.has(site) && !exceeds(site, taken, 1)) {
                    taken.add(site);
                    placed.add(mover);
                    place(at + 1, taken, weight + measure.of(units[mover]));
                    placed.removeLast();
                    taken.removeLast();
                }
            }
            place(at + 1, taken, weight);
        }

        /** Whether so many more members with a site's values are more than a cap allows. */
        boolean exceeds(int site, List<Integer> taken, int more) {
            for (Cap cap : caps) {
                int value = sites.valueOf(cap.domain, site);
                long there =
                        taken.stream().filter(at -> sites.valueOf(cap.domain, at) == value).count();
                if (value >= 0 && there + more > cap.max) {
                    return true;
                }
            }
            return false;
        }
    }
}
