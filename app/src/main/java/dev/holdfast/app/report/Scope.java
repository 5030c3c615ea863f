package dev.holdfast.app.report;

import dev.holdfast.app.kubeconfig.Kubeconfig;
import dev.holdfast.presets.format.Preset;
import java.util.List;

/**
 * The databases that {@code holdfast report} asks.
 *
 * @param namespace empty: all
 * @param hostNetwork whether pods on the host's network are allowed
 */
record Scope(Kubeconfig cluster, String namespace, List<Preset> presets, boolean hostNetwork) {
    /** Who needs the right to read a Secret, for messages. */
    static final String ACCOUNT = "the reporter's account";
}
