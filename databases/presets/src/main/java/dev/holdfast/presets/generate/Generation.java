package dev.holdfast.presets.generate;

import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.PolicySpec.Enforcement;
import dev.holdfast.presets.format.Preset;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.util.List;
import java.util.Optional;

/**
 * The policies that the leader is to keep in one namespace. It looks at nothing else of the
 * cluster, except for how many nodes and zones there are.
 *
 * @param policies those that are to go come first
 */
public record Generation(List<Outcome> policies, List<LeftOut> leftOut) {
    public Generation {
        policies = List.copyOf(policies);
        leftOut = List.copyOf(leftOut);
    }

    /**
     * What becomes of one policy. An empty policy is none.
     *
     * @param now what it is to be at once
     * @param later what it is to be if the namespace stays as it is for a while
     * @param unread the resources without which it does not follow its database any more
     */
    public record Outcome(
            String name,
            Optional<DataPlacementPolicy> stored,
            Optional<GeneratedPolicy> now,
            Optional<GeneratedPolicy> later,
            List<String> unread) {}

    /**
     * Something that keeps data, and gets no policy.
     *
     * @param pod one of its pods
     * @param why for people, with what to do
     */
    public record LeftOut(String name, PodState pod, String why) {}

    /** For a namespace that is not {@linkplain ClusterView#isHalfRead half read}. */
    public static Generation of(
            ClusterView view, String namespace, List<Preset> presets, PresetResources resources) {
        Optional<Enforcement> wanted = view.protection(namespace);
        if (wanted.isEmpty()) {
            return new Generation(
                    view.kept(namespace).stream().map(PolicyGenerator::gone).toList(), List.of());
        }
        return new PolicyGenerator(view, namespace, wanted.get(), presets, resources).generation();
    }
}
