package dev.holdfast.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.oracle.Engine.GoalAnswer;
import dev.holdfast.oracle.Engine.Result;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The engine against the reference on random worlds: equal where everything is known; where
 * something is not, the engine may say unknown, but never what some completion contradicts.
 *
 * <p>{@code -Dholdfast.worlds=1000000} tries more worlds.
 */
class EngineComparisonTest {
    private static final AtomicInteger DECIDED = new AtomicInteger();
    private static final AtomicInteger NEEDLESS = new AtomicInteger();

    static LongStream seeds() {
        return RandomWorlds.seeds(2);
    }

    @AfterAll
    static void printNeedlessUnknowns() {
        System.out.printf(
                "unknown where every completion agrees: %d of %d%n", NEEDLESS.get(), DECIDED.get());
    }

    @ParameterizedTest(name = "world {0}")
    @MethodSource("seeds")
    void answersAreThoseOfTheReference(long seed) {
        World world = RandomWorlds.troubled(seed);
        ReferenceModel reference = new ReferenceModel(world);
        List<ReferenceModel.GoalAnswers> goals = reference.goals();
        List<GoalAnswer> answers = Engine.UNDER_TEST.goals(world);
        assertThat(answers).hasSameSizeAs(goals);
        for (int i = 0; i < goals.size(); i++) {
            // The engine takes some members as not new, by their StatefulSet.
            if (isBounded(world, answers.get(i))
                    || reference.guessesARack()
                    || !reference.mayBeNew().isEmpty()) {
                lower(answers.get(i), goals.get(i), world);
            } else if (reference.allKnown()) {
                equal(answers.get(i), goals.get(i), world);
            } else {
                sound(answers.get(i), goals.get(i), world);
            }
        }
        for (String pod : world.bound()) {
            evictions(
                    Engine.UNDER_TEST.mayBeEvicted(world, pod),
                    reference.evictions(pod),
                    reference,
                    world,
                    pod);
        }
        if (!world.all("Replica").isEmpty()) {
            for (Tree node : world.all("Node")) {
                String name = World.name(node);
                boolean allowed = Engine.UNDER_TEST.mayDrainStorageOn(world, name);
                // The reference looks at reads and writes only, whatever the policy keeps.
                if (allowed || !hasRole(world, role -> role.evictionsKeepGoals)) {
                    evictions(
                            allowed,
                            reference.storageEvictions(name),
                            reference,
                            world,
                            "storage on " + name);
                }
            }
        }
        for (String pod : world.pending()) {
            placements(reference, world, pod, false);
            placements(reference, world, pod, true);
        }
    }

    /**
     * Restarts after a failure keep a Required spread of the whole role; the reference counts each
     * choice of members alone, which leaves more room.
     */
    private static boolean isBounded(Tree role, Tree goal) {
        return new Role(role).any()
                && goal.at("after").text("").equals("Failover")
                && !new Role(role).spread.isEmpty();
    }

    private static boolean isBounded(World world, GoalAnswer answer) {
        Tree role =
                world.policy().at("spec", "roles").items().stream()
                        .filter(one -> one.at("name").text("").equals(answer.role()))
                        .findFirst()
                        .orElseThrow();
        return isBounded(role, role.at("survive").items().get(answer.goal()));
    }

    private static boolean isBounded(World world) {
        return world.policy().at("spec", "roles").items().stream()
                .anyMatch(role ->
                        role.at("survive").items().stream()
                                .anyMatch(goal -> isBounded(role, goal)));
    }

    private static boolean hasRole(World world, Predicate<Role> which) {
        return world.policy().at("spec", "roles").items().stream().map(Role::new).anyMatch(which);
    }

    private static void lower(GoalAnswer answer, ReferenceModel.GoalAnswers expected, World world) {
        if (answer.result() == Result.HOLD) {
            assertThat(expected.result())
                    .as("%s, expected %s%n%s", answer, expected, world)
                    .isEqualTo(Result.HOLD);
        }
    }

    /** People read the name of a node that is its own zone; the reference marks it. */
    private static Set<String> names(List<String> values) {
        return values.stream()
                .map(value -> value.replace("/alone:", "/"))
                .collect(Collectors.toSet());
    }

    private static void equal(GoalAnswer answer, ReferenceModel.GoalAnswers expected, World world) {
        assertThat(answer.result())
                .as("%s, expected %s%n%s", answer, expected, world)
                .isEqualTo(expected.result());
        if (answer.result() != Result.UNKNOWN) {
            Survival.Answer known = expected.answers().getFirst();
            assertThat(answer.margin())
                    .as("%s, expected %s%n%s", answer, expected, world)
                    .isEqualTo(known.margin());
            if (answer.result() == Result.FAIL) {
                assertThat(known.breaking())
                        .as("%s%n%s", answer, world)
                        .anyMatch(failure ->
                                names(failure.values()).equals(Set.copyOf(answer.breakingFailure()))
                                        && isLost(answer, failure, world));
            }
        }
    }

    /**
     * The engine names one replica group and what that loses, the reference what all of them do.
     */
    private static boolean isLost(GoalAnswer answer, Survival.Breaking failure, World world) {
        boolean groups = hasRole(world, role -> Set.of("Labels", "Pattern").contains(role.by));
        return !answer.lost().isEmpty()
                && failure.lost().containsAll(answer.lost())
                && (groups || failure.lost().size() == answer.lost().size());
    }

    private static void sound(GoalAnswer answer, ReferenceModel.GoalAnswers expected, World world) {
        if (expected.result() != Result.UNKNOWN) {
            DECIDED.incrementAndGet();
            NEEDLESS.addAndGet(answer.result() == Result.UNKNOWN ? 1 : 0);
        }
        if (answer.result() != Result.UNKNOWN) {
            assertThat(answer.result())
                    .as("%s, expected %s%n%s", answer, expected, world)
                    .isEqualTo(expected.result());
        }
    }

    private static void evictions(
            boolean allowed,
            List<Boolean> completions,
            ReferenceModel reference,
            World world,
            String pod) {
        if (allowed
                || (completions.size() == 1 && !isBounded(world) && !reference.guessesARack())) {
            assertThat(completions).as("eviction of %s%n%s", pod, world).containsOnly(allowed);
        }
    }

    /**
     * The reference's values are exact where everything is known. Elsewhere the engine must only
     * allow a place if there is one; with Required data locality an unknown copy refuses even that.
     */
    private static void placements(
            ReferenceModel reference, World world, String pod, boolean late) {
        Set<String> allowed = Engine.UNDER_TEST.allowedNodes(world, pod, late);
        boolean waited = late || reference.isNeeded(pod);
        Places places = reference.places(pod);
        if (reference.allKnown() && !isBounded(world)) {
            assertThat(allowed)
                    .as("%s, waited %s: %s%n%s", pod, waited, places.values(waited), world)
                    .isEqualTo(places.allowed(waited));
        } else if (!hasRole(world, role -> role.localityRequired)) {
            Set<String> possible = places.values(waited).keySet();
            assertThat(possible).as("%s%n%s", pod, world).containsAll(allowed);
            assertThat(allowed.isEmpty()).as("%s%n%s", pod, world).isEqualTo(possible.isEmpty());
        }
    }
}
