package dev.holdfast.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.offset;

import dev.holdfast.policy.Replication.Rack;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The formulas for {@code by: Any} against all choices that the database may make. */
class ReplicaChoiceTest {
    private static final int MEMBERS = 5;

    static Stream<Optional<Rack>> rules() {
        return Stream.of(
                Optional.empty(),
                Choices.rack(Optional.empty()),
                Choices.rack(Optional.of(1)),
                Choices.rack(Optional.of(2)));
    }

    private static ReplicaChoice any(int[] racks, int factor, Optional<Rack> rule, Assume assume) {
        List<Unit> units =
                Arrays.stream(racks).mapToObj(rack -> Unit.local(1, 1, rack, 0)).toList();
        return ReplicaChoice.of(
                units, factor, Arrays.stream(racks).max().orElse(-1) + 1, rule, assume);
    }

    private static int worst(List<Integer> choices, int down) {
        return choices.stream().mapToInt(set -> Integer.bitCount(set & down)).max().orElse(0);
    }

    @ParameterizedTest
    @MethodSource("rules")
    void worstChoiceLosesWhatEnumerationSays(Optional<Rack> rule) {
        for (int[] racks : Choices.racks(MEMBERS)) {
            for (int factor = 1; factor <= MEMBERS + 1; factor++) {
                ReplicaChoice any = any(racks, factor, rule, Assume.WORST);
                List<Integer> choices = Choices.of(racks, factor, rule);
                for (int down = 0; down < 1 << MEMBERS; down++) {
                    assertThat(any.worst(Choices.count(down, racks, any.racks() + 1)))
                            .as("racks %s, factor %d, down %x", any.inRack(), factor, down)
                            .isEqualTo(worst(choices, down));
                }
            }
        }
    }

    /** Nothing tells the racks of the last two members, so each was given one of its own. */
    @ParameterizedTest
    @MethodSource("rules")
    void madeUpRacksNeverMakeALossSmaller(Optional<Rack> rule) {
        Rack rack = rule.orElseGet(() -> Choices.rack(Optional.of(3)).orElseThrow());
        for (int[] racks : Choices.racks(MEMBERS)) {
            int[] seen = racks.clone();
            int known = Arrays.stream(racks, 0, MEMBERS - 2).max().orElseThrow() + 1;
            seen[MEMBERS - 2] = known;
            seen[MEMBERS - 1] = known + 1;
            for (int factor = 1; factor < MEMBERS; factor++) {
                ReplicaChoice any =
                        any(seen, factor, Optional.of(rack), Assume.WORST)
                                .withAnyRackFor(List.of(known, known + 1), rack);
                List<Integer> choices = Choices.of(racks, factor, Optional.of(rack));
                for (int down = 0; down < 1 << MEMBERS; down++) {
                    assertThat(any.worst(Choices.count(down, seen, any.racks() + 1)))
                            .as(
                                    "racks %s, factor %d, down %x",
                                    Arrays.toString(racks), factor, down)
                            .isGreaterThanOrEqualTo(worst(choices, down));
                }
            }
        }
    }

    /** The last member's rack is unknown: it may be one of the others' or its own. */
    @ParameterizedTest
    @MethodSource("rules")
    void unknownRackLeavesTheTruthBetweenTheBounds(Optional<Rack> rule) {
        for (int[] racks : Choices.racks(MEMBERS)) {
            int[] seen = racks.clone();
            seen[MEMBERS - 1] = Unit.UNKNOWN;
            for (int factor = 1; factor <= MEMBERS; factor++) {
                ReplicaChoice high = any(seen, factor, rule, Assume.WORST);
                ReplicaChoice low = any(seen, factor, rule, Assume.BEST);
                List<Integer> choices = Choices.of(racks, factor, rule);
                for (int down = 0; down < 1 << MEMBERS; down++) {
                    int set = down;
                    int[] counts = new int[high.racks() + 1];
                    IntStream.range(0, MEMBERS)
                            .filter(member -> (set >> member & 1) == 1)
                            .map(member -> seen[member] < 0 ? high.racks() : seen[member])
                            .forEach(rack -> counts[rack]++);
                    assertThat(worst(choices, down))
                            .as("racks %s, factor %d, down %x", seen, factor, down)
                            .isBetween(low.worst(counts), high.worst(counts));
                }
            }
        }
    }

    @ParameterizedTest
    @MethodSource("rules")
    void unknownRackLeavesNoDoubtWhereEverybodyIsDown(Optional<Rack> rule) {
        int[] racks = {0, 1, Unit.UNKNOWN};
        int[] down = {1, 1, 1};

        for (Assume assume : Assume.values()) {
            assertThat(any(racks, 3, rule, assume).worst(down)).isEqualTo(3);
        }
    }

    @ParameterizedTest
    @MethodSource("rules")
    void sharesOfChoicesAreCounted(Optional<Rack> rule) {
        for (int[] racks : Choices.racks(MEMBERS)) {
            for (int factor = 1; factor <= MEMBERS; factor++) {
                ReplicaChoice any = any(racks, factor, rule, Assume.WORST);
                List<Integer> choices = Choices.of(racks, factor, rule);
                for (int down = 0; down < 1 << MEMBERS; down++) {
                    double[] counted = new double[3];
                    for (int set : choices) {
                        counted[1 - Integer.signum(Integer.bitCount(set & down) - 1)] += 1;
                    }
                    double[] shares = Arrays.stream(counted).map(c -> c / choices.size()).toArray();
                    assertThat(LossShares.of(any, Choices.count(down, racks, any.racks() + 1), 1))
                            .as("racks %s, factor %d, down %x", racks, factor, down)
                            .containsExactly(shares, offset(1e-9));
                }
            }
        }
    }
}
