package dev.holdfast.replica;

import dev.holdfast.policy.PolicyStatus.NewMember;
import dev.holdfast.policy.Replication;
import dev.holdfast.view.PodState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the members that a scale-up has added and that hold no data yet. When Cassandra grows from
 * three pods to four, the fourth is not Ready for hours, but the database has lost nothing. Such a
 * member is left out of the quorum arithmetic.
 *
 * <p>A member that has lost its data looks the same as a new one. Only {@code newMembers} in the
 * policy's status proves that a member is new. Without that proof, it only {@link #mayBeNew}.
 *
 * <p>A member may be new if it has no bound volume, or if its pod was never Ready and its PVCs are
 * as young as the pod. It counts as down instead if the view lacks its StatefulSet.
 */
final class JoiningMembers {
    static final JoiningMembers NONE = new JoiningMembers();

    private static final int MAX_NAMED = 5;

    private final Set<String> certainlyNew = new HashSet<>();
    private final Set<String> possiblyNew = new TreeSet<>();
    private int votesInFactor;

    private JoiningMembers() {}

    /**
     * Finds the joining members of a role. If the database chooses which members hold a piece of
     * data ({@code by: Any}), only members beyond the replication factor can be new. If a preset
     * took the factor from the workload's replicas, all but one can be.
     */
    static JoiningMembers of(RoleContext role) {
        Replication replication = role.role().replication();
        boolean any = replication.sharing() == Replication.By.Any;
        boolean counted =
                role.policy().policy().generated()
                        && replication.erasure().isEmpty()
                        && (any || replication.sharing() == Replication.By.All);
        if (!any && !counted) {
            return NONE;
        }
        List<PodState> members = new ArrayList<>(role.members().all().values());
        members.addAll(ExpectedMembers.find(role.view(), role.policy(), role.roleIndex()));
        int beyond =
                members.stream().mapToInt(pod -> replication.votes(pod.labels())).sum()
                        + replication.external()
                        - replication.factor();
        JoiningMembers joining = new JoiningMembers();
        if (any && beyond > 0) {
            joining.find(role, members, beyond);
        } else if (counted && beyond == 0) {
            joining.find(role, members, members.size() - 1);
            // The database may count the votes of new members already, or not yet.
            joining.possiblyNew.addAll(joining.certainlyNew);
            joining.certainlyNew.clear();
            joining.votesInFactor =
                    members.stream()
                            .filter(joining::mayBeNew)
                            .mapToInt(pod -> replication.votes(pod.labels()))
                            .sum();
        }
        return joining;
    }

    /**
     * Sorts members into certainly new and possibly new, from the highest ordinal down.
     *
     * @param most how many can be new at most
     */
    private void find(RoleContext role, List<PodState> members, int most) {
        Map<String, NewMember> listed = new HashMap<>();
        role.policy().policy().newMembers().forEach(member -> listed.put(member.name(), member));
        members.sort(
                Comparator.comparing((PodState pod) -> pod.ordinal().orElse(-1))
                        .thenComparing(PodState::name)
                        .reversed());
        // For each StatefulSet, the nearest higher ordinal that has served.
        Map<Optional<PodState.Owner>, MemberHistory> served = new HashMap<>();
        List<String> unproven = new ArrayList<>();
        for (PodState pod : members) {
            MemberHistory history = MemberHistory.of(role.view(), pod.namespace(), pod.name());
            @Nullable NewMember entry = history.wasReady() ? null : listed.get(pod.name());
            @Nullable MemberHistory higher = served.get(pod.owner());
            if (entry != null && isAbout(entry, history) && certainlyNew.size() < most) {
                certainlyNew.add(pod.name());
            } else if (entry != null) {
                unproven.add(pod.name());
            } else if (history.neverServed() && !pod.isParked()) {
                if (!lacksItsStatefulSet(role, pod)
                        && (higher == null || !history.isRebuilt(higher))) {
                    unproven.add(pod.name());
                }
            } else if (pod.ordinal().isPresent()) {
                served.put(pod.owner(), history);
            }
        }
        unproven.stream().limit(most - certainlyNew.size()).forEach(possiblyNew::add);
    }

    /** Returns whether a pod's StatefulSet is not in the view. Nothing hints at a scale-up then. */
    private static boolean lacksItsStatefulSet(RoleContext role, PodState pod) {
        return pod.ordinal().isPresent()
                && role.view().owner(pod.namespace(), pod.owner().orElseThrow().name()) == null;
    }

    /**
     * Returns whether an entry of the status still applies. The member may have served since it was
     * written, with this pod or another.
     */
    private static boolean isAbout(NewMember entry, MemberHistory history) {
        @Nullable PodState pod = history.pod();
        return pod == null
                ? entry.uid().isEmpty() && history.neverServed()
                : entry.uid().equals(Optional.of(pod.uid())) && !history.hasOlderVolume();
    }

    /** Whether a member is new for certain. */
    boolean isNew(PodState pod) {
        return certainlyNew.contains(pod.name());
    }

    /** Whether a member is either new or has lost its data. */
    boolean mayBeNew(PodState pod) {
        return possiblyNew.contains(pod.name());
    }

    /** Returns how many votes of the replication factor belong to members that may be new. */
    int votesInFactor() {
        return votesInFactor;
    }

    /** Returns the clause that names the members that may be new. */
    String cause() {
        String names = possiblyNew.stream().limit(MAX_NAMED).collect(Collectors.joining(", "));
        String more =
                possiblyNew.size() > MAX_NAMED
                        ? " and " + (possiblyNew.size() - MAX_NAMED) + " more"
                        : "";
        return names
                + more
                + (possiblyNew.size() == 1
                        ? " may be new, or may have lost its data"
                        : " may be new, or may have lost their data");
    }
}
