package dev.holdfast.dryrun.plan;

import dev.holdfast.status.Wording;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * The object in a user's manifest that makes a pod, and where it has the pod's settings. Advice
 * must name that object: an operator undoes a change of its StatefulSet.
 *
 * @param key its {@code namespace/name}
 * @param replicas the field that counts the pods
 * @param podSpec the field that has the pods' scheduling rules
 * @param storageClass the field that names the StorageClass
 */
record ManifestOwner(
        String kind, String key, String replicas, String podSpec, String storageClass) {
    private static final String ECK = "elasticsearch.k8s.elastic.co/cluster-name";

    static ManifestOwner of(PodState pod) {
        Map<String, String> labels = pod.labels();
        String owner =
                pod.deployment().or(() -> pod.owner().map(PodState.Owner::name)).orElse(pod.name());
        UnaryOperator<String> named =
                label -> pod.namespace() + "/" + labels.getOrDefault(label, owner);
        if (labels.containsKey("cnpg.io/cluster")) {
            return new ManifestOwner(
                    "Cluster",
                    named.apply("cnpg.io/cluster"),
                    "spec.instances",
                    "spec",
                    "spec.storage.storageClass");
        }
        if (labels.containsKey("strimzi.io/pool-name")) {
            return new ManifestOwner(
                    "KafkaNodePool",
                    named.apply("strimzi.io/pool-name"),
                    "spec.replicas",
                    "spec.template.pod",
                    "the storage's class");
        }
        if (labels.containsKey("strimzi.io/cluster")) {
            return new ManifestOwner(
                    "Kafka",
                    named.apply("strimzi.io/cluster"),
                    "replicas",
                    "template.pod",
                    "the storage's class");
        }
        if (labels.containsKey(ECK)) {
            String nodeSet = "nodeSets[%s]".formatted(owner.replace(labels.get(ECK) + "-es-", ""));
            return new ManifestOwner(
                    "Elasticsearch",
                    named.apply(ECK),
                    nodeSet + ".count",
                    nodeSet + ".podTemplate.spec",
                    "storageClassName");
        }
        if ("spilo".equals(labels.get("application"))) {
            return new ManifestOwner(
                    "postgresql",
                    named.apply("cluster-name"),
                    "spec.numberOfInstances",
                    "spec",
                    "spec.volume.storageClass");
        }
        if ("prometheus-operator".equals(labels.get("app.kubernetes.io/managed-by"))
                && (labels.containsKey("prometheus") || labels.containsKey("alertmanager"))) {
            return new ManifestOwner(
                    labels.containsKey("prometheus") ? "Prometheus" : "Alertmanager",
                    named.apply("app.kubernetes.io/instance"),
                    "spec.replicas",
                    "spec",
                    "storageClassName");
        }
        String kind =
                pod.deployment().isPresent()
                        ? "Deployment"
                        : pod.owner().map(PodState.Owner::kind).orElse("Pod");
        return new ManifestOwner(
                kind,
                pod.namespace() + "/" + owner,
                "spec.replicas",
                "spec.template.spec",
                "storageClassName");
    }

    /**
     * Returns the name of a policy for people. One that only a preset assumes has a name that no
     * object has, so the objects of its members stand for it.
     */
    static String title(ClusterView view, String policy) {
        return view.policy(policy)
                .map(PolicyMembers::policy)
                .filter(its -> its.generated() && its.generatedState().isEmpty())
                .map(its ->
                        ManifestAccounts.members(view, its).stream()
                                .map(pod ->
                                        pod.labels().containsKey("strimzi.io/cluster")
                                                ? pod.namespace()
                                                        + "/"
                                                        + pod.labels().get("strimzi.io/cluster")
                                                : of(pod).key)
                                .distinct()
                                .sorted()
                                .toList())
                .filter(keys -> !keys.isEmpty())
                .map(Wording::names)
                .orElse(policy);
    }

    /** Returns its kind, namespace and name, such as {@code Cluster db/orders}. */
    String object() {
        return kind + " " + key;
    }
}
