package dev.holdfast.cluster.object;

import dev.holdfast.policy.LabelSelector;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.policy.document.RecordDocument;
import dev.holdfast.view.PodNeeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reads what kube-scheduler asks of a node for a pod. Every field that one of its filters looks at
 * is either followed, here or by {@link PodReader}, or named as not modelled (kube-scheduler 1.37,
 * {@code pkg/scheduler/framework/plugins}).
 */
final class NeedsReader {
    private static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";

    /** Volumes that no node lacks, and those that are claims. */
    private static final Set<String> ANYWHERE =
            Set.of(
                    "name",
                    "configMap",
                    "csi",
                    "downwardAPI",
                    "emptyDir",
                    "ephemeral",
                    "hostPath",
                    "image",
                    "nfs",
                    "persistentVolumeClaim",
                    "projected",
                    "secret");

    private static final Set<String> SCHEDULERS =
            Set.of("", "default-scheduler", WellKnown.SCHEDULER);

    /** Fields of a term of podAntiAffinity that are not followed. */
    private static final Set<String> MORE =
            Set.of("namespaceSelector", "matchLabelKeys", "mismatchLabelKeys");

    private static final RecordDocument<LabelSelector> SELECTOR =
            RecordDocument.of(LabelSelector.class);

    private NeedsReader() {}

    /**
     * @param paths where on its node the pod may keep data
     */
    static PodNeeds read(Field spec, HostPaths paths) {
        List<String> notModelled = notModelled(spec);
        if (paths.haveData(spec)) {
            notModelled.add(PodNeeds.HOST_DATA);
        }
        List<PodNeeds.Apart> apart = new ArrayList<>();
        for (Field term : spec.at("affinity").at("podAntiAffinity").at(REQUIRED).items()) {
            Optional<PodNeeds.Apart> read = apart(term);
            if (read.isEmpty()) {
                notModelled.add("its required podAntiAffinity");
                break;
            }
            apart.add(read.get());
        }
        return SharedValues.of(
                new PodNeeds(
                        SharedValues.of(PodRequests.of(spec)),
                        apart,
                        notModelled,
                        spec.at("priority").number(0) > 0
                                || !spec.at("priorityClassName").text().isEmpty(),
                        spread(spec),
                        paths.outlivePod(spec),
                        // An inline CSI volume is deleted with its pod, too.
                        paths != HostPaths.NONE
                                && (hasVolume(spec, "emptyDir") || hasVolume(spec, "csi")),
                        hasVolume(spec, "emptyDir"),
                        new PodNeeds.Priority(
                                spec.at("priority").number(0),
                                !spec.at("preemptionPolicy").text().equals("Never"))));
    }

    private static boolean hasVolume(Field spec, String kind) {
        return spec.at("volumes").items().stream().anyMatch(volume -> volume.at(kind).isPresent());
    }

    private static List<Field> hardSpread(Field spec) {
        return spec.at("topologySpreadConstraints").items().stream()
                .filter(one -> !one.at("whenUnsatisfiable").text().equals("ScheduleAnyway"))
                .toList();
    }

    /** Empty when one of them says more than is followed. An empty selector counts no pod. */
    private static List<PodNeeds.Spread> spread(Field spec) {
        List<PodNeeds.Spread> spread = new ArrayList<>();
        for (Field one : hardSpread(spec)) {
            Optional<PodNeeds.Apart> term =
                    apart(one).filter(read -> !read.selector().keys().isEmpty());
            if (term.isEmpty()) {
                return List.of();
            }
            spread.add(
                    new PodNeeds.Spread(
                            term.get().selector(),
                            term.get().topologyKey(),
                            one.at("maxSkew").number(1),
                            Math.max(1, one.at("minDomains").number(1)),
                            !one.at("nodeAffinityPolicy").text().equals("Ignore"),
                            one.at("nodeTaintsPolicy").text().equals("Honor")));
        }
        return spread;
    }

    /** Empty when the term says more than is followed. */
    private static Optional<PodNeeds.Apart> apart(Field term) {
        Field selector = term.at("labelSelector");
        if (!(selector.value() instanceof Map<?, ?> given)
                || MORE.stream().anyMatch(field -> term.at(field).isPresent())) {
            return Optional.empty();
        }
        return Optional.ofNullable(SELECTOR.read(given, new ArrayList<>()))
                .map(read ->
                        new PodNeeds.Apart(
                                read,
                                term.at("topologyKey").text(),
                                term.at("namespaces").textItems()));
    }

    private static List<String> notModelled(Field spec) {
        List<String> found = new ArrayList<>();
        if (!spec.at("affinity").at("podAffinity").at(REQUIRED).items().isEmpty()) {
            found.add("its required podAffinity");
        }
        if (!hardSpread(spec).isEmpty()) {
            found.add(PodNeeds.SPREAD);
        }
        if (hasHostPorts(spec.at("containers")) || hasHostPorts(spec.at("initContainers"))) {
            found.add("its host ports");
        }
        if (!spec.at("resourceClaims").items().isEmpty()) {
            found.add("its resourceClaims");
        }
        if (!spec.at("schedulingGates").items().isEmpty()) {
            found.add(PodNeeds.GATES);
        }
        if (!spec.at("runtimeClassName").text().isEmpty()) {
            found.add("the nodes of its runtimeClassName");
        }
        String scheduler = spec.at("schedulerName").text();
        if (!SCHEDULERS.contains(scheduler)) {
            found.add(PodNeeds.rulesOf(scheduler));
        }
        for (Field volume : spec.at("volumes").items()) {
            if (volume.value() instanceof Map<?, ?> fields
                    && !ANYWHERE.containsAll(fields.keySet())) {
                found.add("its volume " + volume.at("name").text());
            }
        }
        return found;
    }

    private static boolean hasHostPorts(Field containers) {
        return containers.items().stream()
                .flatMap(container -> container.at("ports").items().stream())
                .anyMatch(port -> port.at("hostPort").number(0) != 0);
    }
}
