package dev.holdfast.view;

import dev.holdfast.policy.LabelSelector;
import dev.holdfast.view.pod.HostPathVolume;
import dev.holdfast.view.pod.PodMounts;
import dev.holdfast.view.pod.PodResources;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The parts of a pod's spec that kube-scheduler's own filters check: requests, pod affinities,
 * spread constraints and host ports. Holdfast uses them to predict whether a pod fits a node. It
 * also notes which data a pod keeps outside its claims.
 *
 * @param requests by resource, in thousandths of its unit; {@code pods} counts one
 * @param antiAffinity the terms of its required podAntiAffinity
 * @param notModelled fields of the pod's spec that may exclude nodes and that nothing here follows,
 *     each with what it does
 * @param mayPreempt whether the pod may take the room of others
 * @param spread its topologySpreadConstraints with DoNotSchedule; empty unless all could be read
 * @param hostVolumes its hostPath volumes, with claims or without. The system's directories are
 *     left out. {@code HostData} tells which hold data
 * @param storesInPod whether it has no claim, and a volume that is deleted with it: an emptyDir
 * @param mounts its emptyDirs, and where it mounts those and its other disks
 * @param priority what it may preempt, and what may preempt it
 * @param affinity the terms of its required podAffinity
 * @param hostPorts each as {@code address/protocol/port}; the address is empty for all
 */
public record PodNeeds(
        Map<String, Long> requests,
        List<AffinityTerm> antiAffinity,
        List<String> notModelled,
        boolean mayPreempt,
        List<Spread> spread,
        List<HostPathVolume> hostVolumes,
        boolean storesInPod,
        PodMounts mounts,
        Priority priority,
        List<AffinityTerm> affinity,
        Set<String> hostPorts,
        PodResources resources) {
    /** The entry in {@link #notModelled} of a pod with such constraints. */
    public static final String SPREAD = "its topologySpreadConstraints with DoNotSchedule";

    /**
     * The entry in {@link #notModelled} of a pod without claims that may write data to its node.
     */
    public static final String HOST_DATA = "its data in a hostPath";

    /** The entry in {@link #notModelled} of a pod with scheduling gates. */
    public static final String GATES = "its schedulingGates";

    /**
     * The entry in {@link #notModelled} of a pod with a required podAffinity, which only a view of
     * all pods can check.
     */
    public static final String NEAR = "its required podAffinity";

    /** The entry in {@link #notModelled} of a pod whose podAntiAffinity has a namespaceSelector. */
    public static final String APART = "its required podAntiAffinity";

    /** The entry in {@link #notModelled} of a pod with host ports. */
    public static final String PORTS = "its host ports";

    /** The entry in {@link #notModelled} of a pod with a toleration that compares numbers. */
    public static final String COMPARISONS = "its tolerations with the operator Gt or Lt";

    /** A pod that asks for nothing. */
    public static final PodNeeds NONE = new PodNeeds(Map.of(), List.of(), List.of(), false);

    public PodNeeds {
        requests = Map.copyOf(requests);
        antiAffinity = List.copyOf(antiAffinity);
        notModelled = List.copyOf(notModelled);
        spread = List.copyOf(spread);
        hostVolumes = List.copyOf(hostVolumes);
        affinity = List.copyOf(affinity);
        hostPorts = Set.copyOf(hostPorts);
    }

    /** Creates needs without spread constraints, pod affinity, ports and priority. */
    public PodNeeds(
            Map<String, Long> requests,
            List<AffinityTerm> antiAffinity,
            List<String> notModelled,
            boolean mayPreempt) {
        this(
                requests,
                antiAffinity,
                notModelled,
                mayPreempt,
                List.of(),
                List.of(),
                false,
                PodMounts.NONE,
                new Priority(0, true),
                List.of(),
                Set.of(),
                PodResources.NONE);
    }

    /** Returns these needs with other resources and their requests. */
    public PodNeeds with(PodResources other) {
        return new PodNeeds(
                other.requests(),
                antiAffinity,
                notModelled,
                mayPreempt,
                spread,
                hostVolumes,
                storesInPod,
                mounts,
                priority,
                affinity,
                hostPorts,
                other);
    }

    /** Returns these needs with another priority. */
    public PodNeeds with(Priority other, boolean preempting) {
        return new PodNeeds(
                requests,
                antiAffinity,
                notModelled,
                preempting,
                spread,
                hostVolumes,
                storesInPod,
                mounts,
                other,
                affinity,
                hostPorts,
                resources);
    }

    /** Returns the directories of its node to which the pod may write data. */
    public List<String> hostPaths() {
        return hostVolumes.isEmpty()
                ? List.of()
                : HostPathVolume.paths(
                        hostVolumes.stream().filter(HostPathVolume::hasData).toList());
    }

    /** Returns these needs with other {@link #hostVolumes}. */
    public PodNeeds withHostVolumes(List<HostPathVolume> volumes) {
        return new PodNeeds(
                requests,
                antiAffinity,
                notModelled,
                mayPreempt,
                spread,
                volumes,
                storesInPod,
                mounts,
                priority,
                affinity,
                hostPorts,
                resources);
    }

    /** Returns these needs with other {@link #mounts}. */
    public PodNeeds with(PodMounts other) {
        return new PodNeeds(
                requests,
                antiAffinity,
                notModelled,
                mayPreempt,
                spread,
                hostVolumes,
                storesInPod,
                other,
                priority,
                affinity,
                hostPorts,
                resources);
    }

    /** Returns these needs with other rules about the pods around. */
    public PodNeeds with(List<Spread> constraints, List<AffinityTerm> near, Set<String> ports) {
        return new PodNeeds(
                requests,
                antiAffinity,
                notModelled,
                mayPreempt,
                constraints,
                hostVolumes,
                storesInPod,
                mounts,
                priority,
                near,
                ports,
                resources);
    }

    /**
     * A pod's {@code spec.priority}.
     *
     * @param preempts its preemptionPolicy is not Never
     */
    public record Priority(int value, boolean preempts) {
        /** Whether kube-scheduler may evict a pod of the other priority for one of this. */
        public boolean displaces(Priority other) {
            return preempts && value > other.value;
        }
    }

    /** Whether two pods want the same port of a node. */
    public boolean sharesPortWith(PodNeeds other) {
        return takesPortOf(other) || other.takesPortOf(this);
    }

    private boolean takesPortOf(PodNeeds other) {
        return hostPorts.stream()
                .anyMatch(port ->
                        other.hostPorts.contains(port)
                                || other.hostPorts.contains(port.substring(port.indexOf('/'))));
    }

    /** Whether a scheduling gate keeps the pod from all nodes. */
    public boolean isGated() {
        return notModelled.contains(GATES);
    }

    /**
     * Returns the entry in {@link #notModelled} for a claim that will bind one of several existing
     * volumes.
     */
    public static String choiceOf(String volume) {
        return "which of the existing volumes its volume " + volume + " gets";
    }

    /** Returns the entry in {@link #notModelled} for a pod that names an unknown scheduler. */
    public static String rulesOf(String scheduler) {
        return "the rules of its scheduler " + scheduler;
    }

    /**
     * How evenly pods must be spread (core/v1 TopologySpreadConstraint).
     *
     * @param honorsAffinity whether only nodes count that the pod's node affinity allows
     * @param honorsTaints whether only nodes count whose taints it tolerates
     */
    public record Spread(
            LabelSelector selector,
            String topologyKey,
            int maxSkew,
            int minDomains,
            boolean honorsAffinity,
            boolean honorsTaints) {}

    /**
     * Pods that must be in another domain, or in the same (core/v1 PodAffinityTerm).
     *
     * @param namespaces where they are; empty without a selector: that of the pod whose term it is
     * @param namespaceSelector selects further namespaces
     */
    public record AffinityTerm(
            LabelSelector selector,
            String topologyKey,
            List<String> namespaces,
            Optional<LabelSelector> namespaceSelector) {
        /** Stands for the namespaces that a selector may select. */
        public static final String ANY_NAMESPACE = "*";

        /** The label that every namespace has. */
        public static final String NAMESPACE_NAME = "kubernetes.io/metadata.name";

        public AffinityTerm {
            namespaces = List.copyOf(namespaces);
        }

        /** Without a namespaceSelector. */
        public AffinityTerm(LabelSelector selector, String topologyKey, List<String> namespaces) {
            this(selector, topologyKey, namespaces, Optional.empty());
        }

        /** The namespaces that it may be about, as a term of a pod in this one. */
        public List<String> namespacesFor(String owner) {
            if (namespaceSelector.isPresent()) {
                return List.of(ANY_NAMESPACE);
            }
            return namespaces.isEmpty() ? List.of(owner) : namespaces;
        }

        /**
         * Whether the term is about a pod; empty if the labels of its namespace would tell.
         *
         * @param owner the namespace of the pod whose term it is
         */
        public Optional<Boolean> matches(ClusterView view, String owner, PodState pod) {
            if (!selector.matches(pod.labels())) {
                return Optional.of(false);
            }
            if (namespaceSelector.isEmpty() || namespaces.contains(pod.namespace())) {
                return Optional.of(
                        namespaces.isEmpty()
                                ? pod.namespace().equals(owner)
                                : namespaces.contains(pod.namespace()));
            }
            return (namespaceSelector.get().keys().stream().allMatch(NAMESPACE_NAME::equals)
                            ? Optional.of(Map.of(NAMESPACE_NAME, pod.namespace()))
                            : view.listed()
                                    .about(ListedFact.NamespaceLabels.class, pod.namespace())
                                    .findFirst()
                                    .map(ListedFact.NamespaceLabels::labels))
                    .map(namespaceSelector.get()::matches);
        }
    }

    /** Returns these needs with another required anti-affinity. */
    public PodNeeds withAntiAffinity(List<AffinityTerm> terms) {
        return new PodNeeds(
                requests,
                terms,
                notModelled,
                mayPreempt,
                spread,
                hostVolumes,
                storesInPod,
                mounts,
                priority,
                affinity,
                hostPorts,
                resources);
    }
}
