package dev.holdfast.oracle;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * Every way to fill in what is unknown: labels of nodes that members or copies are on, the state of
 * copies, and where opaque volumes are.
 */
final class Completions {
    private Completions() {}

    static List<Cluster> of(Cluster cluster) {
        List<Cluster> completions = new ArrayList<>();
        for (List<UnaryOperator<Cluster>> choice : Choices.oneOfEach(unknowns(cluster))) {
            Cluster completed = cluster;
            for (UnaryOperator<Cluster> fill : choice) {
                completed = fill.apply(completed);
            }
            completions.add(completed);
        }
        return completions;
    }

    static boolean allKnown(Cluster cluster) {
        return unknowns(cluster).isEmpty();
    }

    /** How many there are. */
    static long count(Cluster cluster) {
        return unknowns(cluster).stream().mapToLong(List::size).reduce(1, Math::multiplyExact);
    }

    private static List<List<UnaryOperator<Cluster>>> unknowns(Cluster cluster) {
        List<List<UnaryOperator<Cluster>>> unknowns = new ArrayList<>();
        Set<String> used = used(cluster);
        for (Cluster.Node node : cluster.nodes().values()) {
            if (used.contains(node.name()) && node.values().size() < cluster.domains().size()) {
                unknowns.add(places(cluster, node));
            }
        }
        for (Member member : cluster.members()) {
            for (int i = 0; i < member.volumes().size(); i++) {
                unknowns.addAll(volumes(cluster, member, i));
            }
        }
        return unknowns;
    }

    private static Set<String> used(Cluster cluster) {
        Set<String> used = new HashSet<>();
        for (Member member : cluster.members()) {
            used.add(member.node());
            for (Volume volume : member.volumes()) {
                if (volume instanceof Volume.Copies copies) {
                    used.addAll(copies.current());
                    used.addAll(copies.unknown());
                }
            }
        }
        return used;
    }

    /** With any values that other nodes have, or values of its own, for the labels it lacks. */
    private static List<UnaryOperator<Cluster>> places(Cluster cluster, Cluster.Node node) {
        List<List<Map.Entry<String, String>>> missing = new ArrayList<>();
        for (Cluster.Domain domain : cluster.domains()) {
            if (!node.values().containsKey(domain.name())
                    && !node.labels().containsKey(domain.key())) {
                Set<String> values = new TreeSet<>(List.of("new:" + node.name()));
                cluster.nodes()
                        .values()
                        .forEach(other ->
                                values.add(
                                        other.labels()
                                                .getOrDefault(domain.key(), "new:" + node.name())));
                missing.add(values.stream().map(value -> Map.entry(domain.key(), value)).toList());
            }
        }
        List<UnaryOperator<Cluster>> options = new ArrayList<>();
        for (List<Map.Entry<String, String>> choice : Choices.oneOfEach(missing)) {
            Map<String, String> labels = new HashMap<>(node.labels());
            choice.forEach(label -> labels.put(label.getKey(), label.getValue()));
            Map<String, String> values = Cluster.values(node.name(), labels, cluster.domains());
            options.add(changed -> changed.with(node.in(values)));
        }
        return options;
    }

    private static List<List<UnaryOperator<Cluster>>> volumes(
            Cluster cluster, Member member, int index) {
        List<List<UnaryOperator<Cluster>>> unknowns = new ArrayList<>();
        switch (member.volumes().get(index)) {
            case Volume.Copies copies -> {
                for (String node : copies.unknown()) {
                    unknowns.add(List.of(UnaryOperator.identity(), current(member, index, node)));
                }
            }
            case Volume.Opaque opaque -> {
                List<UnaryOperator<Cluster>> options = new ArrayList<>();
                options.add(UnaryOperator.identity());
                for (String node : cluster.nodes().keySet()) {
                    Volume there = new Volume.Copies(List.of(node), List.of(), 1, false);
                    options.add(volume(member, index, any -> there));
                }
                unknowns.add(options);
            }
            case Volume.Unbound unbound -> {}
            case Volume.Zonal zonal -> {}
        }
        return unknowns;
    }

    private static UnaryOperator<Cluster> current(Member member, int index, String node) {
        return volume(
                member,
                index,
                volume -> {
                    Volume.Copies copies = (Volume.Copies) volume;
                    List<String> current = new ArrayList<>(copies.current());
                    current.add(node);
                    return new Volume.Copies(
                            current, copies.unknown(), copies.wanted(), copies.local());
                });
    }

    private static UnaryOperator<Cluster> volume(
            Member member, int index, UnaryOperator<Volume> change) {
        return cluster -> {
            Member changed = cluster.member(member.name());
            List<Volume> volumes = new ArrayList<>(changed.volumes());
            volumes.set(index, change.apply(volumes.get(index)));
            return cluster.with(changed.with(volumes));
        };
    }
}
