package dev.holdfast.cluster.object;

import dev.holdfast.cluster.document.Field;
import dev.holdfast.cluster.document.Metadata;
import dev.holdfast.policy.Role;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.PodAnnotations;
import dev.holdfast.view.PodNeeds;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reads an apps/v1 StatefulSet, with a template of the pods and claims that its controller makes.
 * Holdfast needs that template to reason about pods that do not exist, such as a deleted pod or
 * those of a scale-up. In the names of the template, {@link StatefulSetState#POD} stands for the
 * pod's name.
 */
public final class StatefulSetReader {
    private StatefulSetReader() {}

    /**
     * Reads the pod template, and adds the claims that each pod gets: first those of {@code
     * volumeClaimTemplates}, then those of generic ephemeral volumes.
     */
    static StatefulSetState read(Field statefulSet) {
        Field spec = statefulSet.at("spec");
        String namespace = Metadata.namespace(statefulSet);
        List<ClaimState> claims = new ArrayList<>();
        List<Field> claimTemplates = spec.at("volumeClaimTemplates").items();
        PodState read =
                PodReader.read(
                        spec.at("template"),
                        namespace,
                        StatefulSetState.POD,
                        claimTemplates.isEmpty() ? HostPaths.ALL : HostPaths.NONE);
        // A template with a nodeName makes pods that have no node yet, and can run only there.
        PodState template = read.node().map(read.madeAnew()::namingNode).orElse(read);
        List<PodState.Mount> mounts = new ArrayList<>(template.claims());
        List<String> notModelled = new ArrayList<>(template.needs().notModelled());
        Set<String> templateNames = new HashSet<>();
        for (Field claim : claimTemplates) {
            String volume = claim.at("metadata").at("name").requiredText();
            templateNames.add(volume);
            Map<String, String> labels = new HashMap<>(claim.at("metadata").at("labels").texts());
            // The controller adds the selector's labels to each claim.
            labels.putAll(spec.at("selector").at("matchLabels").texts());
            // A template takes the place of a volume of its name.
            mounts.removeIf(mount -> mount.volume().equals(volume));
            mounts.add(new PodState.Mount(volume, volume + "-" + StatefulSetState.POD));
            claims.add(
                    ClaimReader.made(
                            namespace, volume + "-" + StatefulSetState.POD, labels, claim, false));
            noteIfBindsToExistingOnly(claim.at("spec"), volume, notModelled);
        }
        for (Field volume : spec.at("template").at("spec").at("volumes").items()) {
            Field claim = volume.at("ephemeral").at("volumeClaimTemplate");
            if (claim.isPresent()) {
                String name = volume.at("name").text();
                Map<String, String> labels = claim.at("metadata").at("labels").texts();
                claims.add(
                        ClaimReader.made(
                                namespace, StatefulSetState.POD + "-" + name, labels, claim, true));
                noteIfBindsToExistingOnly(claim.at("spec"), name, notModelled);
            }
        }
        return new StatefulSetState(
                namespace,
                Metadata.name(statefulSet),
                spec.at("replicas").number(1),
                spec.at("ordinals").at("start").number(0),
                template.with(pod -> {
                    pod.claims = mounts;
                    pod.annotations = annotations(statefulSet, template);
                    PodNeeds needs = template.needs();
                    pod.needs =
                            new PodNeeds(
                                    needs.requests(),
                                    needs.antiAffinity(),
                                    notModelled,
                                    needs.mayPreempt(),
                                    needs.spread(),
                                    HostPaths.ALL.volumes(
                                            spec.at("template").at("spec"), !mounts.isEmpty()),
                                    // A pod with a claim is taken to keep its data there.
                                    needs.storesInPod() && mounts.isEmpty(),
                                    MountsReader.read(
                                            spec.at("template").at("spec"), templateNames),
                                    needs.priority(),
                                    needs.affinity(),
                                    needs.hostPorts(),
                                    needs.resources());
                }),
                claims,
                parked(statefulSet),
                spec.at("persistentVolumeClaimRetentionPolicy")
                        .at("whenScaled")
                        .text()
                        .equals("Delete"),
                statefulSet.at("metadata").at("ownerReferences").items().stream()
                        .filter(owner -> owner.at("controller").flag())
                        .map(owner -> owner.at("kind").text())
                        .findFirst(),
                isParallel(statefulSet),
                Metadata.seconds(statefulSet.at("metadata").at("creationTimestamp")));
    }

    /**
     * Returns the annotations of a pod template, with some of Holdfast's annotations on the
     * workload itself. Those apply to its pods too, and can be changed without restarting them.
     */
    public static Map<String, String> annotations(Field statefulSet, PodState template) {
        Map<String, String> all = new HashMap<>(template.annotations());
        for (String key :
                List.of(
                        WellKnown.DATA,
                        WellKnown.MOVE_BACK,
                        WellKnown.MAY_PAUSE,
                        WellKnown.MOVE_TO_COPIES,
                        WellKnown.REPORTER,
                        WellKnown.STORED)) {
            if (statefulSet.at("metadata").at("annotations").at(key).value() instanceof String value
                    && PodAnnotations.keepsValue(value)) {
                all.put(key, value);
            }
        }
        for (String key : List.of(WellKnown.MOVE_TO_COPIES, WellKnown.MOVE_BACK)) {
            if (statefulSet.at("metadata").at("labels").at(key).value() instanceof String value) {
                all.put(StatefulSetState.LABEL + key, value);
            }
        }
        return all;
    }

    /**
     * Notes a claim template as not modelled if its claims can only bind to existing
     * PersistentVolumes. Nobody can tell which of them a claim gets.
     */
    private static void noteIfBindsToExistingOnly(
            Field spec, String volume, List<String> notModelled) {
        boolean noClass =
                spec.at("storageClassName").isPresent()
                        && spec.at("storageClassName").text().isEmpty();
        if (noClass || spec.at("selector").isPresent() || spec.at("volumeName").isPresent()) {
            notModelled.add(PodNeeds.choiceOf(volume));
        }
    }

    private static boolean isParallel(Field statefulSet) {
        return statefulSet.at("spec").at("podManagementPolicy").text().equals("Parallel");
    }

    /**
     * Returns the ordinals that a person has parked, which means that their pods are to stay
     * unscheduled. In an ordered StatefulSet, a parked pod blocks all pods after it. So there only
     * {@code holdfast move} may hold one member, while it deletes its claims.
     */
    private static Optional<Role.Members> parked(Field statefulSet) {
        Field annotations = statefulSet.at("metadata").at("annotations");
        return annotations
                .at(WellKnown.PARKED)
                .nonEmptyText()
                .filter(ordinals ->
                        isParallel(statefulSet)
                                || annotations.at(WellKnown.MOVING + ordinals).isPresent())
                .flatMap(Role.Members::of);
    }
}
