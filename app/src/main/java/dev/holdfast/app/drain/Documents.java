package dev.holdfast.app.drain;

import dev.holdfast.cluster.object.Field;
import dev.holdfast.dryrun.waves.Workloads;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.NodeState.Drained;
import dev.holdfast.view.PodState;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Reads Nodes and Pods as a drain needs them, and writes the patch of a Node. */
final class Documents {
    /** Our name in managedFields. */
    static final String MANAGER = "holdfast-drain";

    private static final JsonMapper JSON = new JsonMapper();

    private Documents() {}

    static Node node(Field node, int outages) {
        Field metadata = node.at("metadata");
        Field annotations = metadata.at("annotations");
        Optional<Field> ready = ready(node);
        return new Node(
                metadata.at("name").text(),
                metadata.at("labels").at("topology.kubernetes.io/zone").text(),
                time(metadata.at("creationTimestamp")),
                new Node.Life(
                        metadata.at("uid").text(),
                        node.at("status").at("nodeInfo").at("bootID").text(),
                        ready.map(it -> it.at("lastTransitionTime").text()).orElse("")),
                isTrue(ready),
                outages,
                node.at("spec").at("unschedulable").flag(),
                metadata.at("managedFields").items().stream()
                        .anyMatch(entry ->
                                !entry.at("manager").text().equals(MANAGER)
                                        && entry.at("fieldsV1")
                                                .at("f:spec")
                                                .at("f:unschedulable")
                                                .isPresent()),
                annotations.at(WellKnown.DRAIN).nonEmptyText().flatMap(Documents::mark),
                annotations
                        .at(WellKnown.DRAINED_MEMBERS)
                        .nonEmptyText()
                        .map(members ->
                                new Drained(
                                        List.of(members.split(",")),
                                        time(annotations.at(WellKnown.DRAINED_UNTIL))
                                                .getEpochSecond()))
                        .orElse(Drained.NOBODY));
    }

    /**
     * A mark that cannot be read is none: the node is then taken whole, and its cordon is not ours.
     */
    private static Optional<Mark> mark(String text) {
        try {
            return Optional.ofNullable(JSON.readValue(text, Mark.class));
        } catch (JacksonException _) {
            return Optional.empty();
        }
    }

    private static Instant time(Field field) {
        try {
            return Instant.parse(field.text());
        } catch (DateTimeParseException _) {
            return Instant.EPOCH;
        }
    }

    private static Optional<Field> ready(Field object) {
        return object.at("status").at("conditions").items().stream()
                .filter(condition -> condition.at("type").text().equals("Ready"))
                .findFirst();
    }

    private static boolean isTrue(Optional<Field> condition) {
        return condition.filter(it -> it.at("status").text().equals("True")).isPresent();
    }

    /** A JSON merge patch that holds for one version of the node. */
    static Map<String, Object> patch(Node from, Node to, String version) {
        boolean holds = !to.hold().members().isEmpty();
        Map<String, @Nullable String> annotations = new HashMap<>();
        annotations.put(WellKnown.DRAIN, to.mark().map(JSON::writeValueAsString).orElse(null));
        annotations.put(
                WellKnown.DRAINED_MEMBERS, holds ? String.join(",", to.hold().members()) : null);
        annotations.put(
                WellKnown.DRAINED_UNTIL,
                holds ? Instant.ofEpochSecond(to.hold().until()).toString() : null);
        Map<String, Object> patch = new HashMap<>();
        patch.put("metadata", Map.of("resourceVersion", version, "annotations", annotations));
        if (from.unschedulable() != to.unschedulable()) {
            Map<String, @Nullable Boolean> spec = new HashMap<>();
            spec.put("unschedulable", to.unschedulable() ? true : null);
            patch.put("spec", spec);
        }
        return patch;
    }

    /** By the rules of kubectl drain with {@code --ignore-daemonsets}. */
    static Occupant occupant(Field pod) {
        Field metadata = pod.at("metadata");
        Optional<PodState.Owner> owner =
                metadata.at("ownerReferences").items().stream()
                        .filter(each -> each.at("controller").flag())
                        .map(each ->
                                new PodState.Owner(each.at("kind").text(), each.at("name").text()))
                        .findFirst();
        Optional<String> controller = owner.map(PodState.Owner::kind);
        boolean finished =
                Set.of("Succeeded", "Failed").contains(pod.at("status").at("phase").text());
        boolean own =
                metadata.at("labels").at("app.kubernetes.io/name").text().equals("holdfast")
                        || metadata.at("labels").at(WellKnown.PLACEHOLDER).isPresent();
        boolean terminating = metadata.at("deletionTimestamp").isPresent();
        return new Occupant(
                metadata.at("namespace").text(),
                metadata.at("name").text(),
                metadata.at("uid").text(),
                pod.at("spec").at("nodeName").text(),
                owner.flatMap(its ->
                                Workloads.key(
                                        metadata.at("namespace").text(),
                                        its,
                                        metadata.at("labels").at("pod-template-hash").text()))
                        .orElse(""),
                metadata.at("annotations").at("kubernetes.io/config.mirror").isPresent()
                        || controller.filter(Set.of("DaemonSet", "Node")::contains).isPresent(),
                controller.isEmpty(),
                pod.at("spec").at("volumes").items().stream()
                        .anyMatch(volume -> volume.at("emptyDir").isPresent()),
                finished || own,
                isTrue(ready(pod)) && !terminating,
                terminating);
    }
}
