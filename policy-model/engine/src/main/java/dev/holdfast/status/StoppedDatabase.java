package dev.holdfast.status;

import dev.holdfast.policy.LabelSelector;
import dev.holdfast.replica.ClaimOwner;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.KnownInitializer;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.StatefulSetState;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A database that has no pod and is not about to get one: it was scaled to zero, or hibernates.
 *
 * @param claims the names of those that keep its data, sorted; may be none
 */
public record StoppedDatabase(List<String> claims) {
    private static final Pattern WITH_ORDINAL = Pattern.compile(".+-[0-9]+");

    /** The labels on the claims of operators that create their pods themselves. */
    private static final Set<String> WITHOUT_STATEFUL_SETS =
            Set.of(KnownInitializer.CLOUD_NATIVE_PG_JOB.databaseKey(), "strimzi.io/cluster");

    /** Empty for a database that has members, and where nothing shows that it ever had any. */
    public static Optional<StoppedDatabase> of(ClusterView view, PolicyMembers policy) {
        if (policy.roles().stream().anyMatch(role -> !role.all().isEmpty())) {
            return Optional.empty();
        }
        String namespace = policy.policy().namespace();
        LabelSelector selector = policy.policy().spec().selector();
        List<StatefulSetState> owners = view.statefulSets(namespace, selector);
        List<PodState> pods = view.pods(namespace, selector);
        Set<String> claims = new TreeSet<>();
        view.idleClaims(namespace).stream()
                .filter(claim -> isOf(view, policy, claim))
                .forEach(claim -> claims.add(claim.name()));
        pods.stream()
                .filter(PodState::finished)
                .flatMap(pod -> pod.claims().stream())
                .forEach(mount -> claims.add(mount.claim()));
        boolean stopped =
                owners.stream().allMatch(owner -> owner.replicas() == 0)
                        && pods.stream().allMatch(pod -> pod.finished() || pod.claims().isEmpty())
                        && !(owners.isEmpty() && claims.isEmpty());
        return stopped ? Optional.of(new StoppedDatabase(List.copyOf(claims))) : Optional.empty();
    }

    /**
     * Whether only the claims of a StatefulSet are left. Where an operator or a Deployment creates
     * the pods, the view does not show whether they are still wanted.
     */
    public static boolean isDeleted(ClusterView view, PolicyMembers policy) {
        String namespace = policy.policy().namespace();
        return view.statefulSets(namespace, policy.policy().spec().selector()).isEmpty()
                && of(view, policy)
                        .filter(stopped ->
                                stopped.claims.stream()
                                        .flatMap(name ->
                                                Stream.ofNullable(view.claim(namespace, name)))
                                        .allMatch(StoppedDatabase::isOfStatefulSet))
                        .isPresent();
    }

    private static boolean isOfStatefulSet(ClaimState claim) {
        return WITH_ORDINAL.matcher(claim.name()).matches()
                && Collections.disjoint(claim.labels().keySet(), WITHOUT_STATEFUL_SETS);
    }

    /** CloudNativePG's claims lack a label of its members, and have those of its initializers. */
    private static boolean isOf(ClusterView view, PolicyMembers policy, ClaimState claim) {
        LabelSelector members = policy.policy().spec().selector();
        KnownInitializer job = KnownInitializer.CLOUD_NATIVE_PG_JOB;
        return members.matches(claim.labels())
                || (claim.labels().containsKey(job.databaseKey())
                        && members.matches(job.memberLabels(claim.labels())))
                || policy.roles().stream()
                        .flatMap(role -> role.role().initializers().stream())
                        .anyMatch(selector -> selector.matches(claim.labels()))
                || ClaimOwner.of(view, claim.namespace(), claim.name())
                        .filter(owner -> policy.selects(owner.pod()))
                        .isPresent();
    }

    /** A clause for people. */
    public String text() {
        return "it is stopped: no member has a pod"
                + (claims.isEmpty()
                        ? ""
                        : ", and its data is on the %s %s"
                                .formatted(
                                        claims.size() == 1 ? "PVC" : "PVCs",
                                        Wording.names(claims)));
    }
}
