package dev.holdfast.cluster.object;

import dev.holdfast.cluster.document.Field;
import dev.holdfast.cluster.document.SharedValues;
import dev.holdfast.policy.LabelSelector;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.policy.document.RecordDocument;
import dev.holdfast.view.PodNeeds;
import dev.holdfast.view.Schedulers;
import dev.holdfast.view.SchedulingConstraints;
import dev.holdfast.view.pod.HostPathVolume;
import dev.holdfast.view.pod.PodResources;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads what kube-scheduler asks of a node for a pod: resources, host ports, pod affinity and
 * topology spread. Holdfast needs this to predict where a pod can run, and a rule that it
 * overlooked would make it promise a node that the pod never gets.
 *
 * <p>So every field that a filter of kube-scheduler looks at is either followed, here or by {@link
 * PodReader}, or named as not modelled (kube-scheduler 1.37, {@code
 * pkg/scheduler/framework/plugins}).
 */
public final class NeedsReader {
    private static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";

    /**
     * The fields of a pod's volume that need no further check here: its name, the sources that
     * every node can provide, and claims.
     */
    private static final Set<String> ANYWHERE =
            Set.of(
                    "name",
                    "configMap",
                    "csi",
                    "downwardAPI",
                    "emptyDir",
                    "ephemeral",
                    "hostPath",
                    "image",
                    "nfs",
                    "persistentVolumeClaim",
                    "projected",
                    "secret");

    private static final Set<String> SCHEDULERS =
            Set.of(
                    "",
                    "default-scheduler",
                    WellKnown.SCHEDULER,
                    WellKnown.SCHEDULER + Schedulers.BIN_PACKING);

    private static final RecordDocument<LabelSelector> SELECTOR =
            RecordDocument.of(LabelSelector.class);

    private NeedsReader() {}

    /**
     * Reads the needs of a pod or a pod template. {@code notModelled} lists the rules that may
     * exclude a node and that a prediction must mention, unless it can check them.
     *
     * @param labels the pod's labels, which give the values for {@code matchLabelKeys}
     * @param ofOwner which hostPath volumes may hold its data, by the kind of its controller
     */
    public static PodNeeds read(
            Field pod, Map<String, String> labels, HostPaths ofOwner, boolean hasClaims) {
        Field spec = pod.at("spec");
        HostPaths paths = hasClaims ? HostPaths.NONE : ofOwner;
        PodResources resources = SharedValues.of(PodRequests.of(pod));
        List<String> notModelled = notModelled(spec);
        List<HostPathVolume> hostVolumes = ofOwner.volumes(spec, hasClaims);
        if (paths.suggestDatabase(hostVolumes)) {
            notModelled.add(PodNeeds.HOST_DATA);
        }
        List<Field> terms = spec.at("affinity").at("podAntiAffinity").at(REQUIRED).items();
        List<PodNeeds.AffinityTerm> apart = terms(terms, labels);
        // A term is unreadable, or selects namespaces whose pods a view may lack.
        if (apart.size() < terms.size()
                || apart.stream().anyMatch(term -> term.namespaceSelector().isPresent())) {
            notModelled.add(PodNeeds.APART);
        }
        Set<String> ports = hostPorts(spec);
        if (!ports.isEmpty()) {
            // Only a view of all pods can tell whether a port is free.
            notModelled.add(PodNeeds.PORTS);
        }
        Map<String, Long> requests = SharedValues.of(resources.requests());
        boolean mayPreempt =
                spec.at("priority").number(0) > 0 || !spec.at("priorityClassName").text().isEmpty();
        List<PodNeeds.Spread> spread = spread(spec, labels);

        // An inline CSI volume is deleted with its pod, too.
        boolean storesInPod =
                paths != HostPaths.NONE && (hasVolume(spec, "emptyDir") || hasVolume(spec, "csi"));
        return SharedValues.of(
                new PodNeeds(
                        requests,
                        apart,
                        notModelled,
                        mayPreempt,
                        spread,
                        hostVolumes,
                        storesInPod,
                        MountsReader.read(spec, Set.of()),
                        new PodNeeds.Priority(
                                spec.at("priority").number(0),
                                !spec.at("preemptionPolicy").text().equals("Never")),
                        terms(spec.at("affinity").at("podAffinity").at(REQUIRED).items(), labels),
                        ports,
                        resources));
    }

    private static boolean hasVolume(Field spec, String kind) {
        return spec.at("volumes").items().stream().anyMatch(volume -> volume.at(kind).isPresent());
    }

    private static List<Field> hardSpread(Field spec) {
        return spec.at("topologySpreadConstraints").items().stream()
                .filter(one -> !one.at("whenUnsatisfiable").text().equals("ScheduleAnyway"))
                .toList();
    }

    /**
     * Reads the topology spread constraints that can exclude a node. Returns none if one of them
     * cannot be read, or has an empty selector: that counts no pod up to Kubernetes 1.37, and all
     * pods since 1.38.
     */
    private static List<PodNeeds.Spread> spread(Field spec, Map<String, String> labels) {
        List<PodNeeds.Spread> spread = new ArrayList<>();
        for (Field one : hardSpread(spec)) {
            Optional<PodNeeds.AffinityTerm> term = term(one, labels);
            if (term.isEmpty() || term.get().selector().keys().isEmpty()) {
                return List.of();
            }
            spread.add(
                    new PodNeeds.Spread(
                            term.get().selector(),
                            term.get().topologyKey(),
                            one.at("maxSkew").number(1),
                            Math.max(1, one.at("minDomains").number(1)),
                            !one.at("nodeAffinityPolicy").text().equals("Ignore"),
                            one.at("nodeTaintsPolicy").text().equals("Honor")));
        }
        return spread;
    }

    /** Reads pod affinity or anti-affinity terms. Returns none if one of them cannot be read. */
    private static List<PodNeeds.AffinityTerm> terms(
            List<Field> terms, Map<String, String> labels) {
        if (terms.isEmpty()) {
            return List.of();
        }
        List<PodNeeds.AffinityTerm> read =
                terms.stream().flatMap(term -> term(term, labels).stream()).toList();
        return read.size() == terms.size() ? read : List.of();
    }

    /**
     * Reads an affinity term or a spread constraint; empty if one of its selectors cannot be read.
     */
    private static Optional<PodNeeds.AffinityTerm> term(Field term, Map<String, String> labels) {
        Field namespaces = term.at("namespaceSelector");
        return selector(namespaces)
                .flatMap(further ->
                        selector(term.at("labelSelector"))
                                .map(pods ->
                                        new PodNeeds.AffinityTerm(
                                                withKeys(pods, term, labels),
                                                term.at("topologyKey").text(),
                                                term.at("namespaces").textItems(),
                                                Optional.of(further)
                                                        .filter(_ -> namespaces.isPresent()))));
    }

    /** Reads a label selector; empty if it cannot be read. An absent selector selects nothing. */
    public static Optional<LabelSelector> selector(Field selector) {
        return selector.value() instanceof Map<?, ?> given
                ? Optional.ofNullable(SELECTOR.read(given, new ArrayList<>()))
                : Optional.of(LabelSelector.NOTHING).filter(_ -> !selector.isPresent());
    }

    /**
     * Adds a term's {@code matchLabelKeys} and {@code mismatchLabelKeys} to its selector. The API
     * server does so for a pod, but not for a template.
     */
    private static LabelSelector withKeys(
            LabelSelector selector, Field term, Map<String, String> labels) {
        List<LabelSelector.Requirement> all = new ArrayList<>(selector.matchExpressions());
        for (LabelSelector.Operator operator :
                List.of(LabelSelector.Operator.In, LabelSelector.Operator.NotIn)) {
            for (String key :
                    term.at(
                                    operator == LabelSelector.Operator.In
                                            ? "matchLabelKeys"
                                            : "mismatchLabelKeys")
                            .textItems()) {
                if (labels.containsKey(key)) {
                    all.add(new LabelSelector.Requirement(key, operator, List.of(labels.get(key))));
                }
            }
        }
        return new LabelSelector(selector.matchLabels(), all.stream().distinct().toList());
    }

    private static List<String> notModelled(Field spec) {
        List<String> found = new ArrayList<>();
        if (!spec.at("affinity").at("podAffinity").at(REQUIRED).items().isEmpty()) {
            found.add(PodNeeds.NEAR);
        }
        if (!hardSpread(spec).isEmpty()) {
            found.add(PodNeeds.SPREAD);
        }

        if (!spec.at("resourceClaims").items().isEmpty()) {
            found.add("its resourceClaims");
        }
        if (!spec.at("schedulingGates").items().isEmpty()) {
            found.add(PodNeeds.GATES);
        }
        if (!spec.at("runtimeClassName").text().isEmpty()) {
            found.add("the nodes of its runtimeClassName");
        }
        if (spec.at("schedulingGroup").at("podGroupName").nonEmptyText().isPresent()) {
            found.add("its schedulingGroup");
        }
        if (spec.at("tolerations").items().stream()
                .anyMatch(each ->
                        SchedulingConstraints.Toleration.compares(each.at("operator").text()))) {
            found.add(PodNeeds.COMPARISONS);
        }
        nodeFeatures(spec).forEach(field -> found.add("which nodes support its " + field));
        String scheduler = spec.at("schedulerName").text();
        if (!SCHEDULERS.contains(scheduler)) {
            found.add(PodNeeds.rulesOf(scheduler));
        }
        for (Field volume : spec.at("volumes").items()) {
            if (volume.value() instanceof Map<?, ?> fields
                    && !ANYWHERE.containsAll(fields.keySet())) {
                found.add("its volume " + volume.at("name").text());
            }
        }
        return found;
    }

    /**
     * Returns a pod's host ports as {@code address/protocol/port}. With {@code hostNetwork} every
     * container port is a host port, which a template does not say.
     */
    private static Set<String> hostPorts(Field spec) {
        List<Field> containers = new ArrayList<>(spec.at("containers").items());
        for (Field container : spec.at("initContainers").items()) {
            if (container.at("restartPolicy").text().equals("Always")) {
                containers.add(container);
            }
        }
        Set<String> ports = new HashSet<>();
        for (Field container : containers) {
            for (Field port : container.at("ports").items()) {
                int number =
                        port.at(spec.at("hostNetwork").flag() ? "containerPort" : "hostPort")
                                .number(0);
                if (number != 0) {
                    ports.add(
                            port.at("hostIP")
                                            .nonEmptyText()
                                            .filter(address -> !address.equals("0.0.0.0"))
                                            .orElse("")
                                    + "/"
                                    + port.at("protocol").nonEmptyText().orElse("TCP")
                                    + "/"
                                    + number);
                }
            }
        }
        return ports;
    }

    /**
     * Returns the fields for which a node must declare a feature (component-helpers, {@code
     * nodedeclaredfeatures}).
     */
    private static List<String> nodeFeatures(Field spec) {
        List<String> fields = new ArrayList<>();
        if (Stream.of("containers", "initContainers")
                .flatMap(kind -> spec.at(kind).items().stream())
                .flatMap(container -> container.at("restartPolicyRules").items().stream())
                .anyMatch(rule -> rule.at("action").text().equals("RestartAllContainers"))) {
            fields.add("restartPolicyRules with RestartAllContainers");
        }
        if (spec.at("containers").items().stream()
                .flatMap(container -> container.at("volumeMounts").items().stream())
                .anyMatch(mount -> !mount.at("bindMountOptions").textItems().isEmpty())) {
            fields.add("bindMountOptions");
        }
        if (spec.at("hostNetwork").flag() && Objects.equals(spec.at("hostUsers").value(), false)) {
            fields.add("hostNetwork with hostUsers: false");
        }
        return fields;
    }
}
