package dev.holdfast.presets.discovery;

import dev.holdfast.policy.DataPlacementPolicy;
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
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The view that is being made for the questions. Nothing of it is ever written to a cluster. */
public final class JudgedView {
    /**
     * Begins the key of a label that pods have here only, where their own do not tell them apart.
     */
    public static final String MARK = "chosen.holdfast.dev/";

    private ClusterView view;
    private int marks;
    private final Map<String, PodState> standIns = new HashMap<>();

    JudgedView(ClusterView view) {
        this.view = view;
    }

    ClusterView view() {
        return view;
    }

    void apply(Change change) {
        view = view.apply(change);
    }

    /** What it would be after some changes. */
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

    /** They must go before a question is answered. */
    Collection<PodState> standIns() {
        return standIns.values();
    }

    /** Changes a pod as it is by now. */
    private void change(PodState pod, Consumer<PodState.Fields> change) {
        apply(new Change.PodPut(now(pod).with(change)));
    }

    /** Gives a pod a label that it has here only. */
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

    /** The policies of a pod as it is by now. */
    List<PolicyMembers> policiesOf(PodState pod) {
        return view.policiesOf(now(pod));
    }

    /** This name for a policy, or another if it is taken. */
    String freeName(String namespace, String wanted) {
        return RecognisedDatabase.freeName(wanted, name -> view.policy(namespace, name) != null);
    }

    /** Lets some roles of a policy give no yes. */
    void doubt(String key, Predicate<Role> roles, Uncertainty doubt) {
        DataPlacementPolicy policy = view.policy(key).orElseThrow().policy();
        apply(new Change.PolicyPut(policy.doubted(roles, doubt)));
    }

    /** The members that a policy would have. */
    Probe probe(DataPlacementPolicy policy) {
        ClusterView probed = view.apply(new Change.PolicyPut(policy));
        return new Probe(
                probed, Objects.requireNonNull(probed.policy(policy.namespace(), policy.name())));
    }

    /** A policy in a view of its own. */
    record Probe(ClusterView view, PolicyMembers policy) {}

    /**
     * A selector that selects these pods and no others that could be members.
     *
     * @param selector selects at least them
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

    /** The same where only some pods matter. */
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

    private Map<String, Object> marked(Map<String, Object> selector, List<PodState> pods) {
        String key = MARK + "set-" + ++marks;
        Consumer<PodState.Fields> mark = labelling(key, "true");
        Set<String> names = pods.stream().map(PodState::name).collect(Collectors.toSet());
        List<PodState> rest = view.pods(pods.getFirst().namespace());
        rest.removeIf(pod -> names.contains(pod.name()));
        // The missing pods of a StatefulSet are as all that it has.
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
