package dev.holdfast.dryrun.drain;

import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.dryrun.situation.Situation.Unread;
import dev.holdfast.eviction.StorageDrain;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/** The nodes whose drain is unknown because a single object cannot be read. */
public final class UnknownNodes {
    private final Map<String, Set<String>> causes = new HashMap<>();

    public UnknownNodes(Situation situation, Databases databases) {
        List<Unread> single =
                situation.unread().stream().filter(each -> each.node().isPresent()).toList();
        if (single.isEmpty()) {
            return;
        }
        single.forEach(each -> add(each.node().orElseThrow(), List.of(each)));
        ClusterView view = databases.view();
        view.forEachPolicy(policy -> {
            String key = policy.policy().key();
            List<Unread> its = Unread.about(key, databases.needs(key), single);
            for (PodState pod :
                    its.isEmpty() ? List.<PodState>of() : StorageDrain.members(policy)) {
                pod.node().ifPresent(node -> add(node, its));
                DataVolume.allOf(view, pod).stream()
                        .flatMapToInt(volume -> volume.listedOn(view))
                        .forEach(id -> add(Objects.requireNonNull(view.node(id)).name(), its));
            }
        });
    }

    private void add(String node, List<Unread> unread) {
        causes.computeIfAbsent(node, _ -> new TreeSet<>()).addAll(Unread.causes(unread));
    }

    /** Why nothing may be said about some nodes, for people; empty when something may. */
    public List<String> causes(Collection<String> nodes) {
        return nodes.stream()
                .flatMap(node -> causes.getOrDefault(node, Set.of()).stream())
                .distinct()
                .toList();
    }
}
