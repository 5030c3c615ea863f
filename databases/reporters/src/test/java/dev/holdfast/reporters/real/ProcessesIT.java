package dev.holdfast.reporters.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
final class ProcessesIT {
    @Test
    void aServerGoesWithItsChildrenAndItsData() {
        Processes processes = new Processes("processes");
        ProcessHandle child;
        try (processes) {
            processes.start("server", List.of("sh", "-c", "sleep 600 & echo $!; wait"));
            Wait.until("it has a child", () -> processes.log("server").endsWith("\n"));
            child = ProcessHandle.of(Long.parseLong(processes.log("server").strip())).orElseThrow();
        }

        assertThat(child.info().command()).isEmpty();
        assertThat(processes.directory()).doesNotExist();
    }

    @Test
    void aToolThatFailsFailsTheTest() {
        try (Processes processes = new Processes("processes")) {
            assertThat(processes.run("tool", List.of("echo", "done"), Map.of())).contains("done");
            assertThatThrownBy(() -> processes.run("tool", List.of("false"), Map.of()))
                    .hasMessageContaining("tool failed");
        }
    }
}
