package dev.holdfast.dryrun.plan;

import static dev.holdfast.testkit.Answers.NOW;
import static dev.holdfast.testkit.SmallCluster.DB;

import dev.holdfast.dryrun.Examples;
import dev.holdfast.dryrun.plan.PlacementReview.Conclusion;
import dev.holdfast.dryrun.plan.PlacementReview.Member;
import dev.holdfast.dryrun.plan.PlacementReview.Spec;
import dev.holdfast.dryrun.plan.PlacementReview.Status;
import dev.holdfast.dryrun.plan.PlacementReview.Subject;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.policy.LabelSelector;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodNeeds;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A cluster with room, and questions about what would happen there. */
abstract class Planned {
    static PodNeeds requesting(Map<String, Long> resources) {
        return new PodNeeds(resources, List.of(), List.of(), false);
    }

    static final String THREE = "replication: {factor: 3}, survive: [{lose: {zone: 1}}]";

    static final Spec NOTHING =
            new Spec(
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    List.of(),
                    List.of());

    SmallCluster cluster =
            Examples.withRole(THREE)
                    .nodes("a1", "a2", "b1", "c1")
                    .change(Planned::large, "a1", "a2", "b1", "c1");

    static NodeState large(NodeState node) {
        return new NodeState(
                node.name(),
                node.labels(),
                node.ready(),
                node.notReadySince(),
                node.schedulable(),
                node.taints(),
                Map.of("cpu", 4_000L, "memory", (16L << 30) * 1000, "pods", 110_000L),
                node.storageDown());
    }

    static final PodNeeds ONE_CPU = requesting(Map.of("cpu", 1000L, "pods", 1000L));

    static PodNeeds apart(String domain) {
        return apart(domain, DB);
    }

    static PodNeeds apart(String domain, Map<String, String> labels) {
        PodNeeds.AffinityTerm others =
                new PodNeeds.AffinityTerm(new LabelSelector(labels, List.of()), domain, List.of());
        return new PodNeeds(Map.of(), List.of(others), List.of(), false);
    }

    /** The StatefulSet {@code db}, whose pods ask for this. */
    static Change set(int replicas, PodNeeds needs) {
        return set("db", DB, replicas, needs);
    }

    static Change set(String name, Map<String, String> labels, int replicas, PodNeeds needs) {
        PodState template =
                PodState.pending("db", StatefulSetState.POD)
                        .with(pod -> {
                            pod.labels = labels;
                            pod.needs = needs;
                        });
        return new Change.StatefulSetPut(
                new StatefulSetState(
                        "db", name, replicas, 0, template, List.of(), Optional.empty()));
    }

    static Spec spec(Optional<Integer> replicas, List<String> drain, List<String> lose) {
        return new Spec(
                Optional.of(new Subject("db", "db")),
                Optional.empty(),
                Optional.empty(),
                replicas,
                drain,
                lose);
    }

    Conclusion ask(Spec spec, Change... applied) {
        return PlacementReview.answer(
                new Situation(
                        cluster.view(), List.of(), PresetResources.NONE, NOW, true, List.of()),
                Manifests.of(List.of(applied)),
                spec);
    }

    Status answer(Spec spec, Change... applied) {
        return ((Conclusion.Answered) ask(spec, applied)).status();
    }

    static List<String> places(Status status) {
        List<String> places = new ArrayList<>();
        for (Member member : status.members()) {
            places.add(
                    member.name() + " " + member.change() + " " + member.node().orElse("nowhere"));
        }
        return places;
    }
}
