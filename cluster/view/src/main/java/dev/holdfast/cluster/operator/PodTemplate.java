package dev.holdfast.cluster.operator;

import dev.holdfast.cluster.document.Field;
import dev.holdfast.view.PodState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Builds the pod that an operator would make from its custom resource: the labels, the spec and the
 * claims. It has only what kube-scheduler looks at, and what Holdfast's presets need to recognise
 * the database. The spec is kept as plain maps, so that {@link OperatorPlan} can read the result
 * like a real pod.
 */
final class PodTemplate {
    static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";

    private final Map<String, String> labels = new LinkedHashMap<>();
    private final Map<String, String> annotations = new LinkedHashMap<>();
    private final Map<Object, Object> spec = new LinkedHashMap<>();
    private final List<Claim> claims = new ArrayList<>();
    private UnaryOperator<PodState> completion = UnaryOperator.identity();

    /**
     * A claim that each pod gets.
     *
     * @param name makes the claim's name from the pod's name
     * @param storageClass absent for the default StorageClass
     * @param chooses whether the claim can only bind to an existing PersistentVolume
     */
    record Claim(
            String volume,
            UnaryOperator<String> name,
            Field storageClass,
            boolean chooses,
            Field size) {
        /** Reads a claim from the spec of a PersistentVolumeClaim. */
        static Claim of(String volume, UnaryOperator<String> name, Field storageClass, Field spec) {
            boolean noClass = storageClass.isPresent() && storageClass.text().isEmpty();
            return new Claim(
                    volume,
                    name,
                    storageClass,
                    noClass || spec.at("selector").isPresent() || spec.at("volumeName").isPresent(),
                    spec.at("resources").at("requests").at("storage"));
        }

        /**
         * Returns this claim with the size from an operator's own field, if that field is present.
         */
        Claim sized(Field given) {
            return given.isPresent() ? new Claim(volume, name, storageClass, chooses, given) : this;
        }
    }

    /** A copy of an object's fields; empty when it is absent. */
    static Map<Object, Object> fields(Field object) {
        var _ = object.at("name"); // refuses what is no object
        return new LinkedHashMap<>(object.value() instanceof Map<?, ?> given ? given : Map.of());
    }

    /** A copy of a list's items; empty when it is absent. */
    static List<Object> items(Field list) {
        return new ArrayList<>(list.items().stream().map(PodTemplate::fields).toList());
    }

    Map<String, String> labels() {
        return labels;
    }

    Map<String, String> annotations() {
        return annotations;
    }

    List<Claim> claims() {
        return claims;
    }

    /** The pod's spec, without the volumes of its claims. */
    Field spec() {
        return new Field(spec, null, "the pod's spec");
    }

    /** Adds to each pod what the operator's configuration adds, as a running pod shows it. */
    void completeBy(UnaryOperator<PodState> change) {
        completion = change;
    }

    PodState completed(PodState pod) {
        return completion.apply(pod);
    }

    /** Returns the requests of a running pod's container, as a manifest has them. */
    static Optional<Map<String, String>> requestsOf(PodState pod, String container) {
        return pod.needs().resources().containers().stream()
                .filter(its -> its.name().equals(container))
                .findFirst()
                .map(its ->
                        its.requests().entrySet().stream()
                                .collect(
                                        Collectors.toMap(
                                                Map.Entry::getKey,
                                                amount -> amount.getValue() + "m")));
    }

    /** Copies fields of the resource that have the same name in a pod's spec. */
    void copy(Field from, String... names) {
        for (String name : names) {
            if (from.at(name).isPresent()) {
                spec.put(name, from.at(name).value());
            }
        }
    }

    /** Sets the field of the spec at a path, and creates the objects on the way to it. */
    void set(Object value, String... path) {
        Map<Object, Object> object = spec;
        Field field = spec();
        for (int i = 0; i < path.length - 1; i++) {
            field = field.at(path[i]);
            Map<Object, Object> inner = fields(field);
            object.put(path[i], inner);
            object = inner;
        }
        object.put(path[path.length - 1], value);
    }

    /** Adds an item to a list of the spec. */
    void add(Object item, String... path) {
        Field list = spec();
        for (String name : path) {
            list = list.at(name);
        }
        List<Object> items = items(list);
        items.add(item);
        set(items, path);
    }

    /** Adds the database's container. */
    void container(String name, Field resources) {
        add(Map.of("name", name, "resources", fields(resources)), "containers");
    }

    /** Keeps the pod to nodes with a label, and with one of these values if there are any. */
    void requireNodeLabel(String key, List<String> values) {
        Object needed =
                values.isEmpty()
                        ? Map.of("key", key, "operator", "Exists")
                        : Map.of("key", key, "operator", "In", "values", values);
        List<Field> given =
                spec().at("affinity")
                        .at("nodeAffinity")
                        .at(REQUIRED)
                        .at("nodeSelectorTerms")
                        .items();
        List<Object> terms = new ArrayList<>();
        // A node needs to match only one term, so each term gets the requirement.
        for (Field term : given.isEmpty() ? List.of(Field.root(Map.of())) : given) {
            List<Object> expressions = items(term.at("matchExpressions"));
            expressions.add(needed);
            Map<Object, Object> narrower = fields(term);
            narrower.put("matchExpressions", expressions);
            terms.add(narrower);
        }
        set(terms, "affinity", "nodeAffinity", REQUIRED, "nodeSelectorTerms");
    }
}
