package dev.holdfast.cluster.operator;

import dev.holdfast.cluster.document.Field;
import dev.holdfast.cluster.operator.PodTemplate.Claim;
import dev.holdfast.cluster.update.ObjectChange;
import dev.holdfast.view.PodState;
import dev.holdfast.view.SchedulingConstraints;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Predicts the pods and claims that Zalando's postgres-operator makes of a {@code postgresql}
 * resource, for a dry run of applying it. The operator's own configuration is not read. Running
 * pods show what it adds. For a new database, its chart's defaults count: no anti-affinity, and no
 * limit on the instances.
 *
 * <p>This class follows {@code pkg/cluster/k8sres.go} of zalando/postgres-operator.
 */
final class ZalandoPods {
    static final String POSTGRESQL = "postgresql.acid.zalan.do";

    private static final Map<String, String> DEFAULT_REQUESTS =
            Map.of("cpu", "100m", "memory", "100Mi");

    private ZalandoPods() {}

    /** Records the resource's StatefulSet in the plan. */
    static void reconcile(Map<?, ?> resource, OperatorPlan plan) {
        Field spec = Field.root(resource).at("spec");
        Map<String, String> labels = Map.of("application", "spilo", "cluster-name", plan.name());
        Optional<PodState> running = plan.newest(labels);
        if (running.isEmpty()) {
            plan.assume(
                    "Zalando's operator has the default configuration of its chart, without enable_pod_antiaffinity.");
        }
        if (spec.at("enableConnectionPooler").flag()
                || spec.at("enableReplicaConnectionPooler").flag()
                || spec.at("connectionPooler").isPresent()) {
            plan.assume("The connection pooler of %s finds nodes.".formatted(plan.name()));
        }
        PodTemplate template =
                template(
                        spec,
                        labels,
                        running.flatMap(pod -> PodTemplate.requestsOf(pod, "postgres"))
                                .orElse(DEFAULT_REQUESTS));
        running.ifPresent(
                pod -> template.completeBy(made -> configuredLike(pod, made, spec, plan.change())));
        plan.statefulSet(
                plan.name(), labels, plan.count(spec.at("numberOfInstances"), 0), template);
    }

    /**
     * Adds the operator's anti-affinity, and its node labels and tolerations unless the resource
     * decides those.
     */
    private static PodState configuredLike(
            PodState running, PodState made, Field spec, ObjectChange change) {
        Predicate<String> isOwn =
                field -> spec.at(field).isPresent() || change.changes("spec." + field);
        return made.with(pod -> {
            pod.needs = made.needs().withAntiAffinity(running.needs().antiAffinity());
            pod.constraints =
                    new SchedulingConstraints(
                            (isOwn.test("nodeAffinity") ? made : running).constraints().affinity(),
                            (isOwn.test("tolerations") ? made : running)
                                    .constraints()
                                    .tolerations());
        });
    }

    private static PodTemplate template(
            Field spec, Map<String, String> labels, Map<String, String> requests) {
        PodTemplate pod = new PodTemplate();
        pod.labels().putAll(labels);
        spec.at("teamId").nonEmptyText().ifPresent(team -> pod.labels().put("team", team));
        pod.container("postgres", resources(spec.at("resources"), requests));
        for (Field sidecar : spec.at("sidecars").items()) {
            pod.container(
                    sidecar.at("name").text(),
                    resources(sidecar.at("resources"), DEFAULT_REQUESTS));
        }
        pod.copy(
                spec,
                "tolerations",
                "topologySpreadConstraints",
                "schedulerName",
                "initContainers");
        spec.at("podPriorityClassName")
                .nonEmptyText()
                .ifPresent(name -> pod.set(name, "priorityClassName"));
        pod.set(PodTemplate.fields(spec.at("nodeAffinity")), "affinity", "nodeAffinity");
        for (Field more : spec.at("additionalVolumes").items()) {
            Map<Object, Object> volume = PodTemplate.fields(more.at("volumeSource"));
            volume.put("name", more.at("name").requiredText());
            pod.add(volume, "volumes");
        }
        Field volume = spec.at("volume");
        // An empty storageClass means the default one here, unlike in a PVC.
        Field storageClass = volume.at("storageClass");
        pod.claims()
                .add(
                        new Claim(
                                "pgdata",
                                name -> "pgdata-" + name,
                                storageClass,
                                volume.at("selector").isPresent(),
                                volume.at("size")));
        return pod;
    }

    /** The operator replaces a request that is absent, empty, "0" or "null" by its default. */
    private static Field resources(Field given, Map<String, String> defaults) {
        Map<Object, Object> requests = PodTemplate.fields(given.at("requests"));
        requests.values()
                .removeIf(amount -> Set.of("", "0", "null").contains(String.valueOf(amount)));
        defaults.forEach(requests::putIfAbsent);
        return Field.root(Map.of("requests", requests));
    }
}
