package dev.holdfast.extender;

import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.SchedulingConstraints;
import dev.holdfast.view.SchedulingConstraints.Toleration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads where a pod may run by its own spec: nodeSelector, required node affinity, tolerations. */
final class ConstraintsReader {
    private static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";

    private final WireObjectReader in;
    private Map<String, String> nodeSelector = Map.of();
    private final List<NodeAffinity.Term> terms = new ArrayList<>();
    private final List<Toleration> tolerations = new ArrayList<>();

    ConstraintsReader(WireObjectReader in) {
        this.in = in;
    }

    /** Reads one field of the pod's spec; false when it is none of these. */
    boolean read(String key, String at, int maxEntries) throws BadRequest {
        switch (key) {
            case "nodeSelector" -> nodeSelector = in.strings(at, maxEntries);
            case "affinity" -> in.field(at, "nodeAffinity", this::readNodeAffinity);
            case "tolerations" -> in.each(at, this::readToleration);
            default -> {
                return false;
            }
        }
        return true;
    }

    SchedulingConstraints constraints() {
        return nodeSelector.isEmpty() && terms.isEmpty() && tolerations.isEmpty()
                ? SchedulingConstraints.NONE
                : new SchedulingConstraints(NodeAffinity.of(nodeSelector, terms), tolerations);
    }

    private void readNodeAffinity(String at) throws BadRequest {
        in.field(
                at,
                REQUIRED,
                required ->
                        in.field(
                                required,
                                "nodeSelectorTerms",
                                list -> in.each(list, this::readTerm)));
    }

    private void readTerm(String at) throws BadRequest {
        List<NodeAffinity.Requirement> labels = new ArrayList<>();
        List<NodeAffinity.Requirement> fields = new ArrayList<>();
        in.object(
                at,
                key -> {
                    switch (key) {
                        case "matchExpressions" ->
                                in.each(at + "." + key, one -> labels.add(requirement(one)));
                        case "matchFields" ->
                                in.each(at + "." + key, one -> fields.add(requirement(one)));
                        default -> {
                            return false;
                        }
                    }
                    return true;
                });
        terms.add(new NodeAffinity.Term(labels, fields));
    }

    private NodeAffinity.Requirement requirement(String at) throws BadRequest {
        RequirementFields read = new RequirementFields(at);
        in.object(at, read);
        return new NodeAffinity.Requirement(read.label, read.operator, read.values);
    }

    /** One of {@code matchExpressions} or {@code matchFields}. */
    private final class RequirementFields implements WireObjectReader.Field {
        private final String at;
        private String label = "";
        private String operator = "";
        private final List<String> values = new ArrayList<>();

        RequirementFields(String at) {
            this.at = at;
        }

        @Override
        public boolean read(String key) throws BadRequest {
            switch (key) {
                case "key" -> label = in.textOr(at + ".key", "");
                case "operator" -> operator = in.textOr(at + ".operator", "");
                case "values" -> in.each(at + ".values", one -> values.add(in.textOr(one, "")));
                default -> {
                    return false;
                }
            }
            return true;
        }
    }

    private void readToleration(String at) throws BadRequest {
        var field = in.texts(at, Set.of("key", "operator", "value", "effect"));
        tolerations.add(
                new Toleration(
                        field.apply("key"),
                        field.apply("operator"),
                        field.apply("value"),
                        field.apply("effect")));
    }
}
