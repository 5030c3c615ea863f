package dev.holdfast.controller.installation;

import dev.holdfast.cluster.live.Kinds;
import dev.holdfast.cluster.live.LiveOptions;
import dev.holdfast.cluster.live.SourceState;
import dev.holdfast.cluster.rest.RestEndpoint;
import dev.holdfast.cluster.storage.StorageProfile;
import dev.holdfast.cluster.storage.StorageProfiles;
import dev.holdfast.controller.installation.InstallationFacts.Namespaces;
import dev.holdfast.controller.installation.InstallationFacts.Storage;
import dev.holdfast.policy.DataLocality;
import dev.holdfast.policy.PolicySpec.Enforcement;
import dev.holdfast.view.ClusterView;
import dev.holdfast.whatif.RemotePods;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Takes the {@link InstallationFacts} about storage systems, namespaces and pods from the watches.
 */
public final class ViewFacts {
    /** Keeps the ConfigMap small in a cluster with thousands of namespaces. */
    private static final int MOST_NAMES = 20;

    private ViewFacts() {}

    /**
     * Returns the storage systems that are watched or asked, and those that have a StorageClass.
     */
    public static List<Storage> storage(
            ClusterView view, LiveOptions options, List<SourceState> sources) {
        Map<String, Storage> found = new TreeMap<>();
        for (StorageProfile profile : StorageProfiles.builtInRest()) {
            if (hasClass(view, profile)) {
                found.put(profile.name(), new Storage(profile.name(), Storage.State.NOT_ASKED, ""));
            }
        }
        Stream.concat(
                        options.profiles().stream(),
                        options.endpoints().stream().map(RestEndpoint::profile))
                .forEach(profile -> {
                    Set<String> names =
                            profile.rest().isPresent()
                                    ? Set.of(profile.name())
                                    : profile.resources().stream()
                                            .map(Kinds::name)
                                            .collect(Collectors.toSet());
                    List<SourceState> its =
                            sources.stream()
                                    .filter(source -> names.contains(source.resource()))
                                    .toList();
                    if (!its.isEmpty()) {
                        found.put(profile.name(), storage(profile.name(), its));
                    } else if (profile.rest().isEmpty()
                            && profile.replicates()
                            && hasClass(view, profile)) {
                        found.put(
                                profile.name(),
                                new Storage(profile.name(), Storage.State.NOT_SERVED, ""));
                    }
                });
        return List.copyOf(found.values());
    }

    private static boolean hasClass(ClusterView view, StorageProfile profile) {
        return view.storageClasses().stream()
                .anyMatch(its -> profile.drivers().contains(its.provisioner()));
    }

    private static Storage storage(String name, List<SourceState> sources) {
        for (SourceState source : sources) {
            if (source.problem().isPresent()) {
                return new Storage(name, Storage.State.FAILING, source.problem().get());
            }
        }
        boolean listed = sources.stream().allMatch(SourceState::listed);
        return new Storage(name, listed ? Storage.State.READ : Storage.State.LOADING, "");
    }

    /** Returns the groups of namespaces that are switched on. */
    public static List<Namespaces> namespaces(ClusterView view, LiveOptions options) {
        List<Namespaces> groups = new ArrayList<>();
        for (DataLocality.Mode mode :
                List.of(DataLocality.Mode.Preferred, DataLocality.Mode.Required)) {
            SortedSet<String> names = new TreeSet<>();
            view.forEachLocality((namespace, its) -> {
                if (its == mode) {
                    names.add(namespace);
                }
            });
            boolean byDefault = names.remove("");
            groups.add(group("locality", mode.name(), byDefault, names));
        }
        for (Enforcement mode : Enforcement.values()) {
            SortedSet<String> names = new TreeSet<>();
            view.forEachProtected((namespace, its) -> {
                if (its == mode) {
                    names.add(namespace);
                }
            });
            groups.add(
                    group(
                            "protect",
                            mode.name(),
                            options.protect().all().equals(Optional.of(mode)),
                            names));
        }
        SortedSet<String> withPolicy = new TreeSet<>();
        view.forEachPolicy(members -> withPolicy.add(members.policy().namespace()));
        groups.add(group("policies", "", false, withPolicy));
        groups.removeIf(group -> group.count() == 0 && !group.byDefault());
        return groups;
    }

    /** Counts the pods that run away from their copies. It looks at every pod. */
    public static Optional<InstallationFacts.Remote> remote(ClusterView view) {
        Map<String, RemotePods> counts = RemotePods.byNamespace(view);
        return counts.values().stream()
                .reduce(RemotePods::plus)
                .map(sum ->
                        new InstallationFacts.Remote(
                                sum.all(),
                                sum.required(),
                                counts.keySet().stream().limit(MOST_NAMES).toList()));
    }

    /** Returns the facts about these pods, which are sorted. */
    public static Optional<InstallationFacts.Stranded> stranded(List<String> pods) {
        return pods.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new InstallationFacts.Stranded(
                                pods.size(), pods.stream().limit(MOST_NAMES).toList()));
    }

    private static Namespaces group(
            String feature, String mode, boolean byDefault, SortedSet<String> names) {
        return new Namespaces(
                feature, mode, byDefault, names.size(), names.stream().limit(MOST_NAMES).toList());
    }
}
