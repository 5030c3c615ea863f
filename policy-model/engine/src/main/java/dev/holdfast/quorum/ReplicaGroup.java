package dev.holdfast.quorum;

import dev.holdfast.policy.Goal.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The members that hold the same data, where they and their copies are, and what operations need.
 * For one thread. All margins are "units there, less units needed", under the failure that leaves
 * the fewest; negative means that the operation is lost.
 */
public final class ReplicaGroup {
    private final Sites sites;
    private final Unit[] units;
    private final ReplicaChoice choice;
    private final int external;
    private final int absent;
    private final QuorumNeeds needs;
    private final Failover restarts;
    private final Assume assume;
    private final boolean alike;
    private final int acknowledged;
    private final List<WorstFailure> found = new ArrayList<>();
    private final @Nullable Dependents[] dependents;
    private final Map<Object, List<Harm>> harms = new HashMap<>();
    private long work;
    private LongConsumer meter = _ -> {};
    private long metered;

    /**
     * @param external units elsewhere that are always up
     * @param absent units that should be there and are not
     * @param caps what limits restarts after a failure
     * @param assume which bound is given where a search is not carried to its end
     */
    public ReplicaGroup(
            Sites sites,
            List<Unit> units,
            ReplicaChoice choice,
            int external,
            int absent,
            QuorumNeeds needs,
            List<Failover.Cap> caps,
            Assume assume) {
        this.sites = sites;
        this.units = units.toArray(Unit[]::new);
        this.choice = choice;
        this.external = external;
        this.absent = absent;
        this.needs = needs;
        // At best a member that is up may be down, and leave its place to one that counts more.
        this.restarts = new Failover(sites, assume == Assume.BEST ? List.of() : caps);
        this.assume = assume;
        this.dependents = new @Nullable Dependents[2 * sites.domains()];
        boolean same = true;
        boolean weighted = false;
        for (Unit unit : this.units) {
            same &= unit.votes() == unit.serves();
            weighted |= unit.votes() > Math.max(1, unit.data());
        }
        this.alike = same;
        // Where a member has more votes than copies, the votes of a write do not count its copies.
        int declared = weighted ? needs.acks() : needs.acknowledged();
        // The copies that are current have caught up with those that acknowledged and fell behind.
        this.acknowledged =
                needs.acked() > 0 ? Math.min(needs.acked(), total(Measure.COPIES)) : declared;
    }

    /**
     * What a failure takes: members' votes, their data, those that can lead, or the last copies.
     */
    enum Measure {
        VOTES,
        DATA,
        LEADERS,
        COPIES;

        int of(Unit unit) {
            return switch (this) {
                case VOTES -> unit.votes();
                case DATA -> unit.serves();
                case LEADERS -> unit.leads();
                case COPIES -> unit.data();
            };
        }
    }

    /**
     * A failure, and what must be kept through it.
     *
     * @param lose how many values of each domain fail at once, outermost first
     * @param failover whether members may restart elsewhere before it is judged
     */
    public record Question(int[] lose, List<Operation> keep, boolean failover) {
        /** How many values fail at once. */
        public int size() {
            int size = 0;
            for (int count : lose) {
                size += count;
            }
            return size;
        }

        /** Whether these operations work with nothing further lost. */
        public static Question now(int domains, Operation... keep) {
            return new Question(new int[domains], List.of(keep), false);
        }
    }

    /** A value of a domain. */
    public record Loss(int domain, int value) {}

    /** A smallest failure that breaks something, and what it breaks. */
    public record Breaking(List<Loss> losses, List<Operation> lost) {}

    /** A measure, and how many of its units may be lost before the margin is 0. */
    private record Spare(Measure measure, int units) {}

    /** Reports its {@link #work} to a caller after each search. Returns this group. */
    public ReplicaGroup meteredBy(LongConsumer caller) {
        meter = caller;
        return this;
    }

    /** How many members were looked at for all answers so far. */
    public long work() {
        return work + restarts.work();
    }

    /** The margin under the worst failure of this size. */
    public int margin(Question question) {
        int margin = Integer.MAX_VALUE;
        for (Spare spare : spares(question.keep)) {
            margin = Math.min(margin, margin(question, spare));
        }
        return margin;
    }

    private int margin(Question question, Spare spare) {
        WorstFailure worst = worst(question.lose, spare.measure, question.failover);
        return spare.units - (assume == Assume.WORST ? worst.most() : worst.least());
    }

    /**
     * How far the group is from what a question asks for.
     *
     * @param byMembers whether fewer members in the worst values are nearer
     */
    public Shortfall shortfall(Question question, boolean byMembers) {
        int margin = margin(question);
        if (margin >= 0) {
            return Shortfall.NONE;
        }
        Measure measure =
                spares(question.keep).stream()
                        .min(Comparator.comparingInt(spare -> margin(question, spare)))
                        .orElseThrow()
                        .measure;
        boolean failover = question.failover && !isJoint(measure, true);
        List<Shortfall.Peak> peaks = new ArrayList<>();
        for (int domain = 0; domain < question.lose.length; domain++) {
            if (question.lose[domain] > 0) {
                List<Harm> each = losses(DomainOutage.of(sites), domain, measure, failover);
                peaks.add(
                        Shortfall.Peak.of(
                                each,
                                valuesOfMembers(domain),
                                byMembers,
                                choice.size() < units.length));
            }
        }
        return new Shortfall(-margin, peaks);
    }

    private IntStream valuesOfMembers(int domain) {
        return Arrays.stream(units)
                .filter(unit -> unit.runsAt() >= 0)
                .mapToInt(unit -> sites.valueOf(domain, unit.runsAt()));
    }

    /** The worst failure of a size; goals and exposure often ask for the same. */
    private WorstFailure worst(int[] lose, Measure measure, boolean failover) {
        for (WorstFailure known : found) {
            if (known.answers(lose, measure, failover)) {
                return known;
            }
        }
        WorstFailure worst = new WorstFailure(this, lose.clone(), measure, failover);
        found.add(worst);
        meter.accept(work() - metered);
        metered = work();
        return worst;
    }

    /**
     * A smallest failure, at most of the size asked for, that breaks something; if there is one.
     */
    public Optional<Breaking> breaking(Question question) {
        List<Spare> spares = spares(question.keep);
        for (int size = 0; size <= question.size(); size++) {
            for (int[] lose : sizes(question.lose, 0, size)) {
                for (Spare spare : spares) {
                    WorstFailure worst = worst(lose, spare.measure, question.failover);
                    if (worst.least() > spare.units) {
                        DomainOutage lost = worst.lost();
                        return Optional.of(
                                new Breaking(lost.losses(), lostOperations(lost, question)));
                    }
                }
            }
        }
        return Optional.empty();
    }

    /** All ways to lose {@code size} values, at most {@code most} of each domain. */
    private static List<int[]> sizes(int[] most, int domain, int size) {
        if (domain == most.length) {
            return size == 0 ? List.of(new int[most.length]) : List.of();
        }
        List<int[]> all = new ArrayList<>();
        for (int here = Math.min(size, most[domain]); here >= 0; here--) {
            for (int[] rest : sizes(most, domain + 1, size - here)) {
                rest[domain] = here;
                all.add(rest);
            }
        }
        return all;
    }

    private List<Operation> lostOperations(DomainOutage lost, Question question) {
        List<Operation> operations = new ArrayList<>();
        for (Operation operation : question.keep) {
            for (Spare spare : spares(List.of(operation))) {
                if (loss(lost, spare.measure, question.failover) > spare.units) {
                    operations.add(operation);
                    break;
                }
            }
        }
        return operations;
    }

    /**
     * The least number of nodes whose loss loses an operation; empty when the loss of {@code most}
     * nodes does not.
     */
    public OptionalInt nodesToLose(Operation operation, int most) {
        int[] lose = new int[sites.domains()];
        for (int nodes = 0; nodes <= most; nodes++) {
            lose[lose.length - 1] = nodes;
            if (margin(new Question(lose, List.of(operation), false)) < 0) {
                return OptionalInt.of(nodes);
            }
        }
        return OptionalInt.empty();
    }

    /** How many units each measure may lose before something that is kept is at its limit. */
    private List<Spare> spares(Collection<Operation> keep) {
        int votes = Integer.MAX_VALUE;
        int data = Integer.MAX_VALUE;
        int copies = Integer.MAX_VALUE;
        for (Operation operation : keep) {
            switch (operation) {
                case Read, Write -> {
                    votes = Math.min(votes, total(Measure.VOTES) - needs.votes(operation));
                    data = Math.min(data, total(Measure.DATA) - needs.data(operation));
                }
                case Data -> copies = Math.min(copies, total(Measure.COPIES) - needs.data());
                case Acked ->
                        copies =
                                Math.min(
                                        copies,
                                        needs.data() == 0
                                                ? total(Measure.COPIES)
                                                : acknowledged - 1 - absent);
            }
        }
        List<Spare> spares = new ArrayList<>(3);
        if (votes != Integer.MAX_VALUE) {
            spares.add(new Spare(Measure.VOTES, alike ? Math.min(votes, data) : votes));
            if (!alike) {
                spares.add(new Spare(Measure.DATA, data));
            }
            if (needs.leaders() > 0) {
                spares.add(new Spare(Measure.LEADERS, total(Measure.LEADERS) - needs.leaders()));
            }
        }
        if (copies != Integer.MAX_VALUE) {
            spares.add(new Spare(Measure.COPIES, copies));
        }
        return spares;
    }

    private int total(Measure measure) {
        int sum = 0;
        for (Unit unit : units) {
            sum += measure.of(unit);
        }
        return Math.min(choice.size(), sum) + external;
    }

    /** The loss of the worst choice of members. */
    int loss(DomainOutage lost, Measure measure, boolean failover) {
        return choice.worst(down(lost, measure, failover));
    }

    /** How many units are down, by rack. */
    private int[] down(DomainOutage lost, Measure measure, boolean failover) {
        work += units.length;
        int[] down = new int[choice.racks() + 1];
        boolean joint = isJoint(measure, failover);
        boolean[] restarted =
                joint ? restarts.after(units, lost, measure) : new boolean[units.length];
        for (int i = 0; i < units.length; i++) {
            if (!restarted[i] && !isThere(units[i], lost, measure, failover && !joint)) {
                down[rack(units[i])] += measure.of(units[i]);
            }
        }
        return down;
    }

    /** Whether it depends on other members whether one is there. */
    boolean isJoint(Measure measure, boolean failover) {
        return failover && measure != Measure.COPIES && restarts.limited();
    }

    private static boolean isThere(
            Unit unit, DomainOutage lost, Measure measure, boolean failover) {
        return measure == Measure.COPIES
                ? unit.lives(lost)
                : unit.isUp(lost) || (failover && unit.canRestart(lost));
    }

    /** A value of a domain, and how many units the worst choice of members loses with it. */
    record Harm(int value, int units) {}

    /** The loss with one more value of a domain lost. Not where it {@link #isJoint}. */
    List<Harm> losses(DomainOutage lost, int domain, Measure measure, boolean failover) {
        return byValue(
                domain,
                measure,
                down(lost, measure, failover),
                (unit, value) -> {
                    work++;
                    return !isThere(unit, lost.with(domain, value), measure, failover)
                            && isThere(unit, lost, measure, failover);
                });
    }

    /** The most that the loss of each value of a domain can add to a loss, descending. */
    List<Harm> harms(int domain, Measure measure) {
        return harms.computeIfAbsent(List.of(domain, measure), _ -> sortedHarms(domain, measure));
    }

    private List<Harm> sortedHarms(int domain, Measure measure) {
        List<Harm> all = byValue(domain, measure, new int[choice.racks() + 1], (_, _) -> true);
        all.removeIf(harm -> harm.units == 0);
        all.sort((one, other) -> Integer.compare(other.units, one.units));
        return all;
    }

    /** Whether the loss of a value takes a member that has to do with it. */
    private interface Takes {
        boolean test(Unit unit, int value);
    }

    /**
     * The loss for each value of a domain, ascending; values that take nobody are left out.
     *
     * @param down units that are down anyway, by rack
     */
    private List<Harm> byValue(int domain, Measure measure, int[] down, Takes takes) {
        Dependents all = dependents(domain, measure == Measure.COPIES);
        List<Harm> harms = new ArrayList<>();
        int[] taken = down.clone();
        boolean any = false;
        for (int i = 0; i < all.size(); i++) {
            Unit unit = units[all.unit(i)];
            if (measure.of(unit) > 0 && takes.test(unit, all.value(i))) {
                taken[rack(unit)] += measure.of(unit);
                any = true;
            }
            if (any && (i + 1 == all.size() || all.value(i + 1) != all.value(i))) {
                harms.add(new Harm(all.value(i), choice.worst(taken)));
                System.arraycopy(down, 0, taken, 0, down.length);
                any = false;
            }
        }
        return harms;
    }

    private Dependents dependents(int domain, boolean copies) {
        int at = 2 * domain + (copies ? 1 : 0);
        @Nullable Dependents known = dependents[at];
        if (known == null) {
            known = new Dependents(sites, domain, units, copies);
            dependents[at] = known;
        }
        return known;
    }

    private int rack(Unit unit) {
        int racks = choice.racks();
        return racks == 0 || unit.rack() == Unit.UNKNOWN ? racks : unit.rack();
    }

    /** Whether every member is up. */
    public boolean allServe() {
        DomainOutage nothing = DomainOutage.of(sites);
        return Arrays.stream(units).allMatch(unit -> unit.isUp(nothing));
    }

    /** Whether every member can run elsewhere when the sites where they run are lost. */
    public boolean allRestart() {
        int node = sites.domains() - 1;
        DomainOutage lost = DomainOutage.of(sites).with(node, Sites.ANY);
        for (Unit unit : units) {
            if (unit.runsAt() >= 0) {
                lost = lost.with(node, sites.valueOf(node, unit.runsAt()));
            }
        }
        DomainOutage all = lost;
        return Arrays.stream(units).allMatch(unit -> unit.canRestart(all));
    }

    Sites sites() {
        return sites;
    }

    /** Equal for groups that stand in equal domains and answer every question alike. */
    public Object fingerprint() {
        List<Integer> print = new ArrayList<>();
        sites.describe(print);
        for (Unit unit : units) {
            unit.describe(print);
        }
        print.addAll(List.of(absent, external, choice.size(), choice.least(), choice.most()));
        return List.of(print, needs);
    }

    /**
     * The shares of choices that are below what reads and writes need, at their limit, and above
     * it, with nothing further lost. They add up to 1.
     */
    public double[] exposure() {
        if (choice.size() < ReplicaChoice.ANY_NUMBER) {
            int spare = spares(List.of(Operation.Read, Operation.Write)).getFirst().units;
            return LossShares.of(choice, down(DomainOutage.of(sites), Measure.VOTES, false), spare);
        }
        int margin = margin(Question.now(sites.domains(), Operation.Read, Operation.Write));
        return new double[] {margin < 0 ? 1 : 0, margin == 0 ? 1 : 0, margin > 0 ? 1 : 0};
    }
}
