package dev.holdfast.presets.recognition;

import dev.holdfast.presets.format.PresetResources;
import java.util.Map;
import java.util.Optional;

/**
 * The ConfigMap that cluster-autoscaler writes. It is the only sign of one that a provider runs.
 */
public final class AutoscalerStatus {
    public static final String NAMESPACE = "kube-system";

    private AutoscalerStatus() {}

    /** Empty if there is none, or it cannot be read. */
    public static Optional<Map<?, ?>> in(PresetResources resources) {
        return resources
                .in(PresetResources.Kind.CONFIG_MAP, NAMESPACE)
                .map(all -> all.get("cluster-autoscaler-status"));
    }
}
