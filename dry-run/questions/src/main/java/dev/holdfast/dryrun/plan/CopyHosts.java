package dev.holdfast.dryrun.plan;

import static java.util.Objects.requireNonNull;

import dev.holdfast.policy.Amount;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Copies;
import dev.holdfast.view.Copy;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.StorageClassState;
import dev.holdfast.view.VolumeLayout;
import dev.holdfast.view.VolumeLayout.Trait;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The nodes that can take the copies of one new volume, and the rules by which its storage system
 * chooses among them. A plan uses this to predict where Longhorn or LINSTOR would put a volume that
 * does not exist yet.
 *
 * @param layout the StorageClass's parameters, with the storage system's settings filled in
 * @param needed how many nodes must take a copy for the volume to be created. By default, Longhorn
 *     starts with fewer replicas than it wants
 * @param possible the nodes with room for this volume alone
 * @param certain the nodes that keep that room wherever the plan's other new volumes go
 */
record CopyHosts(
        VolumeLayout layout, int needed, List<NodeState> possible, List<NodeState> certain) {
    int wanted() {
        return layout.copies();
    }

    /**
     * Chooses hosts as the storage system might.
     *
     * @param preferred nodes in the order of a choice that is to be tried
     * @param home the node of the pod
     * @param atBest false if a later pod may add a vote anywhere. LINSTOR leaves out a tie-breaker
     *     that has no place, and switches its quorum on once a pod attaches without a disk
     */
    Copies.Listed choose(List<NodeState> preferred, NodeState home, boolean atBest) {
        boolean majority = layout.has(Trait.MAJORITY);
        int hosts = majority && wanted() % 2 == 0 ? wanted() + 1 : wanted();
        List<NodeState> chosen = new ArrayList<>();
        if (layout.has(Trait.BESIDE_POD) && possible.contains(home)) {
            chosen.add(home);
        } else if (staysWithinReach()) {
            preferred.stream()
                    .filter(node -> reach(node).equals(reach(home)))
                    .limit(1)
                    .forEach(chosen::add);
        }
        fill(chosen, preferred, hosts, true);
        if (!layout.has(Trait.STRICTLY_APART)
                || (chosen.size() >= wanted() && !atBest && attachesRemotely())) {
            fill(chosen, preferred, hosts, false);
        }
        List<Copy> copies =
                IntStream.range(0, chosen.size())
                        .mapToObj(i ->
                                new Copy(
                                        chosen.get(i).name(),
                                        i < wanted() ? Copy.State.Current : Copy.State.TieBreaker))
                        .toList();
        return new Copies.Listed(
                copies,
                wanted(),
                majority && copies.size() > 2 ? Amount.Word.Majority : Amount.Word.One,
                layout.system());
    }

    /** Whether all copies lie in the zone, or the like, of the pod's node. */
    private boolean staysWithinReach() {
        List<String> keys = layout.places().reachedWithin();
        return !keys.isEmpty() && layout.places().togetherBy().containsAll(keys);
    }

    private boolean attachesRemotely() {
        return !layout.has(Trait.ONLY_BESIDE_COPY) || !layout.places().reachedWithin().isEmpty();
    }

    /**
     * Adds candidates to {@code chosen} until it has {@code count} nodes.
     *
     * @param apart whether they must differ in the labels that the class spreads over
     */
    private void fill(
            List<NodeState> chosen, List<NodeState> candidates, int count, boolean apart) {
        for (int i = 0; i < candidates.size() && chosen.size() < count; i++) {
            NodeState node = candidates.get(i);
            if (chosen.stream()
                    .allMatch(other ->
                            !other.name().equals(node.name())
                                    && (!apart || areApart(node, other))
                                    && values(layout.places().togetherBy(), node)
                                            .equals(values(layout.places().togetherBy(), other)))) {
                chosen.add(node);
            }
        }
    }

    private boolean areApart(NodeState one, NodeState other) {
        return layout.places().apartBy().stream()
                .allMatch(key ->
                        !Objects.equals(one.labels().get(key), other.labels().get(key))
                                || (layout.has(VolumeLayout.Trait.UNLABELLED_APART)
                                        && !one.labels().containsKey(key)));
    }

    /** Returns some labels of a node. A missing one is empty. */
    static List<String> values(List<String> keys, NodeState node) {
        return keys.isEmpty()
                ? List.of()
                : keys.stream().map(key -> node.labels().getOrDefault(key, "")).toList();
    }

    /** Returns the sets of possible hosts that may have copies of the same volume. */
    private Collection<List<NodeState>> groups() {
        return possible.stream()
                .collect(Collectors.groupingBy(node -> values(layout.places().togetherBy(), node)))
                .values();
    }

    private int copiesIn(List<NodeState> group) {
        return (int) choose(group, group.getFirst(), true).withData().count();
    }

    /** Returns on how many nodes the volume can have a copy. */
    int mostCopies() {
        return groups().stream().mapToInt(this::copiesIn).max().orElse(0);
    }

    /**
     * Returns a test of whether a pod on a node can reach a volume whose copies are among the given
     * hosts.
     */
    Predicate<NodeState> servesBy(List<NodeState> hosts) {
        Set<String> usable =
                groups().stream()
                        .filter(group -> copiesIn(group) >= needed)
                        .flatMap(List::stream)
                        .map(NodeState::name)
                        .collect(Collectors.toSet());
        Set<List<String>> reached =
                hosts.stream()
                        .filter(node -> usable.contains(node.name()))
                        .map(this::reach)
                        .collect(Collectors.toSet());
        return node -> reached.contains(reach(node));
    }

    private List<String> reach(NodeState node) {
        List<String> keys = layout.places().reachedWithin();
        return keys.isEmpty() ? List.of(node.name()) : values(keys, node);
    }

    /** Returns where a volume with these copies can be attached. */
    NodeAffinity affinity(ClusterView view, Copies.Listed copies, StorageClassState made) {
        if (!layout.has(Trait.ONLY_BESIDE_COPY)) {
            return made.affinity();
        }
        return new NodeAffinity(
                copies.withData()
                        .flatMap(name -> {
                            Map<String, String> labels =
                                    new HashMap<>(requireNonNull(view.node(name)).labels());
                            labels.keySet().retainAll(layout.places().reachedWithin());
                            return (labels.isEmpty()
                                            ? NodeAffinity.only(name)
                                            : NodeAffinity.of(labels, List.of()))
                                    .terms().stream();
                        })
                        .toList());
    }
}
