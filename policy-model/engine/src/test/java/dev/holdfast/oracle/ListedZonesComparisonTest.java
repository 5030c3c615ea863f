package dev.holdfast.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Random worlds whose policy lists a zone without a node. */
class ListedZonesComparisonTest {
    private static final String EMPTY = "z9";
    private static final List<String> FULL = List.of("full-1", "full-2");

    static LongStream seeds() {
        return RandomWorlds.seeds(1);
    }

    private static World listing(World world) {
        List<Object> domains = new ArrayList<>();
        for (Tree domain : world.policy().at("spec", "domains").items()) {
            domains.add(
                    (domains.isEmpty() ? domain.with(List.of(EMPTY), "values") : domain).value());
        }
        return new World(world.objects(), world.policy().with(domains, "spec", "domains"));
    }

    private static boolean hasRequiredSpread(World world) {
        return world.policy().at("spec", "roles").items().stream()
                .flatMap(role -> role.at("spread").items().stream())
                .anyMatch(spread -> spread.at("mode").text("").equals("Required"));
    }

    private static Tree nodeOfTheEmptyZone(String name) {
        return KubernetesObjects.node(name)
                .with(EMPTY, "metadata", "labels", KubernetesObjects.ZONE)
                .with("r", "metadata", "labels", KubernetesObjects.RACK);
    }

    @ParameterizedTest(name = "world {0}")
    @MethodSource("seeds")
    void membersArePlacedAsIfTheZoneHadNodesThatAreFull(long seed) {
        World world = RandomWorlds.troubled(seed);
        World full =
                world.add(
                        FULL.stream().map(ListedZonesComparisonTest::nodeOfTheEmptyZone).toList());

        for (String pod : world.pending()) {
            Set<String> expected = new TreeSet<>(Engine.UNDER_TEST.allowedNodes(full, pod, false));
            expected.removeAll(FULL);
            assertThat(Engine.UNDER_TEST.allowedNodes(listing(world), pod, false))
                    .as("%s%n%s", pod, world)
                    .isEqualTo(expected);
            // A Required spread keeps the last room of a zone for a member that is tied to it.
            if (!hasRequiredSpread(world)) {
                assertThat(Engine.UNDER_TEST.allowedNodes(listing(world), pod, true).isEmpty())
                        .as("whether %s has no node after maxWait%n%s", pod, world)
                        .isEqualTo(Engine.UNDER_TEST.allowedNodes(world, pod, true).isEmpty());
            }
        }
    }

    @ParameterizedTest(name = "world {0}")
    @MethodSource("seeds")
    void goalsAndEvictionsAreThoseWithoutTheList(long seed) {
        World world = RandomWorlds.troubled(seed);

        assertThat(Engine.UNDER_TEST.goals(listing(world)))
                .isEqualTo(Engine.UNDER_TEST.goals(world));
        for (String pod : world.bound()) {
            assertThat(Engine.UNDER_TEST.mayBeEvicted(listing(world), pod))
                    .as("%s%n%s", pod, world)
                    .isEqualTo(Engine.UNDER_TEST.mayBeEvicted(world, pod));
        }
    }
}
