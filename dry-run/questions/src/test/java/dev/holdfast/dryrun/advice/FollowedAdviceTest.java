package dev.holdfast.dryrun.advice;

import static dev.holdfast.testkit.Answers.NOW;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.dryrun.Examples;
import dev.holdfast.dryrun.advice.AdviceStep.Action;
import dev.holdfast.dryrun.why.Why;
import dev.holdfast.eviction.members.Eviction;
import dev.holdfast.eviction.members.PodAction;
import dev.holdfast.policy.Amount;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.LabelSelector;
import dev.holdfast.policy.Role;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.testkit.Effort;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.Copy;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodNeeds;
import dev.holdfast.view.PodState;
import dev.holdfast.view.Schedulers;
import dev.holdfast.view.SchedulingConstraints;
import dev.holdfast.view.StatefulSetState;
import dev.holdfast.whatif.WhatIf;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * On random clusters, a person does what the advice says and asks again. The person sees the steps
 * and their commands only, not the changes that the search tried.
 */
final class FollowedAdviceTest {
    private static final int CLUSTERS = Effort.of(40, 400);

    /** Further clusters, whose policy is the one that a preset gives an asynchronous primary. */
    private static final int PRIMARIES = CLUSTERS / 10;

    private static final String ZONE = "topology.kubernetes.io/zone";
    private static final List<String> NODES = List.of("a1", "a2", "a3", "b1", "b2", "c1");

    private SmallCluster cluster = new SmallCluster("db");
    private String enforcement = "";
    private int factor;
    private String more = "";
    private String quorum = "";
    private boolean generated;

    @Test
    void whoFollowsTheAdviceGetsAYes() {
        Set<Action> followed = EnumSet.noneOf(Action.class);
        int deleted = 0;
        for (int seed = 0; seed < CLUSTERS + PRIMARIES; seed++) {
            build(seed);
            for (GoalAdvice goal : Examples.advice(cluster).goals()) {
                for (Suggestion suggestion : goal.suggestions()) {
                    String what = "seed " + seed + ": " + suggestion.text();
                    build(seed);
                    for (AdviceStep step : suggestion.steps()) {
                        follow(step, what);
                        followed.add(step.action());
                        deleted +=
                                step.action() == Action.Move && step.command().isPresent() ? 1 : 0;
                    }
                    assertThat(Examples.advice(cluster).goals())
                            .as(what)
                            .extracting(GoalAdvice::index)
                            .doesNotContain(goal.index());
                }
            }
        }
        assertThat(followed).isNotEmpty();
        if (Effort.IS_WHOLE) {
            assertThat(followed).isEqualTo(EnumSet.complementOf(EnumSet.of(Action.CatchUp)));
            assertThat(deleted).isPositive();
        }
    }

    private void build(int seed) {
        Random random = new Random(new Random(seed).nextLong());
        cluster = new SmallCluster("db").nodes(NODES.toArray(String[]::new));
        enforcement = random.nextInt(4) == 0 ? "Warn" : "Enforce";
        factor = 3;
        more = "";
        generated = seed >= CLUSTERS;
        quorum = generated ? "{read: 3, write: 1}" : "{}";
        putPolicy();
        boolean pinned = random.nextInt(8) == 0;
        boolean apart = random.nextBoolean();
        int replicas = pinned ? 3 : List.of(2, 3, 3, 3, 3, 4).get(random.nextInt(6));
        PodState template =
                PodState.pending("db", StatefulSetState.POD)
                        .with(pod -> {
                            pod.labels = SmallCluster.DB;
                            pod.constraints =
                                    new SchedulingConstraints(
                                            NodeAffinity.of(
                                                    pinned ? Map.of(ZONE, "a") : Map.of(),
                                                    List.of()),
                                            List.of());
                            PodNeeds.AffinityTerm term =
                                    new PodNeeds.AffinityTerm(
                                            new LabelSelector(SmallCluster.DB, List.of()),
                                            "kubernetes.io/hostname",
                                            List.of());
                            pod.needs =
                                    new PodNeeds(
                                            Map.of(),
                                            apart ? List.of(term) : List.of(),
                                            List.of(),
                                            false);
                        });
        List<String> nodes = new ArrayList<>(NODES.subList(0, pinned ? 3 : NODES.size()));
        Collections.shuffle(nodes, random);
        List<String> parked = new ArrayList<>();
        for (int i = 0; i < replicas; i++) {
            cluster.put(
                    new Change.PodPut(
                            SmallCluster.statefulSet("db", "db", replicas, template)
                                    .pod(i)
                                    .runningOn(nodes.get(i))));
            if (disturb("db-" + i, nodes.get(i), random)) {
                parked.add(Integer.toString(i));
            }
        }
        putOwner(replicas, template, String.join(",", parked));
        for (String node : NODES) {
            switch (random.nextInt(14)) {
                case 0, 1 -> cluster.change(NodeState::cordoned, node);
                case 2 -> cluster.change(one -> one.notReady(NOW.getEpochSecond()), node);
                case 3 -> cluster.taint("dedicated", "NoSchedule", node);
                default -> {
                    // as it is
                }
            }
        }
    }

    /** Gives a member a volume or none, and perhaps takes it down; true if it is parked. */
    private boolean disturb(String name, String node, Random random) {
        int volume = random.nextInt(4);
        if (volume == 0) {
            cluster.local(name, node);
        } else if (volume == 1) {
            cluster.zonal(name, node.substring(0, 1));
        } else if (volume == 2 && name.equals("db-0")) {
            cluster.replicated(name, Amount.Word.One, "b1", "b2");
        }
        int state = random.nextInt(14);
        if (state <= 2) {
            cluster.change(
                    name,
                    pod -> {
                        pod.ready = false;
                        pod.node = state == 0 ? pod.node : Optional.empty();
                        pod.labels =
                                state == 2
                                        ? Map.of("app", "db", WellKnown.PARKED, "true")
                                        : pod.labels;
                    });
        }
        return state == 2;
    }

    private void putPolicy() {
        cluster.policy(
                "db",
                """
                {enforcement: %s, selector: {matchLabels: {app: db}},
                 roles: [{replication: {factor: %d%s}, quorum: %s, survive: [{lose: {zone: 1}}, {lose: {node: 1}}]}]}
                """
                        .formatted(enforcement, factor, more, quorum));
        if (generated) {
            cluster.put(
                    new Change.PolicyPut(
                            new DataPlacementPolicy(
                                            "db", "db", 0, cluster.members("db").policy().spec())
                                    .asGenerated()));
        }
    }

    private StatefulSetState owner() {
        return requireNonNull(cluster.view().owner("db", "db"));
    }

    private void putOwner(int replicas, PodState template, String parked) {
        cluster.put(
                new Change.StatefulSetPut(
                        new StatefulSetState(
                                "db",
                                "db",
                                replicas,
                                0,
                                template,
                                List.of(),
                                Role.Members.of(parked))));
    }

    private void follow(AdviceStep step, String what) {
        switch (step.action()) {
            case RestoreMember -> cluster.change(step.subject(), pod -> pod.ready = true);
            case CatchUp -> throw new AssertionError("no report says who is behind: " + what);
            case RestoreNode -> restore(step.subject());
            case Unpark -> step.command().ifPresent(_ -> unpark(lastWord(step)));
            case Uncordon -> cluster.change(WhatIf::uncordoned, lastWord(step));
            case Unpin -> unpin();
            case AddCopy ->
                    cluster.copy(
                            step.subject().substring("data-".length()),
                            step.to(),
                            Copy.State.Current);
            case Move -> {
                if (step.command().isPresent()) {
                    assertThat(
                                    Eviction.of(
                                                    cluster.view(),
                                                    cluster.pod(step.subject()),
                                                    PodAction.MOVE,
                                                    NOW)
                                            .allowed())
                            .as(what)
                            .isTrue();
                    assertThat(allowed(step.subject())).as(what).doesNotContain(step.from());
                }
                run(step, what);
            }
            case Rebuild -> {
                cluster.pod(step.subject())
                        .claims()
                        .forEach(mount ->
                                cluster.claim(mount.claim(), SmallCluster.DB, Optional.empty()));
                run(step, what);
            }
            case AddMember -> {
                cluster.put(new Change.PodPut(owner().pod(cluster.view().pods("db").size())));
                if (step.command().isPresent()) {
                    int replicas =
                            Integer.parseInt(lastWord(step).substring("--replicas=".length()));
                    assertThat(cluster.view().pods("db")).as(what).hasSize(replicas);
                    cluster.put(new Change.StatefulSetPut(owner().withReplicas(replicas)));
                }
                run(step, what);
            }
            case AddNode -> {
                String zone =
                        step.to().equals("a new zone")
                                ? "d"
                                : step.to().substring("zone ".length());
                cluster.node(
                        step.subject(),
                        Map.of(ZONE, zone, "kubernetes.io/hostname", step.subject()));
            }
            case RaiseFactor -> factor = Integer.parseInt(step.to());
            case CorrectPolicy -> more = ", " + step.to().substring(1, step.to().length() - 1);
            case AddSynchronous ->
                    quorum = "{read: %d, write: 1}".formatted(factor - Integer.parseInt(step.to()));
            case LowerQuorum -> quorum = step.to();
        }
        putPolicy();
    }

    private static String lastWord(AdviceStep step) {
        return List.of(step.command().orElseThrow().split(" ", -1)).getLast();
    }

    private List<String> allowed(String pod) {
        return Why.of(
                        Databases.without(cluster.view()),
                        cluster.pod(pod),
                        Schedulers.State.UNWATCHED,
                        NOW)
                .nodes()
                .stream()
                .filter(Why.OfNode::allowed)
                .map(Why.OfNode::name)
                .toList();
    }

    private void run(AdviceStep step, String what) {
        assertThat(allowed(step.subject())).as("why allows the node; " + what).contains(step.to());
        cluster.put(new Change.PodPut(cluster.pod(step.subject()).runningOn(step.to())));
    }

    private void restore(String name) {
        cluster.change(
                node ->
                        new NodeState(
                                name,
                                node.labels(),
                                true,
                                0,
                                node.schedulable(),
                                node.taints(),
                                Map.of(),
                                List.of()),
                name);
        cluster.view().pods("db").stream()
                .filter(pod -> pod.node().equals(Optional.of(name)))
                .forEach(pod -> cluster.put(new Change.PodPut(pod.runningOn(name))));
    }

    /** Takes one member from the annotation, and the gate from the members that it leaves out. */
    private void unpark(String key) {
        int ordinal = cluster.pod(key.substring("db/".length())).ordinal().orElseThrow();
        cluster.put(
                new Change.StatefulSetPut(
                        owner().parking(owner().parked().flatMap(all -> all.without(ordinal)))));
        for (PodState pod : cluster.view().pods("db")) {
            if (!StatefulSetState.parks(cluster.view(), pod)) {
                cluster.change(pod.name(), fields -> fields.labels = SmallCluster.DB);
            }
        }
    }

    private void unpin() {
        cluster.view()
                .pods("db")
                .forEach(pod ->
                        cluster.change(
                                pod.name(),
                                fields -> fields.constraints = SchedulingConstraints.NONE));
    }
}
