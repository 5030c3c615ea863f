package dev.holdfast.harness;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WatchdogTest {
    private static final Duration LIMIT = Duration.ofSeconds(10);

    @TempDir private Path temporary;

    @Test
    void killsWhatIsRegisteredEvenIfStoppedAndRemovesTheDirectory() throws Exception {
        Path directory = Files.createDirectory(temporary.resolve("data"));
        Files.writeString(directory.resolve("file"), "x");
        Process registered = new ProcessBuilder("sleep", "600").start();
        Process dropped = new ProcessBuilder("sleep", "600").start();
        try (Watchdog watchdog = Watchdog.over(directory, List.of())) {
            watchdog.add(registered.pid());
            watchdog.add(dropped.pid());
            watchdog.drop(dropped.pid());
            Commands.run(LIMIT, Map.of(), List.of("sh", "-c", "kill -STOP " + registered.pid()))
                    .orThrow();
        }
        try {
            assertThat(Commands.endsWithin(registered, LIMIT)).isTrue();
            assertThat(dropped.isAlive()).isTrue();
            assertThat(directory).doesNotExist();
        } finally {
            registered.destroyForcibly();
            dropped.destroyForcibly();
        }
    }

    @Test
    void runsItsLastCommandBeforeItRemovesTheDirectory() {
        Path witness = temporary.resolve("witness");

        Watchdog.over(temporary.resolve("none"), List.of("touch", witness.toString())).close();

        assertThat(witness).exists();
    }
}
