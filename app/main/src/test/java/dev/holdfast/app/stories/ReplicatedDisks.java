package dev.holdfast.app.stories;

import static dev.holdfast.app.stories.World.NAMESPACE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.ViewAssembly;
import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.cluster.object.ObjectReader;
import dev.holdfast.cluster.object.ObservedObject;
import dev.holdfast.cluster.storage.StorageProfile;
import dev.holdfast.cluster.storage.StorageProfiles;
import dev.holdfast.cluster.storage.StorageReader;
import dev.holdfast.dryrun.advice.Suggestion;
import dev.holdfast.harness.longhorn.LonghornModel;
import dev.holdfast.harness.longhorn.LonghornObjects;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.Copies;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.VolumeState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A model of Longhorn in a world. Holdfast learns of it only from its objects, through the real
 * profile.
 */
final class ReplicatedDisks {
    /** A node that has no Longhorn. */
    static final String BARE = "c9";

    private static final List<StorageProfile> PROFILE =
            StorageProfiles.builtIn().stream().filter(it -> it.name().equals("longhorn")).toList();
    private static final ObjectReader READER = new ObjectReader(new StorageReader(PROFILE));

    final LonghornModel model;
    private final World world;
    private final ViewAssembly assembly;
    private final Set<String> emptied = new HashSet<>();
    private Map<ObjectId, Map<String, Object>> published = Map.of();

    /**
     * @param changes gets nodes, volumes and the storage system as Holdfast reads them
     */
    ReplicatedDisks(World world, Consumer<Change> changes) {
        this.world = world;
        this.model = new LonghornModel(world::now);
        this.assembly = new ViewAssembly(PROFILE, changes);
        changes.accept(ViewAssembly.MANAGERS);
        // Only Holdfast keeps the last copy.
        model.set(LonghornModel.DrainPolicy.ALWAYS_ALLOW);
    }

    void put(NodeState node) {
        assembly.put(new ObjectId("", "Node", "", node.name()), new ObservedObject.OfNode(node, 0));
        if (!node.name().equals(BARE)) {
            model.node(node.name(), node.name().substring(0, 1), node.ready(), !node.schedulable());
        }
    }

    void remove(String node) {
        assembly.remove(new ObjectId("", "Node", "", node));
        if (!node.equals(BARE)) {
            stopManager(node);
            model.removeNode(node);
        }
    }

    Optional<PodState> manager(String node) {
        return Optional.ofNullable(
                world.view().pod(LonghornObjects.NAMESPACE, LonghornObjects.MANAGER + node));
    }

    void stopManager(String node) {
        world.put(new Change.PodGone(LonghornObjects.NAMESPACE, LonghornObjects.MANAGER + node));
        model.manager(node, false);
    }

    /** The name of a pod's volume, once it has one. */
    Optional<String> volume(PodState pod) {
        return world.scheduler.disk(pod).map(VolumeState::name);
    }

    /**
     * Returns the known faults that may keep some advice from meeting its goals, if it is followed
     * now. In each, Longhorn decides where a copy will be.
     */
    Set<KnownFault> faultsOf(Suggestion advice) {
        String cautions = advice.cautions().toString();
        Set<KnownFault> faults = EnumSet.noneOf(KnownFault.class);
        for (PodState pod : world.pods()) {
            if (world.scheduler.disk(pod).isEmpty()) {
                faults.add(KnownFault.ADVICE_BEFORE_THE_VOLUME);
            }
            if (pod.isPending() && hasStoppedCopy(pod)) {
                faults.add(KnownFault.ADVICE_WITH_A_STOPPED_COPY);
            }
            if (hasMovingCopy(pod) && cautions.contains("to a node of its own choice")) {
                faults.add(KnownFault.ADVICE_WHILE_A_COPY_MOVES);
            }
        }
        return faults;
    }

    private boolean hasMovingCopy(PodState pod) {
        return volume(pod)
                .filter(name -> model.withLastWrite(name).stream().anyMatch(emptied::contains))
                .isPresent();
    }

    /** Whether a pod has a copy on a node without an instance manager. */
    private boolean hasStoppedCopy(PodState pod) {
        return world.scheduler.disk(pod).orElse(null) instanceof VolumeState volume
                && volume.copies() instanceof Copies.Listed listed
                && listed.current().anyMatch(node -> manager(node).isEmpty());
    }

    /** Does what Longhorn does at once, and shows Holdfast the result. */
    void reconcile() {
        startManagers();
        model.volumes().stream()
                .filter(name -> world.view().claimOf(name) == null)
                .forEach(model::delete);
        for (ClaimState claim :
                world.view().claims(NAMESPACE).stream()
                        .sorted(Comparator.comparing(ClaimState::name))
                        .toList()) {
            if (claim.volume().isEmpty() && create("pv-" + claim.uid())) {
                world.put(new Change.ClaimPut(claim.boundTo("pv-" + claim.uid())));
            }
        }
        Map<String, String> attached = new HashMap<>();
        world.pods()
                .forEach(pod ->
                        pod.node()
                                .ifPresent(node -> attached.put(volume(pod).orElseThrow(), node)));
        for (String volume : model.volumes()) {
            Optional.ofNullable(attached.get(volume))
                    .ifPresentOrElse(
                            node -> model.attach(volume, node), () -> model.detach(volume));
        }
        publish();
    }

    private boolean create(String volume) {
        if (world.setting.disks() != World.Disks.FOLLOWING) {
            return model.create(volume, world.setting.copies());
        }
        model.createFollowing(volume, world.setting.copies());
        return true;
    }

    private void startManagers() {
        for (NodeState node : world.nodes()) {
            if (node.ready()
                    && node.schedulable()
                    && !node.name().equals(BARE)
                    && manager(node.name()).isEmpty()) {
                world.put(
                        new Change.PodPut(
                                PodState.pending(
                                                LonghornObjects.NAMESPACE,
                                                LonghornObjects.MANAGER + node.name())
                                        .with(pod -> {
                                            pod.uid = node.name() + world.now();
                                            pod.created = world.now().getEpochSecond();
                                            pod.node = Optional.of(node.name());
                                            pod.ready = true;
                                        })));
                model.manager(node.name(), true);
            }
        }
    }

    private void publish() {
        List<Map<String, Object>> objects = new ArrayList<>(LonghornObjects.of(model));
        world.nodes().forEach(node -> objects.add(LonghornObjects.csiNode(model, node.name())));
        world.view()
                .claims(NAMESPACE)
                .forEach(claim ->
                        claim.volume()
                                .ifPresent(name ->
                                        objects.add(
                                                LonghornObjects.persistentVolume(
                                                        name,
                                                        "disk",
                                                        "1Gi",
                                                        NAMESPACE,
                                                        claim.name()))));
        Map<ObjectId, Map<String, Object>> now = new TreeMap<>();
        objects.forEach(object -> now.put(ObjectId.of(object), object));
        published.keySet().stream().filter(id -> !now.containsKey(id)).forEach(assembly::remove);
        now.forEach((id, object) -> {
            if (!object.equals(published.get(id))) {
                READER.read(object).ifPresent(fact -> assembly.put(id, fact));
            }
        });
        published = now;
    }

    /** Whether a pod would work on a node, and its policy wants it there. */
    boolean suits(PodState pod, NodeState node) {
        return volume(pod)
                .filter(name ->
                        model.canAttach(name, node.name())
                                && (world.setting.disks() != World.Disks.BESIDE_REPLICATED
                                        || isBeside(name, node.name())))
                .isPresent();
    }

    /** A copy that is asked to move attracts no pod while another one stays. */
    private boolean isBeside(String volume, String node) {
        return model.usable(volume).contains(node)
                && (!emptied.contains(node) || emptied.containsAll(model.withLastWrite(volume)));
    }

    /**
     * Applies a merge patch, quoted for a shell, and lets the volume get the copies that it asks
     * for.
     */
    void patch(String volume, String quoted) {
        JsonNode spec = JsonMapper.shared().readTree(quoted.replace("'", "")).required("spec");
        assertThat(spec.required("dataLocality").asString()).isEqualTo("best-effort");
        model.followPod(volume);
        spec.optional("numberOfReplicas")
                .ifPresent(copies -> model.setReplicas(volume, copies.asInt()));
        // Two steps for a further copy, and three for one that follows the pod.
        for (int step = 0; step < 5; step++) {
            model.rebuild(volume);
        }
    }

    /** Asks Longhorn to move all copies from a node. */
    void empty(String node) {
        emptied.add(node);
        model.requestEviction(node, true);
    }

    /** Gives every node a disk that takes copies. */
    void repair() {
        emptied.clear();
        for (String node : model.nodes()) {
            model.replaceDisk(node);
            model.requestEviction(node, false);
        }
    }
}
