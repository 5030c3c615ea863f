package dev.holdfast.cluster.update;

import dev.holdfast.view.pod.Software;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tells the values of a field that mean the same as its absence: those that the API server fills
 * in, and those that it leaves out. They follow {@code defaults.go} of {@code pkg/apis/core/v1} and
 * {@code pkg/apis/apps/v1} in Kubernetes.
 */
final class ApiDefaults {
    /** By the end of a field's path. */
    private static final Map<String, String> VALUES =
            Stream.of(
                            """
                            terminationMessagePath=/dev/termination-log terminationMessagePolicy=File
                            dnsPolicy=ClusterFirst spec.restartPolicy=Always schedulerName=default-scheduler
                            spec.terminationGracePeriodSeconds=30 hostNetwork=false hostPID=false hostIPC=false
                            stdin=false stdinOnce=false tty=false readOnly=false hostPort=0 ports.protocol=TCP
                            initialDelaySeconds=0 timeoutSeconds=1 periodSeconds=10 successThreshold=1
                            failureThreshold=3 httpGet.path=/ httpGet.scheme=HTTP defaultMode=420
                            fieldRef.apiVersion=v1 divisor=0 expirationSeconds=3600 volumeMode=Filesystem
                            podManagementPolicy=OrderedReady paused=false partition=0 status.phase=Pending
                            strategy.type=RollingUpdate strategy.rollingUpdate.maxSurge=25%
                            strategy.rollingUpdate.maxUnavailable=25% updateStrategy.type=RollingUpdate
                            updateStrategy.rollingUpdate.maxSurge=0 updateStrategy.rollingUpdate.maxUnavailable=1
                            chart.spec.reconcileStrategy=ChartVersion chart.spec.version=*\
                            """
                                    .split("\\s+", -1))
                    .map(entry -> entry.split("=", 2))
                    .collect(Collectors.toMap(entry -> entry[0], entry -> entry[1]));

    /** The longest key of {@link #VALUES} has so many names. */
    private static final int LONGEST = 3;

    /** Objects that the API server does not tell from absent ones while they are empty. */
    private static final Set<String> EMPTY_OBJECTS =
            Set.of(
                    "metadata",
                    "status",
                    "labels",
                    "annotations",
                    "matchLabels",
                    "nodeSelector",
                    "resources",
                    "limits",
                    "requests",
                    "emptyDir",
                    "rollingUpdate",
                    "strategy",
                    "updateStrategy");

    /** Maps whose keys the user chooses, so that any entry counts. */
    private static final Set<String> FREE_MAPS =
            Set.of("labels", "annotations", "matchLabels", "nodeSelector", "volumeAttributes");

    private ApiDefaults() {}

    /**
     * Whether a value that only one of two objects has makes no difference.
     *
     * @param beside the fields of the manifest at the same place
     */
    static boolean isSameAsAbsent(List<String> path, Object value, Map<?, ?> beside) {
        String name = path.getLast();
        String parent = path.size() < 2 ? "" : path.get(path.size() - 2);
        if (FREE_MAPS.contains(parent)) {
            return false;
        }
        return switch (value) {
            case List<?> items -> items.isEmpty();
            case Map<?, ?> fields ->
                    fields.isEmpty()
                            && (EMPTY_OBJECTS.contains(name)
                                    || (name.equals("securityContext") && parent.equals("spec")));
            default -> value.equals("") || value.toString().equals(defaultOf(path, beside));
        };
    }

    private static @Nullable Object defaultOf(List<String> path, Map<?, ?> beside) {
        return switch (path.getLast()) {
            case "serviceAccount" -> beside.get("serviceAccountName");
            case "serviceAccountName" -> beside.get("serviceAccount");
            case "imagePullPolicy" ->
                    isLatest(String.valueOf(beside.get("image"))) ? "Always" : "IfNotPresent";
            default ->
                    IntStream.rangeClosed(1, Math.min(LONGEST, path.size()))
                            .mapToObj(names ->
                                    String.join(
                                            ".", path.subList(path.size() - names, path.size())))
                            .flatMap(end -> Stream.ofNullable(VALUES.get(end)))
                            .findFirst()
                            .orElse(null);
        };
    }

    private static boolean isLatest(String image) {
        return image.replaceFirst("@.*", "").endsWith(":latest")
                || image.equals(Software.Container.repositoryOf(image));
    }
}
