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
 * In a namespace with the label {@code holdfast.dev/protect}, Holdfast's leader keeps a policy for
 * each database that it knows. This record says what should become of each such policy in one
 * namespace, and which workloads get none. Of the rest of the cluster, it depends only on how many
 * nodes and zones there are.
 *
 * @param policies the outcome for each policy; policies that are to be deleted come first
 */
public record Generation(List<Outcome> policies, List<LeftOut> leftOut) {
    public Generation {
        policies = List.copyOf(policies);
        leftOut = List.copyOf(leftOut);
    }

    /**
     * What becomes of one policy. An empty {@code Optional} means that the policy does not, or
     * should not, exist.
     *
     * @param now what the policy is to be at once
     * @param later what the policy is to be if the namespace stays as it is for a while
     * @param unread the resources that cannot be listed any more, so that the policy has stopped
     *     following its database
     */
    public record Outcome(
            String name,
            Optional<DataPlacementPolicy> stored,
            Optional<GeneratedPolicy> now,
            Optional<GeneratedPolicy> later,
            List<String> unread) {}

    /**
     * A workload that keeps data, and gets no policy.
     *
     * @param pod one of its pods
     * @param why the cause and what to do, for people
     * @param single whether it has only one pod, so that a policy would have no replicas to keep
     *     apart
     */
    public record LeftOut(String name, PodState pod, String why, boolean single) {}

    /**
     * Decides about the policies of a namespace, which must not be {@linkplain
     * ClusterView#isHalfRead half read}. If it is not protected, all its generated policies are to
     * be deleted.
     *
     * @param zones the zones that there should be, which each policy is to list; may be empty
     */
    public static Generation of(
            ClusterView view,
            String namespace,
            List<Preset> presets,
            PresetResources resources,
            List<String> zones) {
        Optional<Enforcement> wanted = view.protection(namespace);
        if (wanted.isEmpty()) {
            return new Generation(
                    view.generatedPolicies(namespace).stream().map(PolicyGenerator::gone).toList(),
                    List.of());
        }
        return new PolicyGenerator(view, namespace, wanted.get(), presets, resources, zones)
                .generation();
    }
}
