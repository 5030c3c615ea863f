package dev.holdfast.presets.facts;

import dev.holdfast.presets.recognition.Workload;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The databases of one namespace, as far as others may need them.
 *
 * @param databases each with the name of its policy, or of its workload where it has none
 * @param storage those of them that keep the volumes of others
 */
public record OfferedDatabases(List<Database> databases, List<InClusterStorage> storage) {
    /** Of a namespace without databases. */
    public static final OfferedDatabases NOTHING = new OfferedDatabases(List.of(), List.of());

    /** A policy with its members, or pods that have none. */
    public record Database(String namespace, String name, List<PodState> pods) {
        /** {@code namespace/name}. */
        public String key() {
            return namespace + "/" + name;
        }
    }

    /**
     * What a namespace has in a view.
     *
     * @param unjudged its workloads with data and without a policy
     */
    public static OfferedDatabases of(
            ClusterView view,
            String namespace,
            List<Workload> unjudged,
            List<InClusterStorage> storage) {
        Stream<Database> policies =
                view.policies(namespace).stream()
                        .map(policy ->
                                new Database(
                                        namespace,
                                        policy.policy().name(),
                                        policy.roles().stream()
                                                .flatMap(role -> role.all().values().stream())
                                                .toList()));
        Stream<Database> others =
                unjudged.stream()
                        .map(Workload::pods)
                        .map(pods -> new Database(namespace, Workload.name(pods.getFirst()), pods));
        return new OfferedDatabases(Stream.concat(policies, others).toList(), storage);
    }

    /**
     * It stays the same while pods restart. Others need to look for their databases again when it
     * changes.
     */
    public Set<List<Object>> outline() {
        Set<List<Object>> outline = new HashSet<>();
        for (Database database : databases) {
            outline.add(List.of(database.name));
            database.pods.forEach(pod -> outline.add(List.of(database.name, Workload.name(pod))));
        }
        storage.forEach(keeper ->
                outline.add(
                        List.of(
                                keeper.policy(),
                                keeper.roles(),
                                keeper.keeping().stream()
                                        .map(InClusterStorage.Role::name)
                                        .toList())));
        return outline;
    }
}
