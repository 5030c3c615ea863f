package dev.holdfast.app.config;

import dev.holdfast.controller.move.MoveWindow;
import dev.holdfast.controller.placeholder.PlaceholderSettings;
import dev.holdfast.policy.Domain;
import dev.holdfast.policy.Schema;
import dev.holdfast.policy.check.LabelSyntax;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * How instances choose the one that writes to the cluster, where the source is an API server.
 *
 * @param elect whether this instance stands for election; if not it writes nothing
 * @param lease the Lease's name
 * @param namespace the Lease's namespace; the pod's own, or the kubeconfig's, when absent
 * @param nominate whether it writes the nodes that it would choose for waiting members into their
 *     status, for kube-scheduler to try first
 * @param nominationLimit how long a member may hold a node so without being bound to it
 * @param placeholders pods that make a node autoscaler add nodes for waiting members
 * @param deployment the Deployment that runs the instances, in the Lease's namespace
 * @param keepApart whether the leader evicts its pods to keep them apart and off dead nodes
 * @param markForAutoscalers whether it annotates the members that may not go now, so that node
 *     autoscalers choose other nodes
 * @param moveWindow when default moves may start; empty for any time
 * @param zones the zones that there should be. The policies that it generates list them
 */
public record LeaderConfig(
        @Schema.Default("true") boolean elect,
        @Schema.Default("\"holdfast\"") String lease,
        Optional<String> namespace,
        @Schema.Default("false") boolean nominate,
        @Schema.Default("\"30s\"") Duration nominationLimit,
        Placeholders placeholders,
        Optional<String> deployment,
        @Schema.Default("true") boolean keepApart,
        @Schema.Default("true") boolean markForAutoscalers,
        Optional<MoveWindow> moveWindow,
        @Schema.Size(max = 16) @Schema.Distinct List<String> zones) {
    public LeaderConfig {
        zones = List.copyOf(zones);
        for (String zone : zones) {
            if (zone.isEmpty() || !LabelSyntax.isValue(zone)) {
                throw new IllegalArgumentException(
                        "leader.zones: \"%s\" cannot be a value of the label %s; write it as the nodes will have it"
                                .formatted(zone, Domain.ZONE.key()));
            }
        }
    }

    /** The keys of {@link PlaceholderSettings}, and whether placeholders are made at all. */
    public record Placeholders(
            @Schema.Default("false") boolean enabled,
            @Schema.Range(min = 1, max = 1000) Optional<Integer> limit,
            Optional<String> image,
            Optional<String> priorityClass) {
        /** With the defaults; empty unless they are enabled. */
        public Optional<PlaceholderSettings> settings() {
            if (!enabled) {
                return Optional.empty();
            }
            PlaceholderSettings defaults = PlaceholderSettings.DEFAULT;
            return Optional.of(
                    new PlaceholderSettings(
                            limit.orElse(defaults.limit()),
                            image.orElse(defaults.image()),
                            priorityClass.orElse(defaults.priorityClass())));
        }
    }
}
