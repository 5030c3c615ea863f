package dev.holdfast.e2e.twin;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Steps that work without Holdfast, wherever kube-scheduler puts the pods.
 *
 * @param modes those of the short test
 * @param allModes those of the long test
 * @param promisedWaits the workloads that Enforce or Required may keep waiting, and what an event
 *     must then say
 */
record Scenario(
        String name,
        List<Mode> modes,
        List<Mode> allModes,
        Consumer<Trial> steps,
        Map<String, String> promisedWaits) {
    static Scenario of(String name, Consumer<Trial> steps, Mode... modes) {
        return new Scenario(
                name,
                List.of(modes),
                List.of(Mode.Locality, Mode.Warn, Mode.Enforce),
                steps,
                Map.of());
    }

    Scenario waiting(String workload, String event) {
        return new Scenario(name, modes, allModes, steps, Map.of(workload, event));
    }

    /** Leaves out locality alone, under which Holdfast places no pod with a zonal disk. */
    Scenario onlyWithPolicies() {
        return new Scenario(name, modes, List.of(Mode.Warn, Mode.Enforce), steps, promisedWaits);
    }

    Scenario inAllModes() {
        return new Scenario(name, allModes, allModes, steps, promisedWaits);
    }

    @Override
    public String toString() {
        return name;
    }
}
