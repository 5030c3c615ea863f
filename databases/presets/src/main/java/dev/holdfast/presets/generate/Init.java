package dev.holdfast.presets.generate;

import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.PolicySpec.Enforcement;
import dev.holdfast.policy.document.PolicyEncoder;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.presets.discovery.PresetMode;
import dev.holdfast.presets.facts.MoveWish;
import dev.holdfast.presets.format.Preset;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.presets.recognition.WantedPods;
import dev.holdfast.presets.recognition.Workload;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The output of {@code holdfast init}. A user whose databases have no written policies gets them as
 * YAML for {@code kubectl apply}, with comments on what they assume. A policy that needs the user's
 * work first is commented out. Each list names policies as {@code namespace/name}.
 *
 * @param text one YAML document for each policy; the commented-out ones come last
 * @param policies the policies that can be applied as they are
 * @param skeletons the policies that are commented out because no preset or annotation describes
 *     their workloads, so that only the general rules judge them
 * @param unselectable the policies that are commented out because no label tells their pods from
 *     others
 * @param guesses the policies that were to be enforced, and only warn because they rest on a guess
 */
public record Init(
        String text,
        List<String> policies,
        List<String> skeletons,
        List<String> unselectable,
        List<String> guesses) {
    public Init {
        policies = List.copyOf(policies);
        skeletons = List.copyOf(skeletons);
        unselectable = List.copyOf(unselectable);
        guesses = List.copyOf(guesses);
    }

    /**
     * Makes the policies for the databases whose keys {@code shown} accepts. Where Holdfast's
     * leader already keeps generated policies, the printed ones are made in the same way, take
     * their names, and stay enforced.
     */
    public static Init of(
            ClusterView given,
            List<Preset> presets,
            PresetResources resources,
            PresetMode judging,
            Predicate<String> shown,
            Enforcement enforcement) {
        Set<String> namespaces = new TreeSet<>();
        given.forEachPod(pod -> namespaces.add(pod.namespace()));
        given.forEachStatefulSet(set -> namespaces.add(set.namespace()));
        given.forEachPolicy(members -> namespaces.add(members.policy().namespace()));
        namespaces.removeIf(namespace -> !shown.test(namespace + "/"));
        Map<String, WantedPods> wanted = new HashMap<>();
        ClusterView view = given;
        for (String namespace : namespaces) {
            SteadyState steadyState = new SteadyState(given, namespace, presets, resources);
            wanted.put(namespace, steadyState.wanted());
            // Without stored generated policies, the live view only gets the operators' missing
            // pods. Otherwise the steady state replaces it, as it does for the leader.
            if (given.generatedPolicies(namespace).isEmpty()) {
                for (PodState pod : steadyState.wanted().ofPools()) {
                    view = withoutIdleClaims(view, pod).apply(new Change.PodPut(pod));
                }
            } else {
                view = steadyState.in(without(view, namespace));
                view =
                        view.applyEach(
                                view.idleClaims(namespace),
                                claim -> new Change.ClaimGone(namespace, claim.name()));
            }
        }
        Databases databases = Databases.of(view, presets, resources, judging);
        List<PolicyDraft> drafts = PolicyDrafts.of(databases, shown);
        drafts.forEach(PolicyDraft::handOver);
        // In a person's policy, moveBack lacks the cautions of a move that nobody asked for.
        drafts.forEach(draft ->
                draft.moveBackIf(
                        MoveWish.of(given, resources, draft.namespace(), draft.members())
                                == MoveWish.ASKED));
        Map<PolicyDraft, PolicyDraft.Fixed> fixed = fix(drafts, databases.view());
        Map<String, List<PolicyDraft>> readyByNamespace =
                drafts.stream()
                        .filter(PolicyDraft::isReady)
                        .collect(Collectors.groupingBy(PolicyDraft::namespace));
        List<DataPlacementPolicy> stopped = new ArrayList<>();
        for (String namespace : namespaces) {
            List<PolicyDraft> ready = readyByNamespace.getOrDefault(namespace, List.of());
            // Names the drafts. Of the stored policies that are left over, those in force whose
            // pods no draft has are printed as they are.
            PolicyDrafts.name(ready, given, namespace).stream()
                    .filter(stored -> given.policy(namespace, stored.name()) != null)
                    .filter(stored -> ready.stream().noneMatch(draft -> draft.hasPodsOf(stored)))
                    .forEach(stopped::add);
            for (PolicyDraft draft : ready) {
                Objects.requireNonNull(fixed.get(draft))
                        .enforce(
                                enforcement == Enforcement.Enforce
                                        ? enforcement
                                        : draft.stored()
                                                .map(it -> it.spec().enforcement())
                                                .orElse(enforcement),
                                Objects.requireNonNull(wanted.get(namespace)));
            }
        }
        return of(fixed, stopped.stream().map(stored -> unchanged(stored, enforcement)).toList());
    }

    private static DataPlacementPolicy unchanged(
            DataPlacementPolicy stored, Enforcement enforcement) {
        return enforcement == Enforcement.Warn
                ? stored
                : GeneratedPolicy.unchanged(stored, enforcement).policy();
    }

    /**
     * Removes a namespace's pods and generated policies, to make room for its {@link SteadyState}.
     */
    private static ClusterView without(ClusterView view, String namespace) {
        ClusterView without =
                view.applyEach(
                        view.generatedPolicies(namespace),
                        policy -> new Change.PolicyGone(namespace, policy.name()));
        return without.applyEach(
                view.pods(namespace), pod -> new Change.PodGone(namespace, pod.name()));
    }

    /**
     * Removes the unused claims that are named after a missing pod's owner. The pod is about to be
     * added to the view, and its claim would count as one more member.
     */
    private static ClusterView withoutIdleClaims(ClusterView view, PodState missing) {
        ClusterView without = view;
        for (ClaimState claim : view.idleClaims(missing.namespace())) {
            if (claim.name().contains(Workload.name(missing))) {
                without = without.apply(new Change.ClaimGone(claim.namespace(), claim.name()));
            }
        }
        return without;
    }

    private static Map<PolicyDraft, PolicyDraft.Fixed> fix(
            List<PolicyDraft> drafts, ClusterView judged) {
        // The policies in the judged view are marked uncertain for causes of the moment, which
        // would hide findings. So the drafts replace them.
        ClusterView view = judged.applyEach(drafts, draft -> new Change.PolicyPut(draft.policy()));
        Map<PolicyDraft, PolicyDraft.Fixed> fixed = new LinkedHashMap<>();
        drafts.forEach(draft -> fixed.put(draft, draft.fix(view)));
        return fixed;
    }

    /**
     * @param stopped the leader's policies for databases that have no pods now
     */
    private static Init of(
            Map<PolicyDraft, PolicyDraft.Fixed> fixed, List<DataPlacementPolicy> stopped) {
        List<PolicyDraft> drafts = List.copyOf(fixed.keySet());
        List<String> documents = new ArrayList<>(stopped.stream().map(Init::text).toList());
        fixed.values().forEach(draft -> documents.add(draft.text()));
        List<String> ready =
                new ArrayList<>(stopped.stream().map(DataPlacementPolicy::key).toList());
        ready.addAll(keys(drafts, PolicyDraft::isReady));
        return new Init(
                String.join("---\n", documents),
                ready,
                keys(drafts, PolicyDraft::isSkeleton),
                keys(drafts, draft -> !draft.isReady() && !draft.isSkeleton()),
                keys(drafts, PolicyDraft::isHeldBack));
    }

    private static String text(DataPlacementPolicy stored) {
        YamlText text = new YamlText(false);
        text.comment(
                "",
                stored.generatedState().orElseThrow().database() + ", as Holdfast has stored it.");
        DataPlacementPolicy plain =
                new DataPlacementPolicy(stored.namespace(), stored.name(), 0, stored.spec());
        PolicyEncoder.encode(plain).forEach((field, value) -> text.field("", field, value));
        return text.text();
    }

    private static List<String> keys(List<PolicyDraft> drafts, Predicate<PolicyDraft> chosen) {
        return drafts.stream().filter(chosen).map(PolicyDraft::key).toList();
    }
}
