package dev.holdfast.operations.drain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.harness.longhorn.LonghornModel;
import dev.holdfast.operations.drain.DrainOptions.Flag;
import dev.holdfast.testkit.Effort;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Seeded drains beside a Longhorn that learns late. The model knows which disks have the last
 * write.
 *
 * <p>The real drain runs with and without {@code --replace}, with crashes, and with volumes that
 * are detached or lack a PVC or a PersistentVolume. An administrator follows its advice, adds
 * replicas and runs it again. No run may destroy the last write, and a drain that the dry run
 * allows must exit with 0. {@code -Dholdfast.seed=N} runs one story again, and {@code
 * -Dholdfast.stories=N} sets how many run.
 */
final class DrainStoriesTest extends Drains {
    /** Copies that must all move, beside a node that takes none. */
    private static final long[] RARE = {461, 495, 628};

    private final Random random = new Random(0);

    /** Decides what becomes of claims. With a source of its own, each seed keeps its cluster. */
    private final Random claims = new Random(0);

    private final List<Flag> flags = new ArrayList<>();

    static LongStream seeds() {
        long first = Long.getLong("holdfast.seed", 1);
        return LongStream.concat(
                LongStream.range(
                        first, first + Long.getLong("holdfast.stories", Effort.of(6, 100))),
                LongStream.of(RARE));
    }

    private <T> List<T> some(List<T> all, int count) {
        List<T> shuffled = new ArrayList<>(all);
        Collections.shuffle(shuffled, random);
        return shuffled.subList(0, count);
    }

    private LateLonghorn setUp(long seed) {
        random.setSeed(new SplittableRandom(seed).nextLong());
        claims.setSeed(new SplittableRandom(-seed).nextLong());
        List<String> nodes = List.of("a1", "b1", "c1", "a2").subList(0, 3 + random.nextInt(2));
        LateLonghorn longhorn = new LateLonghorn(nodes);
        cluster = longhorn.cluster;
        longhorn.model.set(some(List.of(LonghornModel.DrainPolicy.values()), 1).getFirst());
        longhorn.model.rebuildOffline(random.nextBoolean());
        for (int left = 1 + random.nextInt(3); left > 0; left--) {
            String volume = "v" + left;
            String node = some(nodes, 1).getFirst();
            longhorn.volume(
                    volume, some(nodes, random.nextInt(8) == 0 ? 1 : 2 + random.nextInt(2)));
            if (random.nextBoolean()) {
                longhorn.use(volume, node);
            } else if (random.nextInt(6) == 0) {
                longhorn.model.attach(volume, node);
            } else if (claims.nextBoolean()) {
                deleteClaim(longhorn, volume);
            }
        }
        longhorn.givesUpReplicas = claims.nextInt(3) > 0;
        chooseCommand(longhorn);
        if (flags.isEmpty() && random.nextInt(3) == 0) {
            longhorn.model.close(some(nodes, 1).getFirst());
        }
        longhorn.settle();
        cluster.pause(Duration.ofSeconds(random.nextInt(120)));
        return longhorn;
    }

    private void deleteClaim(LateLonghorn longhorn, String volume) {
        if (claims.nextBoolean()) {
            longhorn.deleteClaim(volume);
        } else {
            longhorn.deletePersistentVolume(volume);
        }
    }

    private void chooseCommand(LateLonghorn longhorn) {
        boolean wipes = random.nextInt(3) > 0;
        boolean reboots = random.nextBoolean();
        restartSeconds = reboots ? 90 : 0;
        if (wipes) {
            flags.add(Flag.REPLACE);
        }
        cluster.command =
                node -> {
                    if (wipes) {
                        assertThat(
                                        longhorn.givesUpReplicas
                                                ? longhorn.model.volumesOn(node)
                                                : List.of())
                                .as("Replicas on %s:%n%s", node, out)
                                .isEmpty();
                        longhorn.wipe(node);
                    }
                    if (reboots) {
                        cluster.after(2, () -> cluster.power(node, false));
                        cluster.after(12, () -> cluster.power(node, true));
                    }
                    assertThat(longhorn.model.volumes())
                            .as("the last write outlives %s:%n%s", node, out)
                            .noneMatch(volume -> longhorn.model.withLastWrite(volume).isEmpty());
                    return FakeCluster.ends(0);
                };
    }

    private List<String> chosen(LateLonghorn longhorn) {
        return some(longhorn.model.nodes(), 1 + random.nextInt(longhorn.model.nodes().size()));
    }

    private boolean endsWell(List<String> nodes, List<Flag> more) {
        try {
            drain(nodes, Stream.concat(flags.stream(), more.stream()).toArray(Flag[]::new));
            return true;
        } catch (CommandFailed | RuntimeException e) {
            if (e instanceof RuntimeException bug && cluster.writes >= 0) {
                throw bug;
            }
            out.write(e + "\n");
            return false;
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aDrainThatTheDryRunAllowsEndsWellAlsoAfterACrash(long seed) throws CommandFailed {
        LateLonghorn longhorn = setUp(seed);
        List<String> nodes = chosen(longhorn);
        boolean allowed = dryRun(nodes, flags.toArray(Flag[]::new)) == ExitCode.OK;
        cluster.writes = random.nextBoolean() ? random.nextInt(30) : Integer.MAX_VALUE;

        boolean ended = endsWell(nodes, List.of());
        if (cluster.writes < 0) {
            cluster.writes = Integer.MAX_VALUE;
            ended = endsWell(nodes, List.of());
        }

        assertThat(out.toString()).as("each pod is judged").doesNotContain("HF4004");
        assertThat(ended || !allowed).as("seed %d:%n%s", seed, out).isTrue();
        assertThat(ended ? longhorn.closedByDrain : Set.of())
                .as("scheduling is on again")
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void noSeriesOfInterruptedDrainsDestroysTheLastWrite(long seed) {
        LateLonghorn longhorn = setUp(seed);
        List<String> nodes = chosen(longhorn);
        for (int run = 0; run < 4; run++) {
            cluster.writes = random.nextInt(25);
            if (endsWell(
                            nodes,
                            some(List.of(Flag.SKIP_RECOVERY, Flag.START_OVER), random.nextInt(3)))
                    || random.nextBoolean()) {
                nodes = chosen(longhorn);
            }
        }
        assertThat(longhorn.model.volumes())
                .noneMatch(volume -> longhorn.model.withLastWrite(volume).isEmpty());
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aDiskThatComesBackWithEmptyReplicasDoesNotLetTheLastWriteGo(long seed) {
        LateLonghorn longhorn = setUp(seed);
        longhorn.disksKeepTheirIdentity = true;
        longhorn.givesUpReplicas = false;

        for (String node : longhorn.model.nodes()) {
            endsWell(List.of(node), List.of());
            cluster.pause(Duration.ofSeconds(random.nextInt(60)));
        }

        assertThat(longhorn.model.volumes())
                .noneMatch(volume -> longhorn.model.withLastWrite(volume).isEmpty());
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void anAdministratorWhoFollowsTheAdviceAndAddsReplicasLosesNoData(long seed) {
        LateLonghorn longhorn = setUp(seed);
        longhorn.disksKeepTheirIdentity = true;
        longhorn.givesUpReplicas = false;
        Administrator administrator = new Administrator(longhorn);

        for (String node : some(longhorn.model.nodes(), longhorn.model.nodes().size())) {
            for (int run = 0; run < 3; run++) {
                int printed = out.getBuffer().length();
                if (endsWell(List.of(node), List.of())) {
                    break;
                }
                cluster.pause(Duration.ofSeconds(random.nextInt(120)));
                String volume = some(longhorn.model.volumes(), 1).getFirst();
                switch (random.nextInt(4)) {
                    case 0 -> administrator.addReplica(volume);
                    case 1 -> administrator.removeUnusedClaim(volume);
                    default -> administrator.follow(out.getBuffer().substring(printed));
                }
            }
        }

        assertThat(longhorn.model.volumes())
                .as("seed %d:%n%s", seed, out)
                .noneMatch(volume -> longhorn.model.withLastWrite(volume).isEmpty());
    }
}
