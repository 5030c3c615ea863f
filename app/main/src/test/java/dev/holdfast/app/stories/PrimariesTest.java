package dev.holdfast.app.stories;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.dryrun.advice.AdviceStep;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Where only an empty member can leave a zone, the advice picks no primary, whatever the preset.
 */
final class PrimariesTest {
    /** How two operators label a primary. */
    private static final Map<String, String> LABELS =
            new TreeMap<>(Map.of("cnpg.io/instanceRole", "primary", "spilo-role", "master"));

    @Test
    void noAdviceEmptiesAPrimary() throws IOException, Unanswerable {
        int checked = 0;
        for (Database database : Database.ALL) {
            checked += check(database);
        }
        assertThat(checked).isGreaterThan(Database.ALL.size() / 2);
    }

    /** Returns how many members it has tried as the primary. */
    private static int check(Database database) throws IOException, Unanswerable {
        World world =
                new World(
                        new World.Setting(
                                database,
                                World.Disks.LOCAL,
                                0,
                                false,
                                List.of("a1", "a2", "a3"),
                                0));
        database.parts()
                .forEach(part ->
                        world.create(part, part.sizes().contains(3) ? 3 : part.sizes().getFirst()));
        world.settle();
        world.pass(3600);
        world.settle();
        List.of("b1", "c1").forEach(world::heal);
        world.settle();

        // Whoever the advice would empty may be the primary.
        List<String> members = emptied(world, world.view());
        for (String member : members) {
            PodState pod = Objects.requireNonNull(world.view().pod(World.NAMESPACE, member));
            assertThat(pod.labels().values())
                    .as("%s of %s", member, database)
                    .doesNotContain("primary", "master", "leader");
            ClusterView promoted =
                    world.view()
                            .apply(
                                    new Change.PodPut(
                                            pod.with(fields -> {
                                                fields.labels = new HashMap<>(fields.labels);
                                                LABELS.forEach(fields.labels::putIfAbsent);
                                            })));

            assertThat(emptied(world, promoted)).as("%s", database).doesNotContain(member);
        }
        return members.size();
    }

    private static List<String> emptied(World world, ClusterView view) throws Unanswerable {
        return world
                .questions(view)
                .surviveBy(view.policies(World.NAMESPACE).getFirst().policy().key())
                .roles()
                .stream()
                .flatMap(role -> role.advice().goals().stream())
                .flatMap(goal -> goal.suggestions().stream())
                .flatMap(suggestion -> suggestion.steps().stream())
                .filter(step -> step.action() == AdviceStep.Action.Rebuild)
                .map(AdviceStep::subject)
                .distinct()
                .toList();
    }
}
