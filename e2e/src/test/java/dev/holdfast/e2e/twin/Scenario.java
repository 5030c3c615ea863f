package dev.holdfast.e2e.twin;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Steps that work without Holdfast, wherever kube-scheduler puts the pods.
 *
 * @param promisedWaits the workloads that Enforce or Required may keep waiting, and what an event
 *     must then say
 */
record Scenario(
        String name, List<Mode> modes, Consumer<Trial> steps, Map<String, String> promisedWaits) {
    static Scenario of(String name, Consumer<Trial> steps, Mode... modes) {
        return new Scenario(name, List.of(modes), steps, Map.of());
    }

    Scenario waiting(String workload, String event) {
        return new Scenario(name, modes, steps, Map.of(workload, event));
    }

    Scenario inAllModes() {
        return new Scenario(
                name, List.of(Mode.Locality, Mode.Warn, Mode.Enforce), steps, promisedWaits);
    }

    @Override
    public String toString() {
        return name;
    }
}
