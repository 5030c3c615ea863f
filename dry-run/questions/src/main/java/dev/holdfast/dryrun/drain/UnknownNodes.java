package dev.holdfast.dryrun.drain;

import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.Unread;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Tells for which nodes the answer about a drain is unknown because objects could not be read. A
 * list that failed concerns all nodes. A single malformed object concerns only its own node, and
 * the nodes where the databases of its namespace have pods or copies.
 */
final class UnknownNodes {
    private final List<Unread> ofAll;
    private final Map<String, Set<Unread>> causes = new HashMap<>();

    UnknownNodes(Situation situation, Databases databases) {
        ofAll = situation.unreadOfAllNodes();
        List<Unread> single =
                situation.unread().stream().filter(each -> each.node().isPresent()).toList();
        if (single.isEmpty()) {
            return;
        }
        single.forEach(each -> add(each.node().orElseThrow(), List.of(each)));
        ClusterView view = databases.view();
        view.forEachPolicy(policy -> {
            String key = policy.policy().key();
            List<Unread> its = Unread.about(view, key).stream().filter(single::contains).toList();
            for (PodState pod : its.isEmpty() ? List.<PodState>of() : policy.members()) {
                pod.node().ifPresent(node -> add(node, its));
                DataVolume.allOf(view, pod).stream()
                        .flatMapToInt(volume -> volume.listedOn(view))
                        .forEach(id -> add(Objects.requireNonNull(view.node(id)).name(), its));
            }
        });
    }

    private void add(String node, List<Unread> unread) {
        causes.computeIfAbsent(node, _ -> new LinkedHashSet<>()).addAll(unread);
    }

    /**
     * Returns unknown if something that concerns these nodes was not read, and otherwise allowed.
     */
    EvictionAnswer of(Collection<String> nodes) {
        return onlyOf(nodes).and(EvictionAnswer.ofUnread(ofAll));
    }

    /** Works like {@link #of}, but ignores what concerns every node. */
    EvictionAnswer onlyOf(Collection<String> nodes) {
        return EvictionAnswer.ofUnread(
                nodes.stream()
                        .flatMap(node -> causes.getOrDefault(node, Set.of()).stream())
                        .sorted(Comparator.comparing(Unread::text))
                        .toList());
    }
}
