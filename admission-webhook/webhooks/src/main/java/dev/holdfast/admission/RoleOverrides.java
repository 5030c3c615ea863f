package dev.holdfast.admission;

import dev.holdfast.policy.Container;
import dev.holdfast.policy.Overrides;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Writes the {@code overrides} of a role: labels, annotations, and the settings of containers. */
record RoleOverrides(Overrides overrides) implements PodEdit {
    @Override
    public void applyTo(PodDraft pod) {
        overrides.labels().forEach((key, value) -> pod.labels().put(key, value));
        overrides.annotations().forEach((key, value) -> pod.annotations().put(key, value));
        for (Container wanted : overrides.containers()) {
            PodDraft.findByName(pod.spec().path("containers"), wanted.name())
                    .ifPresentOrElse(
                            found -> apply(wanted, (ObjectNode) found),
                            () ->
                                    pod.warnings()
                                            .add(
                                                    "the policy's overrides name the container %s, which the pod does not have"
                                                            .formatted(wanted.name())));
        }
    }

    private static void apply(Container wanted, ObjectNode container) {
        wanted.image().ifPresent(image -> container.put("image", image));
        if (!wanted.args().isEmpty()) {
            ArrayNode args = container.putArray("args");
            wanted.args().forEach(args::add);
        }
        wanted.env()
                .forEach(variable ->
                        putByName(
                                container.withArrayProperty("env"),
                                AdmissionJson.MAPPER.valueToTree(variable)));
        for (Map<String, Object> source : wanted.envFrom()) {
            JsonNode added = AdmissionJson.MAPPER.valueToTree(source);
            ArrayNode sources = container.withArrayProperty("envFrom");
            if (sources.valueStream().noneMatch(added::equals)) {
                sources.add(added);
            }
        }
        if (!wanted.resources().isEmpty()) {
            container.set("resources", resources(wanted));
        }
    }

    private static void putByName(ArrayNode list, JsonNode wanted) {
        for (int i = 0; i < list.size(); i++) {
            if (list.get(i).path("name").equals(wanted.path("name"))) {
                list.set(i, wanted);
                return;
            }
        }
        list.add(wanted);
    }

    /**
     * Writes resources as the API server stores them: as strings, and with a request for each
     * limit.
     */
    private static ObjectNode resources(Container wanted) {
        ObjectNode resources = AdmissionJson.MAPPER.valueToTree(wanted.resources());
        for (String part : List.of("limits", "requests")) {
            if (resources.get(part) instanceof ObjectNode amounts) {
                List.copyOf(amounts.propertyNames())
                        .forEach(name -> amounts.put(name, amounts.path(name).asString("")));
            }
        }
        if (resources.get("limits") instanceof ObjectNode limits) {
            ObjectNode requests = resources.withObjectProperty("requests");
            limits.properties()
                    .forEach(limit -> requests.putIfAbsent(limit.getKey(), limit.getValue()));
        }
        return resources;
    }
}
