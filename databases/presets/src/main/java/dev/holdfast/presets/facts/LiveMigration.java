package dev.holdfast.presets.facts;

import dev.holdfast.policy.document.ValuePath;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * KubeVirt answers the eviction of a virtual machine's pod with a live migration, if the machine is
 * set to migrate and is able to. Such an eviction does not stop the machine. This class reads from
 * the VirtualMachineInstance which pods migrate, and which can never be evicted.
 */
public final class LiveMigration {
    public static final PresetResources.Kind MACHINE =
            new PresetResources.Kind(
                    "kubevirt.io", "VirtualMachineInstance", "virtualmachineinstances");

    private static final ValuePath STRATEGY = ValuePath.of("spec.evictionStrategy");
    private static final ValuePath ABLE =
            ValuePath.of("status.conditions[type=LiveMigratable].status");

    /** What is read of a machine. */
    public static final List<ValuePath> FIELDS = List.of(STRATEGY, ABLE);

    private LiveMigration() {}

    /** The machine that a pod runs; empty, too, if it cannot be read. */
    public static Optional<Map<?, ?>> machine(PresetResources resources, PodState pod) {
        return pod.isOwnedBy(MACHINE.kind())
                ? resources
                        .in(MACHINE, pod.namespace())
                        .map(all -> all.get(pod.owner().orElseThrow().name()))
                : Optional.empty();
    }

    /** Whether KubeVirt refuses every eviction of a pod: its machine must migrate, and cannot. */
    public static boolean isImpossible(PresetResources resources, PodState pod) {
        return machine(resources, pod)
                .filter(its ->
                        STRATEGY.text(its).equals("LiveMigrate") && !ABLE.text(its).equals("True"))
                .isPresent();
    }

    /** The names of the pods of a namespace whose machines migrate. */
    static Set<String> pods(ClusterView view, String namespace, PresetResources resources) {
        return view.pods(namespace).stream()
                .filter(pod ->
                        machine(resources, pod)
                                .filter(its ->
                                        STRATEGY.text(its).startsWith("LiveMigrate")
                                                && ABLE.text(its).equals("True"))
                                .isPresent())
                .map(PodState::name)
                .collect(Collectors.toSet());
    }
}
