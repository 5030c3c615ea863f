package dev.holdfast.app.stories;

import static dev.holdfast.app.stories.World.NAMESPACE;

import dev.holdfast.app.stories.Count.Failure;
import dev.holdfast.app.stories.Harm.Promise;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.eviction.members.GuardedRoles;
import dev.holdfast.fit.Successor;
import dev.holdfast.placement.NodeFilter;
import dev.holdfast.placement.Placement;
import dev.holdfast.placement.PlacementDecision;
import dev.holdfast.policy.DataLocality;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.whatif.WayHome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Checks what Holdfast allows against the disks that really have the last write. */
record StoragePromises(World world, ReplicatedDisks disks) {
    void beforeBinding(PodState pod, NodeState node) {
        if (GuardedRoles.enforcing(world.view(), pod).isEmpty()) {
            return;
        }
        if (world.view().node(ReplicatedDisks.BARE) != null) {
            world.check(
                    !node.name().equals(ReplicatedDisks.BARE),
                    Promise.HAS_DRIVER,
                    "%s gets %s",
                    pod.name(),
                    node.name());
        }
        List<String> holders = holders(pod);
        if (world.setting.disks() == World.Disks.BESIDE_REPLICATED && !holders.isEmpty()) {
            world.check(
                    holders.contains(node.name()),
                    Promise.BESIDE_DATA,
                    "%s gets %s, and its data is on %s",
                    pod.name(),
                    node.name(),
                    holders);
        }
    }

    void beforeManagerGoes(String node) {
        if (hasData(node)) {
            Set<Failure> lost = lostWithoutCopies(node);
            lost.removeIf(failure -> !failure.enforced());
            world.check(
                    lost.isEmpty(),
                    Promise.SAFE_STORAGE_EVICTION,
                    "without the copies on %s these fail: %s",
                    node,
                    lost);
        }
    }

    /** Asks about each node whose loss would do harm. */
    void ofEachNode(Questions questions) throws Unanswerable {
        for (String node : disks.model.nodes()) {
            Set<Failure> stopped = lostWithoutCopies(node);
            if (!stopped.isEmpty()) {
                world.check(
                        !questions.drain(node).answer().allowed(),
                        Promise.SAFE_DRAIN,
                        "%s may be drained, and these fail: %s",
                        node,
                        stopped);
            }
            List<Object> destroyed = destroyedWith(node);
            if (!destroyed.isEmpty()) {
                world.check(
                        !questions.drain(List.of(node), true).answer().allowed(),
                        Promise.KEEPS_LAST_WRITE,
                        "%s may be replaced, and has the last write of %s",
                        node,
                        destroyed);
            }
        }
    }

    private boolean hasData(String node) {
        return world.pods().stream().anyMatch(pod -> holders(pod).contains(node));
    }

    private List<String> holders(PodState pod) {
        return disks.volume(pod).map(disks.model::withLastWrite).orElse(List.of());
    }

    private Set<Failure> lostWithoutCopies(String node) {
        return new Promises(world)
                .lostWithout(pod ->
                        disks.volume(pod)
                                .map(disks.model::usable)
                                .equals(Optional.of(List.of(node))));
    }

    /**
     * Data that no other member has, and claims without a pod: nothing says who else has theirs.
     */
    private List<Object> destroyedWith(String node) {
        Count count = new Count(world.view().policies(NAMESPACE), world.members.values());
        List<Object> destroyed =
                new ArrayList<>(count.lost(pod -> !List.of(node).containsAll(holders(pod))));
        destroyed.removeAll(count.lost(pod -> !holders(pod).isEmpty()));
        world.view().idleClaims(NAMESPACE).stream()
                .filter(claim ->
                        claim.volume()
                                .map(disks.model::withLastWrite)
                                .equals(Optional.of(List.of(node))))
                .forEach(claim -> destroyed.add(claim.name()));
        return destroyed;
    }

    /** What the label alone would do for the pods as they are. */
    void withoutPolicies() {
        ClusterView bare = world.view();
        for (PolicyMembers policy : world.view().policies(World.NAMESPACE)) {
            bare = bare.apply(new Change.PolicyGone(World.NAMESPACE, policy.policy().name()));
        }
        for (DataLocality.Mode mode :
                List.of(DataLocality.Mode.Preferred, DataLocality.Mode.Required)) {
            ClusterView view =
                    bare.apply(new Change.LocalityPut(World.NAMESPACE, Optional.of(mode)));
            world.pods().stream()
                    .filter(pod -> pod.ready() && !holders(pod).isEmpty())
                    .forEach(pod -> restart(view, mode, pod));
        }
    }

    private void restart(ClusterView view, DataLocality.Mode mode, PodState pod) {
        PodState next = Successor.of(view, pod);
        PlacementDecision decision =
                Placement.decide(view.apply(new Change.PodPut(next)), next, world.now());
        int[] ids = world.nodes().stream().mapToInt(node -> view.nodeId(node.name())).toArray();
        byte[] verdicts = new byte[ids.length];
        decision.objections().verdicts(ids, verdicts);
        List<String> allowed =
                IntStream.range(0, ids.length)
                        .filter(i -> verdicts[i] == NodeFilter.ALLOWED)
                        .mapToObj(i -> world.nodes().get(i).name())
                        .toList();
        List<String> holders = holders(pod);
        world.check(
                mode == DataLocality.Mode.Required
                        ? holders.containsAll(allowed)
                        : allowed.size() == ids.length,
                Promise.LABEL_HOLDS,
                "with %s, %s may run on %s, and its data is on %s",
                mode,
                pod.name(),
                allowed,
                holders);
        if (WayHome.of(view, pod, world.now()) instanceof WayHome.Restart restart) {
            world.check(
                    holders.contains(restart.node()),
                    Promise.COMES_HOME,
                    "%s would go to %s, and its data is on %s",
                    pod.name(),
                    restart.node(),
                    holders);
        }
    }
}
