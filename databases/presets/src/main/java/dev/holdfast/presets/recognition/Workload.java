package dev.holdfast.presets.recognition;

import dev.holdfast.policy.WellKnown;
import dev.holdfast.policy.document.ValuePath;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Copies;
import dev.holdfast.view.PodNeeds;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.StatefulSetState;
import dev.holdfast.view.pod.Software;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Pods that belong together, as far as their owners and the usual labels tell. Where no preset
 * recognises a database, this is Holdfast's best guess at which pods hold the same data. It may
 * span several StatefulSets, because some charts make one for each member. The static methods
 * answer questions about one pod's owner, disks and annotations.
 *
 * @param pods of one namespace; at least one
 */
public record Workload(List<PodState> pods) {
    private static final String NAME = "app.kubernetes.io/name";

    public static final ValuePath ANNOTATION =
            ValuePath.of("metadata.annotations['" + WellKnown.DATA + "']");

    /**
     * The most missing pods to list for one StatefulSet. The API server accepts two billion
     * replicas.
     */
    private static final int MOST_MISSING = 100;

    /**
     * The labels by which pods of different owners belong together. Some charts make a StatefulSet
     * for each member.
     */
    private static final List<String> KIN =
            List.of(
                    NAME,
                    "app.kubernetes.io/instance",
                    "app.kubernetes.io/component",
                    "app",
                    "release",
                    "component");

    /** The workloads of some pods, in the order of their first pods. */
    public static List<Workload> of(Collection<PodState> pods) {
        return grouped(pods, Workload::kin);
    }

    private static List<Workload> grouped(Collection<PodState> pods, Function<PodState, ?> by) {
        Map<Object, Workload> all = new LinkedHashMap<>();
        pods.forEach(pod ->
                all.computeIfAbsent(by.apply(pod), _ -> new Workload(new ArrayList<>()))
                        .pods
                        .add(pod));
        return List.copyOf(all.values());
    }

    /** Returns a key that is equal for the pods of one workload. */
    private static List<String> kin(PodState pod) {
        boolean labelled = pod.labels().containsKey(NAME) || pod.labels().containsKey("app");
        if (labelled && !isOfDeployment(pod)) {
            // The label app alone often names a whole application, with several databases.
            boolean onlyApp =
                    KIN.stream()
                            .noneMatch(key -> !key.equals("app") && pod.labels().containsKey(key));
            return Stream.concat(
                            Stream.of(
                                    pod.namespace(),
                                    onlyApp ? image(pod) : "",
                                    // Workers have no copy of their master's data.
                                    onlyApp && pod.labels().containsValue("worker") ? "worker" : "",
                                    pod.labels().getOrDefault("deploymentconfig", "")),
                            kinLabels(pod).stream())
                    .toList();
        }
        // The members of a control plane are static pods, each owned by its node.
        return pod.isOwnedBy("Node")
                ? List.of(pod.namespace(), pod.name().replace("-" + pod.node().orElse(""), ""))
                : List.of(
                        pod.namespace(),
                        pod.owner().map(PodState.Owner::kind).orElse(""),
                        name(pod));
    }

    static List<String> kinLabels(PodState pod) {
        return KIN.stream().map(key -> pod.labels().getOrDefault(key, "")).toList();
    }

    /** The name of a pod's first image, without registry and tag; empty if it was not read. */
    static String image(PodState pod) {
        return pod.software().containers().stream()
                .findFirst()
                .map(Software.Container::repository)
                .map(name -> name.substring(name.lastIndexOf('/') + 1))
                .orElse("");
    }

    /**
     * Splits the workload. An annotated StatefulSet of several pods becomes a workload of its own,
     * because it may be a shard: the other pods would not stand in for it.
     */
    public List<Workload> split(ClusterView view, DataAnnotations annotations) {
        Set<String> apart =
                pods.stream()
                        .filter(annotations::has)
                        .filter(pod ->
                                statefulSet(view, pod)
                                        .map(owner -> owner.replicas() > 1)
                                        .orElse(pod.ordinal().orElse(0) > 0))
                        .map(Workload::ownerKey)
                        .collect(Collectors.toSet());
        if (apart.isEmpty()) {
            return List.of(this);
        }
        return grouped(pods, pod -> apart.contains(ownerKey(pod)) ? ownerKey(pod) : "");
    }

    public static boolean isOfDeployment(PodState pod) {
        return pod.isOwnedBy("ReplicaSet");
    }

    /** The name of the pod's Deployment, else of what controls it, else its own. */
    public static String name(PodState pod) {
        String name =
                pod.owner()
                        .filter(owner -> !owner.kind().equals("Node"))
                        .map(PodState.Owner::name)
                        .orElse(pod.name());
        String hash = "-" + pod.labels().get("pod-template-hash");
        return name.endsWith(hash) ? name.substring(0, name.length() - hash.length()) : name;
    }

    /** {@code namespace/name} of what controls the pod, or else of the pod. */
    public static String ownerKey(PodState pod) {
        return pod.namespace() + "/" + pod.owner().map(PodState.Owner::name).orElse(pod.name());
    }

    public static Optional<StatefulSetState> statefulSet(ClusterView view, PodState pod) {
        return pod.owner()
                .filter(owner -> owner.kind().equals("StatefulSet"))
                .map(owner -> view.owner(pod.namespace(), owner.name()));
    }

    /** Whether the pod's volumes or its kind of owner say that it may keep data. */
    public static boolean mayKeepData(ClusterView view, PodState pod) {
        if (pod.claims().isEmpty()) {
            return hasDisk(pod) || pod.isOwnedBy("StatefulSet");
        }
        // Neither an ephemeral volume nor files that several nodes share make a database.
        return !isOfDeployment(pod)
                || pod.claims().stream()
                        .filter(mount -> !isEphemeral(pod, mount))
                        .anyMatch(mount -> !isShared(view, pod.namespace(), mount.claim()));
    }

    /** Whether the pod has a claim, or writes to a directory of its node. */
    public static boolean hasDisk(PodState pod) {
        return !pod.claims().isEmpty() || pod.needs().notModelled().contains(PodNeeds.HOST_DATA);
    }

    /**
     * Whether the pod has a disk that outlives it: a directory of its node, or a claim that is not
     * deleted with the pod.
     */
    public static boolean hasLastingDisk(PodState pod) {
        return pod.claims().stream().anyMatch(mount -> !isEphemeral(pod, mount))
                || pod.needs().notModelled().contains(PodNeeds.HOST_DATA);
    }

    private static boolean isEphemeral(PodState pod, PodState.Mount mount) {
        return mount.claim().equals(pod.name() + "-" + mount.volume());
    }

    /**
     * Whether several pods of one Deployment use a claim's volume on a file server. They share it,
     * also while only one of them runs.
     */
    private static boolean hasSeveralClients(ClusterView view, String namespace, String claim) {
        return Optional.ofNullable(view.claim(namespace, claim))
                .flatMap(ClaimState::volume)
                .map(view::volume)
                .filter(volume ->
                        volume.copies() instanceof Copies.Listed listed
                                && listed.traits().share().isPresent())
                .stream()
                .flatMap(volume -> view.usersOf(volume.name()).stream())
                .filter(pod -> !pod.terminating() && isOfDeployment(pod))
                .collect(Collectors.groupingBy(PodState::owner, Collectors.counting()))
                .values()
                .stream()
                .anyMatch(pods -> pods > 1);
    }

    private static boolean isShared(ClusterView view, String namespace, String claim) {
        if (hasSeveralClients(view, namespace, claim)) {
            return true;
        }
        return view.podsOf(namespace, claim).stream()
                        .map(name -> Objects.requireNonNull(view.pod(namespace, name)))
                        .filter(pod ->
                                pod.ready() && !pod.terminating() && PolicyMembers.counts(pod))
                        .flatMap(pod -> pod.node().stream())
                        .distinct()
                        .limit(2)
                        .count()
                > 1;
    }

    /**
     * The value of {@link WellKnown#DATA} on the pod's StatefulSet or Deployment, or on itself, in
     * lower case.
     */
    public static Optional<String> annotation(
            ClusterView view, PresetResources resources, PodState pod) {
        return statefulSet(view, pod)
                .map(owner -> owner.template().annotations().get(WellKnown.DATA))
                .or(() ->
                        deployment(resources, pod)
                                .map(ANNOTATION::text)
                                .filter(value -> !value.isEmpty()))
                .or(() -> Optional.ofNullable(pod.annotations().get(WellKnown.DATA)))
                .map(WellKnown::dataValue);
    }

    public static Optional<Map<?, ?>> deployment(PresetResources resources, PodState pod) {
        return isOfDeployment(pod)
                ? resources
                        .in(PresetResources.Kind.DEPLOYMENT, pod.namespace())
                        .map(all -> all.get(name(pod)))
                : Optional.empty();
    }

    public String namespace() {
        return pods.getFirst().namespace();
    }

    /** The pods that the workload's StatefulSets have yet to make, among their first ordinals. */
    public List<PodState> missing(ClusterView view) {
        return pods.stream()
                .flatMap(pod -> statefulSet(view, pod).stream())
                .distinct()
                .flatMap(owner ->
                        IntStream.range(0, Math.min(owner.replicas(), MOST_MISSING))
                                .mapToObj(owner::pod))
                .filter(pod ->
                        Optional.ofNullable(view.pod(pod.namespace(), pod.name()))
                                .map(PodState::finished)
                                .orElse(true))
                .toList();
    }

    /**
     * How many members the workload has: its pods, and those that its StatefulSets have yet to
     * make.
     */
    public int size(ClusterView view) {
        long missing =
                pods.stream()
                        .flatMap(pod -> statefulSet(view, pod).stream())
                        .distinct()
                        .mapToLong(owner ->
                                owner.replicas()
                                        - pods.stream()
                                                .filter(pod ->
                                                        owner.owns(pod) && !owner.scalesAway(pod))
                                                .count())
                        .sum();
        return (int) Math.min(Integer.MAX_VALUE, pods.size() + Math.max(0, missing));
    }
}
