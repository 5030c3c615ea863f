package dev.holdfast.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.policy.Goal.Operation;
import dev.holdfast.policy.Replication.Rack;
import dev.holdfast.quorum.ReplicaGroup.Question;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Random groups on few sites: every failure is tried, and the worst one must have been found. */
class WorstFailureTest {
    private static final int ZONES = 3;
    private static final Optional<Rack> AS_MANY_AS_POSSIBLE = Choices.rack(Optional.empty());

    static LongStream seeds() {
        return LongStream.range(0, 300);
    }

    /** A random group and the parts that it was made of. */
    private record Random(
            SplittableRandom dice, Sites sites, List<Unit> units, boolean any, QuorumNeeds needs) {
        static Random group(long seed) {
            SplittableRandom dice = new SplittableRandom(seed);
            Sites sites = new Sites(2);
            for (int node = 0; node < 5; node++) {
                int zone = dice.nextInt(8) == 0 ? Sites.ANY : dice.nextInt(ZONES);
                sites.add(new int[] {zone, node});
            }
            boolean any = dice.nextBoolean();
            List<Unit> units = new ArrayList<>();
            for (int i = dice.nextInt(2, 6); i > 0; i--) {
                units.add(unit(dice, any, units.size() % 2));
            }
            return new Random(
                    dice,
                    sites,
                    units,
                    any,
                    new QuorumNeeds(
                            dice.nextInt(1, 4),
                            dice.nextInt(1, 4),
                            dice.nextInt(1, 3),
                            dice.nextInt(1, 4)));
        }

        private static Unit unit(SplittableRandom dice, boolean any, int rack) {
            int[] copies =
                    IntStream.range(0, 5).filter(_ -> dice.nextInt(3) == 0).distinct().toArray();
            SiteNeed attached = new SiteNeed(copies, Math.min(copies.length, dice.nextInt(1, 4)));
            int[] elsewhere = IntStream.range(0, 5).filter(_ -> dice.nextBoolean()).toArray();
            return new Unit(
                    any ? 1 : dice.nextInt(3),
                    any ? 1 : dice.nextInt(3),
                    rack,
                    dice.nextInt(-1, 5),
                    elsewhere,
                    new SiteNeed[] {attached},
                    new SiteNeed[] {new SiteNeed(copies, Math.min(copies.length, 1))});
        }

        ReplicaGroup replicaGroup() {
            ReplicaChoice choice =
                    any
                            ? ReplicaChoice.of(units, 3, 2, AS_MANY_AS_POSSIBLE, Assume.WORST)
                            : ReplicaChoice.EVERYBODY;
            return new ReplicaGroup(sites, units, choice, 0, 0, needs, List.of(), Assume.WORST);
        }

        /** What is left for an operation, less what it needs, in the choice that has least. */
        int margin(DomainOutage lost, Operation operation, boolean failover) {
            int[] racks = units.stream().mapToInt(Unit::rack).toArray();
            List<Integer> choices =
                    any
                            ? Choices.of(racks, 3, AS_MANY_AS_POSSIBLE)
                            : List.of((1 << units.size()) - 1);
            return choices.stream()
                    .mapToInt(set -> margin(set, lost, operation, failover))
                    .min()
                    .orElseThrow();
        }

        private int margin(int set, DomainOutage lost, Operation operation, boolean failover) {
            int votes = 0;
            int data = 0;
            int living = 0;
            int all = 0;
            for (int i = 0; i < units.size(); i++) {
                if ((set >> i & 1) == 1) {
                    Unit unit = units.get(i);
                    boolean up = unit.isUp(lost) || (failover && unit.canRestart(lost));
                    votes += up ? unit.votes() : 0;
                    data += up ? unit.data() : 0;
                    living += unit.lives(lost) ? unit.data() : 0;
                    all += unit.data();
                }
            }
            return switch (operation) {
                case Read -> Math.min(votes - needs.read(), data - needs.data());
                case Write -> Math.min(votes - needs.write(), data - needs.acks());
                case Data -> living - needs.data();
                case Acked -> copiesOfAWrite() - 1 - (all - living);
            };
        }

        /** Votes count copies only where no member has more votes than copies. */
        private int copiesOfAWrite() {
            return units.stream().anyMatch(unit -> unit.votes() > Math.max(1, unit.data()))
                    ? needs.acks()
                    : Math.max(needs.write(), needs.acks());
        }

        /** The least margin over all failures of at most so many zones and nodes. */
        int least(int[] lose, Operation operation, boolean failover) {
            int least = Integer.MAX_VALUE;
            for (int zones = 0; zones < 1 << ZONES; zones++) {
                for (int nodes = 0; nodes < 1 << sites.size(); nodes++) {
                    if (Integer.bitCount(zones) <= lose[0] && Integer.bitCount(nodes) <= lose[1]) {
                        least =
                                Math.min(
                                        least,
                                        margin(lost(lose, zones, nodes), operation, failover));
                    }
                }
            }
            return least;
        }

        private DomainOutage lost(int[] lose, int zones, int nodes) {
            DomainOutage lost = DomainOutage.of(sites, lose);
            for (int zone = 0; zone < ZONES; zone++) {
                lost = (zones >> zone & 1) == 1 ? lost.with(0, zone) : lost;
            }
            for (int node = 0; node < sites.size(); node++) {
                lost = (nodes >> node & 1) == 1 ? lost.with(1, node) : lost;
            }
            return lost;
        }
    }

    @ParameterizedTest(name = "group {0}")
    @MethodSource("seeds")
    void marginIsThatOfTheWorstOfAllFailures(long seed) {
        Random random = Random.group(seed);
        int[] lose = {random.dice.nextInt(3), random.dice.nextInt(3)};
        boolean failover = random.dice.nextBoolean();
        ReplicaGroup group = random.replicaGroup();
        for (Operation operation : Operation.values()) {
            int least = random.least(lose, operation, failover);
            Question question = new Question(lose, List.of(operation), failover);
            assertThat(group.margin(question)).as("%s", operation).isEqualTo(least);
            assertThat(group.breaking(question).isPresent()).isEqualTo(least < 0);
        }
    }

    @ParameterizedTest(name = "group {0}")
    @MethodSource("seeds")
    void breakingFailureIsASmallestOne(long seed) {
        Random random = Random.group(seed);
        int[] lose = {0, 3};
        random.replicaGroup()
                .breaking(new Question(lose, List.of(Operation.Data), false))
                .ifPresent(breaking -> {
                    int nodes = breaking.losses().size();
                    assertThat(random.least(new int[] {0, nodes}, Operation.Data, false))
                            .isNegative();
                    if (nodes > 0) {
                        assertThat(random.least(new int[] {0, nodes - 1}, Operation.Data, false))
                                .isNotNegative();
                    }
                });
    }

    /**
     * Each of 60 members has copies on its node and on the seventh after it, in a ring. The loss of
     * 6 nodes takes at most 5 members, which shows only when all 50 million ways have been tried.
     */
    @Test
    void searchThatIsNotCarriedToItsEndBoundsTheMargin() {
        assertThat(ring(Assume.WORST)).isLessThan(60 - 1 - 5);
        assertThat(ring(Assume.BEST)).isGreaterThanOrEqualTo(60 - 1 - 5);
    }

    private static int ring(Assume assume) {
        int size = 60;
        Sites sites = new Sites(1);
        IntStream.range(0, size).forEach(node -> sites.add(new int[] {node}));
        List<Unit> units = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            SiteNeed[] copies = {new SiteNeed(new int[] {i, (i + 7) % size}, 1)};
            units.add(new Unit(1, 1, 0, i, new int[0], copies, copies));
        }
        return new ReplicaGroup(
                        sites,
                        units,
                        ReplicaChoice.EVERYBODY,
                        0,
                        0,
                        new QuorumNeeds(1, 1, 1, 1),
                        List.of(),
                        assume)
                .margin(new Question(new int[] {6}, List.of(Operation.Data), false));
    }
}
