package dev.holdfast.presets.discovery;

import dev.holdfast.policy.GeneratedRules;
import dev.holdfast.presets.discovery.Databases.Known;
import dev.holdfast.presets.recognition.DataAnnotations;
import dev.holdfast.presets.recognition.MemberDeployments;
import dev.holdfast.presets.recognition.Workload;
import dev.holdfast.view.PodState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Some pods keep data, but have neither a written policy nor one from a preset. This step of a
 * {@link Discovery} groups them into workloads, and gives each a policy by the {@link
 * GeneralRules}. It also records which workloads answers must name as unknown.
 */
final class GeneralRulesStep {
    private final JudgedView judged;
    private final PresetMode mode;
    private final PresetStep presetStep;

    /**
     * The keys of each unknown workload's policies, by {@code namespace/name} of the pods' owner.
     */
    private final Map<String, Set<String>> unknown = new TreeMap<>();

    private final Map<String, List<Workload>> unjudgedByNamespace = new HashMap<>();

    GeneralRulesStep(JudgedView judged, PresetMode mode, PresetStep presetStep) {
        this.judged = judged;
        this.mode = mode;
        this.presetStep = presetStep;
    }

    /**
     * @param pods the pods that keep data and have no policy
     */
    void run(List<PodState> pods, DataAnnotations annotations, DataPods dataPods) {
        for (Workload alike : MemberDeployments.joined(Workload.of(pods), annotations)) {
            // StatefulSets with the same labels may still be separate databases.
            List<Workload> workloads = alike.split(judged.view(), annotations);
            boolean sharesLabels = workloads.size() > 1;
            for (Workload workload : workloads) {
                if (mode.generates()) {
                    addPolicy(workload, annotations, dataPods.isDataStore(workload), sharesLabels);
                } else {
                    unjudgedByNamespace
                            .computeIfAbsent(workload.namespace(), _ -> new ArrayList<>())
                            .add(workload);
                    addUnknown(workload, Set.of());
                }
            }
        }
    }

    private void addPolicy(
            Workload workload,
            DataAnnotations annotations,
            boolean isDataStore,
            boolean sharesLabels) {
        Known policy =
                new GeneralRules(judged, workload)
                        .known(
                                annotations,
                                presetStep.whyLeftOut(workload),
                                isDataStore,
                                sharesLabels);
        String key = judged.addPolicy(policy, /* formerClaims= */ List.of(), GeneratedRules.NONE);
        if (policy.origin() != Databases.Origin.ANNOTATION) {
            addUnknown(workload, Set.of(key));
        }
    }

    private void addUnknown(Workload workload, Set<String> policyKeys) {
        for (PodState pod : workload.pods()) {
            unknown.computeIfAbsent(Workload.ownerKey(pod), _ -> new HashSet<>())
                    .addAll(policyKeys);
        }
    }

    /**
     * Returns the workloads of which neither an annotation nor fresh reports say what they need, as
     * {@code namespace/name}, sorted.
     */
    List<String> unknownWorkloads(ReportedRoles reported) {
        return unknown.entrySet().stream()
                .filter(workload -> !areReported(workload.getValue(), reported))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static boolean areReported(Set<String> policyKeys, ReportedRoles reported) {
        return !policyKeys.isEmpty()
                && policyKeys.stream().allMatch(key -> reported.isReported(key, GeneralRules.ROLE));
    }

    /** Returns a namespace's workloads that got no policy because the mode generates none. */
    List<Workload> unjudgedIn(String namespace) {
        return unjudgedByNamespace.getOrDefault(namespace, List.of());
    }
}
