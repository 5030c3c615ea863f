package dev.holdfast.app.laws;

import static java.util.Objects.requireNonNull;

import dev.holdfast.eviction.members.Eviction;
import dev.holdfast.eviction.members.PodAction;
import dev.holdfast.placement.Placement;
import dev.holdfast.placement.PlacementDecision;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.status.Survival;
import dev.holdfast.testkit.Answers;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.StatefulSetState;
import dev.holdfast.view.pod.Software;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Pods without data that get the labels of a member. */
public enum Bystander {
    /** From kubectl run, with the image of the database. */
    CLIENT(""),
    UI("ReplicaSet"),
    EXPORTER("DaemonSet"),
    CONSOLE("StatefulSet");

    private final String owner;

    Bystander(String owner) {
        this.owner = owner;
    }

    /** A view with two such pods on the node of a member. */
    public ClusterView beside(ClusterView view, PodState member) {
        Map<String, String> labels = new HashMap<>(member.labelsOfOthers());
        labels.keySet().removeIf(key -> key.matches(".*(pod-name|pod-index|-hash)"));
        PodState template =
                PodState.pending(member.namespace(), StatefulSetState.POD)
                        .with(pod -> {
                            pod.labels = labels;
                            pod.owner =
                                    owner.isEmpty()
                                            ? Optional.empty()
                                            : Optional.of(new PodState.Owner(owner, "bystander"));
                            pod.software =
                                    this == CLIENT
                                            ? member.software().withoutSettings()
                                            : new Software(
                                                    List.of(
                                                            new Software.Container(
                                                                    "nginx", List.of(), Map.of(),
                                                                    List.of())),
                                                    List.of(),
                                                    Map.of());
                        });
        ClusterView with =
                this == CONSOLE
                        ? view.apply(
                                new Change.StatefulSetPut(
                                        SmallCluster.statefulSet(
                                                member.namespace(), "bystander", 2, template)))
                        : view;
        for (String name : List.of("bystander-0", "bystander-1")) {
            with =
                    with.apply(
                            new Change.PodPut(
                                    template.with(pod -> {
                                        pod.name = name;
                                        pod.uid = name;
                                        pod.node = member.node();
                                        pod.ready = true;
                                    })));
        }
        return with;
    }

    /**
     * Whether a pod shows that it is a member with data. With the labels of a witness, a pod is a
     * witness.
     */
    public static boolean canStandBy(PodState pod) {
        return pod.node().isPresent()
                && pod.owner().isPresent()
                && !pod.claims().isEmpty()
                && !pod.software().containers().isEmpty()
                && pod.labels().values().stream()
                        .noneMatch(value -> value.matches(".*(arbiter|witness|sentinel).*"));
    }

    /**
     * The mode, the goals and the eviction of some pods, by the name of each; and the places of the
     * first.
     */
    public static Map<String, String> verdicts(
            ClusterView view, Collection<PodState> pods, Instant now) {
        Map<String, String> verdicts = new TreeMap<>();
        for (PodState given : pods) {
            PodState pod = requireNonNull(view.pod(given.namespace(), given.name()));
            List<Object> said =
                    new ArrayList<>(List.of(Eviction.of(view, pod, PodAction.EVICT, now).result()));
            for (PolicyMembers policy : view.policiesOf(pod)) {
                said.add(policy.enforces(pod));
                policy.rolesOf(pod)
                        .forEach(role ->
                                Survival.goals(view.at(now), policy, role)
                                        .forEach(goal ->
                                                said.add(
                                                        goal.result()
                                                                + " "
                                                                + goal.margin().orElse(0))));
            }
            if (verdicts.isEmpty()) {
                said.add(places(view, pod, now));
            }
            verdicts.put(pod.key(), said.toString());
        }
        return verdicts;
    }

    /**
     * What filter and prioritize would say of each node to the pod's successor, without the names
     * of the nodes.
     */
    private static List<String> places(ClusterView view, PodState pod, Instant now) {
        PodState next = pod.madeAnew();
        PlacementDecision decision =
                Placement.decide(view.apply(new Change.PodPut(next)), next, now);
        byte[] scores = Answers.scores(view, decision);
        return view.nodes().stream()
                .map(node -> view.nodeId(node.name()))
                .map(id ->
                        decision.objections().refusal(id).map(ReasonCode::code).orElse("")
                                + " "
                                + scores[id]
                                + (pod.node().map(view::nodeId).equals(Optional.of(id))
                                        ? " its own"
                                        : ""))
                .sorted()
                .toList();
    }
}
