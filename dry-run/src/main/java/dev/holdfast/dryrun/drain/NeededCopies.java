package dev.holdfast.dryrun.drain;

import dev.holdfast.eviction.Eviction;
import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.EvictionResult;
import dev.holdfast.policy.PolicyStatus;
import dev.holdfast.policy.Role;
import dev.holdfast.policy.Volume;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.status.Survival;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.VolumeState;
import dev.holdfast.view.VolumeState.Copies.Listed;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The copies of volumes that members cannot do without. A drain may take them away, wherever these
 * members run.
 */
public final class NeededCopies {
    private final ClusterView view;

    /** Who needs a copy on a node, by the node. Empty while all volumes have one to spare. */
    private final Map<String, List<PodState>> needing = new HashMap<>();

    private final Predicate<String> asked;
    private final List<VolumeState> volumes = new ArrayList<>();

    /** Why the copies of some volumes may be on any node. */
    private final SortedSet<String> unread = new TreeSet<>();

    /** Of the members of some policies, which are told by {@code namespace/name}. */
    public NeededCopies(ClusterView view, Predicate<String> asked) {
        this.view = view;
        this.asked = asked;
        view.forEachPolicy(policy -> {
            if (asked.test(policy.policy().key())) {
                policy.roles().forEach(role -> role.all().forEach((_, pod) -> add(policy, pod)));
            }
        });
    }

    private void add(PolicyMembers policy, PodState pod) {
        Role first = policy.roles().get(policy.rolesOf(pod).getFirst()).role();
        for (DataVolume data : DataVolume.of(view, first, pod)) {
            @Nullable VolumeState volume = data.volume();
            if (volume == null || first.volume().opaque()) {
                continue;
            }
            if (volume.copies() instanceof VolumeState.Copies.Unknown(String cause)) {
                unread.add("the copies of " + pod.key() + " are unknown: " + cause);
            } else if (volume.copies() instanceof Listed listed) {
                volumes.add(volume);
                for (VolumeState.Copy copy : listed.copies()) {
                    if (isNeeded(first.volume(), listed, copy.node())) {
                        needing.computeIfAbsent(copy.node(), _ -> new ArrayList<>()).add(pod);
                    }
                }
            }
        }
    }

    private boolean isNeeded(Volume promise, Listed listed, String node) {
        List<String> votes =
                listed.copies().stream()
                        .filter(copy -> DataVolume.counts(promise, listed, copy))
                        .map(VolumeState.Copy::node)
                        .toList();
        long others =
                votes.stream().filter(on -> !on.equals(node) && isReady(on)).distinct().count();
        return others < DataVolume.needed(promise, listed)
                && (votes.contains(node) || listed.mayHaveCurrent(node));
    }

    private boolean isReady(String name) {
        @Nullable NodeState node = view.node(name);
        return node != null && node.ready();
    }

    /**
     * Whether the databases can do without the copies on a node.
     *
     * @param evicted the pods that go at the same time
     */
    public EvictionAnswer without(String node, List<PodState> evicted, Instant now) {
        EvictionAnswer answer = ofRunning(node, evicted, now);
        if (!answer.allowed()) {
            return answer;
        }
        for (PodState pod : needing.getOrDefault(node, List.of())) {
            if (!pod.ready() && !evicted.contains(pod) && !works(pod)) {
                return unknown(
                        pod.key()
                                + " needs its copy on "
                                + node
                                + " to start, and its database is down",
                        "wait until the database is back");
            }
        }
        return unread.isEmpty() ? answer : unknown(unread.first(), "make it known, then ask again");
    }

    /** The members that cannot run without a copy on a node, as {@code namespace/name}, sorted. */
    List<String> neededBy(String node) {
        return needing.getOrDefault(node, List.of()).stream()
                .map(PodState::key)
                .distinct()
                .sorted()
                .toList();
    }

    private static EvictionAnswer unknown(String message, String fix) {
        return new EvictionAnswer(
                EvictionResult.UNKNOWN,
                List.of(Reason.of(ReasonCode.EVICTION_UNKNOWN, message, fix)),
                List.of());
    }

    /** Whether the roles of a member can be written now. */
    private boolean works(PodState pod) {
        for (PolicyMembers policy : view.policiesOf(pod)) {
            for (int role : policy.rolesOf(pod)) {
                if (Survival.role(view, policy, role).exposure().write()
                        != PolicyStatus.Result.HOLD) {
                    return false;
                }
            }
        }
        return true;
    }

    private EvictionAnswer ofRunning(String node, List<PodState> evicted, Instant now) {
        List<PodState> hit = needing.getOrDefault(node, List.of());
        ClusterView drained = view;
        for (PodState pod : evicted) {
            if (!hit.isEmpty() && !hit.contains(pod)) {
                drained = drained.apply(new Change.PodPut(pod.with(down -> down.ready = false)));
            }
        }
        Map<String, PolicyMembers> policies = new TreeMap<>();
        for (PodState pod : hit) {
            drained.policiesOf(pod).forEach(policy -> policies.put(policy.policy().key(), policy));
        }
        policies.keySet().removeIf(asked.negate());
        if (policies.isEmpty()) {
            return new EvictionAnswer(EvictionResult.ALLOWED, List.of(), List.of());
        }
        EvictionAnswer answer = Eviction.ofStorage(drained, policies.values(), node, now);
        List<Reason> reasons =
                answer.reasons().stream()
                        .map(reason ->
                                Reason.of(
                                        reason.code(),
                                        "without the copies of volumes on %s, %s"
                                                .formatted(node, reason.message()),
                                        "have the storage system copy them to another node first"))
                        .toList();
        return new EvictionAnswer(answer.result(), reasons, answer.warnings());
    }

    /** The view after the copies on a node are gone. */
    public ClusterView after(String node) {
        ClusterView after = view;
        for (VolumeState volume : volumes) {
            if (volume.copies() instanceof Listed listed) {
                List<VolumeState.Copy> rest = new ArrayList<>(listed.copies());
                if (rest.removeIf(copy -> copy.node().equals(node))) {
                    Listed fewer =
                            new Listed(rest, listed.wanted(), listed.usable(), listed.source());
                    VolumeState left =
                            new VolumeState(
                                    volume.name(), volume.affinity(), fewer, volume.driver());
                    after = after.apply(new Change.VolumePut(left));
                }
            }
        }
        return after;
    }
}
