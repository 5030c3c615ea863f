package dev.holdfast.app.stories;

import dev.holdfast.app.stories.Story.Failure;
import dev.holdfast.testkit.Effort;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Runs stories to the last one, and tells what went wrong. */
final class Findings {
    private Findings() {}

    /**
     * Returns a text for each broken promise, with all its seeds and the shortest story of the
     * first. If none is broken, returns the promises that no story has reached. {@code
     * -Dholdfast.seed} tries one seed.
     */
    static List<String> of(LongStream seeds) {
        Long only = Long.getLong("holdfast.seed");
        Set<Harm.Promise> reached = ConcurrentHashMap.newKeySet();
        Consumer<World> ended = world -> reached.addAll(world.reached);
        if (only != null) {
            return texts(Story.of(only).run(ended).stream().toList());
        }
        List<Story> stories =
                Stream.concat(seeds.distinct().mapToObj(Story::of), Story.written()).toList();
        List<Failure> failures =
                stories.parallelStream().flatMap(story -> story.run(ended).stream()).toList();
        return !failures.isEmpty() || !Effort.IS_WHOLE
                ? texts(failures)
                : Stream.of(Harm.Promise.values())
                        .filter(promise -> !reached.contains(promise))
                        .map(promise -> "no story has checked " + promise)
                        .toList();
    }

    /** Returns a text for each promise that the stories of these seeds break. */
    static List<String> ofFailures(LongStream seeds) {
        return texts(
                seeds.parallel()
                        .mapToObj(Story::of)
                        .flatMap(story -> story.run(_ -> {}).stream())
                        .toList());
    }

    /**
     * Runs the first stories that wipe local disks. Returns a text for each broken promise, and one
     * if too many stories needed an excuse for a lost write.
     *
     * @param onHostPaths the highest share of such stories among those with hostPaths
     * @param onClaims the same among the others
     */
    static List<String> ofLocalDisks(long stories, double onHostPaths, double onClaims) {
        Map<World.Disks, Collection<Boolean>> excused = new ConcurrentHashMap<>();
        List<String> found =
                new ArrayList<>(
                        texts(
                                LongStream.range(Story.WIPED, Story.WIPED + stories)
                                        .parallel()
                                        .mapToObj(Story::of)
                                        .flatMap(story ->
                                                story
                                                        .run(world ->
                                                                excused.computeIfAbsent(
                                                                                world.setting
                                                                                        .disks(),
                                                                                _ ->
                                                                                        new ConcurrentLinkedQueue<>())
                                                                        .add(world.excused))
                                                        .stream())
                                        .toList()));
        excused.forEach((disks, each) -> {
            long count = each.stream().filter(Boolean::booleanValue).count();
            if (count
                    > each.size()
                            * (disks == World.Disks.ENDANGERED_HOST_PATH
                                    ? onHostPaths
                                    : onClaims)) {
                found.add(
                        "%d of %d stories on %s lose a write with an excuse"
                                .formatted(count, each.size(), disks));
            }
        });
        return found;
    }

    private static List<String> texts(List<Failure> failures) {
        return failures.stream()
                .collect(Collectors.groupingBy(Failure::kind, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(Findings::text)
                .toList();
    }

    private static String text(List<Failure> ofOneKind) {
        Failure first = ofOneKind.getFirst();
        return "%n%s fails for the seeds %s%s"
                .formatted(
                        first.kind(),
                        ofOneKind.stream().map(Failure::seed).toList(),
                        first.story().shortest());
    }
}
