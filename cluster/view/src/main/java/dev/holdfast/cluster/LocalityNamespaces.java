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
 * The namespaces whose pods without a policy are placed beside their volumes.
 *
 * @param all whether those without the label {@link WellKnown#LOCALITY} are
 * @param never those whose pods must start without Holdfast, whatever their label says
 * @param aliases those of Holdfast's kube-scheduler. A pod of any other namespace may name one
 */
public record LocalityNamespaces(boolean all, Set<String> never, Set<String> aliases) {

    private static final List<String> OF_KUBERNETES =
            List.of("kube-system", "kube-public", "kube-node-lease");

    public LocalityNamespaces {
        never = Set.copyOf(never);
        aliases = Set.copyOf(aliases);
    }

    /** Without the namespaces of Kubernetes, of these storage systems, and some more. */
    public static LocalityNamespaces of(
            boolean all, List<StorageProfile> profiles, List<String> more) {
        Set<String> never = new HashSet<>(OF_KUBERNETES);
        profiles.forEach(profile -> never.addAll(profile.namespaces()));
        never.addAll(more);
        return new LocalityNamespaces(all, never, Set.of());
    }

    /** The same where the scheduler has these aliases. */
    public LocalityNamespaces withAliases(Set<String> names) {
        return new LocalityNamespaces(all, never, names);
    }

    /** What holds for this namespace in particular. An unknown value of the label leaves it out. */
    public Optional<DataLocality.Mode> modeOf(String namespace, Optional<String> label) {
        return never.contains(namespace)
                ? Optional.of(DataLocality.Mode.Off)
                : label.map(value -> DataLocality.Mode.of(value).orElse(DataLocality.Mode.Off));
    }

    /** What holds before any label is known. */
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
