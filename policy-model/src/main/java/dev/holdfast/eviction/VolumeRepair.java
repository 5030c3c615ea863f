package dev.holdfast.eviction;

import dev.holdfast.reason.NodeClosure;
import dev.holdfast.reason.Remedy;
import dev.holdfast.reason.StorageRemedy;
import dev.holdfast.reason.StorageRemedy.NoRebuild;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StorageHabit;
import dev.holdfast.view.StorageSystemState;
import dev.holdfast.view.StorageSystemState.Hosts;
import dev.holdfast.view.VolumeState;
import dev.holdfast.view.VolumeState.Copies.Listed;
import dev.holdfast.view.VolumeState.Copy;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a storage system will do about the copies of one volume. Disks that take copies are taken to
 * have room.
 */
public record VolumeRepair(ClusterView view, VolumeState volume, Listed listed) {
    private static final Hosts UNKNOWN =
            new Hosts("", "", Map.of(), Set.of(), Optional.empty(), Optional.empty());

    /** Empty unless its storage system lists its copies. */
    public static Optional<VolumeRepair> of(ClusterView view, @Nullable VolumeState volume) {
        return volume != null && volume.copies() instanceof Listed listed
                ? Optional.of(new VolumeRepair(view, volume, listed))
                : Optional.empty();
    }

    /** The key of its claim, or else its own name. */
    public String claim() {
        return Objects.requireNonNullElse(view.claimOf(volume.name()), volume.name());
    }

    /** Returns what messages call a volume: {@code claim db/data}, or else {@code volume pv-1}. */
    public static String subject(ClusterView view, String volume) {
        @Nullable String claim = view.claimOf(volume);
        return claim == null ? "volume " + volume : "claim " + claim;
    }

    /**
     * Returns what messages call this volume: {@code claim db/data}, or else {@code volume pv-1}.
     */
    public String subject() {
        return subject(view, volume.name());
    }

    private Hosts hosts() {
        return Optional.ofNullable(view.storageSystemOf(volume))
                .flatMap(StorageSystemState::hosts)
                .orElse(UNKNOWN);
    }

    public boolean does(StorageHabit habit) {
        return hosts().does(habit, listed);
    }

    /** The nodes that would take one more copy now, in no order. */
    public Stream<String> targets() {
        boolean shares = does(StorageHabit.SHARES_NODES);
        return listed.traits().pinned()
                ? Stream.empty()
                : hosts().targets(view)
                        .filter(node -> !node.lacksStorageOf(volume))
                        .map(NodeState::name)
                        .filter(node -> shares || listed.serving().noneMatch(node::equals));
    }

    /** Whether a copy is being filled, on a host that runs. */
    public boolean isRebuilding() {
        return listed.copies().stream()
                        .anyMatch(copy ->
                                copy.state() == Copy.State.Rebuilding
                                        && listed.runs(view, copy.node()))
                && !awaitsAttachment();
    }

    /** Whether a lost copy is known to be rebuilt although no pod runs with the volume. */
    public boolean needsNoPod() {
        return !listed.traits().writer().isEmpty() || does(StorageHabit.REBUILDS_DETACHED);
    }

    private boolean isDetached() {
        return listed.traits().writer().isEmpty() && view.usersOf(volume.name()).isEmpty();
    }

    private boolean awaitsAttachment() {
        return hosts().toRebuildDetached().isPresent() && isDetached() && !needsNoPod();
    }

    private Optional<NoRebuild> ofDetached() {
        return hosts().toRebuildDetached()
                .filter(_ -> awaitsAttachment())
                .map(setting ->
                        ofTrustedWipedCopies()
                                .orElseGet(() ->
                                        new StorageRemedy.RebuildDetached(
                                                listed.system(),
                                                setting,
                                                view.claimOf(volume.name()) != null)));
    }

    /**
     * Returns what to do while the storage system takes a wiped copy, or one that may have been
     * filled from it, for a good one. An attachment would put that copy into service, so this comes
     * before any other advice. A system that tells no time of a rebuild notices an empty disk by
     * itself.
     */
    public Optional<NoRebuild> ofTrustedWipedCopies() {
        if (listed.copies().stream().noneMatch(VolumeRepair::isUncounted)) {
            return Optional.empty();
        }
        List<String> wiped =
                nodesOf(copy -> isUncounted(copy) && copy.state() == Copy.State.DiskFailed);
        List<String> newer =
                nodesOf(copy -> copy.state() == Copy.State.Rebuilding || isDoubtful(copy));
        boolean hasOlder =
                listed.serving()
                        .anyMatch(host ->
                                listed.runs(view, host) && !Listed.isBeingRemoved(view, host));
        Optional<String> vouch =
                listed.copies().stream()
                        .filter(copy ->
                                !hasOlder && isDoubtful(copy) && view.node(copy.node()) != null)
                        .findFirst()
                        .map(copy ->
                                StorageRemedy.DeleteWipedCopies.vouching(
                                        copy.node(), copy.past().filled()));
        return Optional.of(
                new StorageRemedy.DeleteWipedCopies(
                        listed.system(), subject(), wiped, newer, hasOlder, vouch));
    }

    private static boolean isDoubtful(Copy copy) {
        return isUncounted(copy) && copy.state() == Copy.State.Unknown;
    }

    private static boolean isUncounted(Copy copy) {
        return copy.past().wiped() > 0 && copy.past().filled() > 0;
    }

    private List<String> nodesOf(Predicate<Copy> test) {
        return listed.copies().stream().filter(test).map(Copy::node).distinct().toList();
    }

    /** Why the copies that it lacks now are not rebuilt. */
    public Optional<NoRebuild> obstacle() {
        List<String> lost =
                listed.withData().filter(node -> listed.serving().noneMatch(node::equals)).toList();
        boolean closed =
                !lost.isEmpty()
                        && lost.stream().allMatch(this::takesNothingBack)
                        && !isRebuilding()
                        && targets().findAny().isEmpty();
        return ofTrustedWipedCopies()
                .or(this::ofDetached)
                .or(() -> closed ? Optional.of(noTarget(_ -> false)) : Optional.empty())
                .or(this::ofLostCopy);
    }

    /** Finds a lost copy that holds up its own replacement for as long as it is listed. */
    private Optional<NoRebuild> ofLostCopy() {
        if (isRebuilding() || listed.living(view) == 0 || listed.living(view) >= listed.wanted()) {
            return Optional.empty();
        }
        for (Copy copy : listed.copies()) {
            if (view.nodeId(copy.node()) < 0) {
                return hosts().toRebuildSooner()
                        .map(setting ->
                                new StorageRemedy.SkipDelay(
                                        listed.system(), copy.node(), subject(), setting));
            }
            if (copy.state() == Copy.State.DiskFailed && isDetached() && needsNoPod()) {
                return Optional.of(
                        new StorageRemedy.DeleteLostCopy(listed.system(), copy.node(), subject()));
            }
        }
        return Optional.empty();
    }

    /** Whether the storage system attaches the volume by itself, to rebuild a copy. */
    public boolean attachesToRebuild() {
        return isRebuilding() || (does(StorageHabit.REBUILDS_DETACHED) && isDue());
    }

    /** Whether all copies of one of a pod's volumes have failed, on nodes that run. */
    public static boolean hasFaulted(ClusterView view, PodState pod) {
        return DataVolume.allOf(view, pod).stream()
                .flatMap(data -> of(view, data.volume()).stream())
                .anyMatch(VolumeRepair::isFaulted);
    }

    private boolean isFaulted() {
        return listed.copies().stream()
                .filter(Copy::hasData)
                .allMatch(copy ->
                        (copy.state() == Copy.State.Stale || copy.state() == Copy.State.DiskFailed)
                                && listed.runs(view, copy.node()));
    }

    /**
     * Why a copy that the drain of its node costs would not be rebuilt. That of a detached volume
     * outlasts a restart.
     *
     * @param drained tests the nodes of the whole drain, which share the targets
     * @param replace whether their disks are lost
     */
    public Optional<NoRebuild> obstacleWithout(
            String node, Predicate<String> drained, boolean replace) {
        if (!listed.has(node, Copy.State.Current)
                || listed.living(view) < 2
                || listed.living(view) > listed.wanted()
                || does(StorageHabit.MOVES_ALL)) {
            return Optional.empty();
        }
        if (replace ? awaitsAttachment() : isDetached()) {
            return ofDetached().filter(_ -> replace);
        }
        if (replace ? hosts().closed().get(node) != NodeClosure.OFF : !takesNothingBack(node)) {
            return Optional.empty();
        }
        long homeless =
                listed.current()
                        .filter(other ->
                                drained.test(other)
                                        && takesNothingBack(other)
                                        && other.compareTo(node) <= 0)
                        .count();
        return hasTargets(homeless, _ -> false)
                ? Optional.empty()
                : Optional.of(noTarget(node::equals));
    }

    /** Whether so many further copies find a node besides those that go. */
    public boolean hasTargets(long copies, Predicate<String> going) {
        long nodes = Math.clamp(copies, 0, does(StorageHabit.SHARES_NODES) ? 1 : Long.MAX_VALUE);
        return targets().filter(going.negate()).limit(nodes).count() == nodes;
    }

    private boolean takesNothingBack(String node) {
        @Nullable NodeClosure closed = hosts().closed().get(node);
        return closed == NodeClosure.OFF || closed == NodeClosure.FULL;
    }

    /** For a volume without {@link #targets}, once it has lost the copies on some nodes. */
    public StorageRemedy.OpenNode noTarget(Predicate<String> lost) {
        Map<String, NodeClosure> closed = new TreeMap<>(hosts().closed());
        listed.serving().filter(lost.negate()).forEach(closed::remove);
        return new StorageRemedy.OpenNode(listed.system(), closed);
    }

    /** For the copies that do not count because a drain has wiped a disk. */
    private Optional<Remedy> ofWiped() {
        return listed.copies().stream()
                .filter(copy -> copy.past().wiped() > 0 && copy.state() == Copy.State.DiskFailed)
                .findFirst()
                .<Remedy>map(copy ->
                        new StorageRemedy.AwaitRebuild(
                                subject(), copy.node(), copy.past().wiped(), obstacle()))
                .or(this::ofTrustedWipedCopies);
    }

    /** For a volume with other current copies on nodes that are being removed. */
    private Optional<Remedy> ofRemovedNodes(String node) {
        List<String> removed =
                listed.current()
                        .filter(host ->
                                !host.equals(node)
                                        && listed.runs(view, host)
                                        && Listed.isBeingRemoved(view, host))
                        .toList();
        return removed.isEmpty()
                ? Optional.empty()
                : Optional.of(new StorageRemedy.CopyToLastingNode(subject(), removed));
    }

    /**
     * What brings back a copy that it should have besides that on a node; empty if somebody has to
     * ask for one.
     */
    public Optional<Remedy> remedy(String node) {
        Remedy wait = new Remedy.WaitForCopies(List.of(subject()));
        if (isRebuilding() && ofTrustedWipedCopies().isEmpty()) {
            return Optional.of(wait);
        }
        return ofWiped()
                .or(() -> ofRemovedNodes(node))
                .or(() ->
                        listed.mayBeAhead()
                                .findFirst()
                                .map(host ->
                                        new StorageRemedy.ChooseCopy(
                                                listed.system(), host, subject())))
                .or(() ->
                        listed.withData()
                                .filter(other ->
                                        !other.equals(node)
                                                && listed.mayHaveCurrent(other)
                                                && listed.runs(view, other))
                                .findFirst()
                                .map(other ->
                                        new StorageRemedy.RepairStorage(
                                                listed.system(), other, subject())))
                .or(() ->
                        obstacle()
                                .filter(_ ->
                                        listed.living(view) > 0
                                                && listed.living(view) < listed.wanted()))
                .or(() -> Optional.of(wait).filter(_ -> isDue()));
    }

    /** Whether a rebuild that needs no pod is still to begin. */
    private boolean isDue() {
        return view.usersOf(volume.name()).isEmpty()
                && needsNoPod()
                && listed.serving()
                                .filter(node -> view.nodeId(node) >= 0 || listed.traits().outside())
                                .count()
                        < listed.wanted()
                && listed.living(view) > 0;
    }
}
