package dev.holdfast.presets.facts;

import dev.holdfast.presets.recognition.Workload;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A database may need one in another namespace, such as a shared ZooKeeper or the Ceph that holds
 * its volumes. This record lists the databases of one namespace, with just what is needed to find
 * them.
 *
 * @param databases each with the name of its policy, or of its workload where it has none
 * @param storage the storage systems among them, which keep the volumes of others
 */
public record OfferedDatabases(List<Database> databases, List<InClusterStorage> storage) {
    /** For a namespace without databases. */
    public static final OfferedDatabases NOTHING = new OfferedDatabases(List.of(), List.of());

    /** A policy with its members, or pods that have none. */
    public record Database(String namespace, String name, List<PodState> pods) {
        /** {@code namespace/name}. */
        public String key() {
            return namespace + "/" + name;
        }
    }

    /**
     * Lists the databases that a namespace has in a view.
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
     * Returns a summary that stays the same while pods restart. When it changes, other namespaces
     * must look again for the databases that they need.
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
