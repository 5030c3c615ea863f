package dev.holdfast.controller.status;

import dev.holdfast.policy.PolicyStatus.NewMember;
import dev.holdfast.policy.Replication;
import dev.holdfast.replica.ExpectedMembers;
import dev.holdfast.replica.MemberHistory;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.StatefulSetState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Remembers the members that this instance saw a scale-up add, until they are Ready. */
final class ScaleUps {
    /** By namespace and name. A member has the uid of its first pod, and none before that. */
    private final Map<String, Map<String, PodState>> added = new HashMap<>();

    /** Looks at what happened to the StatefulSets and pods of a namespace. */
    void changed(ClusterView before, ClusterView now, String namespace) {
        Map<String, PodState> members = added.computeIfAbsent(namespace, _ -> new HashMap<>());
        for (StatefulSetState owner : now.statefulSets(namespace)) {
            @Nullable StatefulSetState was = before.owner(namespace, owner.name());
            if (was != null && was.firstOrdinal() == owner.firstOrdinal()) {
                int count = Math.min(NewMember.MOST, owner.replicas() - was.replicas());
                for (int i = 0; i < count; i++) {
                    PodState pod = owner.pod(was.replicas() + i);
                    // One that was scaled away before may come back to its data.
                    if (MemberHistory.of(before, namespace, pod.name()).neverServed()) {
                        members.put(pod.name(), pod.with(fields -> fields.uid = ""));
                    }
                }
            }
        }
        members.values().removeIf(member -> isOver(now, member));
        members.replaceAll((name, member) -> {
            @Nullable PodState pod = now.pod(namespace, name);
            return pod != null && member.uid().isEmpty()
                    ? member.with(fields -> fields.uid = pod.uid())
                    : member;
        });
        if (members.isEmpty()) {
            added.remove(namespace);
        }
    }

    private static boolean isOver(ClusterView view, PodState member) {
        @Nullable PodState pod = view.pod(member.namespace(), member.name());
        @Nullable StatefulSetState owner =
                view.owner(member.namespace(), member.owner().orElseThrow().name());
        return pod == null
                ? owner == null || owner.scalesAway(member)
                : pod.past() == PodState.Past.WAS_READY;
    }

    /**
     * The new members of a policy, sorted by name.
     *
     * @param listed by its status, maybe from another leader
     */
    List<NewMember> of(ClusterView view, PolicyMembers policy, List<NewMember> listed) {
        String namespace = policy.policy().namespace();
        Map<String, NewMember> found = new TreeMap<>();
        // Without a uid, nothing would tell its first pod from a later one.
        listed.stream()
                .filter(member -> member.uid().isPresent())
                .forEach(member -> found.put(member.name(), member));
        added.getOrDefault(namespace, Map.of())
                .forEach((name, pod) ->
                        found.put(
                                name,
                                new NewMember(
                                        name,
                                        Optional.of(pod.uid()).filter(uid -> !uid.isEmpty()))));
        if (!found.isEmpty()) {
            found.keySet().retainAll(neverReady(view, policy));
        }
        return found.values().stream().limit(NewMember.MOST).toList();
    }

    /** Of the roles whose database chooses who holds the data. */
    private static Set<String> neverReady(ClusterView view, PolicyMembers policy) {
        Set<String> names = new HashSet<>();
        for (int role = 0; role < policy.roles().size(); role++) {
            if (policy.roles().get(role).role().replication().sharing() == Replication.By.Any) {
                policy.roles().get(role).all().values().stream()
                        .filter(pod -> pod.past() != PodState.Past.WAS_READY)
                        .forEach(pod -> names.add(pod.name()));
                ExpectedMembers.of(view, policy, role).forEach(pod -> names.add(pod.name()));
            }
        }
        return names;
    }
}
