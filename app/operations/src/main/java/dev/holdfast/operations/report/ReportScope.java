package dev.holdfast.operations.report;

import dev.holdfast.kube.config.Kubeconfig;
import dev.holdfast.presets.format.Preset;
import java.util.List;

/**
 * The databases that {@code holdfast report} asks.
 *
 * @param namespace empty: all
 * @param hostNetwork whether pods on the host's network are allowed
 */
public record ReportScope(
        Kubeconfig cluster, String namespace, List<Preset> presets, boolean hostNetwork) {
    /** Who needs the permission to read a Secret, for messages. */
    public static final String ACCOUNT = "the reporter's account";
}
