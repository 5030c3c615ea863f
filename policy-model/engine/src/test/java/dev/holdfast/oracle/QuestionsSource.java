package dev.holdfast.oracle;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads the Kubernetes objects of a world as its policy sees them. */
final class QuestionsSource {
    private static final String HOSTNAME = "kubernetes.io/hostname";

    private final World world;
    private final Selector selector;
    private final Map<String, String> hosts = new HashMap<>();

    private QuestionsSource(World world) {
        this.world = world;
        this.selector = Selector.of(world.policy().at("spec", "selector"));
    }

    static Cluster read(World world) {
        return new QuestionsSource(world).cluster();
    }

    private Cluster cluster() {
        List<Cluster.Domain> domains = new ArrayList<>();
        for (Tree domain : world.policy().at("spec", "domains").items()) {
            domains.add(
                    new Cluster.Domain(
                            domain.at("name").text(""),
                            domain.at("key").text(""),
                            domain.at("onMissing").text("").equals("Alone")));
        }
        if (domains.isEmpty()) {
            domains.add(new Cluster.Domain("zone", "topology.kubernetes.io/zone", false));
            domains.add(new Cluster.Domain("node", HOSTNAME, false));
        }
        Map<String, Cluster.Node> nodes = new LinkedHashMap<>();
        for (Tree object : world.all("Node")) {
            Cluster.Node node = node(object, domains);
            nodes.put(node.name(), node);
            hosts.put(node.labels().getOrDefault(HOSTNAME, node.name()), node.name());
        }
        List<Member> members = new ArrayList<>();
        Set<String> mounted = new HashSet<>();
        for (Tree pod : world.all("Pod")) {
            mounted.addAll(World.claims(pod));
            if (isMember(pod)) {
                members.add(member(pod));
            }
        }
        for (Tree claim : world.all("PersistentVolumeClaim")) {
            Map<String, String> labels = claim.at("metadata", "labels").texts();
            if (!mounted.contains(World.name(claim))
                    && !labels.isEmpty()
                    && selector.matches(labels)) {
                members.add(
                        new Member(
                                World.name(claim),
                                labels,
                                "",
                                false,
                                false,
                                Member.Kind.CLAIM,
                                new Tree(null),
                                List.of()));
            }
        }
        return new Cluster(domains, nodes, members);
    }

    private static Cluster.Node node(Tree node, List<Cluster.Domain> domains) {
        Map<String, String> labels = node.at("metadata", "labels").texts();
        return new Cluster.Node(
                World.name(node),
                labels,
                ready(node),
                !node.at("spec", "unschedulable").flag(),
                node.at("spec", "taints").items(),
                Cluster.values(World.name(node), labels, domains));
    }

    private static boolean ready(Tree object) {
        return object.at("status", "conditions").items().stream()
                .anyMatch(condition ->
                        condition.at("type").text("").equals("Ready")
                                && condition.at("status").text("").equals("True"));
    }

    private boolean isMember(Tree pod) {
        String phase = pod.at("status", "phase").text("");
        return selector.matches(pod.at("metadata", "labels").texts())
                && !phase.equals("Succeeded")
                && !phase.equals("Failed")
                && pod.at("metadata", "ownerReferences").items().stream()
                        .noneMatch(owner -> owner.at("kind").text("").equals("Job"));
    }

    private Member member(Tree pod) {
        return new Member(
                World.name(pod),
                pod.at("metadata", "labels").texts(),
                pod.at("spec", "nodeName").text(""),
                ready(pod) && pod.at("status", "phase").text("").equals("Running"),
                pod.at("metadata", "deletionTimestamp").present(),
                Member.Kind.POD,
                pod.at("spec"),
                World.claims(pod).stream().map(this::volume).toList());
    }

    private Volume volume(String claim) {
        String name = world.one("PersistentVolumeClaim", claim).at("spec", "volumeName").text("");
        if (name.isEmpty()) {
            return new Volume.Unbound();
        }
        Tree spec = world.one("PersistentVolume", name).at("spec");
        String handle = spec.at("csi", "volumeHandle").text("");
        List<Tree> replicas =
                world.all("Replica").stream()
                        .filter(replica -> replica.at("spec", "volumeName").text("").equals(handle))
                        .toList();
        if (spec.at("csi", "driver").text("").equals("driver.longhorn.io") && !replicas.isEmpty()) {
            return longhorn(handle, replicas);
        }
        List<Tree> terms = spec.at("nodeAffinity", "required", "nodeSelectorTerms").items();
        if (terms.isEmpty()) {
            return new Volume.Opaque();
        }
        Tree expression = terms.getFirst().at("matchExpressions").items().getFirst();
        List<String> values = expression.at("values").strings();
        if (!expression.at("key").text("").equals(HOSTNAME)) {
            return new Volume.Zonal(expression.at("key").text(""), values);
        }
        List<String> there = values.stream().flatMap(host -> hosts(host).stream()).toList();
        return new Volume.Copies(there, List.of(), values.size(), true);
    }

    private Optional<String> hosts(String hostname) {
        return Optional.ofNullable(hosts.get(hostname));
    }

    private Volume longhorn(String handle, List<Tree> replicas) {
        List<String> current = new ArrayList<>();
        List<String> unknown = new ArrayList<>();
        for (Tree replica : replicas) {
            Tree spec = replica.at("spec");
            String node = spec.at("nodeID").text("");
            if (!spec.at("failedAt").text("").isEmpty()) {
                continue;
            }
            if (!spec.at("healthyAt").present()) {
                unknown.add(node);
            } else if (!spec.at("healthyAt").text("").isEmpty()
                    && spec.at("active").flag()
                    && !replica.at("metadata", "deletionTimestamp").present()) {
                current.add(node);
            }
        }
        Tree volume = world.one("Volume", handle);
        int wanted = volume.at("spec", "numberOfReplicas").number(replicas.size());
        return new Volume.Copies(current, unknown, wanted, false);
    }
}
