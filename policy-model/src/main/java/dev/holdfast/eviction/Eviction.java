package dev.holdfast.eviction;

import dev.holdfast.eviction.GroupEviction.Back;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.RoleMembers;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Whether members may go: one by one, several together, or with the copies that a storage system's
 * pod serves. Members that have not settled since they turned Ready count as down; {@code now} is
 * compared with the times in the view.
 */
public final class Eviction {
    private Eviction() {}

    /** Whether a pod may be evicted. A member that is down already may. */
    public static EvictionAnswer of(ClusterView view, PodState pod, Instant now) {
        return together(view, List.of(pod), now);
    }

    /** Whether a pod may be deleted that starts again at once, on the same node if it must. */
    public static EvictionAnswer restart(ClusterView view, PodState pod, Instant now) {
        return together(view, List.of(pod), now, Back.HERE);
    }

    /** Whether these pods may go at the same time, as the victims of one preemption do. */
    public static EvictionAnswer together(
            ClusterView view, Collection<PodState> pods, Instant now) {
        return together(view, pods, now, Back.ELSEWHERE);
    }

    static EvictionAnswer together(
            ClusterView view, Collection<PodState> pods, Instant now, Back back) {
        Findings findings = new Findings();
        Set<List<Object>> done = new HashSet<>();
        List<String> notCovered = new ArrayList<>();
        for (PodState pod : pods) {
            boolean covered = false;
            for (PolicyMembers policy : view.policiesOf(pod)) {
                for (int role : policy.rolesOf(pod)) {
                    covered = true;
                    RoleMembers members = policy.roles().get(role);
                    List<String> groups = members.groupsOf(pod);
                    if (groups.isEmpty()) {
                        findings.unknown("the replica group of pod " + pod.name() + " is unknown");
                    }
                    for (String group : groups) {
                        if (done.add(List.of(policy.policy().key(), role, group))) {
                            new GroupEviction(view, policy, role, group, now, back, findings)
                                    .remove(pods);
                        }
                    }
                }
            }
            if (!covered) {
                notCovered.add(pod.key());
            }
        }
        return findings.answer(
                notCovered.isEmpty() ? "" : "no policy covers " + String.join(", ", notCovered));
    }

    /** Whether the enforced policies let kube-scheduler preempt these pods together. */
    public static boolean mayPreempt(ClusterView view, Collection<PodState> victims, Instant now) {
        List<PodState> members = victims.stream().filter(pod -> isEnforced(view, pod)).toList();
        return members.isEmpty() || together(view, members, now).allowed();
    }

    private static boolean isEnforced(ClusterView view, PodState pod) {
        return view.policiesOf(pod).stream()
                .anyMatch(policy -> policy.isEnforced() && !policy.rolesOf(pod).isEmpty());
    }

    /**
     * Whether these policies let a storage system's pod on a node be evicted: the copies there go,
     * and the members that are attached there.
     */
    public static EvictionAnswer ofStorage(
            ClusterView view, Collection<PolicyMembers> policies, String node, Instant now) {
        Findings findings = new Findings();
        for (PolicyMembers policy : policies) {
            for (int role = 0; role < policy.roles().size(); role++) {
                RoleMembers members = policy.roles().get(role);
                for (PodState pod : members.ungrouped().values()) {
                    if (DataVolume.allOf(view, pod).stream().anyMatch(DataVolume::keptByStorage)) {
                        findings.unknown("the replica group of pod " + pod.name() + " is unknown");
                    }
                }
                for (String group : members.groups()) {
                    new GroupEviction(view, policy, role, group, now, Back.ELSEWHERE, findings)
                            .removeStorage(node);
                }
            }
        }
        return findings.answer(policies.isEmpty() ? "there is no policy" : "");
    }
}
