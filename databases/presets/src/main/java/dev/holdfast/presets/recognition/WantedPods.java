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
 *
 * <p>A <em>pool</em> is a set of pods whose number stands in an operator's resource, such as the
 * {@code spec.instances} of a CloudNativePG Cluster. A {@link Pool} is the preset's entry that says
 * where, and a {@link Pool.Sized} is one pool in the cluster.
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

    /** The pods that exist, and that their owners no longer want. */
    private final List<PodState> leaving = new ArrayList<>();

    /** The StatefulSets that are scaled to zero, and still have claims. */
    private final List<StatefulSetState> emptied = new ArrayList<>();

    private final List<PodState> madeUpForPools = new ArrayList<>();

    /** The names of all pods, real or made up, that a pool has counted so far. */
    private final Set<String> countedByPools = new HashSet<>();

    private int madeUpCount;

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
                .forEach(this::addStatefulSet);
        view.pods(namespace).stream()
                .filter(pod ->
                        Workload.statefulSet(view, pod)
                                .filter(set -> set.scalesAway(pod))
                                .isPresent())
                .forEach(leaving::add);
        addDeployments();
        presets.stream()
                .filter(preset -> !preset.pools().isEmpty() && isSeen(preset))
                .forEach(preset -> preset.pools().forEach(entry -> addPools(preset, entry)));
        pods.values().removeIf(pod -> pod.terminating() && !owners.containsKey(pod.name()));
    }

    /** Returns all wanted pods, sorted by name. */
    public Collection<PodState> all() {
        return pods.values();
    }

    /** Returns the made-up pods that stand for the missing pods of operators' pools. */
    public List<PodState> ofPools() {
        return madeUpForPools;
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

    private void addStatefulSet(StatefulSetState set) {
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
            } else if (madeUpCount++ >= MOST_ADDED && i > 0) {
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
        byName.forEach((name, existing) -> {
            if (Workload.deployment(resources, existing.getFirst()).map(REPLICAS::read).orElse("")
                    instanceof Number count) {
                resize(
                        new Owner(PresetResources.Kind.DEPLOYMENT, name),
                        existing,
                        existing.getFirst(),
                        count.longValue());
            }
        });
    }

    /**
     * Whether a pod or an unused claim has the labels of the preset's {@code each}, whose values
     * identify one database, such as {@code cnpg.io/cluster}. Only then are the operator's
     * resources asked for.
     */
    private boolean isSeen(Preset preset) {
        return Stream.concat(
                        view.pods(namespace).stream().map(PodState::labels),
                        view.idleClaims(namespace).stream().map(ClaimState::labels))
                .anyMatch(labels -> labels.keySet().containsAll(preset.each()));
    }

    /** Adds the pools that one entry of a preset finds in the operator's resources. */
    private void addPools(Preset preset, Pool entry) {
        PresetResources.Kind kind = entry.resource().type();
        Optional<Map<String, Map<?, ?>>> objects = resources.in(kind, namespace);
        objects.orElse(Map.of())
                .forEach((name, object) ->
                        entry.of(name, object).forEach(pool -> addPool(kind, pool)));
        // The garbage collector is about to delete the pods whose operator's resource is gone.
        objects.ifPresent(all ->
                pods.values()
                        .removeIf(pod ->
                                pod.labels().keySet().containsAll(preset.each())
                                        && pod.isOwnedBy(kind.kind())
                                        && !all.containsKey(Workload.name(pod))));
    }

    private void addPool(PresetResources.Kind kind, Pool.Sized pool) {
        List<PodState> existing =
                pods.values().stream().filter(pod -> pool.has(pod.labels())).toList();
        // Skips a pool whose pods an earlier pool has counted, or that has neither a pod to copy
        // nor labels to make one from.
        if (existing.stream().map(PodState::name).anyMatch(countedByPools::contains)
                || (existing.isEmpty() && pool.labels().isEmpty())) {
            return;
        }
        PodState model = existing.isEmpty() ? pool.pod(kind, namespace) : existing.getFirst();
        for (PodState pod :
                resize(new Owner(kind, pool.object()), existing, model, pool.replicas())) {
            countedByPools.add(pod.name());
            if (!existing.contains(pod)) {
                madeUpForPools.add(pod);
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
                && (madeUpCount++ < MOST_ADDED || wanted.isEmpty())) {
            String name = owner.name + "-missing-" + madeUpCount;
            wanted.add(
                    model.with(pod -> {
                        pod.name = name;
                        pod.uid = "";
                        pod.node = Optional.empty();
                        // Only a StatefulSet's pod has an ordinal. The copy is not one of that
                        // StatefulSet's pods, so it belongs to the object that counts it.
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
