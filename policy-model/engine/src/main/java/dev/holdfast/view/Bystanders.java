package dev.holdfast.view;

import dev.holdfast.policy.GeneratedRules;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.pod.Software;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Recognises pods that have a database's labels but are not part of it, such as clients, exporters
 * and UIs.
 *
 * <p>For example, a chart may give its metrics exporter the same labels as its three etcd pods.
 * Counted as a fourth member, the exporter would make the quorum look safer than it is. A bystander
 * has no data, does not look like an arbiter, and has another kind of owner or another image than
 * the members. These pods without a PVC or hostPath are bystanders:
 *
 * <ul>
 *   <li>Beside the pods of a StatefulSet or an operator: a pod of a Deployment or without an owner,
 *       unless it has an emptyDir and the members' image and command; and a pod of a DaemonSet with
 *       another image.
 *   <li>Beside pods with volumes, the same kind of owner and another image: a pod that has no
 *       emptyDir and belongs to no operator.
 * </ul>
 */
public final class Bystanders {
    private static final String NO_OWNER = "pod";

    /** An operator may make its pods through owners of several kinds and names. */
    private static final String OPERATOR = "operator";

    private static final String DEPLOYMENT = "deployment/";
    private static final Pattern VOTER =
            Pattern.compile("arbit|garbd?\\b|witness|sentinel|tie-?breaker");
    private static final List<String> ROLE_LABELS =
            List.of("app.kubernetes.io/component", "component", "role");

    private Bystanders() {}

    /**
     * The properties of a possible member that another pod is compared with.
     *
     * @param identity whether a StatefulSet or an operator creates it
     * @param data whether it may have data
     * @param image the image of its first container
     */
    private record Traits(
            boolean identity,
            boolean data,
            boolean owned,
            List<String> command,
            Optional<String> image) {
        static Traits of(PodState pod) {
            return new Traits(
                    hasIdentity(pod),
                    mayHaveData(pod),
                    pod.owner().isPresent(),
                    Bystanders.command(pod),
                    images(pod).findFirst());
        }
    }

    /** Returns the bystanders among the pods of one role, sorted by name. */
    public static List<PodState> among(Collection<PodState> pods) {
        List<PodState> withoutData = pods.stream().filter(pod -> !mayHaveData(pod)).toList();
        if (withoutData.isEmpty()) {
            return withoutData;
        }
        Map<List<Object>, PodState> kinds = new HashMap<>();
        pods.forEach(pod -> kinds.putIfAbsent(List.of(workload(pod), mayHaveData(pod)), pod));
        // A policy may have hundreds of StatefulSets that are all alike.
        Set<Traits> others = kinds.values().stream().map(Traits::of).collect(Collectors.toSet());
        return withoutData.stream()
                .filter(pod ->
                        others.stream().anyMatch(other -> isBystanderOf(pod, other))
                                && !mayVote(pod))
                .sorted(Comparator.comparing(PodState::name))
                .toList();
    }

    private static boolean mayHaveData(PodState pod) {
        return !pod.claims().isEmpty()
                || !pod.needs().hostPaths().isEmpty()
                || !WellKnown.dataValue(pod.annotations().getOrDefault(WellKnown.DATA, "none"))
                        .equals("none");
    }

    /**
     * A client often runs the image of its database, so an owner that makes no members says more
     * than the image.
     */
    private static boolean isBystanderOf(PodState pod, Traits member) {
        if (member.identity && !hasIdentity(pod)) {
            boolean mayBeServer =
                    pod.isOwnedBy("DaemonSet")
                            || (pod.needs().storesInPod() && command(pod).equals(member.command));
            return !mayBeServer || runsOtherSoftware(pod, member);
        }
        // Between equals, the pod with the disk may be the bystander: a backup beside members on
        // emptyDir.
        return hasIdentity(pod) == member.identity
                && member.data
                && !pod.needs().storesInPod()
                && !workload(pod).equals(OPERATOR)
                && (runsOtherSoftware(pod, member)
                        || (pod.owner().isEmpty() && !hasIdentity(pod) && member.owned));
    }

    /** Whether a StatefulSet or an operator creates the pod. */
    private static boolean hasIdentity(PodState pod) {
        String workload = workload(pod);
        return workload.equals(OPERATOR) || workload.startsWith("statefulset/");
    }

    private static List<String> command(PodState pod) {
        return pod.software().containers().stream()
                .limit(1)
                .flatMap(container -> container.arguments().stream())
                .limit(1)
                .toList();
    }

    private static boolean runsOtherSoftware(PodState pod, Traits member) {
        List<String> own = images(pod).toList();
        return !own.isEmpty() && member.image.filter(main -> !own.contains(main)).isPresent();
    }

    private static Stream<String> images(PodState pod) {
        return pod.software().containers().stream()
                .map(Software.Container::repository)
                .map(name -> name.substring(name.lastIndexOf('/') + 1));
    }

    /**
     * Whether the pod's image or labels suggest an arbiter, which votes although it has no data.
     */
    private static boolean mayVote(PodState pod) {
        return Stream.concat(
                        images(pod).limit(1),
                        ROLE_LABELS.stream().map(key -> pod.labels().getOrDefault(key, "")))
                .anyMatch(word -> VOTER.matcher(word).find() && !word.contains("exporter"));
    }

    /**
     * Returns the workloads whose pods count as members although they have no claims. A generated
     * policy stores them in {@link GeneratedRules#withoutClaims}.
     */
    public static Set<String> admitting(Collection<PodState> members) {
        return members.stream()
                .filter(pod -> pod.claims().isEmpty() || workload(pod).equals(OPERATOR))
                .map(Bystanders::workload)
                .collect(Collectors.toSet());
    }

    /**
     * Whether a generated policy leaves out a pod that its selector matches, because the pod has no
     * claim and is of no admitted workload.
     */
    static boolean isLeftOut(GeneratedRules rules, PodState pod) {
        return pod.claims().isEmpty()
                && rules.withoutClaims()
                        .filter(admitted -> !admitted.contains(workload(pod)))
                        .isPresent();
    }

    /**
     * Returns a name for what creates a pod, such as {@code statefulset/db}. All operators share
     * one name.
     */
    private static String workload(PodState pod) {
        if (pod.owner().isEmpty()) {
            return StatefulSetState.formerOwnerOf(pod).map("statefulset/"::concat).orElse(NO_OWNER);
        }
        PodState.Owner owner = pod.owner().get();
        return switch (owner.kind()) {
            case "StatefulSet" -> "statefulset/" + owner.name();
            case "DaemonSet" -> "daemonset/" + owner.name();
            case "ReplicaSet", "ReplicationController" ->
                    DEPLOYMENT + pod.deployment().orElse(owner.name());
            default -> OPERATOR;
        };
    }
}
