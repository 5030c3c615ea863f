package dev.holdfast.dryrun.drain;

import dev.holdfast.dryrun.drain.OperatorBudgets.Outlook;
import dev.holdfast.eviction.volume.VolumeRepair;
import dev.holdfast.move.FollowedEvictions;
import dev.holdfast.reason.BudgetRemedy;
import dev.holdfast.reason.Remedy;
import dev.holdfast.reason.StorageRemedy;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Copy;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.Unread;
import dev.holdfast.view.VolumeState;
import dev.holdfast.view.storage.StorageHabit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Predicts whether a storage system's PodDisruptionBudget will block the drain of a node.
 *
 * <p>Longhorn serves the volumes of each node from an instance-manager pod, and protects that pod
 * with a PodDisruptionBudget that allows no eviction. After the node is cordoned, it deletes the
 * budget, but only once no volume is attached to the node any more, and no volume has its last
 * healthy replica there. Until then {@code kubectl drain} retries without end. Longhorn's setting
 * {@code node-drain-policy} changes the rule about replicas; see {@link StorageHabit}.
 *
 * <p>The methods named {@code blockedBy…} each check one condition. They return why the budget
 * would stay and what to do, or empty if that condition is met. Not thread-safe.
 */
public final class StorageBudgets {
    private final ClusterView view;
    private final FollowedEvictions followed;

    /** The volumes that have a copy on each node, or are attached to it. Computed on first use. */
    private @Nullable Map<String, List<VolumeRepair>> volumesByNode;

    StorageBudgets(ClusterView view) {
        this.view = view;
        this.followed = new FollowedEvictions(view);
    }

    /**
     * Returns the volumes with data that have a copy on a node or are attached to it, sorted by
     * name.
     */
    Stream<VolumeRepair> volumesOn(String node) {
        if (volumesByNode == null) {
            Map<String, List<VolumeRepair>> all = new HashMap<>();
            view.forEachVolume(volume ->
                    VolumeRepair.of(view, volume)
                            .filter(_ -> !DataVolume.isEmpty(view, volume))
                            .ifPresent(repair ->
                                    Stream.concat(
                                                    repair.listed().withData(),
                                                    Stream.of(repair.listed().traits().writer()))
                                            .distinct()
                                            .forEach(name ->
                                                    all.computeIfAbsent(
                                                                    name, _ -> new ArrayList<>())
                                                            .add(repair))));
            all.values()
                    .forEach(some ->
                            some.sort(Comparator.comparing(repair -> repair.volume().name())));
            volumesByNode = all;
        }
        return volumesByNode.getOrDefault(node, List.of()).stream();
    }

    /** Returns the volumes with data that have a current copy on a node, sorted by name. */
    Stream<VolumeRepair> withCurrentCopyOn(String node) {
        return volumesOn(node).filter(repair -> repair.listed().serving().anyMatch(node::equals));
    }

    /**
     * Returns a storage system's volumes that have a copy on a node. A copy that is still being
     * rebuilt does not count.
     */
    private Stream<VolumeRepair> withDataOn(String system, String node) {
        return volumesOn(node)
                .filter(repair ->
                        repair.listed().system().equals(system)
                                && repair.listed().withData().anyMatch(node::equals)
                                && !repair.listed().has(node, Copy.State.Rebuilding));
    }

    /**
     * Returns a list of nodes for each volume that keeps a node's budget in place unless another
     * node has a copy: the schedulable nodes with a current copy, sorted.
     */
    public Stream<List<String>> schedulableCopies(String system, String node) {
        return withDataOn(system, node)
                .filter(repair ->
                        !mayLoseLastCopy(repair, node::equals)
                                && followedTo(repair, node::equals).isEmpty())
                .map(this::schedulableCopies);
    }

    /**
     * Returns by volume name the node to which each last copy on a node follows its member. The
     * storage system's pod must stay until those copies are current.
     *
     * @param isDrained tests the nodes of the whole drain
     */
    public SortedMap<String, String> following(String node, Predicate<String> isDrained) {
        SortedMap<String, String> targets = new TreeMap<>();
        withCurrentCopyOn(node)
                .forEach(volume ->
                        followedTo(volume, isDrained)
                                .ifPresent(to -> targets.put(volume.volume().name(), to)));
        return targets;
    }

    /** Returns the pods of a storage system that serve the copies on a node. */
    public Stream<PodState> servingPods(String node) {
        return view.podsOn(node).stream()
                .filter(pod ->
                        view.storageSystems().stream()
                                .flatMap(system -> system.hosts().stream())
                                .anyMatch(hosts -> hosts.has(pod)));
    }

    private Optional<String> followedTo(VolumeRepair volume, Predicate<String> isDrained) {
        return volume.volume().needs().follows()
                        && schedulableCopies(volume).stream().allMatch(isDrained)
                ? followed.target(volume.volume(), isDrained)
                : Optional.empty();
    }

    private List<String> schedulableCopies(VolumeRepair volume) {
        return volume.listed().current().filter(this::isSchedulable).distinct().sorted().toList();
    }

    boolean isSchedulable(String name) {
        @Nullable NodeState node = view.node(name);
        return node != null && node.ready() && node.schedulable();
    }

    /**
     * Returns whether the system lets a volume's last copy go, because the volume is detached after
     * the drain.
     */
    private boolean mayLoseLastCopy(VolumeRepair volume, Predicate<String> isDrained) {
        return (volume.does(StorageHabit.LIFTS_DETACHED) || isLeftInPlace(volume))
                && view.usersOf(volume.volume().name()).stream()
                        .flatMap(pod -> pod.node().stream())
                        .allMatch(isDrained);
    }

    private static boolean isLeftInPlace(VolumeRepair volume) {
        return volume.listed().traits().pinned() && volume.does(StorageHabit.LIFTS_PINNED);
    }

    /**
     * Checks that the node of a storage system's pod is Ready. Longhorn's {@code
     * syncInstanceManagerPDB} leaves the budget of an instance manager that does not run.
     */
    Optional<Outlook> blockedByDeadNode(PodState pod) {
        return pod.node()
                .map(view::node)
                .filter(node -> !node.ready() && !node.isOutOfService())
                .filter(_ ->
                        view.storageSystems().stream()
                                .flatMap(system -> system.hosts().stream())
                                .anyMatch(hosts -> hosts.has(pod)))
                .map(node ->
                        new Outlook(
                                node.name() + " is not Ready",
                                new BudgetRemedy.FenceNode(node.name())));
    }

    /**
     * Checks that the drain detaches all volumes from the node of a storage system's pod. One stays
     * attached if a DaemonSet's pod uses it, or no pod at all.
     */
    Optional<Outlook> blockedByAttachment(PodState pod) {
        String node = pod.node().orElseThrow();
        return view.storageSystems().stream()
                .filter(system -> system.hosts().filter(hosts -> hosts.has(pod)).isPresent())
                .flatMap(system ->
                        volumesOn(node)
                                .filter(repair ->
                                        repair.listed().system().equals(system.name())
                                                && repair.listed().traits().writer().equals(node)))
                .flatMap(repair -> blockedByAttachment(repair, node).stream())
                .findFirst();
    }

    /** Checks one volume that is attached to the node. */
    private Optional<Outlook> blockedByAttachment(VolumeRepair volume, String node) {
        List<PodState> users =
                view.usersOf(volume.volume().name()).stream()
                        .filter(user -> user.ready() || user.isOn(node))
                        .toList();
        String claim = volume.subject();
        if (volume.listed().traits().share().isPresent()
                && !view.usersOf(volume.volume().name()).isEmpty()) {
            return Optional.empty();
        }
        if (users.isEmpty()) {
            // The system attaches a volume itself to rebuild or move a copy.
            boolean forCopies =
                    volume.attachesToRebuild() || volume.listed().has(node, Copy.State.Moving);
            if (!forCopies
                    && volume.does(StorageHabit.DETACHES_MANUAL)
                    && !mayBeAttachedByKubernetes(volume.volume(), node)) {
                return Optional.empty();
            }
            return Optional.of(
                    new Outlook(
                            "%s is attached to %s without a pod".formatted(claim, node),
                            forCopies
                                    ? volume.obstacle()
                                            .<Remedy>map(why -> why)
                                            .orElse(new Remedy.WaitForCopies(List.of(claim)))
                                    : isLeft(volume.volume(), node)
                                            ? new BudgetRemedy.AwaitDetach(claim)
                                            : new Remedy.InWords(
                                                    "detach the volume of %s in %s"
                                                            .formatted(
                                                                    claim,
                                                                    volume.listed().system()))));
        }
        return users.stream()
                .filter(PodState::belongsToNode)
                .findFirst()
                .map(user ->
                        new Outlook(
                                "%s stays attached to %s, because a drain leaves %s running"
                                        .formatted(claim, node, user.key()),
                                new Remedy.InWords("keep " + user.key() + " off that node first")));
    }

    /**
     * Whether the volume's pod has just left the node: it starts elsewhere, or its VolumeAttachment
     * is left.
     */
    private boolean isLeft(VolumeState volume, String node) {
        return !view.usersOf(volume.name()).isEmpty()
                || view.listed()
                        .about(ListedFact.Attachment.class, volume.name())
                        .anyMatch(each -> each.node().equals(node));
    }

    /** Whether a VolumeAttachment holds the volume on the node, or a pod that was not read may. */
    private boolean mayBeAttachedByKubernetes(VolumeState volume, String node) {
        @Nullable String claim = view.claimOf(volume.name());
        return view.listed()
                        .about(ListedFact.Attachment.class, volume.name())
                        .anyMatch(each -> each.node().equals(node))
                || !Unread.hiding(
                                claim == null ? view.unread() : Unread.about(claim, view.unread()))
                        .isEmpty();
    }

    /**
     * Checks that each copy on a node may stop, or can be moved to another node.
     *
     * @param isDrained tests whether a node is part of the drain
     */
    Optional<Outlook> blockedByCopies(String system, String node, Predicate<String> isDrained) {
        return Outlook.ofAll(
                withDataOn(system, node)
                        .flatMap(repair ->
                                (repair.does(StorageHabit.MOVES_ALL) && !isLeftInPlace(repair)
                                                ? blockedByMove(repair, node, isDrained)
                                                : blockedByLastCopy(repair, node, isDrained))
                                        .stream()));
    }

    /**
     * Checks that a copy has somewhere to go, if the system moves all copies from a cordoned node.
     */
    private static Optional<Outlook> blockedByMove(
            VolumeRepair volume, String node, Predicate<String> isDrained) {
        Optional<StorageRemedy.NoRebuild> wiped = volume.ofTrustedWipedCopies();
        if (wiped.isPresent()) {
            return Optional.of(
                    new Outlook(
                            "%s is set to move the copy of %s from %s first, and may rebuild the new copy from a wiped one"
                                    .formatted(volume.listed().system(), volume.subject(), node),
                            wiped.get()));
        }
        if (volume.hasTargets(
                volume.listed().wanted()
                        - volume.listed().serving().filter(isDrained.negate()).count(),
                isDrained)) {
            return Optional.empty();
        }
        StorageRemedy.NoRebuild none = volume.noTarget(_ -> false);
        return Optional.of(
                new Outlook(
                        "%s is set to move the copy of %s from %s first, and %s"
                                .formatted(
                                        volume.listed().system(),
                                        volume.subject(),
                                        node,
                                        none.cause()),
                        none));
    }

    /**
     * Checks that a volume has a current copy on a schedulable node that stays, or that the
     * system's setting does without one.
     */
    private Optional<Outlook> blockedByLastCopy(
            VolumeRepair volume, String node, Predicate<String> isDrained) {
        if (!schedulableCopies(volume).stream().allMatch(isDrained)
                || mayLoseLastCopy(volume, isDrained)
                || followedTo(volume, isDrained).isPresent()
                || (volume.does(StorageHabit.MOVES_LAST)
                        && volume.ofTrustedWipedCopies().isEmpty()
                        && volume.listed().living(view) > 0
                        && volume.hasTargets(1, isDrained))) {
            return Optional.empty();
        }
        Remedy remedy =
                volume.listed()
                        .current()
                        .filter(other ->
                                !isDrained.test(other)
                                        && Optional.ofNullable(view.node(other))
                                                .filter(NodeState::ready)
                                                .isPresent())
                        .findFirst()
                        .<Remedy>map(Remedy.Uncordon::new)
                        .or(() -> volume.remedy(node))
                        .orElseGet(() -> anotherCopy(volume));
        return Optional.of(
                new Outlook(
                        "volume "
                                + volume.claim()
                                + " has no current copy on another node that is not cordoned",
                        remedy));
    }

    private Remedy anotherCopy(VolumeRepair volume) {
        if (view.nodeCount() == 1) {
            return new Remedy.OnlyNode();
        }
        if (volume.volume().needs().follows()
                && view.usersOf(volume.volume().name()).stream()
                        .anyMatch(pod -> !view.policiesOf(pod).isEmpty())) {
            return new Remedy.InWords(
                    "add a node that can take the member and the copy of volume %s without making a goal worse, usually in the same zone; the copy then follows its pod%s"
                            .formatted(
                                    volume.claim(),
                                    volume.settingOf(StorageHabit.LIFTS_DETACHED)
                                            .map(
                                                    ". Or, if the member may be down until its node is back, set "
                                                            ::concat)
                                            .orElse("")));
        }
        return volume.listed().traits().pinned()
                ? new StorageRemedy.Unpin(volume.subject(), volume.listed().system())
                : new Remedy.InWords("give volume " + volume.claim() + " a copy on another node");
    }
}
