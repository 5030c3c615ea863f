package dev.holdfast.cluster.operator;

import dev.holdfast.cluster.document.Field;
import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.cluster.operator.PodTemplate.Claim;
import dev.holdfast.policy.document.ValuePath;
import dev.holdfast.view.PodState;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Predicts the pods and claims that Strimzi makes of a Kafka resource, for a dry run of applying
 * it. The pods come from the Kafka's KafkaNodePools or from its own {@code replicas}, and from its
 * ZooKeeper. A node pool inherits settings from its Kafka, and the files may have only one of the
 * two. Strimzi keeps no pods apart by itself.
 *
 * <p>This class follows {@code KafkaPool} and {@code NodeIdAssignor} of
 * strimzi/strimzi-kafka-operator. "Node" here means a Kafka node, which is a pod.
 *
 * <p>A pool loses its highest IDs first. Not modelled: changed controllers of a running Kafka,
 * {@code strimzi.io/remove-node-ids}, storage {@code overrides}, and a missing Kafka or pool.
 */
final class StrimziPods {
    static final String KAFKA = "Kafka.kafka.strimzi.io";
    static final String POOL = "KafkaNodePool.kafka.strimzi.io";

    /** The fields of a template of pods that tell where they may run. */
    private static final List<String> PLACING =
            List.of(
                    "affinity",
                    "tolerations",
                    "topologySpreadConstraints",
                    "priorityClassName",
                    "schedulerName");

    /**
     * The fields that node pools inherit from their Kafka. They are read from the cluster's Kafka
     * if it is not applied with the pools.
     */
    static final List<ValuePath> PRESENT =
            Stream.concat(
                            Stream.of("resources", "rack", "template.pod.metadata.labels"),
                            PLACING.stream().map(field -> "template.pod." + field))
                    .map(path -> ValuePath.of("spec.kafka." + path))
                    .toList();

    private static final String CLUSTER = "strimzi.io/cluster";
    private static final String NAME = "strimzi.io/name";
    private static final String BROKER = "strimzi.io/broker-role";
    private static final String CONTROLLER = "strimzi.io/controller-role";

    private final OperatorPlan reconciler;
    private final String name;

    /**
     * The Kafka's spec after the change; {@link #specNow} is its spec in the cluster. Each is
     * absent if it was not read.
     */
    private final Field spec;

    private final Field specNow;
    private final boolean kafkaApplied;
    private final Map<String, Field> pools = new TreeMap<>();
    private final List<PodState> nodes;
    private final Set<Integer> usedIds = new HashSet<>();

    StrimziPods(
            ObjectId kafka,
            Map<ObjectId, Map<?, ?>> applied,
            Map<?, ?> stored,
            OperatorPlan reconciler) {
        this.reconciler = reconciler;
        this.name = kafka.name();
        this.kafkaApplied = applied.containsKey(kafka);
        this.specNow = Field.root(stored).at("spec");
        this.spec =
                kafkaApplied
                        ? Field.root(applied.getOrDefault(kafka, Map.of())).at("spec")
                        : specNow;
        applied.forEach((id, object) -> {
            if (id.type().equals(POOL)) {
                pools.put(id.name(), Field.root(object));
            }
        });
        this.nodes = reconciler.pods(selector("kafka"));
        nodes.forEach(pod -> OperatorPlan.number(stem(pod), pod.name()).ifPresent(usedIds::add));
    }

    /** The Kafka that a KafkaNodePool belongs to. */
    static ObjectId kafkaOf(Map<?, ?> pool) {
        ObjectId id = ObjectId.of(pool);
        String name = Field.root(pool).at("metadata").at("labels").at(CLUSTER).requiredText();
        return new ObjectId(id.group(), "Kafka", id.namespace(), name);
    }

    /** Returns a pod's name without its node ID, which is {@code KAFKA-POOL}. */
    private static String stem(PodState pod) {
        return pod.name().substring(0, Math.max(0, pod.name().lastIndexOf('-')));
    }

    private Map<String, String> selector(String component) {
        return Map.of(CLUSTER, name, NAME, name + "-" + component);
    }

    /**
     * Records the pods of each node pool and of ZooKeeper in the plan. All running pods count as
     * members, also those of pools that are not in the files.
     */
    void reconcile() {
        reconciler.updatesInOrder(OperatorUpdate.Order.DOWN_FIRST);
        reconciler.include(nodes);
        reconciler.include(reconciler.pods(selector("zookeeper")));
        if (!spec.isPresent()) {
            reconciler.unknown(
                    "Kafka %s is neither in the files nor in the state; give it with its KafkaNodePools"
                            .formatted(name));
        }
        Field kafka = spec.at("kafka");
        // Without node pools, all pods are called NAME-kafka-ID, as if of one pool "kafka".
        boolean pooled =
                !pools.isEmpty()
                        || nodes.stream().anyMatch(pod -> !stem(pod).equals(stem("kafka")));
        if (!pooled && kafka.at("replicas").isPresent()) {
            nodePool("kafka", kafka, List.of("broker"));
        } else {
            pools.forEach(this::nodePool);
            otherPools();
        }
        if (kafkaApplied && spec.at("zookeeper").isPresent()) {
            zooKeeper(spec.at("zookeeper"));
        }
        if (reconciler.leaving().stream().anyMatch(pod -> is(pod, BROKER))) {
            reconciler.assume(
                    "The partitions of the removed brokers are reassigned first. Strimzi does not scale down before.");
        }
    }

    private String stem(String pool) {
        return name + "-" + pool;
    }

    private static boolean is(PodState pod, String role) {
        return "true".equals(pod.labels().get(role));
    }

    /**
     * Records the pods of node pools that are not in the files. They restart if the Kafka changes,
     * and the result is unknown if they inherit something that decides their nodes.
     */
    private void otherPools() {
        List<String> given = pools.keySet().stream().map(this::stem).toList();
        List<PodState> others = nodes.stream().filter(pod -> !given.contains(stem(pod))).toList();
        if (kafkaApplied) {
            others.forEach(reconciler::keepOrRestart);
        }
        boolean changed =
                Stream.of("resources", "template", "rack")
                        .anyMatch(field ->
                                !Objects.equals(
                                        spec.at("kafka").at(field).value(),
                                        specNow.at("kafka").at(field).value()));
        boolean newWithoutPools = nodes.isEmpty() && pools.isEmpty();
        if (newWithoutPools || (changed && !others.isEmpty())) {
            reconciler.unknown(
                    "the pods of Kafka %s depend on KafkaNodePools that are not in the files; give them, too"
                            .formatted(name));
        }
    }

    private void nodePool(String pool, Field resource) {
        Field annotations = resource.at("metadata").at("annotations");
        int leaving = reconciler.leaving().size();
        nodePool(pool, resource.at("spec"), resource.at("spec").at("roles").textItems());
        if (reconciler.leaving().size() > leaving
                && annotations.at("strimzi.io/remove-node-ids").isPresent()) {
            reconciler.unknown("the annotation strimzi.io/remove-node-ids is not checked");
        }
    }

    /**
     * Records the pods of one pool in the plan.
     *
     * @param own the pool's spec, or {@code spec.kafka} of a Kafka without pools
     */
    private void nodePool(String pool, Field own, List<String> roles) {
        Field kafka = spec.at("kafka");
        SortedMap<Integer, PodState> running = reconciler.numbered(stem(pool), selector("kafka"));
        Collection<Integer> ids = ids(running, reconciler.count(own.at("replicas"), 0));
        PodTemplate pod =
                template(
                        "kafka",
                        inherited(own.at("template"), kafka.at("template")),
                        inherited(own.at("resources"), kafka.at("resources")),
                        own.at("storage"));
        boolean controller = roles.contains("controller");
        pod.labels().put("strimzi.io/pool-name", pool);
        pod.labels().put(BROKER, String.valueOf(roles.contains("broker")));
        pod.labels().put(CONTROLLER, String.valueOf(controller));
        // With rack awareness, a broker runs only on a Kubernetes node that has the rack label.
        kafka.at("rack")
                .at("topologyKey")
                .nonEmptyText()
                .filter(_ -> roles.contains("broker"))
                .ifPresent(key -> pod.requireNodeLabel(key, List.of()));
        long controllersNow = running.values().stream().filter(one -> is(one, CONTROLLER)).count();
        if (controllersNow != (controller ? ids.size() : 0)
                && nodes.stream().anyMatch(one -> is(one, CONTROLLER))) {
            reconciler.unknown(
                    "pool %s would get other controllers, and Strimzi may not change the quorum of a running Kafka"
                            .formatted(pool));
        }
        reconciler.pool(new PodState.Owner("StrimziPodSet", stem(pool)), running, ids, pod);
    }

    private static Field inherited(Field own, Field ofKafka) {
        return own.isPresent() ? own : ofKafka;
    }

    /**
     * Returns the node IDs of a pool after the change. The highest IDs are removed first. A new
     * node gets the lowest ID that no pool uses.
     */
    private Collection<Integer> ids(SortedMap<Integer, PodState> running, int replicas) {
        Set<Integer> ids = new TreeSet<>(running.keySet().stream().limit(replicas).toList());
        for (int id = 0; ids.size() < replicas; id++) {
            if (usedIds.add(id)) {
                ids.add(id);
            }
        }
        return ids;
    }

    private void zooKeeper(Field own) {
        reconciler.pool(
                new PodState.Owner("StrimziPodSet", stem("zookeeper")),
                reconciler.numbered(stem("zookeeper"), selector("zookeeper")),
                IntStream.range(0, reconciler.count(own.at("replicas"), 0)).boxed().toList(),
                template("zookeeper", own.at("template"), own.at("resources"), own.at("storage")));
    }

    private PodTemplate template(String component, Field template, Field resources, Field storage) {
        PodTemplate pod = new PodTemplate();
        Field given = template.at("pod");
        pod.labels().putAll(given.at("metadata").at("labels").texts());
        pod.labels().putAll(selector(component));
        pod.labels().put("strimzi.io/kind", "Kafka");
        pod.labels().put("strimzi.io/component-type", component);
        pod.labels().put("app.kubernetes.io/name", component);
        pod.labels().put("app.kubernetes.io/instance", name);
        pod.labels().put("app.kubernetes.io/managed-by", "strimzi-cluster-operator");
        pod.container(component, resources);
        PLACING.forEach(field -> pod.copy(given, field));
        if (storage.at("type").text().equals("jbod")) {
            for (Field volume : storage.at("volumes").items()) {
                volume(pod, "data-" + volume.at("id").number(0), volume);
            }
        } else {
            volume(pod, "data", storage);
        }
        return pod;
    }

    private void volume(PodTemplate pod, String volume, Field storage) {
        if (!storage.at("type").text().equals("persistent-claim")) {
            pod.add(Map.of("name", volume, "emptyDir", Map.of()), "volumes");
            return;
        }
        if (!storage.at("overrides").items().isEmpty()) {
            reconciler.unknown(storage.at("overrides").path() + " is not checked");
        }
        pod.claims()
                .add(
                        Claim.of(volume, its -> volume + "-" + its, storage.at("class"), storage)
                                .sized(storage.at("size")));
    }
}
