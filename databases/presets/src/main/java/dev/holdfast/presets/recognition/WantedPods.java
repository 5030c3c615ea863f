package dev.holdfast.presets.recognition;

import dev.holdfast.policy.document.ValuePath;
import dev.holdfast.presets.format.Pool;
import dev.holdfast.presets.format.Preset;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.replica.FormerMembers;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.StatefulSetState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The pods that exist now are a poor measure of a database's size: some are missing, and others are
 * being scaled away. This class gives the pods of one namespace as the specs of their StatefulSets,
 * Deployments and operators' resources want them. It makes up the missing pods, and leaves out the
 * surplus ones.
 */
public final class WantedPods {
    static final PresetResources.Kind STATEFUL_SET =
            new PresetResources.Kind("apps", "StatefulSet", "statefulsets");

    public static final ValuePath REPLICAS = ValuePath.of("spec.replicas");

    /** The largest factor of a policy. The API server takes two billion replicas. */
    private static final int MOST = 1000;

    /** Once so many missing pods are made up, each further owner gets only one. */
    private static final int MOST_ADDED = 10_000;

    private final ClusterView view;
    private final String namespace;
    private final PresetResources resources;
    private final Map<String, PodState> pods = new TreeMap<>();

    /** Whose spec counts a pod, by the pod's name. */
    private final Map<String, Owner> owners = new HashMap<>();

    private final List<PodState> leaving = new ArrayList<>();

    /** The StatefulSets that are scaled to zero, and still have claims. */
    private final List<StatefulSetState> emptied = new ArrayList<>();

    private final List<PodState> ofPools = new ArrayList<>();
    private final Set<String> pooled = new HashSet<>();
    private int added;

    /** An object whose spec says how many pods there are. */
    public record Owner(PresetResources.Kind kind, String name) {
        /** As kubectl names it. */
        @Override
        public String toString() {
            return kind.resource() + "/" + name;
        }
    }

    /**
     * Starts from the pods that no StatefulSet owns. Then the specs of StatefulSets, Deployments
     * and operators' pools, in this order, add and remove pods. A terminating pod that no spec
     * counts is left out.
     */
    public WantedPods(
            ClusterView view, String namespace, List<Preset> presets, PresetResources resources) {
        this.view = view;
        this.namespace = namespace;
        this.resources = resources;
        view.pods(namespace).stream()
                .filter(pod -> PolicyMembers.counts(pod) && !pod.isOwnedBy("StatefulSet"))
                .forEach(pod -> pods.put(pod.name(), pod));
        view.statefulSets(namespace).stream()
                .sorted(Comparator.comparing(StatefulSetState::name))
                .forEach(this::add);
        view.pods(namespace).stream()
                .filter(pod ->
                        Workload.statefulSet(view, pod)
                                .filter(set -> set.scalesAway(pod))
                                .isPresent())
                .forEach(leaving::add);
        addDeployments();
        presets.stream()
                .filter(preset -> !preset.pools().isEmpty() && isSeen(preset))
                .forEach(preset -> preset.pools().forEach(pool -> add(preset, pool)));
        pods.values().removeIf(pod -> pod.terminating() && !owners.containsKey(pod.name()));
    }

    /** Returns all wanted pods, sorted by name. */
    public Collection<PodState> all() {
        return pods.values();
    }

    /** Returns the made-up pods that stand for the missing pods of operators' pools. */
    public List<PodState> ofPools() {
        return ofPools;
    }

    /** Returns the object whose spec counts a pod; empty where there is none. */
    public Optional<Owner> ownerOf(PodState pod) {
        return Optional.ofNullable(owners.get(pod.name()));
    }

    /** Whether pods of a policy are on their way out, or are stopped and have their data still. */
    public boolean loses(PolicyMembers policy) {
        return leaving.stream().anyMatch(policy::selects)
                || emptied.stream()
                        .anyMatch(set ->
                                policy.selects(set.pod(0))
                                        && FormerMembers.isStopped(view, policy, set));
    }

    private void add(StatefulSetState set) {
        PodState first = set.pod(0);
        if (set.replicas() == 0
                && first.claims().stream()
                        .anyMatch(mount -> view.claim(namespace, mount.claim()) != null)) {
            emptied.add(set);
        }
        for (int i = 0; i < Math.min(set.replicas(), MOST); i++) {
            PodState next = set.pod(i);
            @Nullable PodState now = view.pod(namespace, next.name());
            if (now != null && PolicyMembers.counts(now)) {
                if (StatefulSetState.formerOwnerOf(now).isPresent()) {
                    // Adoption goes pod by pod, and must not split the workload meanwhile.
                    Optional<PodState.Owner> adopter = next.owner();
                    now = now.with(pod -> pod.owner = adopter);
                }
                // In a rolling update the pods differ, and the template says where they end.
                next =
                        set.template().software().containers().isEmpty()
                                ? now
                                : now.with(pod -> pod.software = set.template().software());
            } else if (added++ >= MOST_ADDED && i > 0) {
                return;
            }
            pods.put(next.name(), next);
            owners.put(next.name(), new Owner(STATEFUL_SET, set.name()));
        }
    }

    private void addDeployments() {
        Map<String, List<PodState>> byName = new TreeMap<>();
        pods.values().stream()
                .filter(Workload::isOfDeployment)
                .forEach(pod ->
                        byName.computeIfAbsent(Workload.name(pod), _ -> new ArrayList<>())
                                .add(pod));
        byName.forEach((name, its) -> {
            if (Workload.deployment(resources, its.getFirst()).map(REPLICAS::read).orElse("")
                    instanceof Number count) {
                resize(
                        new Owner(PresetResources.Kind.DEPLOYMENT, name),
                        its,
                        its.getFirst(),
                        count.longValue());
            }
        });
    }

    /**
     * Whether a pod or an unused claim has the preset's labels. Only then are the operator's
     * resources asked for.
     */
    private boolean isSeen(Preset preset) {
        return Stream.concat(
                        view.pods(namespace).stream().map(PodState::labels),
                        view.idleClaims(namespace).stream().map(ClaimState::labels))
                .anyMatch(labels -> labels.keySet().containsAll(preset.each()));
    }

    private void add(Preset preset, Pool pool) {
        PresetResources.Kind kind = pool.resource().type();
        Optional<Map<String, Map<?, ?>>> objects = resources.in(kind, namespace);
        objects.orElse(Map.of())
                .forEach((name, object) -> pool.of(name, object).forEach(it -> add(kind, it)));
        // The garbage collector is about to delete the pods whose operator's resource is gone.
        objects.ifPresent(all ->
                pods.values()
                        .removeIf(pod ->
                                pod.labels().keySet().containsAll(preset.each())
                                        && pod.isOwnedBy(kind.kind())
                                        && !all.containsKey(Workload.name(pod))));
    }

    private void add(PresetResources.Kind kind, Pool.Sized pool) {

        List<PodState> its = pods.values().stream().filter(pod -> pool.has(pod.labels())).toList();
        // Skips a pool whose pods an earlier pool has counted, or that has neither a pod to copy
        // nor labels to make one from.
        if (its.stream().map(PodState::name).anyMatch(pooled::contains)
                || (its.isEmpty() && pool.labels().isEmpty())) {
            return;
        }
        PodState model = its.isEmpty() ? pool.pod(kind, namespace) : its.getFirst();
        for (PodState pod : resize(new Owner(kind, pool.object()), its, model, pool.replicas())) {
            pooled.add(pod.name());
            if (!its.contains(pod)) {
                ofPools.add(pod);
            }
        }
    }

    /**
     * Brings an owner's pods to the wanted number, and returns them. Missing pods are copies of
     * {@code model}.
     */
    private List<PodState> resize(Owner owner, List<PodState> now, PodState model, long replicas) {
        List<PodState> wanted = new ArrayList<>(now);
        wanted.sort(Comparator.comparing(PodState::terminating));
        while (wanted.size() > Math.max(0, replicas)) {
            leaving.add(wanted.removeLast());
            pods.remove(leaving.getLast().name());
        }
        while (wanted.size() < Math.min(replicas, MOST)
                && (added++ < MOST_ADDED || wanted.isEmpty())) {
            String name = owner.name + "-missing-" + added;
            wanted.add(
                    model.with(pod -> {
                        pod.name = name;
                        pod.uid = "";
                        pod.node = Optional.empty();
                        if (model.ordinal().isPresent()) {
                            pod.owner =
                                    Optional.of(new PodState.Owner(owner.kind.kind(), owner.name));
                        }
                    }));
        }
        for (PodState pod : wanted) {
            pods.put(pod.name(), pod);
            owners.put(pod.name(), owner);
        }
        return wanted;
    }
}
