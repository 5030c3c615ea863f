package dev.holdfast.cluster.operator;

import dev.holdfast.cluster.document.Field;
import dev.holdfast.cluster.operator.PodTemplate.Claim;
import dev.holdfast.policy.Domain;
import dev.holdfast.view.PodState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Predicts the pods and claims that ECK, Elastic's operator, makes of an Elasticsearch resource,
 * for a dry run of applying it. Each nodeSet becomes a StatefulSet, and a nodeSet that is no longer
 * listed loses its pods. By default the pods only prefer to be apart.
 *
 * <p>This class follows {@code pkg/controller/elasticsearch/nodespec} of elastic/cloud-on-k8s.
 * "Node" here means an Elasticsearch node, which is a pod.
 *
 * <p>Not modelled: {@code resources} of a nodeSet, no master or no data node left, and an update
 * with a {@code changeBudget.maxUnavailable} other than 1.
 */
final class EckPods {
    static final String ELASTICSEARCH = "Elasticsearch.elasticsearch.k8s.elastic.co";

    private static final String PREFIX = "elasticsearch.k8s.elastic.co/";
    private static final String CONTAINER = "elasticsearch";
    private static final String DATA = "elasticsearch-data";
    private static final Object DEFAULT_RESOURCES = Map.of("requests", Map.of("memory", "2Gi"));
    private static final List<String> TIERS =
            List.of("data_content", "data_hot", "data_warm", "data_cold", "data_frozen");

    private EckPods() {}

    /**
     * Records each nodeSet in the plan, and scales to zero the StatefulSets that are no longer
     * listed. The result is noted as unknown if no master remains, or no node takes over a role of
     * a removed one.
     */
    static void reconcile(Map<?, ?> resource, OperatorPlan reconciler) {
        reconciler.updatesInOrder(OperatorUpdate.Order.DOWN_FIRST);
        Map<String, String> all = Map.of(PREFIX + "cluster-name", reconciler.name());
        Set<String> removed = new TreeSet<>();
        reconciler.pods(all).forEach(pod -> pod.owner().ifPresent(its -> removed.add(its.name())));
        Set<String> rolesLeft = new TreeSet<>();
        for (Field nodeSet : Field.root(resource).at("spec").at("nodeSets").items()) {
            String name = reconciler.name() + "-es-" + nodeSet.at("name").requiredText();
            int count = reconciler.count(nodeSet.at("count"), 0);
            PodTemplate pod = template(name, nodeSet, all);
            if (nodeSet.at("resources").isPresent()) {
                reconciler.unknown(nodeSet.at("resources").path() + " is not checked");
            }
            removed.remove(name);
            reconciler.statefulSet(name, all, count, pod);
            if (count > 0) {
                rolesLeft.addAll(duties(pod.labels()));
            }
        }
        removed.forEach(name -> reconciler.statefulSet(name, all, 0, new PodTemplate()));
        Field budget =
                Field.root(resource)
                        .at("spec")
                        .at("updateStrategy")
                        .at("changeBudget")
                        .at("maxUnavailable");
        if (reconciler.replacesPods() && budget.number(1) != 1) {
            reconciler.unknown(
                    "an update is checked only for a changeBudget with maxUnavailable: 1");
        }
        if (!rolesLeft.contains("master")) {
            reconciler.unknown("no node would have the role master");
        }
        for (PodState pod : reconciler.leaving()) {
            reconciler.assume("ECK moves the shards off a node before it removes the node.");
            duties(pod.labels()).stream()
                    .filter(duty -> !rolesLeft.contains(duty))
                    .forEach(duty -> reconciler.unknown("no node would have the role " + duty));
        }
    }

    /**
     * Returns the roles that other nodes must take over when a node goes. All data tiers count as
     * one role, because shards fall back from one tier to another.
     */
    private static List<String> duties(Map<String, String> labels) {
        List<String> duties = new ArrayList<>();
        if (has(labels, "master")) {
            duties.add("master");
        }
        if (has(labels, "data") || TIERS.stream().anyMatch(tier -> has(labels, tier))) {
            duties.add("data");
        }
        return duties;
    }

    private static boolean has(Map<String, String> labels, String role) {
        return "true".equals(labels.get(PREFIX + "node-" + role));
    }

    private static PodTemplate template(String name, Field nodeSet, Map<String, String> labels) {
        PodTemplate pod = new PodTemplate();
        Field given = nodeSet.at("podTemplate");
        pod.labels().putAll(labels);
        pod.labels().put("common.k8s.elastic.co/type", "elasticsearch");
        pod.labels().put(PREFIX + "statefulset-name", name);
        roles(nodeSet.at("config"))
                .forEach((role, has) -> pod.labels().put(PREFIX + "node-" + role, has.toString()));
        pod.labels().putAll(given.at("metadata").at("labels").texts());
        PodTemplate.fields(given.at("spec"))
                .keySet()
                .forEach(field -> pod.copy(given.at("spec"), String.valueOf(field)));
        pod.set(containers(given.at("spec").at("containers")), "containers");
        if (nodeSet.at("zoneAwareness").isPresent()) {
            Map<String, String> own = new HashMap<>(labels);
            own.put(PREFIX + "statefulset-name", name);
            spread(pod, nodeSet.at("zoneAwareness"), own);
        }
        for (Field claim : nodeSet.at("volumeClaimTemplates").items()) {
            claim(pod, claim.at("metadata").at("name").requiredText(), claim.at("spec"));
        }
        // ECK adds its default claim, unless the nodeSet has claims or its own data volume.
        if (pod.claims().isEmpty()
                && given.at("spec").at("volumes").items().stream()
                        .noneMatch(volume -> volume.at("name").text().equals(DATA))) {
            claim(pod, DATA, Field.root(Map.of()));
        }
        return pod;
    }

    /**
     * Applies a nodeSet's {@code zoneAwareness}. A spread constraint of the pod template for the
     * same key takes the place of ECK's.
     */
    private static void spread(PodTemplate pod, Field aware, Map<String, String> own) {
        String key = aware.at("topologyKey").nonEmptyText().orElse(Domain.ZONE.key());
        if (!aware.at("zones").items().isEmpty()) {
            pod.requireNodeLabel(key, aware.at("zones").textItems());
        }
        if (pod.spec().at("topologySpreadConstraints").items().stream()
                .noneMatch(one -> one.at("topologyKey").text().equals(key))) {
            Map<Object, Object> constraint = PodTemplate.fields(aware);
            constraint.put("topologyKey", key);
            constraint.put("labelSelector", Map.of("matchLabels", own));
            pod.add(constraint, "topologySpreadConstraints");
        }
    }

    private static void claim(PodTemplate pod, String volume, Field spec) {
        pod.claims()
                .add(
                        Claim.of(
                                volume,
                                name -> volume + "-" + name,
                                spec.at("storageClassName"),
                                spec));
    }

    private static List<Object> containers(Field given) {
        List<Object> containers = new ArrayList<>();
        Map<Object, Object> main = new HashMap<>(Map.of("name", CONTAINER));
        for (Field container : given.items()) {
            if (container.at("name").text().equals(CONTAINER)) {
                main.putAll(PodTemplate.fields(container));
            } else {
                containers.add(PodTemplate.fields(container));
            }
        }
        if (PodTemplate.fields(Field.root(main).at("resources")).isEmpty()) {
            main.put("resources", DEFAULT_RESOURCES);
        }
        containers.addFirst(main);
        return containers;
    }

    /**
     * Reads which roles a nodeSet's configuration gives its nodes. {@code node.roles} takes
     * precedence over the older flags. The role data includes every tier.
     */
    private static Map<String, Boolean> roles(Field config) {
        Field listed = setting(config, "roles");
        List<String> named =
                listed.value() instanceof String text
                        ? List.of(text.strip().split("\\s*,\\s*", -1))
                        : listed.textItems();
        Map<String, Boolean> roles = new HashMap<>();
        for (String role : List.of("master", "data", "ingest", "ml", "voting_only")) {
            Field flag = setting(config, role);
            // An absent flag is true, except for voting_only.
            boolean older =
                    flag.isPresent()
                            ? String.valueOf(flag.value()).equals("true")
                            : !role.equals("voting_only");
            roles.put(role, listed.isPresent() ? named.contains(role) : older);
        }
        boolean data = roles.getOrDefault("data", false);
        TIERS.forEach(tier -> roles.put(tier, data || named.contains(tier)));
        return roles;
    }

    private static Field setting(Field config, String name) {
        Field flat = config.at("node." + name);
        return flat.isPresent() ? flat : config.at("node").at(name);
    }
}
