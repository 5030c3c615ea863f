package dev.holdfast.presets.recognition;

import dev.holdfast.view.PodState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Some databases run each member as a Deployment of its own, such as {@code db-1} to {@code db-3}.
 * Taken apart, each would pass for an application with one pod. This class joins such Deployments
 * into one {@link Workload}.
 */
public final class MemberDeployments {
    private static final Pattern CLUSTER_LABEL =
            Pattern.compile("(?i)(.*[-_./])?cluster([-_]?(name|id))?");
    private static final Pattern NUMBERED = Pattern.compile("(.*?[a-z])(-?[0-9]{1,3}|-[a-f])");

    private MemberDeployments() {}

    /**
     * Returns the workloads, with one-member Deployments joined if they run the same image and
     * belong together by a label or by their names.
     */
    public static List<Workload> joined(List<Workload> workloads, DataAnnotations annotations) {
        Map<Object, List<PodState>> all = new LinkedHashMap<>();
        for (Workload workload : workloads) {
            PodState pod = workload.pods().getFirst();
            Object key =
                    Optional.of(workload)
                            .filter(MemberDeployments::isOneMember)
                            .flatMap(_ -> bond(pod, annotations))
                            .<Object>map(
                                    bond -> List.of(pod.namespace(), Workload.image(pod), bond))
                            .orElse(pod.key());
            all.computeIfAbsent(key, _ -> new ArrayList<>()).addAll(workload.pods());
        }
        return all.values().stream().map(Workload::new).toList();
    }

    /**
     * Whether a workload is a Deployment with one member and a lasting disk. During a rolling
     * update it has two pods with the same claims.
     */
    private static boolean isOneMember(Workload workload) {
        List<PodState> pods = workload.pods();
        return pods.stream()
                        .allMatch(pod ->
                                (Workload.isOfDeployment(pod)
                                                || pod.isOwnedBy("ReplicationController"))
                                        && Workload.hasLastingDisk(pod))
                && (pods.size() == 1
                        || (!pods.getFirst().claims().isEmpty()
                                && pods.stream().map(PodState::claims).distinct().count() == 1));
    }

    /**
     * Returns what a pod has in common with the other members: a cluster label, a numbered name, or
     * a chart's labels. That is a guess, so a pod with {@code one-copy} is never joined: no other
     * pod may count as its copy.
     */
    private static Optional<Object> bond(PodState pod, DataAnnotations annotations) {
        if (annotations.of(List.of(pod)).contains(DataAnnotations.ONE_COPY)) {
            return Optional.empty();
        }
        Map<String, String> named = new TreeMap<>(pod.labels());
        named.keySet().removeIf(key -> !CLUSTER_LABEL.matcher(key).matches());
        if (!named.isEmpty()) {
            return Optional.of(named);
        }

        Matcher numbered =
                NUMBERED.matcher(pod.labels().getOrDefault("deploymentconfig", Workload.name(pod)));
        if (numbered.matches()) {
            // Two releases of a chart are two applications, whatever they are called.
            return Optional.of(
                    List.of(
                            numbered.group(1),
                            pod.labels()
                                    .getOrDefault(
                                            "app.kubernetes.io/instance",
                                            pod.labels().getOrDefault("release", ""))));
        }
        return Optional.<Object>of(Workload.kinLabels(pod))
                .filter(_ ->
                        pod.labels().containsKey("component")
                                || pod.labels().containsKey("app.kubernetes.io/component"));
    }
}
