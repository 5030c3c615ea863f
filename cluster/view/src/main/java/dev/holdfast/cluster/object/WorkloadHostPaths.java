package dev.holdfast.cluster.object;

import dev.holdfast.cluster.document.Field;
import dev.holdfast.cluster.document.Metadata;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.replica.HostData;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.PodNeeds;
import dev.holdfast.view.PodState;
import dev.holdfast.view.pod.HostPathVolume;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads the hostPaths of a Deployment or a CronJob, and the nodes that its pods may use. Such a
 * workload may have left data on a node that none of its pods shows.
 */
public final class WorkloadHostPaths {

    private WorkloadHostPaths() {}

    /** Returns a fact for each of these workloads that may keep data in a hostPath. */
    public static List<ListedFact> among(Collection<? extends Map<?, ?>> workloads) {
        return workloads.stream()
                .filter(WorkloadHostPaths::hasAny)
                .flatMap(object -> read(object).stream())
                .toList();
    }

    /**
     * Whether a workload may write to a hostPath that can hold data, whatever its annotations say.
     */
    public static boolean hasAny(Map<?, ?> workload) {
        return !volumes(Field.root(workload)).isEmpty();
    }

    /**
     * Reads one workload. Empty if an annotation says that its hostPaths hold no data of a node.
     */
    public static Optional<ListedFact> read(Map<?, ?> object) {
        Field workload = Field.root(object);
        Field template = template(workload);
        Map<String, String> annotations = new HashMap<>();
        for (String key : List.of(WellKnown.STORED, WellKnown.DATA)) {
            Stream.of(template, workload)
                    .forEach(each ->
                            each.at("metadata")
                                    .at("annotations")
                                    .at(key)
                                    .nonEmptyText()
                                    .ifPresent(value -> annotations.put(key, value)));
        }
        PodState pod =
                PodState.pending(Metadata.namespace(workload), Metadata.name(workload))
                        .with(fields -> {
                            fields.labels = template.at("metadata").at("labels").texts();
                            if (isCronJob(workload)) {
                                fields.owner =
                                        Optional.of(
                                                new PodState.Owner("Job", Metadata.name(workload)));
                            }
                            fields.constraints = PodReader.constraints(template.at("spec"));
                            fields.needs = PodNeeds.NONE.withHostVolumes(volumes(workload));
                        });
        ListedFact fact =
                new ListedFact.WorkloadWithHostPaths(
                        (isCronJob(workload) ? "cronjob/" : "deployment/") + pod.name(),
                        template.at("spec")
                                .at("nodeName")
                                .nonEmptyText()
                                .map(pod::pinnedTo)
                                .orElse(pod),
                        Metadata.seconds(workload.at("metadata").at("creationTimestamp")));
        return Optional.of(fact).filter(_ -> !HostData.isDeclaredHarmless(annotations));
    }

    /** The items of a list from the API server have no kind. */
    private static boolean isCronJob(Field workload) {
        return workload.at("spec").at("jobTemplate").isPresent();
    }

    private static Field template(Field workload) {
        Field spec = workload.at("spec");
        return (isCronJob(workload) ? spec.at("jobTemplate").at("spec") : spec).at("template");
    }

    private static List<HostPathVolume> volumes(Field workload) {
        Field spec = template(workload).at("spec");
        boolean hasClaims =
                spec.at("volumes").items().stream()
                        .anyMatch(volume ->
                                volume.at("persistentVolumeClaim").isPresent()
                                        || volume.at("ephemeral").isPresent());
        return HostPaths.OWN.volumes(spec, hasClaims).stream()
                .filter(volume -> volume.hasData() && !volume.ifMember())
                .toList();
    }
}
