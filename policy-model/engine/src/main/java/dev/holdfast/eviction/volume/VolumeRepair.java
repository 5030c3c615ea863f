package dev.holdfast.eviction.volume;

import dev.holdfast.policy.Amount;
import dev.holdfast.reason.HoldfastCommand;
import dev.holdfast.reason.NodeClosure;
import dev.holdfast.reason.Remedy;
import dev.holdfast.reason.StorageRemedy;
import dev.holdfast.reason.StorageRemedy.NoRebuild;
import dev.holdfast.replica.CopyPlaces;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.DisksToAdd;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Copies.Listed;
import dev.holdfast.view.Copy;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StorageSystemState;
import dev.holdfast.view.StorageSystemState.Hosts;
import dev.holdfast.view.VolumeState;
import dev.holdfast.view.storage.StorageHabit;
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
 * Predicts whether a storage system will rebuild the lost copies of one volume by itself, and
 * advises what to do if it will not.
 *
 * <p>A drain waits for such rebuilds before it takes the next node, so it must know when that wait
 * would never end. For example, Longhorn rebuilds no replica of a detached volume unless a setting
 * is on, and none at all if no other node has a schedulable disk. A node counts unless {@link
 * CopyPlaces} says no.
 *
 * <p>A rebuild may also only be delayed: while a stopped or wiped Replica counts as healthy, while
 * a wiped disk is not added again, or until {@code replica-replenishment-wait-interval} has passed
 * after a Node's deletion.
 *
 * @param listed the volume's copies as its storage system lists them
 */
public record VolumeRepair(ClusterView view, VolumeState volume, Listed listed) {
    private static final Hosts UNKNOWN =
            new Hosts(
                    "",
                    "",
                    Map.of(),
                    Map.of(),
                    Optional.empty(),
                    Set.of(),
                    Map.of(),
                    Optional.empty(),
                    Optional.empty());

    /** Creates the prediction for a volume. Empty unless its storage system lists its copies. */
    public static Optional<VolumeRepair> of(ClusterView view, @Nullable VolumeState volume) {
        return volume != null && volume.copies() instanceof Listed listed
                ? Optional.of(new VolumeRepair(view, volume, listed))
                : Optional.empty();
    }

    /** Returns {@code namespace/name} of the volume's claim, or else the volume's name. */
    public String claim() {
        return Objects.requireNonNullElse(view.claimOf(volume.name()), volume.name());
    }

    /** Returns what messages call a volume: {@code claim db/data}, or else {@code volume pv-1}. */
    public static String subject(ClusterView view, String volume) {
        @Nullable String claim = view.claimOf(volume);
        return claim == null ? "volume " + volume : "PVC " + claim;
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

    /** Whether the storage system, with its settings, behaves in this way for this volume. */
    public boolean does(StorageHabit habit) {
        return hosts().does(habit, listed);
    }

    /** Returns what messages call the setting that causes a habit, if the profile names it. */
    public Optional<String> settingOf(StorageHabit habit) {
        return Optional.ofNullable(hosts().settings().get(habit));
    }

    /** Returns the advice if a setting keeps the storage system from making any new copy. */
    private Optional<NoRebuild> ofRebuildsOff() {
        return does(StorageHabit.REBUILDS_NOTHING)
                ? Optional.of(
                        new StorageRemedy.SwitchRebuildsOn(
                                settingOf(StorageHabit.REBUILDS_NOTHING)
                                        .orElse("a setting of " + listed.system())))
                : Optional.empty();
    }

    /** Returns the nodes that would accept one more copy now, in no order. */
    public Stream<String> targets() {
        boolean shares = does(StorageHabit.SHARES_NODES);
        CopyPlaces places = CopyPlaces.of(view, volume);
        return listed.traits().pinned() || does(StorageHabit.REBUILDS_NOTHING)
                ? Stream.empty()
                : hosts().servedNodes(view).stream()
                        .flatMap(name -> Stream.ofNullable(view.node(name)))
                        .filter(node -> node.schedulable() && !places.on(node).isNo())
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

    /** Whether a lost copy is rebuilt even if no pod mounts the volume. */
    public boolean needsNoPod() {
        return !listed.traits().writer().isEmpty() || does(StorageHabit.REBUILDS_DETACHED);
    }

    private boolean isDetached() {
        return listed.traits().writer().isEmpty() && view.usersOf(volume.name()).isEmpty();
    }

    private boolean awaitsAttachment() {
        return hosts().toRebuildDetached().isPresent() && isDetached() && !needsNoPod();
    }

    /** Returns the advice if the volume is detached, and is rebuilt only once it is attached. */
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
        List<String> wiped = nodesOf(copy -> isUncounted(copy) && !isDoubtful(copy));
        List<String> newer =
                nodesOf(copy -> copy.state() == Copy.State.Rebuilding || isDoubtful(copy));
        if (newer.isEmpty() && listed.withData().allMatch(wiped::contains)) {
            return Optional.of(new StorageRemedy.LastCopyWiped(subject(), wiped, moveOfMember()));
        }
        boolean hasOlder =
                listed.copies().stream()
                        .filter(copy ->
                                copy.serves() || (isSupposedStopped(copy) && !isUncounted(copy)))
                        .map(Copy::node)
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

    /**
     * Returns the command that gives the volume's member a new claim, if other members can fill
     * that.
     */
    private Optional<String> moveOfMember() {
        return view.usersOf(volume.name()).stream()
                .filter(pod ->
                        pod.ordinal().isPresent()
                                && view.policiesOf(pod).stream()
                                        .anyMatch(policy ->
                                                policy.rolesOf(pod).stream()
                                                        .anyMatch(role ->
                                                                policy.roles()
                                                                                .get(role)
                                                                                .role()
                                                                                .replication()
                                                                                .factor()
                                                                        > 1)))
                .findFirst()
                .map(pod -> HoldfastCommand.move(pod.namespace(), pod.name()));
    }

    private static boolean isDoubtful(Copy copy) {
        return isUncounted(copy) && (copy.state() == Copy.State.Unknown || isSupposedStopped(copy));
    }

    private static boolean isSupposedStopped(Copy copy) {
        return copy.standing() == Copy.Standing.SUPPOSED_STOPPED;
    }

    private static boolean isUncounted(Copy copy) {
        return copy.past().wiped() > 0 && copy.past().filled() > 0;
    }

    private List<String> nodesOf(Predicate<Copy> test) {
        return listed.copies().stream().filter(test).map(Copy::node).distinct().toList();
    }

    /**
     * Says why the copies that the volume lacks now will not be rebuilt. Empty if nothing is known
     * to prevent that.
     */
    public Optional<NoRebuild> obstacle() {
        List<String> lost =
                listed.withData().filter(node -> listed.serving().noneMatch(node::equals)).toList();
        boolean closed =
                !lost.isEmpty()
                        && lost.stream().allMatch(this::acceptsNoCopy)
                        && !isRebuilding()
                        && targets().findAny().isEmpty();
        return ofTrustedWipedCopies()
                .or(() -> ofRebuildsOff().filter(_ -> !isRebuilding()))
                .or(this::ofDetached)
                .or(this::ofChangedDisks)
                .or(() -> closed ? Optional.of(noTarget(_ -> false)) : Optional.empty())
                .or(this::ofLostCopy);
    }

    /** Finds the wiped disks for which a missing copy waits. */
    private Optional<NoRebuild> ofChangedDisks() {
        return DisksToAdd.noticed(listed.system(), hosts(), _ -> true)
                .filter(_ ->
                        !isRebuilding()
                                && !hasTargets(listed.wanted() - listed.living(view), _ -> false));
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
        return isRebuilding() || (does(StorageHabit.REBUILDS_DETACHED) && isRebuildDue());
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
     * Says why the copy that a drain of this node costs would not be rebuilt. A detached volume's
     * copy stays current over a restart.
     *
     * @param drained tests the nodes of the whole drain, whose copies compete for the same targets
     * @param replace whether their disks are lost
     */
    public Optional<NoRebuild> obstacleWithout(
            String node, Predicate<String> drained, boolean replace) {
        if (!listed.has(node, Copy.State.Current)
                || listed.living(view) < 2
                || listed.living(view) > listed.wanted()) {
            return Optional.empty();
        }
        if (does(StorageHabit.REBUILDS_NOTHING)) {
            return ofRebuildsOff().filter(_ -> replace || !isDetached());
        }
        if (does(StorageHabit.MOVES_ALL)) {
            return Optional.empty();
        }
        if (replace ? awaitsAttachment() : isDetached()) {
            return ofDetached().filter(_ -> replace);
        }
        if (replace ? hosts().closed().get(node) != NodeClosure.OFF : !acceptsNoCopy(node)) {
            return Optional.empty();
        }
        long copiesToPlace =
                listed.current()
                        .filter(other ->
                                drained.test(other)
                                        && acceptsNoCopy(other)
                                        && other.compareTo(node) <= 0)
                        .count();
        return hasTargets(copiesToPlace, _ -> false)
                ? Optional.empty()
                : Optional.of(noTarget(node::equals));
    }

    /** Whether this number of new copies find a node, apart from the nodes that go. */
    public boolean hasTargets(long copies, Predicate<String> going) {
        long nodes = Math.clamp(copies, 0, does(StorageHabit.SHARES_NODES) ? 1 : Long.MAX_VALUE);
        return targets().filter(going.negate()).limit(nodes).count() == nodes;
    }

    private boolean acceptsNoCopy(String node) {
        @Nullable NodeClosure closed = hosts().closed().get(node);
        return closed == NodeClosure.OFF || closed == NodeClosure.FULL;
    }

    /**
     * Advises how to get a node for copies, for a volume that has no {@link #targets} once it has
     * lost the copies on some nodes.
     */
    public NoRebuild noTarget(Predicate<String> lost) {
        Map<String, NodeClosure> closed = new TreeMap<>(hosts().closed());
        listed.serving().filter(lost.negate()).forEach(closed::remove);
        return ofRebuildsOff().orElseGet(() -> new StorageRemedy.OpenNode(listed.system(), closed));
    }

    /** Returns the advice about copies that do not count because a drain has wiped their disk. */
    private Optional<Remedy> ofWiped() {
        return listed.copies().stream()
                .filter(copy -> copy.past().wiped() > 0 && copy.state() == Copy.State.DiskFailed)
                .findFirst()
                .<Remedy>map(copy ->
                        new StorageRemedy.AwaitRebuild(
                                subject(), copy.node(), copy.past().wiped(), obstacle()))
                .or(this::ofTrustedWipedCopies);
    }

    /** Returns the advice if the other current copies are on nodes that are being removed. */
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
     * Returns what would restore a second copy besides the one on this node. Empty if the volume
     * lacks no copy, so that a person must ask for another.
     */
    public Optional<Remedy> remedy(String node) {
        Remedy wait = new Remedy.WaitForCopies(List.of(subject()));
        if (isRebuilding() && ofTrustedWipedCopies().isEmpty()) {
            return Optional.of(wait);
        }
        return ofWiped()
                .or(() -> ofRemovedNodes(node))
                .or(() -> ofLostVote(node))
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
                                                && listed.hasUnknownCopyOn(other)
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
                .or(() -> Optional.of(wait).filter(_ -> isRebuildDue()));
    }

    /**
     * Returns the nodes that are down, and whose votes the volume's quorum lacks. That includes a
     * tie-breaker's node.
     */
    public Stream<String> lostVoters() {
        return listed.copies().stream()
                .map(Copy::node)
                .filter(other ->
                        listed.usable() == Amount.Word.Majority
                                && view.node(other) != null
                                && !listed.runs(view, other));
    }

    private Optional<Remedy> ofLostVote(String node) {
        return lostVoters()
                .filter(other -> !other.equals(node))
                .findFirst()
                .map(down ->
                        new Remedy.InWords(
                                "bring %s back: %s needs its vote for a quorum"
                                        .formatted(down, subject())));
    }

    /** Whether the storage system is about to rebuild a copy of a volume that no pod mounts. */
    private boolean isRebuildDue() {
        return view.usersOf(volume.name()).isEmpty()
                && needsNoPod()
                && listed.serving()
                                .filter(node -> view.nodeId(node) >= 0 || listed.traits().outside())
                                .count()
                        < listed.wanted()
                && listed.living(view) > 0;
    }
}
