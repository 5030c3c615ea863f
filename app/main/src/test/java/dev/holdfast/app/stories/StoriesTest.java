package dev.holdfast.app.stories;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.policy.Goal.Operation;
import dev.holdfast.presets.Presets;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.presets.format.Preset;
import dev.holdfast.testkit.Effort;
import dev.holdfast.view.PolicyMembers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * Nobody is worse off with Holdfast than without it, whichever database they run.
 *
 * <p>A {@link Story} is a random life of one database: it is scaled, rolled, drained, stopped and
 * deleted, while nodes and zones fill up, fail and heal. The presets, generated policies, the pod
 * webhook, placement and the guard are real. The StatefulSet controller, the scheduler and the
 * disks are small models. {@link Harm.Promise} lists what must hold after each step that changes
 * something, and after each long wait. The test also fails if no story has reached one of these
 * checks.
 *
 * <p>Stories with a negative seed run on the model of Longhorn, half of them with {@code
 * dataLocality: Required}. Their copies fail, move, are rebuilt and lose their disks. Holdfast sees
 * only the model's objects, while the test knows which disks have the last write. From {@link
 * Story#FOLLOWING} down, each volume has one copy that follows its pod.
 *
 * <p>Stories from {@link Story#ENDANGERED} destroy local disks, and check only {@code --replace}
 * and {@code move}, against {@link LastWrites}. No yes may leave the last write only on disks that
 * are destroyed or being deleted. From {@link Story#WIPED}, another tool also installs nodes again
 * under their old names, and a quarter of the databases keep their data in a hostPath. A yes is
 * excused where Kubernetes has forgotten what Holdfast needs, and the test fails if too many
 * stories need that excuse. With a report, no story may need it. A node whose data old and healthy
 * members have must get a yes.
 *
 * <p>Stories from {@link Story#CHANGING} change a healthy cluster: Deployments roll with each
 * strategy, Jobs choose the disks of instances, and an autoscaler removes underused nodes. Each
 * goal that held before a change must hold after it under {@code Enforce}.
 *
 * <p>All stories run to their end. For each broken promise, the test then prints all seeds, and the
 * shortest story of the first. {@code -Dholdfast.seed=N} runs one story again, and {@code
 * -Dholdfast.stories=N} sets how many run. A harmless fault that is not fixed goes into {@link
 * KnownFault}, with its cause and a seed.
 */
final class StoriesTest {
    /**
     * Static pods and what stands for them have no owner's spec. Any RabbitMQ of three is a guess.
     */
    private static final List<String> NEVER_ENFORCED =
            List.of(
                    "etcd-kubernetes",
                    "etcd-static",
                    "etcd-embedded",
                    "etcd-assumed",
                    "rabbitmq-image");

    /**
     * Advice to grow to two members, and to move a member with a role that only warns. Then copies
     * that all move, a member that never gets its volume, a new volume in the old place, and two
     * members that must pause. Then a member that has moved and cannot start, and a primary on a
     * cordoned node. Then a member whose copies are all on drained nodes, advice that makes the
     * goals stricter, and an exemption that does not free the node. Then a dead node that is
     * replaced while another member has an empty volume, or an old one. Last, advice to start a
     * member empty on a node whose disk has failed.
     */
    private static final long[] RARE = {
        15_286, 17_579, 44_965, 58_415, -341, -691, -541, -642, -1491, -1206, 1472, -1242, -1035,
        -1025, -1962, -1668, -3903
    };

    /**
     * A database that is installed again on its disks and does not start. A fenced node whose
     * member wrote alone. Other members whose nodes are being deleted, or whose claims are. Last,
     * other members that are Ready on new volumes, or on old ones that nobody could fill, also
     * beside a hostPath that is older than its pod, or whose pod was Pending for a day, and new
     * PVCs of volumes that differ in age. And Cassandra, whose report does not show who has a
     * write, also if a pod returns to an old hostPath and hangs. And a cache that keeps its data in
     * a hostPath.
     */
    private static final long[] LAST_DISKS = {
        1_000_001, 1_056_273, 1_031_458, 1_000_037, 1_028_202, 1_001_262, 1_001_764, 1_001_154,
        1_000_830, 1_001_211, 2_000_642, 2_001_247, 2_001_014, 2_000_656, 2_000_634, 2_000_800,
        2_002_709, 2_000_858, 2_002_103
    };

    /**
     * A member is replaced right after a scale-up, and so may be a new one. Then drains by kubectl
     * that leave members down, a primary that restarts while its replica is down, and a refusal
     * that names a member which could move. Last, a badly placed shard that is smaller than
     * another.
     */
    private static final long[] HARMLESS = {
        -1617, -3063, -635, -1880, -3291, -3651, 1948, -17_904, 1498
    };

    /**
     * Members return on disks that have missed writes, and catch up: after a scale-down and a
     * scale-up, in databases whose members each collect all data, and after a day without a node.
     */
    private static final long[] CATCHING_UP = {
        2_000_961, 2_002_326, 2_002_779, 2_001_896, 2_002_805
    };

    @Test
    void noStoryDoesHarm() {
        // The seeds take the databases in turn, and in a whole run each gets at least one story.
        int databases = Database.ALL.size();
        long stories =
                Math.max(
                        Effort.of(0, databases),
                        Long.getLong("holdfast.stories", Effort.of(10, 4 * databases)));

        LongStream pinned =
                Stream.of(RARE, LAST_DISKS, HARMLESS, CATCHING_UP).flatMapToLong(LongStream::of);

        assertThat(Findings.of(LongStream.concat(Story.seeds(stories), pinned))).isEmpty();
    }

    @Test
    void noMoreLostWritesAreExcusedThanKubernetesHides() {
        assertThat(Findings.ofLocalDisks(Effort.of(6, 120), 0)).isEmpty();
    }

    @Test
    void aChangeEndsWithTheGoalsThatItBeganWith() {
        long stories = Long.getLong("holdfast.stories", Effort.of(10, 200));
        assertThat(Findings.ofFailures(LongStream.range(Story.CHANGING, Story.CHANGING + stories)))
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aKnownFaultIsStillThere(KnownFault fault) throws IOException, Unanswerable {
        assertThat(Story.of(fault.seed).knownFaults())
                .as("once it is mended, remove it")
                .contains(fault);
    }

    @Test
    void eachPresetThatCanBeEnforcedHasADatabase() {
        List<String> told = new ArrayList<>(NEVER_ENFORCED);
        Database.ALL.forEach(database -> told.add(database.preset().name()));

        assertThat(told)
                .containsAll(
                        Presets.builtIn().stream()
                                .filter(preset -> !preset.roles().isEmpty())
                                .map(Preset::name)
                                .toList());
    }

    @ParameterizedTest
    @FieldSource("dev.holdfast.app.stories.Database#ALL")
    void eachDatabaseIsKnownByItsPresetAndEnforced(Database database) throws IOException {
        World world =
                new World(
                        new World.Setting(
                                database,
                                World.Disks.ZONAL,
                                0,
                                false,
                                List.of("a1", "b1", "c1"),
                                0));
        database.parts().forEach(part -> world.create(part, part.sizes().getFirst()));
        world.settle();

        assertThat(Databases.of(world.view(), Presets.builtIn(), database.resources()).recognised())
                .map(found -> found.preset().name())
                .containsOnly(database.preset().name());
        assertThat(world.view().policies(World.NAMESPACE))
                .singleElement()
                .matches(PolicyMembers::isEnforced, "is enforced");
    }

    /**
     * {@link Count} takes its quorums from the policy under test. These are model-labelled, from
     * how each database replicates.
     */
    @ParameterizedTest
    @CsvSource({
        "etcd, 3",
        "etcd-image, 3",
        "etcd-operator, 3",
        "zookeeper, 3",
        "zookeeper-image, 3",
        "kafka-zookeeper, 3",
        "clickhouse-keeper, 3",
        "consul, 3",
        "vault, 3",
        "mariadb-galera, 3",
        "mysql-oracle, 3",
        "mongodb-community, 3",
        "postgres, 1",
        "dragonfly, 1",
        "alertmanager, 1",
        "prometheus, 1"
    })
    void theStoriesCountWithTheQuorumThatADatabaseOfFiveHas(String preset, int needed)
            throws IOException {
        Database database =
                Database.ALL.stream()
                        .filter(each -> each.toString().equals(preset))
                        .findFirst()
                        .orElseThrow();
        World world =
                new World(
                        new World.Setting(
                                database,
                                World.Disks.ZONAL,
                                0,
                                false,
                                List.of("a1", "a2", "b1", "b2", "c1", "c2"),
                                0));
        world.create(database.parts().getFirst(), 5);
        world.settle();
        Count count = new Count(world.view().policies(World.NAMESPACE), world.members.values());

        assertThat(count.failing(pod -> pod.ordinal().orElseThrow() < needed)).isEmpty();
        assertThat(count.failing(pod -> pod.ordinal().orElseThrow() < needed - 1))
                .extracting(Count.Failure::operation)
                .contains(Operation.Write);
    }
}
