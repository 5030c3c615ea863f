package dev.holdfast.admission;

import dev.holdfast.policy.Container;
import dev.holdfast.policy.DataLocality;
import dev.holdfast.policy.Domain;
import dev.holdfast.policy.Overrides;
import dev.holdfast.policy.Role;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.replica.PodLocality;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.Schedulers;
import dev.holdfast.view.Topology;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A pod as Holdfast wants it to be created. Every change leaves what others wrote, and changes
 * nothing when it is made a second time, since the API server may call the webhook twice.
 */
final class PreparedPod {
    private static final String POD_NAME = "statefulset.kubernetes.io/pod-name";

    private final ObjectNode tree;
    private final ObjectNode spec;
    private final PodEdits touch;
    private final Schedulers schedulers;
    private final List<String> warnings = new ArrayList<>();

    /**
     * @param before stays as it is
     */
    PreparedPod(ObjectNode before, Schedulers schedulers) {
        this.tree = before.deepCopy();
        this.spec = tree.withObjectProperty("spec");
        this.touch = PodEdits.of(before);
        this.schedulers = schedulers;
    }

    /** The pod's tree. */
    ObjectNode tree() {
        return tree;
    }

    /** What whoever creates the pod is to know. */
    List<String> warnings() {
        return warnings;
    }

    /**
     * Makes it a member of a policy.
     *
     * @param dataNodes names of the nodes with a copy of a member's data; none when unknown
     * @param byLabels whether its variables are to read labels instead of annotations
     */
    void join(
            PolicyMembers policy,
            ClusterView view,
            PodState pod,
            Function<PodState, List<String>> dataNodes,
            boolean byLabels) {
        PodState member = touch.allows(PodEdits.CONTAINERS) ? override(policy, pod) : pod;
        schedule(policy.enforces(member));
        tree.withObjectProperty("metadata")
                .withObjectProperty("labels")
                .put(WellKnown.POLICY, policy.policy().label());
        if (touch.allows(PodEdits.COMMON)) {
            spread(SpreadConstraints.of(view, policy, member));
        }
        if (touch.allows(PodEdits.CONTAINERS) && policy.policy().spec().expose()) {
            expose(policy.policy().spec().domains(), byLabels ? "labels" : "annotations");
        }
        Role role = policy.firstRoleOf(member, policy.roles().getFirst().role());
        if (touch.allows(PodEdits.ALL)
                && policy.isEnforced()
                && !role.onlyWarns()
                && role.dataLocality().mode() == DataLocality.Mode.Required) {
            NodePins.add(spec, dataNodes.apply(member));
        }
    }

    /** Spreads a pod that fills a member's claim: its node decides where the disk is made. */
    void initialize(PolicyMembers policy, Topology topology, PodState pod) {
        if (touch.allows(PodEdits.COMMON)) {
            spread(SpreadConstraints.ofInitializer(topology, policy, pod));
        }
    }

    /** Has the extender hold it until its policy is in force, or until that time. */
    void awaitPolicy(Instant until) {
        schedule(false);
        ObjectNode annotations =
                tree.withObjectProperty("metadata").withObjectProperty("annotations");
        annotations.put(WellKnown.AWAITS_POLICY, until.toString());
        // A restored pod has that of the pod that was saved.
        annotations.remove(WellKnown.PLACED_BY);
    }

    /**
     * Has it placed by its volumes.
     *
     * @param inherited whether only its namespace makes it Required
     */
    void preferCopies(PodState pod, DataLocality.Mode mode, boolean inherited) {
        if (schedulers.replaces(pod.scheduler())) {
            spec.put("schedulerName", schedulers.own());
        }
        request();
        ObjectNode metadata = tree.withObjectProperty("metadata");
        if (!PodLocality.label(pod).equals(Optional.of(mode))) {
            metadata.withObjectProperty("labels").put(WellKnown.LOCALITY, mode.name());
        }
        if (inherited) {
            metadata.withObjectProperty("annotations").put(WellKnown.LOCALITY_FROM, "namespace");
        }
    }

    /** Has it not wait for its policy. */
    void endWait() {
        if (tree.path("metadata").path("annotations") instanceof ObjectNode annotations) {
            annotations.remove(List.of(WellKnown.AWAITS_POLICY, WellKnown.PLACED_BY));
        }
    }

    /** Has it wait, unscheduled, until somebody wants this member back. */
    void park() {
        tree.withObjectProperty("metadata")
                .withObjectProperty("labels")
                .put(WellKnown.PARKED, "true");
        ArrayNode gates = spec.withArrayProperty("schedulingGates");
        if (gates.valueStream()
                .noneMatch(gate -> gate.path("name").asString("").equals(WellKnown.PARKED))) {
            gates.addObject().put("name", WellKnown.PARKED);
        }
    }

    /**
     * Takes away what says where another pod ran. A pod that is restored from a backup has that.
     *
     * @param exists whether the cluster has a node of this name
     */
    void forgetFormerPlace(Predicate<String> exists) {
        if (!spec.path("nodeName").asString("").isEmpty()) {
            return;
        }
        JsonNode metadata = tree.path("metadata");
        for (String kind : List.of("labels", "annotations")) {
            if (metadata.path(kind) instanceof ObjectNode entries) {
                entries.remove(
                        entries.propertyNames().stream()
                                .filter(key -> key.startsWith(WellKnown.DOMAIN))
                                .toList());
            }
        }
        // A StatefulSet makes no pod without an owner, and the pins of its template must stay.
        if (metadata.path("labels").has(POD_NAME) && metadata.path("ownerReferences").isEmpty()) {
            NodePins.dropIfNone(spec, exists);
        }
    }

    /** Drops the routing labels of a pod that was restored or copied: no report vouches for it. */
    void forgetFormerRoutes() {
        if (tree.path("metadata").path("labels") instanceof ObjectNode labels) {
            labels.remove(WellKnown.ROUTING);
        }
    }

    /**
     * Has it scheduled by the policies' rules.
     *
     * @param enforced whether it had better wait than start without them
     */
    void schedule(boolean enforced) {
        String named = spec.path("schedulerName").asString("");
        String given = named.isEmpty() ? Schedulers.DEFAULT : named;
        if (schedulers.replaces(given)) {
            if (enforced || schedulers.state() != Schedulers.State.MISSING) {
                spec.put("schedulerName", schedulers.own());
            } else {
                warnings.add(
                        "%s does not run, so %s places this pod without asking Holdfast"
                                .formatted(schedulers.own(), given));
            }
        }
        request();
    }

    /**
     * Requests the resource by which kube-scheduler knows whom to ask the extender about. Only
     * where it must: an operator that resizes a pod in place may drop it, and Kubernetes refuses
     * that.
     */
    private void request() {
        if (!touch.allows(PodEdits.COMMON)
                || !schedulers.mayNeedMarker(spec.path("schedulerName").asString(""))) {
            return;
        }
        ArrayNode containers = spec.withArrayProperty("containers");
        boolean there =
                containers
                        .valueStream()
                        .anyMatch(each ->
                                each.path("resources").path("requests").has(WellKnown.MEMBER));
        if (!there && containers.path(0) instanceof ObjectNode first) {
            ObjectNode resources = first.withObjectProperty("resources");
            resources.withObjectProperty("requests").put(WellKnown.MEMBER, "0");
            resources.withObjectProperty("limits").put(WellKnown.MEMBER, "0");
        }
    }

    private void spread(Map<String, ObjectNode> wanted) {
        spec.path("topologySpreadConstraints")
                .valueStream()
                .forEach(given -> wanted.remove(given.path("topologyKey").asString("")));
        if (!wanted.isEmpty()) {
            wanted.values().forEach(spec.withArrayProperty("topologySpreadConstraints")::add);
        }
    }

    /**
     * Tells all containers where they run. The node is chosen later; the binding webhook writes
     * what the variables refer to before any container starts.
     *
     * @param source as a rule {@code annotations}: before Kubernetes 1.35 the API server drops the
     *     labels of a Binding
     */
    private void expose(List<Domain> domains, String source) {
        for (String kind : List.of("initContainers", "containers")) {
            for (JsonNode container : spec.path(kind)) {
                for (Domain domain : domains) {
                    String field =
                            domain.name().equals(Domain.NODE_NAME)
                                    ? "spec.nodeName"
                                    : "metadata.%s['%s']"
                                            .formatted(source, WellKnown.DOMAIN + domain.name());
                    expose(
                            (ObjectNode) container,
                            "HOLDFAST_" + domain.name().replace('-', '_').toUpperCase(Locale.ROOT),
                            field);
                }
            }
        }
    }

    private static void expose(ObjectNode container, String variable, String field) {
        ArrayNode env = container.withArrayProperty("env");
        if (env.valueStream().noneMatch(each -> each.path("name").asString("").equals(variable))) {
            env.addObject()
                    .put("name", variable)
                    .putObject("valueFrom")
                    .putObject("fieldRef")
                    .put("apiVersion", "v1")
                    .put("fieldPath", field);
        }
    }

    // --- overrides

    /**
     * Applies the overrides of the pod's first role. Their labels may give the pod another first
     * role, whose overrides then apply as well.
     *
     * @return the pod with its new labels
     */
    private PodState override(PolicyMembers policy, PodState pod) {
        PodState member = pod;
        Role last = null;
        for (int i = 0; i <= policy.roles().size(); i++) {
            Role first = policy.firstRoleOf(member, policy.roles().getFirst().role());
            if (first.equals(last)) {
                return member;
            }
            apply(first.overrides());
            Map<String, String> labels = new HashMap<>(member.labels());
            labels.putAll(first.overrides().labels());
            member = member.with(fields -> fields.labels = labels);
            last = first;
        }
        return member;
    }

    private void apply(Overrides overrides) {
        ObjectNode metadata = tree.withObjectProperty("metadata");
        if (!overrides.labels().isEmpty()) {
            overrides.labels().forEach(metadata.withObjectProperty("labels")::put);
        }
        if (!overrides.annotations().isEmpty()) {
            overrides.annotations().forEach(metadata.withObjectProperty("annotations")::put);
        }
        for (Container wanted : overrides.containers()) {
            spec.path("containers")
                    .valueStream()
                    .filter(each -> each.path("name").asString("").equals(wanted.name()))
                    .findFirst()
                    .ifPresentOrElse(
                            found -> apply(wanted, (ObjectNode) found),
                            () ->
                                    warnings.add(
                                            "the policy's overrides name the container "
                                                    + wanted.name()
                                                    + ", which the pod does not have"));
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

    /** As the API server will have them: quantities are texts, and limits are requests as well. */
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
