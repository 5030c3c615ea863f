package dev.holdfast.operations.state;

import dev.holdfast.cluster.Dump;
import dev.holdfast.cluster.StorageServers;
import dev.holdfast.cluster.live.ListedObjects;
import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.cluster.storage.StorageProfile;
import dev.holdfast.dryrun.situation.NamespaceScope;
import dev.holdfast.eviction.DisruptionBudgets;
import dev.holdfast.eviction.volume.WipedCopies;
import dev.holdfast.kube.ApiResource;
import dev.holdfast.kube.ListRequest;
import dev.holdfast.kube.ResourceList;
import dev.holdfast.presets.discovery.NamespaceFacts;
import dev.holdfast.presets.dump.ReadSettings;
import dev.holdfast.presets.format.Preset;
import dev.holdfast.view.ClusterView;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Reads a running cluster once, with list requests as {@code kubectl get} makes them. It lists the
 * namespaces that were asked for, and those with a database that theirs depend on.
 *
 * @param profiles say which objects of storage systems to list
 * @param servers asks the storage systems that keep their copies' places outside Kubernetes
 * @param forDump whether the objects themselves are kept, for {@code holdfast dump}
 * @param progress is told of each object
 */
public record ObjectLister(
        KubernetesClient client,
        List<Preset> presets,
        List<StorageProfile> profiles,
        StorageServers servers,
        boolean forDump,
        Consumer<ApiResource> progress) {
    /** The result of {@link #list}, and what the caller should warn of. */
    public record Listed(LoadedQuestions state, ListFaults faults, List<String> namespaces) {}

    /**
     * Lists the objects that Holdfast's rules and presets read. Only a database's settings tell
     * whether it needs one in another namespace, so that namespace takes a second round of lists.
     *
     * @param asked the namespaces; empty for all
     */
    public Listed list(List<String> asked) {
        Listed listed = list(asked, asked);
        List<String> needed =
                asked.stream()
                        .flatMap(namespace -> neededBy(namespace, listed))
                        .distinct()
                        .toList();
        return needed.isEmpty()
                ? listed
                : list(asked, Stream.concat(asked.stream(), needed.stream()).toList());
    }

    /**
     * An address outside the cluster may look as if it named a namespace, so only those with pods
     * count.
     */
    private Stream<String> neededBy(String namespace, Listed listed) {
        return NamespaceFacts.lookedAt(
                        listed.state.read().view(),
                        namespace,
                        presets,
                        listed.state.questions().situation().resources())
                .stream()
                .filter(other -> !listed.namespaces.contains(other))
                .filter(other -> ListedObjects.hasPods(client, other));
    }

    /**
     * Makes one round of lists.
     *
     * @param namespaces the asked namespaces, and those that their databases depend on
     */
    private Listed list(List<String> asked, List<String> namespaces) {
        ListedObjects listing =
                ListRequest.againIfExpired(() ->
                        ListedObjects.of(client, namespaces, profiles, servers, forDump, progress));
        Instant now = Instant.now();
        Dump read = listing.read();
        ListFaults faults = new ListFaults(read.view(), read.errors(), listing.refused());
        OperatorResources resources =
                new ResourceLister(
                                (kind, namespace) ->
                                        ResourceList.of(client, kind, namespace, Long.MAX_VALUE),
                                listing.namespaces().contains(""))
                        .resources();
        DisruptionBudgets budgets =
                ListRequest.againIfExpired(() ->
                        ListedObjects.budgets(
                                client,
                                asked.isEmpty() ? List.of("") : asked,
                                budget -> resources.found().put(ObjectId.of(budget), budget)));
        Optional<ReadSettings> settings =
                forDump
                        ? Optional.of(new ReadSettings(read.view(), presets, resources))
                        : Optional.empty();
        SituationInputs observed =
                new SituationInputs(
                        withUnread(listing),
                        resources,
                        now,
                        asked.isEmpty(),
                        faults.unread(),
                        budgets,
                        asked.isEmpty() ? NamespaceScope.ALL : NamespaceScope.askedFor(asked));
        return new Listed(
                new LoadedQuestions(
                        read,
                        observed.questions(presets, UnaryOperator.identity()),
                        Optional.of(now),
                        settings,
                        faults.unusable()),
                faults,
                List.copyOf(listing.namespaces()));
    }

    /**
     * Returns the view with what is known about the reads of storage systems and of the drain's
     * Lease. Only answers that destroy copies of volumes depend on those.
     */
    private static ClusterView withUnread(ListedObjects listing) {
        ClusterView view = listing.read().view().applyAll(listing.additions());
        return listing.refused().containsKey(ListedObjects.DRAIN_LEASE)
                ? view.apply(WipedCopies.UNREAD)
                : view;
    }
}
