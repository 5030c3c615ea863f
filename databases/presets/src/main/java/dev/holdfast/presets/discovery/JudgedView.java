package dev.holdfast.presets.discovery;

import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.GeneratedRules;
import dev.holdfast.policy.LabelSelector;
import dev.holdfast.policy.Role;
import dev.holdfast.policy.Uncertainty;
import dev.holdfast.presets.recognition.PolicyTree;
import dev.holdfast.presets.recognition.RecognisedDatabase;
import dev.holdfast.presets.recognition.Workload;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * To judge a database without a policy, Holdfast needs things that the cluster does not have: a
 * generated policy, stand-ins for missing pods, and sometimes a label that tells the pods apart.
 * This class holds the view to which {@link Discovery} adds them, step by step. Nothing of it is
 * ever written to a cluster.
 */
public final class JudgedView {
    /**
     * The prefix of the labels that pods have only in this view, where their own labels do not tell
     * them apart.
     */
    public static final String MARK = "chosen.holdfast.dev/";

    private ClusterView view;
    private int marks;
    private final Map<String, PodState> standIns = new HashMap<>();
    private final Map<String, Databases.Known> addedPolicies = new TreeMap<>();

    JudgedView(ClusterView view) {
        this.view = view;
    }

    ClusterView view() {
        return view;
    }

    void apply(Change change) {
        view = view.apply(change);
    }

    /** Returns the view as it would be after some changes, without making them. */
    ClusterView with(List<Change> changes) {
        return view.applyAll(changes);
    }

    /** Adds a pod in place of a missing one, so that it can be marked and counted. */
    void standIn(PodState pod) {
        if (standIns.putIfAbsent(pod.key(), pod) == null) {
            apply(new Change.PodPut(pod));
        }
    }

    boolean isStandIn(PodState pod) {
        return standIns.containsKey(pod.key());
    }

    /**
     * Returns the pods that stand in for missing ones. They must be removed before a question is
     * answered.
     */
    Collection<PodState> standIns() {
        return standIns.values();
    }

    /** Changes the current version of a pod, so that the labels added before are kept. */
    private void change(PodState pod, Consumer<PodState.Fields> change) {
        apply(new Change.PodPut(now(pod).with(change)));
    }

    /** Gives a pod a label that it has only in this view. */
    void mark(PodState pod, String name, String value) {
        change(pod, labelling(MARK + name, value));
    }

    private static Consumer<PodState.Fields> labelling(String key, String value) {
        return pod -> {
            pod.labels = new HashMap<>(pod.labels);
            pod.labels.put(key, value);
        };
    }

    private PodState now(PodState pod) {
        return Objects.requireNonNull(view.pod(pod.namespace(), pod.name()));
    }

    /** Returns the policies that select a pod, with the labels that it has in this view. */
    List<PolicyMembers> policiesOf(PodState pod) {
        return view.policiesOf(now(pod));
    }

    boolean hasRole(PodState pod) {
        return policiesOf(pod).stream().anyMatch(policy -> !policy.rolesOf(now(pod)).isEmpty());
    }

    boolean lacksPolicy(PodState pod) {
        return policiesOf(pod).isEmpty();
    }

    /**
     * Adds the policy that was made for a database, and returns the policy's key.
     *
     * @param formerClaims the claims that removed members left, which count as no missing members
     */
    String addPolicy(Databases.Known database, List<String> formerClaims, GeneratedRules rules) {
        DataPlacementPolicy policy =
                PolicyTree.decoded(database.document()).withFormerClaims(formerClaims).with(rules);
        apply(new Change.PolicyPut(policy));
        addedPolicies.put(policy.key(), database);
        return policy.key();
    }

    /** Returns the added policies, each with what was read and assumed for it, by their keys. */
    Map<String, Databases.Known> addedPolicies() {
        return addedPolicies;
    }

    /**
     * Updates {@link #addedPolicies}, so that they name no assumption that a fresh report has
     * settled. The view does not change.
     */
    void replaceAssumptions(ReportedRoles reported) {
        addedPolicies.replaceAll(reported::told);
    }

    /** Returns the wanted name for a policy, with a number appended if it is taken. */
    String freeName(String namespace, String wanted) {
        return RecognisedDatabase.freeName(wanted, name -> view.policy(namespace, name) != null);
    }

    /** Marks some roles of a policy as uncertain, so that they give no yes. */
    void doubt(String key, Predicate<Role> roles, Uncertainty doubt) {
        DataPlacementPolicy policy = view.policy(key).orElseThrow().policy();
        apply(new Change.PolicyPut(policy.doubted(roles, doubt)));
    }

    /** Tries a policy out, to see which members it would have. This view does not change. */
    Probe probe(DataPlacementPolicy policy) {
        ClusterView probed = view.apply(new Change.PolicyPut(policy));
        return new Probe(
                probed, Objects.requireNonNull(probed.policy(policy.namespace(), policy.name())));
    }

    /** A policy in a view of its own. */
    record Probe(ClusterView view, PolicyMembers policy) {}

    /**
     * Returns a selector for these pods and no others that could be members. If their own labels
     * cannot do that, the pods get a label in this view.
     *
     * @param selector the selector to narrow; it selects at least these pods
     * @param pods of one namespace; at least one
     */
    Map<String, Object> selector(Map<String, Object> selector, List<PodState> pods) {
        Map<String, Object> exact =
                among(
                        selector,
                        pods,
                        view.pods(
                                pods.getFirst().namespace(), PolicyTree.decodedSelector(selector)));
        if (!selectsEverything(exact)) {
            return exact;
        }
        // They are alone in their namespace now, but other pods may come.
        Map<String, Object> common = new SelectorSearch(view, pods).common();
        return selectsEverything(common) ? marked(exact, pods) : common;
    }

    private static boolean selectsEverything(Map<String, Object> selector) {
        return PolicyTree.decodedSelector(selector).equals(LabelSelector.EVERYTHING);
    }

    /** Narrows a selector so that, among {@code all}, it selects only {@code pods}. */
    Map<String, Object> among(
            Map<String, Object> selector, List<PodState> pods, Collection<PodState> all) {
        LabelSelector wide = PolicyTree.decodedSelector(selector);
        Set<String> names = pods.stream().map(PodState::name).collect(Collectors.toSet());
        List<PodState> others =
                all.stream()
                        .filter(pod -> wide.matches(pod.labels()) && PolicyMembers.counts(pod))
                        .filter(pod -> !names.contains(pod.name()))
                        .sorted(Comparator.comparing(PodState::name))
                        .toList();
        return others.isEmpty()
                ? selector
                : new SelectorSearch(view, pods)
                        .without(selector, others, pods)
                        .orElseGet(() -> marked(selector, pods));
    }

    /**
     * Gives the pods a new label in this view, and returns the selector with that label required.
     */
    private Map<String, Object> marked(Map<String, Object> selector, List<PodState> pods) {
        String key = MARK + "set-" + ++marks;
        Consumer<PodState.Fields> mark = labelling(key, "true");
        Set<String> names = pods.stream().map(PodState::name).collect(Collectors.toSet());
        List<PodState> rest = view.pods(pods.getFirst().namespace());
        rest.removeIf(pod -> names.contains(pod.name()));
        // If all pods of a StatefulSet get the label, its missing pods get it by the template.
        pods.stream()
                .flatMap(pod -> Workload.statefulSet(view, pod).stream())
                .distinct()
                .filter(owner -> rest.stream().noneMatch(owner::owns))
                .toList()
                .forEach(owner -> apply(new Change.StatefulSetPut(owner.withTemplate(mark))));
        pods.forEach(pod -> change(pod, mark));
        return PolicyTree.merged(selector, Map.of("matchLabels", Map.of(key, "true")));
    }
}
