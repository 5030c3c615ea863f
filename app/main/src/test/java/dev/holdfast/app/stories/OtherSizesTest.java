package dev.holdfast.app.stories;

import static dev.holdfast.app.stories.World.NAMESPACE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.dryrun.advice.AdviceStep;
import dev.holdfast.dryrun.advice.Suggestion;
import dev.holdfast.dryrun.survive.Survive;
import dev.holdfast.eviction.EvictionCaller;
import dev.holdfast.guard.ScaleDowns;
import dev.holdfast.guard.Verdict;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.policy.Replication;
import dev.holdfast.status.Survival;
import dev.holdfast.testkit.Effort;
import dev.holdfast.view.Change;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.RoleMembers;
import dev.holdfast.view.StatefulSetState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * What Holdfast says about another size is what it says once the database has that size.
 *
 * <p>Advice must make its goals hold. A primary may restart beside a broken replica, and a healthy
 * database may shrink to its former size. {@code -Dholdfast.seed=N} makes other choices.
 */
final class OtherSizesTest {
    private static final List<String> NODES =
            List.of("a1", "a2", "a3", "b1", "b2", "b3", "c1", "c2", "c3");

    static final List<Database> DATABASES = Effort.some(Database.ALL);

    /** Each queue or collection has its own copies, which only a report can show. */
    private static final Set<String> STAY_UNKNOWN =
            Set.of(
                    "nats",
                    "qdrant",
                    "rabbitmq",
                    "rabbitmq-operator",
                    "solr",
                    "solr-bitnami",
                    "weaviate");

    private static final Set<Database> SHRUNK = new HashSet<>();
    private static final Set<Database> GROWN = new HashSet<>();

    /** The product says which databases are healthy and get advice, so it could empty both laws. */
    @AfterAll
    static void enoughWereTried() {
        assertThat(SHRUNK).hasSizeGreaterThanOrEqualTo(Effort.of(5, 36));
        assertThat(GROWN).hasSizeGreaterThanOrEqualTo(Effort.of(5, 52));
    }

    private static World started(Database database, List<String> nodes, int size)
            throws IOException {
        World world =
                new World(
                        new World.Setting(
                                database,
                                World.Disks.ZONAL,
                                0,
                                false,
                                nodes,
                                Long.getLong("holdfast.seed", 1)));
        database.parts()
                .forEach(part ->
                        world.create(
                                part,
                                part.sizes().contains(size) ? size : part.sizes().getFirst()));
        world.settle();
        return world;
    }

    private static void scale(World world, String name, int replicas) throws IOException {
        world.put(new Change.StatefulSetPut(world.set(name).withReplicas(replicas)));
        world.settle();
        world.pass(World.MAX_WAIT);
    }

    @ParameterizedTest
    @FieldSource("DATABASES")
    void aHealthyDatabaseShrinksToWhereItWas(Database database) throws IOException {
        for (Database.Part part : database.parts()) {
            for (int largest :
                    part.sizes().containsAll(List.of(3, 5)) ? List.of(4, 7) : List.<Integer>of()) {
                World world = started(database, NODES, 3);
                boolean healthy = isHealthyWithAllDataOnEach(world);
                scale(world, part.name(), largest);
                if (healthy
                        && world.view().policies(NAMESPACE).stream()
                                .flatMap(policy -> policy.roles().stream())
                                .allMatch(OtherSizesTest::hasAllDataOnEach)) {
                    shrink(world, part.name(), 3);
                    SHRUNK.add(database);
                }
            }
        }
    }

    private static boolean isHealthyWithAllDataOnEach(World world) {
        PolicyMembers policy = world.view().policies(NAMESPACE).getFirst();
        return policy.roles().stream().allMatch(OtherSizesTest::hasAllDataOnEach)
                && Survival.of(world.view(), policy).stream()
                        .filter(role -> role.members() > 1)
                        .flatMap(role -> role.goals().stream())
                        .allMatch(goal -> goal.result() == Result.HOLD);
    }

    private static boolean hasAllDataOnEach(RoleMembers role) {
        Replication copies = role.role().replication();
        return role.groups().size() == 1
                && copies.erasure().isEmpty()
                && copies.factor() == role.all().size()
                && !copies.by().equals(Optional.of(Replication.By.Any));
    }

    /** Takes the largest step that the guard allows, again and again. */
    private static void shrink(World world, String name, int least) throws IOException {
        List<Verdict> refusals = new ArrayList<>();
        for (int size = least; size < world.set(name).replicas(); size++) {
            StatefulSetState smaller = world.set(name).withReplicas(size);
            Verdict verdict =
                    new ScaleDowns(world.api, world.api)
                            .judge(
                                    world.view(),
                                    NAMESPACE,
                                    name,
                                    _ -> smaller,
                                    EvictionCaller.PERSON,
                                    world.now());
            if (verdict instanceof Verdict.Refused) {
                refusals.add(verdict);
            } else {
                scale(world, name, size);
                shrink(world, name, least);
            }
        }
        assertThat(world.set(name).replicas()).as("%s after %s", name, refusals).isEqualTo(least);
    }

    @ParameterizedTest
    @FieldSource("DATABASES")
    void adviceToGrowMakesItsGoalsHold(Database database) throws IOException, Unanswerable {
        grow(database, NODES.subList(0, 6), 3);
        grow(database, NODES, 2);
        grow(database, NODES, 1);
    }

    /** Returns the database with the Patroni setting that the advice asks for, if any. */
    private static Database configured(Database database, Suggestion advice) {
        return advice.steps().stream()
                .filter(step -> step.action() == AdviceStep.Action.AddSynchronous)
                .map(step ->
                        Map.of(
                                "synchronous_mode",
                                true,
                                "synchronous_node_count",
                                Integer.parseInt(step.to())))
                .map(patroni -> database.with(Map.of("spec", Map.of("patroni", patroni))))
                .findFirst()
                .orElse(database);
    }

    private static void grow(Database database, List<String> nodes, int size)
            throws IOException, Unanswerable {
        World before = started(database, nodes, size);
        for (Survive.OfRole role : before.questions(before.view()).survive(NAMESPACE).roles()) {
            Optional<Suggestion> fix =
                    role.advice().best().filter(best -> best.kind() == Suggestion.Kind.AddMembers);
            if (fix.isPresent()) {
                World world = started(configured(database, fix.get()), nodes, size);
                for (AdviceStep step : fix.get().steps()) {
                    if (step.action() == AdviceStep.Action.AddMember) {
                        String name = step.subject().substring(0, step.subject().lastIndexOf('-'));
                        world.put(
                                new Change.StatefulSetPut(
                                        world.set(name)
                                                .withReplicas(world.set(name).replicas() + 1)));
                    }
                }
                world.settle();
                PolicyMembers policy = world.view().policies(NAMESPACE).getFirst();
                // The other factors are settings of the database, which a story cannot change.
                IntStream.range(0, policy.roles().size())
                        .filter(index ->
                                policy.roles().get(index).role().name().equals(role.report().name())
                                        && hasAllDataOnEach(policy.roles().get(index)))
                        .forEach(index -> {
                            GROWN.add(database);
                            assertThat(Survival.goals(world.view(), policy, index))
                                    .filteredOn(goal -> fix.get().holds().contains(goal.index()))
                                    .as(
                                            "%s on %s after: %s",
                                            role.title(), world.setting.nodes(), fix.get().text())
                                    .isNotEmpty()
                                    .allMatch(goal ->
                                            goal.result()
                                                    == (STAY_UNKNOWN.contains(
                                                                    world.setting
                                                                            .database()
                                                                            .toString())
                                                            ? Result.UNKNOWN
                                                            : Result.HOLD));
                        });
                return;
            }
        }
    }
}
