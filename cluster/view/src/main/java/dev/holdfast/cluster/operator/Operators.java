package dev.holdfast.cluster.operator;

import dev.holdfast.cluster.object.MalformedObjectException;
import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.policy.document.ValuePath;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Rollout;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The operators whose resources a plan takes: CloudNativePG, Strimzi and ECK. */
public final class Operators {
    /**
     * The pods and claims that the resources of one plan may make. They are made before the plan
     * counts its steps.
     */
    public static final int MOST_OBJECTS = 10_000;

    private Operators() {}

    /** What a plan reads of a resource that is in the cluster. */
    public static List<ValuePath> readOfPresent(ObjectId id) {
        return id.type().equals(StrimziPods.KAFKA) ? StrimziPods.PRESENT : List.of();
    }

    /**
     * The resource of the database that an object describes; empty for other objects.
     *
     * @throws MalformedObjectException when it does not tell
     */
    public static Optional<ObjectId> databaseOf(Map<?, ?> object) {
        ObjectId id = ObjectId.of(object);
        return switch (id.type()) {
            case CloudNativePgPods.CLUSTER, StrimziPods.KAFKA, EckPods.ELASTICSEARCH ->
                    Optional.of(id);
            case StrimziPods.POOL -> Optional.of(StrimziPods.kafkaOf(object));
            default -> Optional.empty();
        };
    }

    /**
     * What becomes of a database.
     *
     * @param database from {@link #databaseOf}
     * @param applied its resources that are taken as applied
     * @param present the resources of the cluster, as far as they were read
     * @throws MalformedObjectException when a field is wrong
     */
    public static Rollout rollout(
            ObjectId database,
            Map<ObjectId, Map<?, ?>> applied,
            Map<ObjectId, Map<?, ?>> present,
            ClusterView view) {
        OperatorPlan reconciler = new OperatorPlan(database, view);
        Map<?, ?> resource = applied.getOrDefault(database, Map.of());
        switch (database.type()) {
            case CloudNativePgPods.CLUSTER -> CloudNativePgPods.reconcile(resource, reconciler);
            case EckPods.ELASTICSEARCH -> EckPods.reconcile(resource, reconciler);
            default -> new StrimziPods(database, applied, present, reconciler).reconcile();
        }
        return reconciler.rollout();
    }

    /** Returns the error for resources that make more than {@link #MOST_OBJECTS}. */
    public static MalformedObjectException tooMany() {
        return new MalformedObjectException(
                "spec",
                "asks for too many pods: in one question, the operators' resources may make %d pods and claims"
                        .formatted(MOST_OBJECTS));
    }
}
