package dev.holdfast.serving;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
final class OldGenerationTest {
    private static final int MIB = 1 << 20;

    /** Above what lives, the allowed garbage and the young generation together, in MiB. */
    private static final long LITTLE = 100;

    @Test
    void littleGarbageIsNotWorthAPause() {
        assertThat(OldGeneration.limit(12 * MIB, -1)).isEqualTo(60 * MIB);
    }

    @Test
    void garbageMayBeHalfOfALargeView() {
        assertThat(OldGeneration.limit(1000 * MIB, 2047 * MIB)).isEqualTo(1500 * MIB);
    }

    @Test
    void collectionsComeSoonerAsTheHeapFills() {
        assertThat(OldGeneration.limit(12 * MIB, 36 * MIB)).isEqualTo(24 * MIB);
        assertThat(OldGeneration.limit(35 * MIB, 36 * MIB)).isEqualTo(36 * MIB);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-XX:+UseSerialGC", "-XX:+UseG1GC"})
    void aProcessWhoseHeapFillsSaysSoBeforeItEnds(String collector) throws IOException {
        assertThat(output(Hoarding.class, collector, "-Xmx128m"))
                .containsOnlyOnce("memory is low")
                .doesNotContain("OutOfMemoryError", "serial collector");
    }

    @Test
    void aProcessWithMuchLiveDataNamesTheCollectorWithShortPauses() throws IOException {
        assertThat(output(Hoarding.class, "-XX:+UseSerialGC", "-Xmx176m"))
                .containsOnlyOnce("the collector G1");
    }

    /** Keeps ever more, until its gauge reaches the alert's limit. */
    static final class Hoarding {
        private Hoarding() {}

        public static void main(String[] arguments) throws InterruptedException {
            SimpleMeterRegistry registry = new SimpleMeterRegistry();
            var _ = OldGeneration.watch(registry);
            List<byte[]> kept = new ArrayList<>();
            while (registry.get("holdfast.memory.live.ratio").gauge().value() < 0.85) {
                kept.add(new byte[MIB / 8]);
                // The JVM reports on a thread of its own.
                Thread.sleep(kept.size() < 600 ? 0 : 5);
            }
            Thread.sleep(500);
            System.out.println(kept.size());
        }
    }

    @Test
    void aProcessWithALargeHeapKeepsLittleGarbage() throws Exception {
        assertThat(mebibytesKeptBy("unwatched")).isGreaterThan(LITTLE);
        assertThat(mebibytesKeptBy("watched")).isLessThanOrEqualTo(LITTLE);
    }

    private static long mebibytesKeptBy(String mode) throws IOException {
        return Long.parseLong(
                output(
                                Littering.class,
                                "-XX:+UseSerialGC",
                                "-Xms512m",
                                "-Xmx512m",
                                "-Dmode=" + mode)
                        .lines()
                        .toList()
                        .getLast());
    }

    private static String output(Class<?> main, String... options) throws IOException {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-Xmn8m"));
        command.addAll(List.of(options));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
        try (BufferedReader output =
                new ProcessBuilder(command).redirectErrorStream(true).start().inputReader()) {
            return output.readAllAsString();
        }
    }

    /** Makes 200 MiB of garbage that outlives the young generation, and prints what is kept. */
    static final class Littering {
        private Littering() {}

        public static void main(String[] arguments) throws InterruptedException {
            boolean watched = "watched".equals(System.getProperty("mode"));
            if (watched) {
                var _ = OldGeneration.watch(new SimpleMeterRegistry());
            }
            byte[][] recent = new byte[16][];
            for (int i = 0; i < 200; i++) {
                recent[i % recent.length] = new byte[MIB];
            }
            // The JVM reports on a thread of its own.
            for (int i = 0; watched && used() > LITTLE && i < 300; i++) {
                Thread.sleep(100);
            }
            System.out.println(used());
        }

        private static long used() {
            return (Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory()) / MIB;
        }
    }
}
