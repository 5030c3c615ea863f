package dev.holdfast.cluster.operator;

import dev.holdfast.cluster.document.Field;
import dev.holdfast.cluster.operator.PodTemplate.Claim;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Predicts the pods and claims that the Prometheus operator makes of a Prometheus or an
 * Alertmanager, for a dry run of applying it. Each shard of a Prometheus is a StatefulSet. Without
 * {@code spec.storage}, the data is in an emptyDir.
 *
 * <p>This class follows {@code pkg/prometheus/server/statefulset.go} and {@code
 * pkg/alertmanager/statefulset.go} of prometheus-operator/prometheus-operator.
 *
 * <p>Not modelled: {@code paused}, sharding by topology, and fewer shards.
 */
final class PrometheusPods {
    static final String PROMETHEUS = "Prometheus.monitoring.coreos.com";
    static final String ALERTMANAGER = "Alertmanager.monitoring.coreos.com";

    private static final String NAME = "operator.prometheus.io/name";
    private static final String SHARD = "operator.prometheus.io/shard";

    private static final String RELOADER = "config-reloader";

    /** The defaults of the operator's flags. Its running pods show the real values. */
    private static final Map<String, String> RELOADER_REQUESTS =
            Map.of("cpu", "10m", "memory", "50Mi");

    private PrometheusPods() {}

    /** Records the shards of a Prometheus in the plan, and scales to zero those that go. */
    static void reconcilePrometheus(Map<?, ?> resource, OperatorPlan plan) {
        Field spec = spec(resource, plan);
        Map<String, String> all = selectorLabels("prometheus", plan.name());
        all.put(NAME, plan.name());
        if (spec.at("shardingStrategy").at("mode").text().equals("Topology")) {
            plan.unknown("spec.shardingStrategy is not checked");
        }
        Set<String> removed = new TreeSet<>();
        plan.pods(Map.of(NAME, plan.name(), "app.kubernetes.io/name", "prometheus"))
                .forEach(pod -> pod.owner().ifPresent(owner -> removed.add(owner.name())));
        int shards = Math.max(1, spec.at("shards").number(1));
        if (shards > Operators.MOST_OBJECTS) {
            throw Operators.tooMany();
        }
        for (int shard = 0; shard < shards; shard++) {
            Map<String, String> labels = new HashMap<>(all);
            labels.put(SHARD, String.valueOf(shard));
            PodTemplate pod =
                    template(
                            "prometheus",
                            plan,
                            spec,
                            labels,
                            PodTemplate.fields(spec.at("resources")));
            String name = "prometheus-" + plan.name() + (shard == 0 ? "" : "-shard-" + shard);
            removed.remove(name);
            plan.statefulSet(
                    name, Map.of(NAME, plan.name()), plan.count(spec.at("replicas"), 1), pod);
        }
        for (String name : removed) {
            plan.statefulSet(name, Map.of(NAME, plan.name()), 0, new PodTemplate());
            plan.unknown(
                    "the metrics of the removed shard %s are not copied to other shards"
                            .formatted(name));
        }
    }

    /** Records the StatefulSet of an Alertmanager in the plan. */
    static void reconcileAlertmanager(Map<?, ?> resource, OperatorPlan plan) {
        Field spec = spec(resource, plan);
        Map<Object, Object> resources = PodTemplate.fields(spec.at("resources"));
        Map<Object, Object> requests = PodTemplate.fields(spec.at("resources").at("requests"));
        requests.putIfAbsent("memory", "200Mi");
        resources.put("requests", requests);
        plan.statefulSet(
                "alertmanager-" + plan.name(),
                Map.of("alertmanager", plan.name()),
                plan.count(spec.at("replicas"), 1),
                template(
                        "alertmanager",
                        plan,
                        spec,
                        selectorLabels("alertmanager", plan.name()),
                        resources));
    }

    private static Field spec(Map<?, ?> resource, OperatorPlan plan) {
        Field spec = Field.root(resource).at("spec");
        plan.updatesInOrder(OperatorUpdate.Order.AS_STATEFUL_SET);
        if (spec.at("paused").flag()) {
            plan.unknown("spec.paused keeps the operator from changing its pods");
        }
        return spec;
    }

    private static Map<String, String> selectorLabels(String program, String name) {
        return new HashMap<>(
                Map.of(
                        "app.kubernetes.io/name",
                        program,
                        "app.kubernetes.io/instance",
                        name,
                        "app.kubernetes.io/managed-by",
                        "prometheus-operator",
                        program,
                        name));
    }

    private static PodTemplate template(
            String program,
            OperatorPlan plan,
            Field spec,
            Map<String, String> labels,
            Map<Object, Object> resources) {
        String name = plan.name();
        PodTemplate pod = new PodTemplate();
        pod.labels().putAll(spec.at("podMetadata").at("labels").texts());
        pod.labels().putAll(labels);
        pod.annotations().putAll(spec.at("podMetadata").at("annotations").texts());
        pod.copy(
                spec,
                "nodeSelector",
                "affinity",
                "tolerations",
                "priorityClassName",
                "schedulerName",
                "volumes",
                "initContainers");
        spec.at("topologySpreadConstraints")
                .items()
                .forEach(given -> pod.add(spread(given, labels), "topologySpreadConstraints"));
        String data = storage(pod, program + "-" + name + "-db", spec.at("storage"));
        pod.set(
                containers(
                        spec,
                        plan.newest(Map.of(program, name))
                                .flatMap(running -> PodTemplate.requestsOf(running, RELOADER))
                                .orElse(RELOADER_REQUESTS),
                        Map.of(
                                "name",
                                program,
                                "resources",
                                resources,
                                "volumeMounts",
                                List.of(Map.of("name", data)))),
                "containers");
        if (spec.at("hostNetwork").flag()) {
            // Then the container's port is one of the node.
            pod.add(
                    Map.of(
                            "name",
                            "port",
                            "ports",
                            List.of(
                                    Map.of(
                                            "hostPort",
                                            program.equals("prometheus") ? 9090 : 9093))),
                    "containers");
        }
        return pod;
    }

    /** An item of {@code spec.containers} changes the operator's container of its name. */
    private static List<Object> containers(
            Field spec, Map<String, String> ofReloader, Map<Object, Object> main) {
        Map<Object, Map<Object, Object>> byName = new LinkedHashMap<>();
        byName.put(main.get("name"), new HashMap<>(main));
        byName.put(
                RELOADER,
                new HashMap<>(
                        Map.of("name", RELOADER, "resources", Map.of("requests", ofReloader))));
        if (spec.at("thanos").isPresent()) {
            byName.put(
                    "thanos-sidecar",
                    new HashMap<>(
                            Map.of(
                                    "name",
                                    "thanos-sidecar",
                                    "resources",
                                    PodTemplate.fields(spec.at("thanos").at("resources")))));
        }
        for (Field given : spec.at("containers").items()) {
            Map<Object, Object> container =
                    byName.computeIfAbsent(given.at("name").requiredText(), _ -> new HashMap<>());
            PodTemplate.fields(given)
                    .forEach((field, value) ->
                            container.merge(field, value, PrometheusPods::merged));
        }
        return new ArrayList<>(byName.values());
    }

    private static Object merged(Object own, Object given) {
        if (own instanceof Map<?, ?> ownFields && given instanceof Map<?, ?> givenFields) {
            Map<Object, Object> both = new HashMap<>(ownFields);
            givenFields.forEach((field, value) -> both.merge(field, value, PrometheusPods::merged));
            return both;
        }
        return own instanceof List<?> ownItems && given instanceof List<?> givenItems
                ? Stream.concat(ownItems.stream(), givenItems.stream()).toList()
                : given;
    }

    /** {@code additionalLabelSelectors} adds the pods' own labels to a constraint's selector. */
    private static Object spread(Field given, Map<String, String> labels) {
        Map<Object, Object> constraint = PodTemplate.fields(given);
        String scope = given.at("additionalLabelSelectors").text();
        if (!scope.isEmpty()) {
            Map<Object, Object> selector = PodTemplate.fields(given.at("labelSelector"));
            Map<Object, Object> matched =
                    PodTemplate.fields(given.at("labelSelector").at("matchLabels"));
            labels.forEach((key, value) -> {
                if (!key.equals(SHARD) || scope.equals("OnShard")) {
                    matched.put(key, value);
                }
            });
            selector.put("matchLabels", matched);
            constraint.put("labelSelector", selector);
        }
        return constraint;
    }

    /** Adds the volume for the data, and returns its name. */
    private static String storage(PodTemplate pod, String usualName, Field storage) {
        if (!storage.isPresent() || storage.at("emptyDir").isPresent()) {
            pod.add(Map.of("name", usualName, "emptyDir", Map.of()), "volumes");
            return usualName;
        }
        if (storage.at("ephemeral").isPresent()) {
            pod.add(
                    Map.of(
                            "name",
                            usualName,
                            "ephemeral",
                            PodTemplate.fields(storage.at("ephemeral"))),
                    "volumes");
            return usualName;
        }
        Field claim = storage.at("volumeClaimTemplate");
        String name = claim.at("metadata").at("name").nonEmptyText().orElse(usualName);
        pod.claims()
                .add(
                        Claim.of(
                                name,
                                podName -> name + "-" + podName,
                                claim.at("spec").at("storageClassName"),
                                claim.at("spec")));
        return name;
    }
}
