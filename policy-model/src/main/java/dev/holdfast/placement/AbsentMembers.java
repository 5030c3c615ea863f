package dev.holdfast.placement;

import dev.holdfast.policy.Replication;
import dev.holdfast.replica.ClaimOwner;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.RoleContext;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Members that a StatefulSet is to make again, and whose claims say where they will run. Their
 * places must not be given away while their pods are gone.
 */
public final class AbsentMembers {
    private AbsentMembers() {}

    /**
     * Those of a pod's replica group, sorted by name.
     *
     * @param others the other members of the group that have pods
     */
    static Collection<PodState> withPlace(
            RoleContext role, PodState pod, String group, List<PodState> others) {
        Replication replication = role.role().replication();
        int votes = replication.votes(pod.labels()) + replication.external();
        for (PodState other : others) {
            votes += replication.votes(other.labels());
        }
        if (votes >= replication.factor() && replication.sharing() != Replication.By.Any) {
            return List.of();
        }

        Map<String, PodState> absent = new TreeMap<>();
        for (ClaimState claim : unused(role.view(), pod.namespace())) {
            if (claim.hasPlace()) {
                podFor(role.view(), claim.namespace(), claim.name())
                        .filter(made -> !made.name().equals(pod.name()))
                        .filter(made -> isAbsent(role.view().pod(made.namespace(), made.name())))
                        .filter(made -> role.policy().selects(made) && role.members().matches(made))
                        .filter(made -> role.members().groupsOf(made).contains(group))
                        .ifPresent(made -> absent.put(made.name(), made));
            }
        }
        return absent.values();
    }

    /** A pod ends before it is deleted, and is no member from then on. */
    private static List<ClaimState> unused(ClusterView view, String namespace) {
        List<ClaimState> claims = view.idleClaims(namespace);
        for (PodState ended : view.endedPods(namespace)) {
            ended.claims()
                    .forEach(mount ->
                            Optional.ofNullable(view.claim(namespace, mount.claim()))
                                    .ifPresent(claims::add));
        }
        claims.removeIf(ClaimState::deleted);
        return claims;
    }

    /** Whether a StatefulSet will make a pod again beside a claim that holds its place. */
    static boolean returns(ClusterView view, PodState pod) {
        return lastingClaims(view, pod)
                .anyMatch(claim -> podFor(view, pod.namespace(), claim).isPresent());
    }

    /** The claims that outlive a pod, and that tie its successor to some nodes. */
    public static Stream<String> lastingClaims(ClusterView view, PodState pod) {
        return DataVolume.allOf(view, pod).stream()
                .filter(data -> data.claim() != null && data.claim().hasPlace())
                .filter(data -> !data.goesWith(pod) && !data.affinity().isEmpty())
                .map(data -> data.mount().claim());
    }

    private static boolean isAbsent(@Nullable PodState pod) {
        return pod == null || pod.finished();
    }

    /** The pod that a StatefulSet is to have for a claim, as it would make it. */
    public static Optional<PodState> podFor(ClusterView view, String namespace, String claim) {
        return ClaimOwner.of(view, namespace, claim)
                .filter(ClaimOwner::isWanted)
                .map(ClaimOwner::pod);
    }
}
