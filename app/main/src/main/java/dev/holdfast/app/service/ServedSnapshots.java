package dev.holdfast.app.service;

import dev.holdfast.cluster.document.Field;
import dev.holdfast.cluster.document.MalformedObjectException;
import dev.holdfast.cluster.live.ListedObjects;
import dev.holdfast.cluster.object.DrainLease;
import dev.holdfast.dryrun.situation.NamespaceScope;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.eviction.volume.WipedCopies;
import dev.holdfast.kube.ApiErrors;
import dev.holdfast.kube.ClusterClient;
import dev.holdfast.operations.state.SituationInputs;
import dev.holdfast.presets.Presets;
import dev.holdfast.presets.format.Preset;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.Unread;
import dev.holdfast.view.ViewState;
import dev.holdfast.web.snapshot.Snapshot;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The cluster of the service for people's questions, databases without a policy among it. */
final class ServedSnapshots implements Snapshot.Source {
    private final ViewSource source;
    private final String exampleManifest;
    private final List<Preset> presets = Presets.builtIn();
    private @Nullable Judged last;

    private record Judged(ClusterView view, Snapshot snapshot) {}

    ServedSnapshots(ViewSource source, String exampleManifest) {
        this.source = source;
        this.exampleManifest = exampleManifest;
    }

    @Override
    public String exampleManifest() {
        return exampleManifest;
    }

    @Override
    public synchronized Snapshot read() throws Snapshot.NotKnown {
        return switch (source.state()) {
            case ViewState.Ready(ClusterView view) -> read(view);
            case ViewState.Incomplete(String reason) -> throw new Snapshot.NotKnown(reason);
            case ViewState.Stale(String reason, var _) -> throw new Snapshot.NotKnown(reason);
        };
    }

    /** Only answers about nodes need them, so they are listed then, and not watched. */
    @Override
    public Snapshot withBudgets(Snapshot read) throws Snapshot.NotKnown {
        try {
            return source.client()
                    .map(ClusterClient::impatient)
                    .map(client ->
                            read.with(
                                    ListedObjects.budgets(client, List.of(""), _ -> {}),
                                    disks(client, read.questions().situation().view())))
                    .orElse(read);
        } catch (KubernetesClientException e) {
            throw new Snapshot.NotKnown(
                    "the list of PodDisruptionBudgets failed, or the read of the drain's Lease: "
                            + ApiErrors.of(e));
        } catch (MalformedObjectException e) {
            throw new Snapshot.NotKnown(DrainLease.ID + " cannot be read: " + e.getMessage());
        }
    }

    @Override
    public List<ListedFact> forManifest(Set<String> namespaces, Set<String> kinds)
            throws Snapshot.NotKnown {
        try {
            return source.client()
                    .map(ClusterClient::impatient)
                    .map(client ->
                            Stream.of(
                                            ListedObjects.admission(client, namespaces),
                                            ListedObjects.stored(client, namespaces, kinds))
                                    .flatMap(List::stream)
                                    .toList())
                    .orElse(List.of());
        } catch (KubernetesClientException e) {
            throw new Snapshot.NotKnown(
                    "the list of LimitRanges, ResourceQuotas or PriorityClasses failed: "
                            + ApiErrors.of(e));
        }
    }

    /** Returns the backing images, and the copies that drains have wiped. */
    private List<Change> disks(KubernetesClient client, ClusterView watched) {
        Change images =
                new Change.ListedPut(source.live().orElseThrow().cluster().backingImages(client));
        ClusterView view = watched.apply(images);
        List<Change> changes = new ArrayList<>(List.of(images));
        ListedObjects.drainLease(client, _ -> changes.add(WipedCopies.UNREAD))
                .map(Field::root)
                .flatMap(DrainLease::wiped)
                .ifPresent(wiped -> {
                    changes.addAll(WipedCopies.corrections(view, wiped));
                    changes.add(WipedCopies.ofDisks(view, wiped));
                });
        return changes;
    }

    private Snapshot read(ClusterView view) {
        Instant now = source.now();
        @Nullable Judged known = last;
        if (known != null
                && known.view == view
                && known.snapshot.questions().situation().now().equals(now)) {
            return known.snapshot;
        }
        Snapshot snapshot =
                source.live()
                        .map(live -> watched(withScheduler(view, live), now, source.everyPod()))
                        .orElseGet(() -> dumped(view, now));
        last = new Judged(view, snapshot);
        return snapshot;
    }

    private static ClusterView withScheduler(ClusterView view, LiveSource live) {
        return live.watchedSchedulers()
                .probed()
                .map(results -> view.apply(new Change.SchedulerPut(results.last().state())))
                .orElse(view);
    }

    private Snapshot dumped(ClusterView view, Instant now) {
        return Snapshot.of(situation(view, now, source.everyPod(), List.of()), "");
    }

    private Snapshot watched(ClusterView view, Instant now, boolean everyPod) {
        List<Unread> unread = new ArrayList<>();
        view.forEachProtected((namespace, _) -> {
            if (view.isHalfRead(namespace)) {
                // Without its name, because everybody may read it.
                String text = "Holdfast has not read all of a protected namespace";
                unread.add(Unread.ofData(text, namespace));
            }
        });
        Situation situation = situation(view, now, everyPod, unread);
        return everyPod ? Snapshot.of(situation, "") : Snapshot.ofWatched(situation);
    }

    private Situation situation(
            ClusterView view, Instant now, boolean everyPod, List<Unread> unread) {
        return new SituationInputs(
                        view,
                        source.resources(),
                        now,
                        everyPod,
                        unread,
                        source.budgets(),
                        NamespaceScope.ALL)
                .served(presets);
    }
}
