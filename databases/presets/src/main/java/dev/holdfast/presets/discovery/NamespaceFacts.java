package dev.holdfast.presets.discovery;

import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.LabelSelector;
import dev.holdfast.presets.facts.OfferedDatabases;
import dev.holdfast.presets.format.Preset;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.view.AssumedPolicy;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.DatabaseFacts;
import dev.holdfast.view.DatabaseNeed;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * What presets say about the databases of one namespace: which members are unhealthy, and which
 * other databases they need. A command finds this for the whole cluster at once, but the service
 * must keep it current as its watches report changes. So it runs the same {@link Discovery} on one
 * namespace, at a cost that does not grow with the others.
 *
 * @param offer the databases of this namespace that the databases of other namespaces may need
 * @param lookedAt the other namespaces that were searched for a needed database
 */
public record NamespaceFacts(DatabaseFacts facts, OfferedDatabases offer, Set<String> lookedAt) {

    /**
     * Judges one namespace of a view.
     *
     * @param others gives the databases of another namespace
     * @param offered whether the databases of another namespace look at this one
     */
    public static NamespaceFacts of(
            ClusterView view,
            String namespace,
            List<Preset> presets,
            PresetResources resources,
            Function<String, OfferedDatabases> others,
            boolean offered) {
        Set<String> lookedAt = new TreeSet<>();
        Function<String, Optional<OfferedDatabases>> elsewhere =
                name -> {
                    if (name.equals(namespace)) {
                        return Optional.empty();
                    }
                    lookedAt.add(name);
                    return Optional.of(others.apply(name));
                };
        Discovery discovery =
                new Discovery(view.only(namespace), resources, PresetMode.ALL, elsewhere);
        Databases databases = discovery.with(presets);
        DatabaseFacts found = databases.view().facts(namespace);
        DatabaseFacts.Needs needs = found.needs();
        Set<String> needed =
                needs.found().values().stream()
                        .flatMap(List::stream)
                        .map(DatabaseNeed::policy)
                        .collect(Collectors.toSet());
        // A generated policy is passed on only if a database here needs it, or one elsewhere may.
        Map<String, AssumedPolicy> assumed =
                databases.known().keySet().stream()
                        .filter(key -> offered || needed.contains(key))
                        .collect(
                                Collectors.toMap(
                                        key -> key, key -> assumed(databases.view(), key)));
        return new NamespaceFacts(
                new DatabaseFacts(
                        found.signs(),
                        new DatabaseFacts.Needs(
                                needs.found(),
                                needs.notFound(),
                                needs.storageByVolume(),
                                assumed,
                                needs.promotions(),
                                needs.pods(),
                                needs.creators()),
                        found.unread(),
                        /* pending= */ Set.of(),
                        found.accepted(),
                        found.migrating(),
                        found.disks(),
                        found.unreadObjects()),
                offered ? discovery.databasesIn(namespace) : OfferedDatabases.NOTHING,
                lookedAt);
    }

    /**
     * Returns a generated policy with the labels that discovery gave its pods, which the service's
     * own view lacks.
     */
    private static AssumedPolicy assumed(ClusterView judged, String key) {
        DataPlacementPolicy policy = judged.policy(key).orElseThrow().policy();
        LabelSelector selector = policy.spec().selector();
        Map<String, Map<String, String>> pods = new HashMap<>();
        Map<String, Map<String, String>> templates = new HashMap<>();
        judged.pods(policy.namespace(), selector)
                .forEach(pod -> putMarks(pods, pod.name(), pod.labels()));
        judged.statefulSets(policy.namespace(), selector)
                .forEach(set -> putMarks(templates, set.name(), set.templateLabels()));
        return new AssumedPolicy(policy, pods, templates);
    }

    private static void putMarks(
            Map<String, Map<String, String>> all, String name, Map<String, String> labels) {
        Map<String, String> marks = new HashMap<>(labels);
        marks.keySet().removeIf(label -> !label.startsWith(JudgedView.MARK));
        if (!marks.isEmpty()) {
            all.put(name, Map.copyOf(marks));
        }
    }

    /**
     * Returns the other namespaces in which the databases of this one look for a database that they
     * need.
     */
    public static Set<String> lookedAt(
            ClusterView view, String namespace, List<Preset> presets, PresetResources resources) {
        return of(view, namespace, presets, resources, _ -> OfferedDatabases.NOTHING, false)
                .lookedAt();
    }
}
