package dev.holdfast.cluster.object;

import dev.holdfast.cluster.document.Field;
import dev.holdfast.cluster.document.MalformedObjectException;
import dev.holdfast.policy.document.ValuePath;
import dev.holdfast.view.PodNeeds;
import dev.holdfast.view.PodState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Describes the objects of a manifest that a plan cannot simulate, such as the resource of an
 * operator that Holdfast does not model. A plan is Holdfast's dry run of applying manifests. Only
 * an object's kind, or a pod template of Kubernetes in it, tells whether it makes pods: the names
 * of other fields mean something else to each operator.
 */
public final class UnplannedPods {
    /** The kinds that make the pods of built-in presets, where the preset reads no resource. */
    private static final Set<String> OF_DATABASES =
            Set.of(
                    "CassandraDatacenter",
                    "ClickHouseKeeperInstallation",
                    "CouchbaseCluster",
                    "Dragonfly",
                    "EtcdCluster",
                    "InnoDBCluster",
                    "K8ssandraCluster",
                    "MongoDB",
                    "MongoDBCommunity",
                    "PerconaPGCluster",
                    "PerconaXtraDBCluster",
                    "PostgresCluster",
                    "PulsarBroker",
                    "RabbitmqCluster",
                    "RedisCluster",
                    "RedisReplication",
                    "RedisSentinel",
                    "Redpanda",
                    "Milvus",
                    "ScyllaCluster",
                    "SolrCloud",
                    "ThanosRuler",
                    "TiKVGroup",
                    "Vault",
                    "VirtualMachine",
                    "VitessCluster",
                    "VMCluster",
                    "ZookeeperCluster");

    /** The API groups of Kubernetes itself, and of well-known add-ons, that make no pods. */
    private static final Pattern GROUP_WITHOUT_PODS =
            Pattern.compile(
                    "(.*\\.)?(k8s\\.io|cert-manager\\.io|external-secrets\\.io|cilium\\.io|traefik\\.io|(networking|security)\\.istio\\.io"
                            + "|(source|image|notification)\\.toolkit\\.fluxcd\\.io|barmancloud\\.cnpg\\.io)");

    /** Kinds that only configure other pods, or run backups, whose pods end. */
    private static final Pattern KIND_WITHOUT_PODS =
            Pattern.compile(
                    "(Service|Pod)Monitor|PrometheusRule|Probe|ScrapeConfig|AlertmanagerConfig|SealedSecret|Kafka(Topic|User)"
                            + "|(Scheduled)?Backup|Replication(Source|Destination)|RecurringJob");

    private static final Set<String> CLAIMS =
            Set.of("persistentVolumeClaim", "volumeClaimTemplate", "volumeClaimTemplates");

    private UnplannedPods() {}

    /**
     * Whether an object is a custom resource of which Holdfast cannot say that it makes no pods.
     */
    public static boolean isUnknown(ObjectId id) {
        // A custom resource's group must have a dot, which apps and batch lack.
        return id.group().contains(".")
                && !GROUP_WITHOUT_PODS.matcher(id.group()).matches()
                && !KIND_WITHOUT_PODS.matcher(id.kind()).matches();
    }

    /** Whether an object's operator makes a database that a built-in preset describes. */
    public static boolean isOfDatabase(ObjectId id) {
        return (isUnknown(id) && OF_DATABASES.contains(id.kind()))
                || id.type().equals("Cluster.apps.kubeblocks.io");
    }

    /** Returns a stand-in for the pods of a database's resource, with a nameless claim. */
    public static PodState ofDatabase(ObjectId id, Map<?, ?> object) {
        return standIn(id, object, true);
    }

    /**
     * Returns a stand-in for the pods of an object with a pod template, such as an Argo Rollout.
     */
    public static Optional<PodState> ofTemplate(ObjectId id, Map<?, ?> object) {
        if (!(ValuePath.of("spec.template.spec.containers").read(object) instanceof List<?>)) {
            return Optional.empty();
        }
        return Optional.of(standIn(id, object, mentions(object.get("spec"), CLAIMS)));
    }

    /**
     * Returns a stand-in for the pods of a chart that was not rendered, if its values ask for
     * storage or resources. This guess can only turn a yes into another answer.
     */
    public static Optional<PodState> ofChart(ObjectId id, Map<?, ?> object) {
        boolean hasClaim =
                mentions(object.get("spec"), CLAIMS)
                        || mentions(
                                object.get("spec"),
                                Set.of(
                                        "storage",
                                        "storageClass",
                                        "storageClassName",
                                        "volume",
                                        "persistence"));
        return Optional.of(standIn(id, object, hasClaim))
                .filter(pod -> hasClaim || !pod.needs().requests().isEmpty());
    }

    private static PodState standIn(ObjectId id, Map<?, ?> object, boolean hasClaim) {
        return withTemplate(
                PodState.pending(id.namespace(), id.name())
                        .with(pod ->
                                pod.claims =
                                        hasClaim ? List.of(new PodState.Mount("", "")) : List.of()),
                Field.root(object));
    }

    private static PodState withTemplate(PodState bare, Field root) {
        return bare.with(pod -> {
            try {
                Field template = root.at("spec").at("template");
                pod.labels = template.at("metadata").at("labels").texts();
                Map<String, Long> requests = requests(root.at("spec"));
                requests.putAll(PodRequests.of(template).requests());
                pod.needs = new PodNeeds(requests, List.of(), List.of(), false);
                pod.constraints =
                        PodReader.read(template, bare.namespace(), bare.name(), HostPaths.NONE)
                                .constraints();
            } catch (MalformedObjectException _) {
                // Its template is not one of pods.
            }
        });
    }

    /** Returns the largest amounts of all fields {@code resources.requests} in a tree. */
    private static Map<String, Long> requests(Field tree) {
        Map<String, Long> largest = new HashMap<>();
        List<Field> children =
                switch (tree.value()) {
                    case Map<?, ?> object ->
                            object.keySet().stream().map(key -> tree.at(key.toString())).toList();
                    case List<?> _ -> tree.items();
                    case null, default -> List.of();
                };
        for (Field child : children) {
            try {
                (child.name().equals("resources")
                                ? PodRequests.amounts(child.at("requests"))
                                : requests(child))
                        .forEach((resource, amount) -> largest.merge(resource, amount, Math::max));
            } catch (MalformedObjectException _) {
                // The field has another meaning there.
            }
        }
        return largest;
    }

    private static boolean mentions(@Nullable Object tree, Set<String> fields) {
        return tree instanceof Map<?, ?> object
                ? fields.stream().anyMatch(object::containsKey)
                        || object.values().stream().anyMatch(each -> mentions(each, fields))
                : tree instanceof List<?> items
                        && items.stream().anyMatch(each -> mentions(each, fields));
    }
}
