package dev.holdfast.reporters.real;

import static java.util.Objects.requireNonNull;

import dev.holdfast.reporters.targets.DatabaseAccess;
import dev.holdfast.reporters.targets.Pod;
import dev.holdfast.reporters.targets.Target;
import dev.holdfast.testkit.SmallCluster;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Where the servers of a test are said to be: pods with local volumes on the nodes {@code a1} to
 * {@code c3}, whose letter is the zone. The servers do not know it, so one cluster can stand for
 * several layouts. Immutable.
 */
public final class Layout {
    /** Of all pods and Secrets. */
    public static final String NAMESPACE = "ns";

    /** The headless Service of all pods. */
    public static final String SUBDOMAIN = "db";

    static final String POLICY = "p";

    private static final String[] NODES = {"a1", "a2", "a3", "b1", "b2", "b3", "c1", "c2", "c3"};

    private final String network;
    private final Map<String, String> nodes;
    private final Set<String> down;
    private final Map<String, Map<String, String>> labels;
    private final String role;

    private Layout(
            String network,
            Map<String, String> nodes,
            Set<String> down,
            Map<String, Map<String, String>> labels,
            String role) {
        this.network = network;
        this.nodes = nodes;
        this.down = down;
        this.labels = labels;
        this.role = role;
    }

    /**
     * Pods that are all Ready.
     *
     * @param network such as {@code 127.10.1}; the first pod is {@code 127.10.1.10}, and so on
     * @param pods such as {@code etcd-0@a1}
     */
    public static Layout of(String network, String... pods) {
        return new Layout(network, Map.of(), Set.of(), Map.of(), "replication: {factor: 3}")
                .with(pods);
    }

    /** With more pods, or with pods on other nodes. All keep their addresses. */
    public Layout with(String... pods) {
        Map<String, String> placed = new LinkedHashMap<>(nodes);
        for (String pod : pods) {
            String[] parts = pod.split("@", -1);
            placed.put(parts[0], parts[1]);
        }
        return new Layout(network, placed, down, labels, role);
    }

    /** Without a pod. Nobody gets its address. */
    public Layout without(String pod) {
        return with(pod + "@");
    }

    /** With these pods not Ready, too. */
    public Layout down(Collection<String> pods) {
        Set<String> more = new HashSet<>(down);
        more.addAll(pods);
        return new Layout(network, nodes, more, labels, role);
    }

    /** The same. */
    public Layout down(String... pods) {
        return down(List.of(pods));
    }

    /** With the labels that the reporter sees on a pod. */
    public Layout labelled(String pod, Map<String, String> its) {
        Map<String, Map<String, String>> all = new LinkedHashMap<>(labels);
        all.put(pod, its);
        return new Layout(network, nodes, down, all, role);
    }

    /**
     * With other fields of the policy's only role, for groups that leave their needs to it.
     *
     * @param fields YAML such as {@code replication: {factor: 3}, quorum: {read: 1}}
     */
    public Layout role(String fields) {
        return new Layout(network, nodes, down, labels, fields);
    }

    /** The names of the pods, in the order in which they were given. */
    public List<String> pods() {
        return nodes.keySet().stream().filter(pod -> !node(pod).isEmpty()).toList();
    }

    /** The pods in a zone such as {@code a}, or on a node such as {@code a1}. */
    public List<String> in(String place) {
        return pods().stream().filter(pod -> node(pod).startsWith(place)).toList();
    }

    /** The node of a pod. */
    public String node(String pod) {
        return requireNonNull(nodes.get(pod), pod);
    }

    /** The zone of a pod. */
    public String zone(String pod) {
        return node(pod).substring(0, 1);
    }

    /** Whether a pod is Ready. */
    public boolean isUp(String pod) {
        return !down.contains(pod);
    }

    /** The loopback address of a pod. */
    public String address(String pod) {
        if (!nodes.containsKey(pod)) {
            throw new IllegalArgumentException("no pod " + pod);
        }
        return network + "." + (10 + List.copyOf(nodes.keySet()).indexOf(pod));
    }

    /** What a reporter is given. */
    public Target target(String database, String reporter, DatabaseAccess access) {
        List<Pod> pods = pods().stream().sorted().map(this::pod).toList();
        return new Target(
                NAMESPACE,
                "db",
                database,
                reporter,
                pods,
                access,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    private Pod pod(String name) {
        return new Pod(
                name,
                name,
                isUp(name),
                0,
                List.of(address(name)),
                false,
                name,
                SUBDOMAIN,
                labels.getOrDefault(name, Map.of()),
                Map.of());
    }

    /** What the engine is given. Its policy requires a report, so that no yes is assumed. */
    SmallCluster cluster() {
        SmallCluster cluster = new SmallCluster(NAMESPACE).nodes(NODES);
        for (String pod : pods()) {
            cluster.pod(pod, Optional.of(node(pod)), SmallCluster.DB, List.of())
                    .local(pod, node(pod))
                    .change(pod, fields -> fields.ready = isUp(pod));
        }
        return cluster.enforce("reports: Required, " + role);
    }
}
