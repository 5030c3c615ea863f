package dev.holdfast.serving;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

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
        assertThat(OldGeneration.limit(1000 * MIB, 2000 * MIB)).isEqualTo(1500 * MIB);
    }

    @Test
    void theLimitIsNeverBeyondTheGreatestHeap() {
        assertThat(OldGeneration.limit(12 * MIB, 36 * MIB)).isEqualTo(36 * MIB);
    }

    @Test
    void aProcessWithALargeHeapKeepsLittleGarbage() throws Exception {
        assertThat(mebibytesKeptBy("unwatched")).isGreaterThan(LITTLE);
        assertThat(mebibytesKeptBy("watched")).isLessThanOrEqualTo(LITTLE);
    }

    private static long mebibytesKeptBy(String mode) throws IOException {
        Process process =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-XX:+UseSerialGC",
                                "-Xms512m",
                                "-Xmx512m",
                                "-Xmn8m",
                                "-cp",
                                System.getProperty("java.class.path"),
                                Littering.class.getName(),
                                mode)
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start();
        try (BufferedReader output = process.inputReader()) {
            return Long.parseLong(output.lines().toList().getLast());
        }
    }

    /** Makes 200 MiB of garbage that outlives the young generation, and prints what is kept. */
    static final class Littering {
        private Littering() {}

        public static void main(String[] arguments) throws InterruptedException {
            boolean watched = arguments[0].equals("watched");
            if (watched) {
                var _ = OldGeneration.watch();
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
