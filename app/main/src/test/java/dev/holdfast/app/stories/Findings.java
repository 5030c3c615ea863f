package dev.holdfast.app.stories;

import dev.holdfast.app.stories.Story.Failure;
import dev.holdfast.testkit.Effort;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Predicate;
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
     * if too many stories needed an excuse for a lost write. With a report, none may need one.
     *
     * @param share the highest share of such stories
     */
    static List<String> ofLocalDisks(long stories, double share) {
        Collection<Excuses> all = new ConcurrentLinkedQueue<>();
        List<String> found =
                new ArrayList<>(
                        texts(
                                LongStream.range(Story.WIPED, Story.WIPED + stories)
                                        .parallel()
                                        .mapToObj(Story::of)
                                        .flatMap(story ->
                                                story
                                                        .run(world -> all.add(new Excuses(world)))
                                                        .stream())
                                        .toList()));
        List<Excuses> ended = List.copyOf(all);
        Stream.of(
                        tooMany("without a report", ended, Excuses::unasked, share),
                        tooMany("with a report", ended, Excuses::reported, 0))
                .forEach(text -> text.ifPresent(found::add));
        return found;
    }

    /** Whether a story needed an excuse without a report, and with one. */
    private record Excuses(long seed, boolean unasked, boolean reported) {
        Excuses(World world) {
            this(world.setting.seed(), world.excused, world.excusedWithReport);
        }
    }

    private static Optional<String> tooMany(
            String kind, List<Excuses> stories, Predicate<Excuses> excused, double share) {
        List<Long> seeds = stories.stream().filter(excused).map(Excuses::seed).sorted().toList();
        String text =
                "%d of %d stories %s lose a write with an excuse"
                        .formatted(seeds.size(), stories.size(), kind);
        System.out.println(text);
        return Optional.of(text + ": " + seeds).filter(_ -> seeds.size() > stories.size() * share);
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
