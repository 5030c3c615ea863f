package dev.holdfast.oracle;

import static java.util.Objects.requireNonNull;

import dev.holdfast.oracle.Cluster.Node;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The nodes that a pending pod may use, and what each is worth to its database. */
final class Places {
    /** Nodes that start, drain or vanish have these taints; a pod waits for such a node. */
    private static final List<String> PASSING_SUFFIXES =
            List.of("/agent-not-ready", "/uninitialized", "/disrupted", "/startup");

    private static final List<String> PASSING_PREFIXES =
            List.of(
                    "ToBeDeletedBy",
                    "DeletionCandidateOf",
                    "node.kubernetes.io/",
                    "node.cilium.io/",
                    "karpenter.sh/",
                    "node.cloudprovider.kubernetes.io/");

    private static final String IMAGINARY = "imaginary-";

    /** The cluster with every other member where it counts. */
    private final Cluster cluster;

    private final Cluster now;
    private final Member pod;
    private final List<Role> roles;

    Places(Cluster now, List<Role> all, String name) {
        this.now = now;
        pod = now.member(name);
        roles = all.stream().filter(role -> role.has(pod)).toList();
        Cluster settled = withZonesWithoutNodes(now);
        for (Node node : settled.nodes().values()) {
            settled = settled.with(node.ready(!node.lost()));
        }
        for (Member member : settled.members()) {
            if (!member.name().equals(name)
                    && member.kind() == Member.Kind.POD
                    && roles.stream().anyMatch(role -> role.has(member))) {
                settled = settle(member, settled);
            }
        }
        cluster = settled;
    }

    /**
     * The nodes that the pod may use at all.
     *
     * @param waited whether the pod has waited longer than maxWait: then only what kube-scheduler
     *     can use at the moment is a place
     */
    List<String> possible(boolean waited) {
        return possible(
                waited,
                !possible(false, true).isEmpty()
                        || !settle(pod, withZonesWithoutNodes(now)).member(pod.name()).placed());
    }

    /**
     * Members that wait keep their room in a Required spread, unless a pod that is tied to it has
     * none then.
     */
    private List<String> possible(boolean waited, boolean keepRoom) {
        List<String> possible = new ArrayList<>();
        for (Node node : now.nodes().values()) {
            if (mayUse(pod, node)
                    && node.values().size() == now.domains().size()
                    && (!waited || (node.ready() && node.schedulable()))
                    && roles.stream()
                            .allMatch(role -> keepsRules(role, with(node), node, keepRoom))) {
                possible.add(node.name());
            }
        }
        return possible;
    }

    private Cluster with(Node node) {
        return cluster.with(pod.on(node.name()).begun());
    }

    /** The places and their values. */
    Map<String, Value> values(boolean waited) {
        Map<String, Value> values = new TreeMap<>();
        for (String node : possible(waited)) {
            Cluster state = with(requireNonNull(now.nodes().get(node)));
            values.put(node, value(state, state.member(pod.name())));
        }
        return values;
    }

    /** The places of the greatest value. */
    Set<String> allowed(boolean waited) {
        Map<String, Value> values = values(waited);
        Set<String> allowed = new TreeSet<>(values.keySet());
        values.values().stream()
                .max(Comparator.naturalOrder())
                .ifPresent(best -> allowed.removeIf(node -> !best.equals(values.get(node))));
        return allowed;
    }

    /** Whether the node has what the pod and its volumes ask for; that never changes. */
    static boolean mayUse(Member member, Node node) {
        Tree spec = member.spec();
        List<Tree> terms =
                spec.at(
                                "affinity",
                                "nodeAffinity",
                                "requiredDuringSchedulingIgnoredDuringExecution",
                                "nodeSelectorTerms")
                        .items();
        return !node.lost()
                && node.labels().entrySet().containsAll(spec.at("nodeSelector").texts().entrySet())
                && (terms.isEmpty()
                        || terms.stream()
                                .anyMatch(term -> Selector.of(term).matches(node.labels())))
                && node.taints().stream().allMatch(taint -> tolerates(spec, taint))
                && attaches(member, node);
    }

    private static boolean tolerates(Tree spec, Tree taint) {
        String key = taint.at("key").text("");
        String effect = taint.at("effect").text("");
        return effect.equals("PreferNoSchedule")
                || PASSING_PREFIXES.stream().anyMatch(key::startsWith)
                || PASSING_SUFFIXES.stream().anyMatch(key::endsWith)
                || spec.at("tolerations").items().stream()
                        .anyMatch(toleration ->
                                toleration.at("key").text(key).equals(key)
                                        && (toleration.at("operator").text("").equals("Exists")
                                                || toleration
                                                        .at("value")
                                                        .text("")
                                                        .equals(taint.at("value").text("")))
                                        && toleration.at("effect").text(effect).equals(effect));
    }

    /** Whether the node affinity of all volumes allows the node. */
    static boolean attaches(Member member, Node node) {
        return member.volumes().stream()
                .allMatch(volume ->
                        switch (volume) {
                            case Volume.Zonal zonal -> zonal.reaches(node);
                            case Volume.Copies copies ->
                                    !copies.local() || copies.current().contains(node.name());
                            case Volume.Opaque() -> true;
                            case Volume.Unbound() -> true;
                        });
    }

    /** Whether a current copy of every volume that has copies is on the node. */
    static boolean isLocal(Member member, Node node) {
        return member.volumes().stream()
                .allMatch(volume ->
                        !(volume instanceof Volume.Copies copies)
                                || copies.current().contains(node.name()));
    }

    /** A zone that only a volume names has no node at the moment; one will come. */
    private static Cluster withZonesWithoutNodes(Cluster cluster) {
        Cluster.Domain zone = cluster.domains().getFirst();
        Set<String> empty = new TreeSet<>();
        for (Member member : cluster.members()) {
            for (Volume volume : member.volumes()) {
                if (volume instanceof Volume.Zonal(String key, List<String> values)
                        && key.equals(zone.key())
                        && values.size() == 1) {
                    empty.addAll(values);
                }
            }
        }
        cluster.nodes()
                .values()
                .forEach(node -> empty.remove(node.labels().getOrDefault(zone.key(), "")));
        Cluster with = cluster;
        for (String value : empty) {
            String name = IMAGINARY + value;
            Map<String, String> values = new LinkedHashMap<>();
            cluster.domains().forEach(domain -> values.put(domain.name(), value + "/?"));
            values.put(zone.name(), value);
            values.put("node", name);
            with =
                    with.with(
                            new Node(
                                    name,
                                    Map.of(zone.key(), value),
                                    true,
                                    false,
                                    List.of(),
                                    values));
        }
        return with;
    }

    /**
     * Where another member counts: a bound one where it is, unless that node is lost; a pending one
     * that can only be in one zone, or has one current copy, there; others nowhere yet.
     */
    private Cluster settle(Member member, Cluster cluster) {
        Node node = cluster.nodes().get(member.node());
        if (node != null && !node.lost()) {
            return cluster.with(member.on(node.name()));
        }
        String zone = cluster.domains().getFirst().name();
        Collection<Node> nodes = cluster.nodes().values();
        List<Node> own = nodes.stream().filter(one -> mayUse(member, one)).toList();
        if (zones(own, zone) == 1 && zones(nodes, zone) > 1) {
            Optional<Node> free = free(own, cluster);
            Node some =
                    own.size() == 1 || free.isEmpty()
                            ? own.getFirst()
                            : another(member, free.get());
            return cluster.with(some).with(member.on(some.name()));
        }
        List<String> copies =
                member.volumes().stream()
                        .flatMap(volume -> copies(volume, nodes).stream())
                        .filter(name ->
                                nodes.stream()
                                        .anyMatch(one -> one.name().equals(name) && !one.lost()))
                        .distinct()
                        .toList();
        return cluster.with(member.on(copies.size() == 1 ? copies.getFirst() : ""));
    }

    /** The nodes with a copy; a volume that one node reaches is there. */
    private static List<String> copies(Volume volume, Collection<Node> nodes) {
        return switch (volume) {
            case Volume.Copies copies -> copies.current();
            case Volume.Zonal zonal -> {
                List<String> reached =
                        nodes.stream().filter(zonal::reaches).map(Node::name).toList();
                yield reached.size() == 1 ? reached : List.of();
            }
            case Volume.Opaque(), Volume.Unbound() -> List.of();
        };
    }

    /** Which node of the zone it will get is open, so it takes none from anybody. */
    private static Node another(Member member, Node like) {
        String name = IMAGINARY + member.name();
        Map<String, String> values = new LinkedHashMap<>(like.values());
        values.put("node", name);
        return new Node(name, Map.of(), true, false, List.of(), values);
    }

    static boolean isImaginary(Node node) {
        return node.name().startsWith(IMAGINARY);
    }

    private static long zones(Collection<Node> nodes, String zone) {
        return nodes.stream().map(node -> node.in(zone)).distinct().count();
    }

    /** A node without a member of the pod's groups. */
    private Optional<Node> free(List<Node> nodes, Cluster cluster) {
        Set<String> taken =
                cluster.members().stream()
                        .filter(other ->
                                roles.stream()
                                        .anyMatch(role ->
                                                role.has(other)
                                                        && role.groupOf(other)
                                                                .equals(role.groupOf(pod))))
                        .map(Member::node)
                        .collect(Collectors.toSet());
        return nodes.stream().filter(node -> !taken.contains(node.name())).findFirst();
    }

    /** Required data locality and Required spread. */
    private boolean keepsRules(Role role, Cluster state, Node node, boolean keepRoom) {
        Member there = state.member(pod.name());
        if (role.localityRequired && !isLocal(there, node)) {
            return false;
        }
        for (List<Member> group : Groups.declared(role, placed(role, state))) {
            if (group.contains(there)) {
                for (Map.Entry<String, Integer> most : role.spread.entrySet()) {
                    String value = node.in(most.getKey());
                    if (group.stream()
                                    .filter(one -> keepRoom || one.equals(there) || isBound(one))
                                    .filter(one -> state.valueOf(one, most.getKey()).equals(value))
                                    .count()
                            > most.getValue()) {
                        return false;
                    }
                }
            }
        }
        return true;
    }

    private boolean isBound(Member member) {
        Node node = now.nodes().get(now.member(member.name()).node());
        return node != null && !node.lost();
    }

    private static List<Member> placed(Role role, Cluster state) {
        return state.members().stream().filter(Member::placed).filter(role::has).toList();
    }

    /**
     * What a place is worth.
     *
     * @param together -1 where members of its rack are elsewhere and cannot follow
     * @param goals each goal: 0 holds, -1 unknown, else twice the margin
     * @param home -1 where its whole rack is elsewhere
     */
    record Value(int together, List<Integer> goals, int home) implements Comparable<Value> {
        private static final Comparator<Value> ORDER =
                Comparator.comparingInt(Value::together)
                        .thenComparing(Value::results, Value::compare)
                        .thenComparing(Value::goals, Value::compare)
                        .thenComparingInt(Value::home);

        /** Hold before unknown before fail; how badly a goal fails comes later. */
        private List<Integer> results() {
            return goals.stream().map(goal -> Math.max(-2, goal)).toList();
        }

        private static int compare(List<Integer> one, List<Integer> other) {
            for (int i = 0; i < one.size(); i++) {
                if (!one.get(i).equals(other.get(i))) {
                    return one.get(i).compareTo(other.get(i));
                }
            }
            return 0;
        }

        @Override
        public int compareTo(Value other) {
            return ORDER.compare(this, other);
        }
    }

    private Value value(Cluster state, Member there) {
        int together = 0;
        int home = 0;
        List<Integer> goals = new ArrayList<>();
        for (Role role : roles) {
            Cluster moved = state;
            List<Member> mates =
                    placed(role, moved).stream()
                            .filter(one -> ofOneRack(role, there, one))
                            .toList();
            String rack = moved.valueOf(there, role.rackDomain);
            List<Member> away = new ArrayList<>(mates);
            Cluster before = moved;
            away.removeIf(mate -> before.valueOf(mate, role.rackDomain).equals(rack));
            boolean allAway = !away.isEmpty() && away.size() == mates.size();
            home = allAway ? -1 : home;
            for (Member mate : away) {
                List<Node> here =
                        moved.nodes().values().stream()
                                .filter(node -> node.in(role.rackDomain).equals(rack))
                                .filter(node -> !node.lost())
                                .toList();
                if (mate.volumes().isEmpty()
                        || here.stream().anyMatch(node -> mayUse(mate, node))) {
                    String node = free(here, moved).map(Node::name).orElse(there.node());
                    moved = moved.with(mate.on(node));
                } else if (allAway) {
                    together = -1;
                }
            }
            goals.addAll(new Rest(moved, role, there).goals());
        }
        return new Value(together, goals, home);
    }

    private static boolean ofOneRack(Role role, Member member, Member other) {
        return !other.name().equals(member.name())
                && member.labels().containsKey(role.rackLabel)
                && member.labels()
                        .getOrDefault(role.rackLabel, "")
                        .equals(other.labels().get(role.rackLabel));
    }
}
