package dev.holdfast.cluster.object;

import dev.holdfast.view.ListedFact;
import dev.holdfast.view.ListedFact.ReplicaSetting;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Reads where Longhorn can put the replicas of a new volume. Its storage profile reads the replicas
 * that exist.
 */
final class LonghornFacts {
    private static final Set<String> SETTINGS =
            Set.of(
                    ReplicaSetting.COUNT,
                    ReplicaSetting.OVER_PROVISIONING,
                    ReplicaSetting.SHARES_ZONES,
                    ReplicaSetting.DEGRADED,
                    ReplicaSetting.ANY_NODE,
                    ReplicaSetting.ANY_DISK);

    /** A setting may have a value for each data engine, as JSON. */
    private static final Pattern OF_ENGINE_V1 = Pattern.compile("\"v1\" *: *\"?(\\w+)");

    private LonghornFacts() {}

    /** Returns empty if the sizes are missing, as in an older dump. */
    static Optional<ListedFact> disks(Field node) {
        Field statuses = node.at("status").at("diskStatus");
        if (!(statuses.value() instanceof Map<?, ?> byName)) {
            return Optional.empty();
        }
        List<ListedFact.ReplicaDisk> disks = new ArrayList<>();
        for (Object name : byName.keySet()) {
            Field status = statuses.at(name.toString());
            Field spec = node.at("spec").at("disks").at(name.toString());
            if (!(status.at("storageMaximum").value() instanceof Number)
                    || !(status.at("storageScheduled").value() instanceof Number)) {
                return Optional.empty();
            }
            if (!Objects.equals(spec.at("allowScheduling").value(), false)
                    && !isFalse(status, "Schedulable")) {
                disks.add(
                        new ListedFact.ReplicaDisk(
                                spec.at("tags").textItems(),
                                spec.at("diskType").text().equals("block"),
                                PodRequests.amount(status.at("storageMaximum"))
                                        - PodRequests.amount(spec.at("storageReserved")),
                                PodRequests.amount(status.at("storageScheduled"))));
            }
        }
        return Optional.of(
                new ListedFact.ReplicaDisks(
                        Metadata.name(node), node.at("spec").at("tags").textItems(), disks));
    }

    static Optional<ListedFact> setting(Field setting) {
        if (!SETTINGS.contains(Metadata.name(setting))) {
            return Optional.empty();
        }
        String value = Objects.toString(setting.at("value").value(), "");
        return Optional.of(
                new ReplicaSetting(
                        Metadata.name(setting),
                        OF_ENGINE_V1
                                .matcher(value)
                                .results()
                                .map(match -> match.group(1))
                                .findFirst()
                                .orElse(value)));
    }

    static Optional<ListedFact> unscheduled(Field volume) {
        return isFalse(volume.at("status"), "Scheduled")
                ? Optional.of(new ListedFact.UnscheduledVolume(Metadata.name(volume)))
                : Optional.empty();
    }

    /** The conditions of v1beta1 are no list, and are not read. */
    private static boolean isFalse(Field status, String condition) {
        return status.at("conditions").value() instanceof List<?>
                && status.at("conditions").items().stream()
                        .anyMatch(each ->
                                condition.equals(each.at("type").value())
                                        && "False".equals(each.at("status").value()));
    }
}
