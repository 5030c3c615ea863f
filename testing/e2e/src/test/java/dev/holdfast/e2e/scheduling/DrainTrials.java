package dev.holdfast.e2e.scheduling;

import dev.holdfast.app.Run;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.NodeSpec;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Drains one pod after the other from a node into a seeded, crowded cluster, and compares what
 * {@code drain-check} has said with what kube-scheduler does. Each pod has a priority of its own,
 * so that kube-scheduler has no choice among victims.
 */
final class DrainTrials {
    private static final int PRIORITIES = 40;
    private static final Pattern PREEMPTS =
            Pattern.compile("preempts pods of a lower priority.*, probably (.*) on (\\S+)");

    private final Cluster cluster;
    private final Random random;
    private final String namespace;
    private final String home;
    private final String owner;
    private final Deque<Integer> priorities;

    /** Fills an empty cluster. */
    DrainTrials(Cluster cluster, long seed) {
        this.cluster = cluster;
        this.random = new Random(new SplittableRandom(seed).nextLong());
        this.namespace = cluster.namespace();
        this.home = cluster.addNodes(NodeSpec.of(1).inZone("b").allocatable("cpu", "4")).getFirst();
        cluster.kubectl("cordon", home).orThrow();
        this.owner =
                cluster.kubectl(
                                "create",
                                "configmap",
                                "owner",
                                "-n",
                                namespace,
                                "-o=jsonpath={.metadata.uid}")
                        .orThrow()
                        .output();
        List<Integer> shuffled = new ArrayList<>(IntStream.range(0, PRIORITIES).boxed().toList());
        Collections.shuffle(shuffled, random);
        this.priorities = new ArrayDeque<>(shuffled);
        cluster.apply(
                shuffled.stream()
                        .map(
                                "{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: trial-%1$d}, value: %1$d}"
                                        ::formatted)
                        .collect(Collectors.joining("\n---\n", "---\n", "")));
        List<String> objects = new ArrayList<>();
        for (String zone : List.of("a", "b", "b", "c")) {
            String node =
                    cluster.addNodes(NodeSpec.of(1).inZone(zone).allocatable("cpu", "4"))
                            .getFirst();
            for (int left = 4 - random.nextInt(2); left > 0; ) {
                int cpu = Math.min(left, 1 + random.nextInt(2));
                left -= cpu;
                objects.add(
                        pod(
                                "old-" + objects.size(),
                                random.nextInt(3) == 0 ? "kept" : "old",
                                cpu,
                                priorities.pop(),
                                "nodeName: " + node));
            }
        }
        objects.add(
                "{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: kept, namespace: %s}, spec: {minAvailable: 99, selector: {matchLabels: {app: kept}}}}"
                        .formatted(namespace));
        cluster.apply("---\n" + String.join("\n---\n", objects));
    }

    private String pod(String name, String app, int cpu, int priority, String more) {
        return """
        {apiVersion: v1, kind: Pod, metadata: {name: %s, namespace: %s, labels: {app: %s}, ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: owner, uid: %s, controller: true}]},
         spec: {terminationGracePeriodSeconds: 0, priorityClassName: trial-%d, containers: [{name: main, image: app, resources: {requests: {cpu: %d}}}], %s}}
        """
                .formatted(name, namespace, app, owner, priority, cpu, more);
    }

    /**
     * What has become of a pod, as "starts", "waits", or "preempts" with the victims and the node.
     */
    record Trial(String predicted, String seen, String answer) {}

    /**
     * Runs a new pod on the cordoned node, and then plays its controller.
     *
     * @param dump saves the cluster, and returns the file
     */
    Trial next(Supplier<String> dump) {
        int priority = priorities.pop();
        String name = "new-" + priority;
        int cpu = 1 + random.nextInt(3);
        String rule =
                random.nextInt(4) == 0
                        ? "nodeSelector: {%s: b}".formatted(NodeSpec.ZONE)
                        : "restartPolicy: Always";
        cluster.apply(
                "---\n"
                        + pod(
                                name + "-before",
                                "new",
                                cpu,
                                priority,
                                rule + ", nodeName: " + home));
        cluster.await(
                () ->
                        pods().values().stream()
                                .allMatch(pod -> "Running".equals(pod.getStatus().getPhase())),
                "all pods run");
        Run check = Run.of("drain-check", home, "--state", dump.get(), "-ojson");
        List<String> warnings =
                JsonMapper.shared()
                        .readTree(check.out())
                        .path("warnings")
                        .valueStream()
                        .map(JsonNode::asString)
                        .toList();

        delete(name + "-before");
        Set<String> victims = new TreeSet<>(pods().keySet());
        cluster.apply("---\n" + pod(name, "new", cpu, priority, rule));
        cluster.await(
                () -> isDecided(pods().get(name)), name + " is bound, or can preempt nothing");
        String node = pods().get(name).getSpec().getNodeName();
        victims.removeAll(pods().keySet());
        if (node == null) {
            delete(name);
        }
        String seen =
                node == null
                        ? "waits"
                        : victims.isEmpty()
                                ? "starts"
                                : "preempts %s on %s"
                                        .formatted(
                                                victims.stream()
                                                        .map((namespace + "/")::concat)
                                                        .collect(Collectors.joining(", ")),
                                                node);
        return new Trial(predicted(warnings), seen, check.out());
    }

    private static String predicted(List<String> warnings) {
        String all = String.join("\n", warnings);
        Matcher preempts = PREEMPTS.matcher(all);
        if (preempts.find()) {
            return "preempts %s on %s".formatted(preempts.group(1), preempts.group(2));
        }
        return all.isEmpty() ? "starts" : all.startsWith("no other node takes") ? "waits" : all;
    }

    private static boolean isDecided(Pod pod) {
        return pod.getSpec().getNodeName() != null
                || (pod.getStatus().getNominatedNodeName() == null
                        && pod.getStatus().getConditions().stream()
                                .anyMatch(it ->
                                        String.valueOf(it.getMessage())
                                                .contains("preemption: 0/")));
    }

    private void delete(String pod) {
        cluster.kubectl("delete", "pod", pod, "-n", namespace).orThrow();
    }

    private Map<String, Pod> pods() {
        return cluster.client().pods().inNamespace(namespace).list().getItems().stream()
                .collect(Collectors.toMap(pod -> pod.getMetadata().getName(), pod -> pod));
    }
}
