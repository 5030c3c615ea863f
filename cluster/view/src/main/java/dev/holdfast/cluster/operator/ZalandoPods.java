package dev.holdfast.cluster.operator;

import dev.holdfast.cluster.document.Field;
import dev.holdfast.cluster.operator.PodTemplate.Claim;
import java.util.Map;
import java.util.Set;

/**
 * Predicts the pods and claims that Zalando's postgres-operator makes of a {@code postgresql}
 * resource, for a dry run of applying it. The operator's own configuration is not read, so its
 * chart's defaults count: no anti-affinity, and no limit on the instances.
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
        plan.assume(
                "Zalando's operator has the default configuration of its chart, without enable_pod_antiaffinity.");
        if (spec.at("enableConnectionPooler").flag()
                || spec.at("enableReplicaConnectionPooler").flag()
                || spec.at("connectionPooler").isPresent()) {
            plan.assume("The connection pooler of %s finds nodes.".formatted(plan.name()));
        }
        plan.statefulSet(
                plan.name(),
                labels,
                plan.count(spec.at("numberOfInstances"), 0),
                template(spec, labels));
    }

    private static PodTemplate template(Field spec, Map<String, String> labels) {
        PodTemplate pod = new PodTemplate();
        pod.labels().putAll(labels);
        spec.at("teamId").nonEmptyText().ifPresent(team -> pod.labels().put("team", team));
        pod.container("postgres", resources(spec.at("resources")));
        for (Field sidecar : spec.at("sidecars").items()) {
            pod.container(sidecar.at("name").text(), resources(sidecar.at("resources")));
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
    private static Field resources(Field given) {
        Map<Object, Object> requests = PodTemplate.fields(given.at("requests"));
        requests.values()
                .removeIf(amount -> Set.of("", "0", "null").contains(String.valueOf(amount)));
        DEFAULT_REQUESTS.forEach(requests::putIfAbsent);
        return Field.root(Map.of("requests", requests));
    }
}
