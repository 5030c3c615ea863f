package dev.holdfast.presets.recognition;

import dev.holdfast.presets.format.PresetResources;
import java.util.Map;
import java.util.Optional;

/**
 * A cloud provider may run cluster-autoscaler outside the cluster, where no pod shows it. This
 * class finds the status ConfigMap that cluster-autoscaler writes, which may be the only sign of
 * it.
 */
public final class AutoscalerStatus {
    public static final String NAMESPACE = "kube-system";

    private AutoscalerStatus() {}

    /** Returns the ConfigMap; empty if there is none, or it cannot be read. */
    public static Optional<Map<?, ?>> in(PresetResources resources) {
        return resources
                .in(PresetResources.Kind.CONFIG_MAP, NAMESPACE)
                .map(all -> all.get("cluster-autoscaler-status"));
    }
}
