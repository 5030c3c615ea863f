package dev.holdfast.dryrun;

import static dev.holdfast.testkit.Answers.NOW;

import dev.holdfast.dryrun.advice.Advice;
import dev.holdfast.dryrun.advice.SearchBudget;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.dryrun.survive.Survive;
import dev.holdfast.eviction.DisruptionBudgets;
import dev.holdfast.policy.Role;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.presets.Presets;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.presets.testkit.ProtectedNamespace;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import java.util.List;
import java.util.Map;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/** Small clusters with the policy {@code db/db}, and what people ask about them. */
public final class Examples {
    private Examples() {}

    /** A cluster with nothing but the policy, which has this one role. */
    public static SmallCluster withRole(String role) {
        return new SmallCluster("db")
                .policy(
                        "db",
                        "{enforcement: Enforce, selector: {matchLabels: {app: db}}, roles: [{%s}]}"
                                .formatted(role));
    }

    /** Survive with as much time for advice as it takes. */
    public static Survive survive(SmallCluster cluster) {
        return Survive.of(
                _ -> true,
                Databases.without(cluster.view()),
                DisruptionBudgets.NONE,
                NOW,
                SearchBudget.of(Long.MAX_VALUE));
    }

    /** The fields of an answer, as a program reads them. */
    public static Map<String, Object> fields(Object json) {
        return new JsonMapper()
                .readValue(
                        OutputFormat.json.write(json), new TypeReference<Map<String, Object>>() {});
    }

    /** The advice for the only role. */
    public static Advice.OfRole advice(SmallCluster cluster) {
        return survive(cluster).roles().getFirst().advice();
    }

    /** With a StatefulSet that parks these ordinals, and the gate on these pods. */
    public static SmallCluster parked(
            SmallCluster cluster, int replicas, String ordinals, String... pods) {
        PodState template =
                PodState.pending("db", StatefulSetState.POD)
                        .with(pod -> pod.labels = SmallCluster.DB);
        cluster.put(
                new Change.StatefulSetPut(
                        new StatefulSetState(
                                "db",
                                "db",
                                replicas,
                                0,
                                template,
                                List.of(),
                                Role.Members.of(ordinals))));
        for (String name : pods) {
            cluster.change(name, pod -> pod.labels = Map.of("app", "db", WellKnown.PARKED, "true"));
        }
        return cluster;
    }

    /** All of a cluster, without presets and budgets. */
    public static Situation situation(SmallCluster cluster) {
        return new Situation(cluster.view(), List.of(), PresetResources.NONE, NOW, true, List.of());
    }

    /** What people would ask about a protected namespace. */
    static Questions about(ProtectedNamespace db) {
        return new Questions(
                new Situation(
                        db.cluster.view(), Presets.builtIn(), db.resources, NOW, true, List.of()));
    }
}
