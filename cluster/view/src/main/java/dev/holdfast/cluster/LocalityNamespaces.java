package dev.holdfast.cluster;

import dev.holdfast.cluster.storage.StorageProfile;
import dev.holdfast.policy.DataLocality;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.Change;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Holdfast can place a pod on a node that has a copy of its volume, even if no policy selects the
 * pod. This is called locality. This record says in which namespaces it applies.
 *
 * @param all whether it applies to namespaces without the label {@link WellKnown#LOCALITY}
 * @param never the namespaces whose pods must start without Holdfast, whatever their label says
 * @param aliases further names of Holdfast's kube-scheduler, such as {@code stork}. A pod of any
 *     other namespace may name one
 */
public record LocalityNamespaces(boolean all, Set<String> never, Set<String> aliases) {

    private static final List<String> OF_KUBERNETES =
            List.of("kube-system", "kube-public", "kube-node-lease");

    public LocalityNamespaces {
        never = Set.copyOf(never);
        aliases = Set.copyOf(aliases);
    }

    /** Excludes the namespaces of Kubernetes, those of the storage systems, and {@code more}. */
    public static LocalityNamespaces of(
            boolean all, List<StorageProfile> profiles, List<String> more) {
        Set<String> never = new HashSet<>(OF_KUBERNETES);
        profiles.forEach(profile -> never.addAll(profile.namespaces()));
        never.addAll(more);
        return new LocalityNamespaces(all, never, Set.of());
    }

    /** Returns a copy in which Holdfast's kube-scheduler has these further names. */
    public LocalityNamespaces withAliases(Set<String> names) {
        return new LocalityNamespaces(all, never, names);
    }

    /**
     * Returns a namespace's own mode; empty if the default applies. An unknown value of the label
     * turns locality off.
     */
    public Optional<DataLocality.Mode> modeOf(String namespace, Optional<String> label) {
        return never.contains(namespace)
                ? Optional.of(DataLocality.Mode.Off)
                : label.map(value -> DataLocality.Mode.of(value).orElse(DataLocality.Mode.Off));
    }

    /** Returns the modes that apply before any label is known. The empty name sets the default. */
    public List<Change.LocalityPut> defaults() {
        return Stream.concat(
                        never.stream()
                                .map(name ->
                                        new Change.LocalityPut(
                                                name, Optional.of(DataLocality.Mode.Off))),
                        Stream.of(
                                new Change.LocalityPut(
                                        "",
                                        Optional.of(
                                                all
                                                        ? DataLocality.Mode.Preferred
                                                        : DataLocality.Mode.Off))))
                .toList();
    }
}
