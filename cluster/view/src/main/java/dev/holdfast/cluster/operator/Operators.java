package dev.holdfast.cluster.operator;

import dev.holdfast.cluster.document.Field;
import dev.holdfast.cluster.document.MalformedObjectException;
import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.cluster.update.ObjectChange;
import dev.holdfast.cluster.update.StoredComparison;
import dev.holdfast.policy.document.ValuePath;
import dev.holdfast.view.manifest.Rollout;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Lets a plan, Holdfast's dry run of applying manifests, judge the resources of CloudNativePG,
 * Strimzi, ECK, Zalando's postgres-operator and the Prometheus operator. Such a manifest has no
 * pods: the operator makes them later. This class recognises the resources, and has the class for
 * their operator predict the pods and claims.
 */
public final class Operators {
    /**
     * The most pods and claims that the resources of one plan may make. They need a limit of their
     * own, because they are made before the plan counts its steps.
     */
    public static final int MOST_OBJECTS = 10_000;

    private static final Map<String, String> PAUSES =
            Map.of(
                    "cnpg.io/reconciliationLoop", "disabled",
                    "cnpg.io/reconcilePodSpec", "disabled",
                    "strimzi.io/pause-reconciliation", "true",
                    "eck.k8s.elastic.co/managed", "false");

    private Operators() {}

    /**
     * Returns the fields that a plan reads of a resource that is already in the cluster, so that a
     * dump can keep them.
     */
    public static List<ValuePath> readOfPresent(ObjectId id) {
        return id.type().equals(StrimziPods.KAFKA) ? StrimziPods.PRESENT : List.of();
    }

    /**
     * Returns the main resource of the database that an object describes, such as the Kafka of a
     * KafkaNodePool. Empty for other objects.
     *
     * @throws MalformedObjectException when a KafkaNodePool does not name its Kafka
     */
    public static Optional<ObjectId> databaseOf(Map<?, ?> object) {
        ObjectId id = ObjectId.of(object);
        return switch (id.type()) {
            case CloudNativePgPods.CLUSTER,
                    StrimziPods.KAFKA,
                    EckPods.ELASTICSEARCH,
                    ZalandoPods.POSTGRESQL,
                    PrometheusPods.PROMETHEUS,
                    PrometheusPods.ALERTMANAGER ->
                    Optional.of(id);
            case StrimziPods.POOL -> Optional.of(StrimziPods.kafkaOf(object));
            default -> Optional.empty();
        };
    }

    /**
     * Predicts what becomes of a database's pods and claims when its resources are applied.
     *
     * @param database from {@link #databaseOf}
     * @param applied its resources that are taken as applied
     * @param present the resources of the cluster, as far as they were read
     * @param comparison gets the update of its running pods
     * @throws MalformedObjectException when a field is wrong
     */
    public static Rollout rollout(
            ObjectId database,
            Map<ObjectId, Map<?, ?>> applied,
            Map<ObjectId, Map<?, ?>> present,
            StoredComparison comparison) {
        ObjectChange change =
                applied.entrySet().stream()
                        .map(each -> comparison.of(each.getKey(), each.getValue()))
                        .reduce(ObjectChange.NONE, ObjectChange::and);
        OperatorPlan reconciler = new OperatorPlan(database, comparison, change);
        Map<?, ?> resource = applied.getOrDefault(database, Map.of());
        switch (database.type()) {
            case CloudNativePgPods.CLUSTER -> CloudNativePgPods.reconcile(resource, reconciler);
            case EckPods.ELASTICSEARCH -> EckPods.reconcile(resource, reconciler);
            case ZalandoPods.POSTGRESQL -> ZalandoPods.reconcile(resource, reconciler);
            case PrometheusPods.PROMETHEUS ->
                    PrometheusPods.reconcilePrometheus(resource, reconciler);
            case PrometheusPods.ALERTMANAGER ->
                    PrometheusPods.reconcileAlertmanager(resource, reconciler);
            default ->
                    new StrimziPods(
                                    database,
                                    applied,
                                    comparison
                                            .stored(database)
                                            .orElse(present.getOrDefault(database, Map.of())),
                                    reconciler)
                            .reconcile();
        }
        if (reconciler.changesPods()) {
            Stream.concat(Stream.of(resource), comparison.stored(database).stream())
                    .flatMap(Operators::pause)
                    .forEach(key ->
                            reconciler.unknown(
                                    "the annotation "
                                            + key
                                            + " keeps the operator from changing its pods"));
        }
        return reconciler.rollout();
    }

    /** Returns the annotations by which somebody has stopped the operator for a resource. */
    private static Stream<String> pause(Map<?, ?> resource) {
        Field annotations = Field.root(resource).at("metadata").at("annotations");
        return PAUSES.entrySet().stream()
                .filter(each -> each.getValue().equals(annotations.at(each.getKey()).value()))
                .map(Map.Entry::getKey)
                .sorted();
    }

    /** Returns the error for resources that make more than {@link #MOST_OBJECTS}. */
    public static MalformedObjectException tooMany() {
        return new MalformedObjectException(
                "spec",
                "asks for too many pods: in one question, the operators' resources may make %d pods and PVCs"
                        .formatted(MOST_OBJECTS));
    }
}
