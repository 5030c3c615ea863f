package dev.holdfast.app.stories;

import dev.holdfast.app.stories.Life.Kind;
import dev.holdfast.app.stories.Life.Step;
import dev.holdfast.dryrun.Unanswerable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * A random life of one database, from a seed. It ends in a whole cluster.
 *
 * @param before steps that come before the database is created
 * @param size the seed by which the database gets one of its sizes
 */
record Story(World.Setting setting, List<Step> before, int size, List<Step> steps) {
    /** The first seed of the stories that destroy local disks. */
    static final long ENDANGERED = 1_000_000;

    /** The first seed of those that also wipe nodes under their old names, and have hostPaths. */
    static final long WIPED = 2_000_000;

    /** The first seed of those that only ask where a change ends: see {@link Changes}. */
    static final long CHANGING = 3_000_000;

    /** This seed and the lower ones have volumes with one copy that follows its pod. */
    static final long FOLLOWING = -1_000_000;

    /** These tell more than the others, so they come more often. */
    private static final List<Kind> KINDS =
            Stream.concat(
                            Stream.of(Kind.values())
                                    .filter(kind -> kind.compareTo(Kind.TROUBLE) < 0),
                            Stream.of(
                                    Kind.SCALE,
                                    Kind.SCALE,
                                    Kind.SCALE,
                                    Kind.DRAIN,
                                    Kind.DRAIN,
                                    Kind.CORDON,
                                    Kind.HEAL_ALL,
                                    Kind.FOLLOW_ADVICE))
                    .toList();

    private static final List<Kind> OF_STORAGE =
            List.of(
                    Kind.KILL_COPIES,
                    Kind.LOSE_DISK,
                    Kind.MOVE_COPIES,
                    Kind.REBUILD,
                    Kind.DRAIN,
                    Kind.STOP);

    private static final List<Kind> OF_ENDANGERED =
            Stream.concat(
                            EnumSet.range(Kind.WAIT_A_DAY, Kind.REINSTALL).stream(),
                            Stream.of(
                                    Kind.WAIT_A_DAY,
                                    Kind.HANG,
                                    Kind.LOSE_NODES,
                                    Kind.HEAL_ALL,
                                    Kind.HEAL_ALL,
                                    Kind.FENCE,
                                    Kind.REPLACE))
                    .toList();

    private static final List<Kind> OF_WIPED =
            Stream.concat(
                            OF_ENDANGERED.stream(),
                            Stream.of(
                                    Kind.INSTALL_NODES,
                                    Kind.INSTALL_NODES,
                                    Kind.INSTALL_NODES,
                                    Kind.WAIT_A_DAY,
                                    Kind.WAIT_A_DAY,
                                    Kind.EMPTY,
                                    Kind.DECLARE_DEAD))
                    .toList();

    private static final List<World.Disks> PLAIN =
            List.of(World.Disks.ZONAL, World.Disks.LOCAL, World.Disks.NETWORK);

    private static final List<List<String>> CLUSTERS =
            List.of(
                    List.of("a1", "b1", "c1"),
                    List.of("a1", "a2", "b1", "b2"),
                    List.of("a1", "a2", "b1", "b2", "c1", "c2"),
                    List.of("a1", "a2", "a3", "b1", "b2", "b3", "c1", "c2", "c3"));

    /**
     * The seeds of so many stories, of a twentieth as many that destroy local disks, of as many
     * about changes, and of a tenth as many whose copies follow.
     */
    static LongStream seeds(long stories) {
        return Stream.of(
                        LongStream.range(-stories / 2, (stories + 1) / 2),
                        LongStream.range(WIPED, WIPED + stories / 20),
                        LongStream.range(CHANGING, CHANGING + stories / 20),
                        LongStream.range(FOLLOWING - stories / 10, FOLLOWING))
                .flatMapToLong(seeds -> seeds);
    }

    /**
     * Seeds that follow each other go through all databases. Negative ones have replicated disks,
     * and those from {@link #ENDANGERED} destroy local disks.
     */
    static Story of(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        World.Setting setting =
                new World.Setting(
                        Database.ALL.get(Math.floorMod(seed, Database.ALL.size())),
                        PLAIN.get(random.nextInt(PLAIN.size())),
                        0,
                        random.nextBoolean(),
                        CLUSTERS.get(random.nextInt(CLUSTERS.size())),
                        seed);
        List<Step> steps =
                Stream.generate(() ->
                                new Step(
                                        KINDS.get(random.nextInt(KINDS.size())),
                                        random.nextInt(1000)))
                        .limit(12)
                        .toList();
        List<Step> before =
                random.nextInt(4) > 0
                        ? List.of()
                        : List.of(
                                new Step(
                                        random.nextBoolean() ? Kind.CORDON_ZONE : Kind.FILL_ZONE,
                                        random.nextInt(1000)));
        int size = random.nextInt(1000);
        List<Step> all = new ArrayList<>(steps);
        for (int i = 0; i < 2 && setting.database().troubles() != Troubles.Kind.NONE; i++) {
            // Early and before a wait, so that some troubles last in a cluster that is whole.
            int at = random.nextInt(i == 0 ? 2 : all.size());
            all.addAll(
                    at,
                    List.of(new Step(Kind.TROUBLE, random.nextInt(1000)), new Step(Kind.WAIT, 0))
                            .subList(0, 1 + random.nextInt(2)));
        }
        Story story = new Story(setting, before, size, all);
        if (seed >= CHANGING) {
            return story.changing(random);
        }
        if (seed >= ENDANGERED) {
            return story.endangered(random);
        }
        return seed < 0 ? story.replicated(random) : story;
    }

    /** Stories that few seeds come to. */
    static Stream<Story> written() {
        return Stream.of(lateZone(), twoRacksOnOneNode());
    }

    /**
     * Each member of a rack of Mimir keeps the other in its zone, so they must leave the node
     * together.
     */
    private static Story twoRacksOnOneNode() {
        Story mimir = of(-1880);
        return new Story(
                mimir.setting, List.of(), mimir.size, List.of(new Step(Kind.REPLACE, 426)));
    }

    /** A zone opens after the disks were made, so the advice empties one. */
    private static Story lateZone() {
        Database etcd =
                Database.ALL.stream()
                        .filter(each -> each.preset().name().equals("etcd"))
                        .findFirst()
                        .orElseThrow();
        return new Story(
                new World.Setting(etcd, World.Disks.ZONAL, 0, false, CLUSTERS.getLast(), 0),
                List.of(new Step(Kind.CORDON_ZONE, 0)),
                3,
                List.of(
                        new Step(Kind.WAIT, 0),
                        new Step(Kind.HEAL_ALL, 0),
                        new Step(Kind.FOLLOW_ADVICE, 3)));
    }

    private Story replicated(SplittableRandom random) {
        List<String> nodes = new ArrayList<>(setting.nodes());
        if (random.nextBoolean()) {
            nodes.add(ReplicatedDisks.BARE);
        }
        List<Step> all = new ArrayList<>(steps);
        for (int i = 0; i < 6; i++) {
            all.add(
                    random.nextInt(all.size()),
                    new Step(
                            OF_STORAGE.get(random.nextInt(OF_STORAGE.size())),
                            random.nextInt(1000)));
        }
        World.Disks disks =
                random.nextBoolean() ? World.Disks.REPLICATED : World.Disks.BESIDE_REPLICATED;
        boolean follows = setting.seed() <= FOLLOWING;
        return new Story(
                new World.Setting(
                        setting.database(),
                        follows ? World.Disks.FOLLOWING : disks,
                        follows ? 1 : 1 + random.nextInt(3),
                        setting.ordered(),
                        nodes,
                        setting.seed()),
                before,
                size,
                all);
    }

    private Story changing(SplittableRandom random) {
        List<Step> changes =
                Stream.generate(() ->
                                new Step(
                                        random.nextBoolean() ? Kind.ROLL : Kind.AUTOSCALE,
                                        random.nextInt(1000)))
                        .limit(8)
                        .toList();
        return new Story(setting, List.of(), size, changes);
    }

    private Story endangered(SplittableRandom random) {
        List<Step> all = new ArrayList<>(List.of(new Step(Kind.WAIT_A_DAY, 0)));
        // Most steps hit either the same members or all others, so that one side keeps the data.
        int side = random.nextInt(1024);
        List<Kind> kinds = setting.seed() >= WIPED ? OF_WIPED : OF_ENDANGERED;
        for (int i = 0; i < 10; i++) {
            int number = List.of(side, 1023 - side, random.nextInt(1024)).get(random.nextInt(3));
            all.add(new Step(kinds.get(random.nextInt(kinds.size())), number));
        }
        World.Disks disks =
                setting.seed() >= WIPED && random.nextInt(4) == 0
                        ? World.Disks.ENDANGERED_HOST_PATH
                        : World.Disks.ENDANGERED;
        if (disks == World.Disks.ENDANGERED_HOST_PATH) {
            // kubectl drain before a replacement leaves the data behind.
            all.add(new Step(Kind.DRAIN, random.nextInt(1000)));
        }
        return new Story(
                new World.Setting(
                        setting.database(),
                        disks,
                        0,
                        setting.ordered(),
                        setting.nodes(),
                        setting.seed()),
                List.of(),
                size,
                all);
    }

    /**
     * What went wrong, and all that happened before.
     *
     * @param kind the name of the broken promise, or of the exception
     */
    record Failure(Story story, String kind, String text) {
        long seed() {
            return story.setting.seed();
        }
    }

    private Optional<Failure> run() {
        return run(_ -> {});
    }

    /**
     * @param ended gets the world if the story ends well
     */
    Optional<Failure> run(Consumer<World> ended) {
        Life life = new Life(setting);
        try {
            live(life);
            ended.accept(life.world());
            return Optional.empty();
        } catch (Harm | IOException | Unanswerable | RuntimeException e) {
            List<String> pods =
                    life.world().pods().stream()
                            .map(pod ->
                                    pod.name()
                                            + "@"
                                            + pod.node().orElse("")
                                            + (pod.ready() ? "" : " (down)"))
                            .toList();
            return Optional.of(
                    new Failure(
                            this,
                            e instanceof Harm harm ? harm.promise.name() : e.getClass().getName(),
                            "%nseed %d: %s%n  %s%npods: %s%n%s%n"
                                    .formatted(
                                            setting.seed(),
                                            setting,
                                            String.join("\n  ", life.log),
                                            pods,
                                            e instanceof Harm
                                                    ? e.getMessage()
                                                    : e + " " + List.of(e.getStackTrace()))));
        }
    }

    /** Returns the known faults that it meets. */
    Set<KnownFault> knownFaults() throws IOException, Unanswerable {
        Life life = new Life(setting);
        live(life);
        return life.world().met;
    }

    private void live(Life life) throws IOException, Unanswerable {
        if (setting.seed() >= CHANGING) {
            new Changes(life).live(size, steps);
            return;
        }
        for (Step step : before) {
            life.take(step);
        }
        life.create(size);
        for (Step step : steps) {
            life.take(step);
        }
        life.take(new Step(Kind.START, 0));
        life.take(new Step(Kind.HEAL_ALL, 0));
        if (!setting.disks().areEndangered()) {
            life.emptyFullestNode();
            life.take(new Step(Kind.HEAL_ALL, 0));
            life.returnToSafety();
        }
    }

    /** Leaves out steps for as long as the story fails in the same way. */
    String shortest() {
        Failure failure = run().orElseThrow();
        List<Story> shorter = new ArrayList<>();
        for (int i = steps.size() - 1; i >= 0; i--) {
            List<Step> fewer = new ArrayList<>(steps);
            fewer.remove(i);
            shorter.add(new Story(setting, before, size, fewer));
        }
        if (!before.isEmpty()) {
            shorter.add(new Story(setting, List.of(), size, steps));
        }
        return shorter.stream()
                .filter(story -> story.run().filter(it -> it.kind.equals(failure.kind)).isPresent())
                .findFirst()
                .map(Story::shortest)
                .orElse(failure.text);
    }
}
