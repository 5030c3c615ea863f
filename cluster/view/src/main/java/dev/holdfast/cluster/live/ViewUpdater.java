package dev.holdfast.cluster.live;

import dev.holdfast.cluster.ViewAssembly;
import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.cluster.object.ObjectReader;
import dev.holdfast.cluster.object.ObservedObject;
import dev.holdfast.cluster.object.StorageFact;
import dev.holdfast.cluster.rest.RestSource;
import dev.holdfast.cluster.storage.StorageReader;
import dev.holdfast.kube.ApiResource;
import dev.holdfast.policy.DataLocality;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.policy.document.Printable;
import dev.holdfast.policy.document.Problem;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PendingPolicy;
import dev.holdfast.view.PodState;
import dev.holdfast.view.Schedulers;
import dev.holdfast.view.pod.PodTrait;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Many watches deliver events at once, while requests need a consistent view (snapshot of the
 * cluster) without waiting. So all events go into one queue, and this class is the one thread that
 * takes them out. It applies a batch, updates what depends on it, publishes the new view, and tells
 * the listener.
 *
 * <p>Only this thread touches the fields that are neither volatile nor concurrent.
 */
final class ViewUpdater implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(ViewUpdater.class);
    private static final int BATCH = 4096;
    private static final long TICK_MILLIS = 500;
    private static final long FACTS_MILLIS = 10;

    private final LiveOptions options;
    private final ViewListener listener;
    private final BlockingQueue<ViewEvent> queue = new LinkedBlockingQueue<>();
    private final AffectedNamespaces changes = new AffectedNamespaces();
    private final ViewAssembly assembly;
    private final StorageReader storage;

    private final ViewWatches watches;
    private final WatchedNamespaces namespaces;
    private final OperatorObjects objects;

    private final LiveFacts facts;
    private final QuietPods quiet;
    private final FreshCopies fresh;

    /** To be run once the next view is published. */
    private final List<Runnable> published = new ArrayList<>();

    private final Map<ObjectId, List<Problem>> refused = new ConcurrentSkipListMap<>();
    private volatile ClusterView view = ClusterView.EMPTY;

    private volatile @Nullable String missing = "nothing is listed yet";

    /** The view after the last change that was noted. */
    private ClusterView previous = ClusterView.EMPTY;

    /**
     * Whether the trust in storage systems must be judged again. Events of single objects do not
     * change it.
     */
    private boolean sourcesSpoke;

    private long lookedAt = System.nanoTime();

    /**
     * @param restores as {@link LiveView#restores}
     */
    ViewUpdater(
            KubernetesClient client,
            LiveOptions options,
            FactMaker maker,
            LongSupplier restores,
            ViewListener listener) {

        this.options = options;
        this.listener = listener;

        this.assembly = new ViewAssembly(options.speakers(), this::changed);
        this.storage = new StorageReader(options.profiles());

        this.watches = new ViewWatches(client, options, assembly, this::tell, refused::containsKey);
        this.namespaces = watches.namespaces();
        this.objects =
                new OperatorObjects(
                        client,
                        options,
                        restores,
                        namespace -> tell(new ViewEvent.Touched(namespace)));
        this.quiet = new QuietPods(maker::mayRead);
        this.fresh = new FreshCopies(this::view, options.replicatingDrivers());
        this.facts =
                new LiveFacts(maker, objects, assembly, namespaces, watches::mayExist, changes);
    }

    private void changed(Change change) {
        ClusterView before = previous;
        previous = assembly.view();
        switch (change) {
            case Change.PodPut(PodState pod) ->
                    changed(change, pod.namespace(), before.pod(pod.namespace(), pod.name()), pod);
            case Change.PodGone(String namespace, String name) ->
                    changed(change, namespace, before.pod(namespace, name), null);
            default -> {
                changes.add(change);
                facts.note(change);
            }
        }
    }

    /** Notes a change of a pod for the listener and the presets, unless it concerns no database. */
    private void changed(
            Change change, String namespace, @Nullable PodState before, @Nullable PodState now) {
        // A database that another namespace needs may have no policy, so its pods can look
        // stateless.
        if (quiet.isQuiet(previous, before, now) && facts.dependentsOf(namespace).isEmpty()) {
            changes.addQuiet();
            return;
        }
        changes.add(change);
        if (!QuietPods.isOnlyLabelled(before, now)) {
            facts.note(change);
        }
    }

    /** Has a namespace watched because a pod there requires locality. Any thread may call it. */
    void sawRequiredPod(String namespace) {
        tell(new ViewEvent.Call(() -> namespaces.sawRequiredPod(namespace)));
    }

    FreshCopies fresh() {
        return fresh;
    }

    OperatorObjects objects() {
        return objects;
    }

    ClusterView view() {
        return view;
    }

    /** Why the view is not complete yet, null once it was. */
    @Nullable String missing() {
        return missing;
    }

    Map<ObjectId, List<Problem>> refused() {
        return Map.copyOf(refused);
    }

    ViewWatches watches() {
        return watches;
    }

    void tell(ViewEvent event) {
        queue.add(event);
    }

    /**
     * Runs work in the updater's thread after all earlier events, and waits until the view with its
     * changes is published.
     */
    <T> T call(Function<ViewAssembly, T> work) {
        return CompletableFuture.supplyAsync(
                        () -> {
                            T result = work.apply(assembly);
                            watches.collect();
                            proceed();
                            return result;
                        },
                        task -> tell(new ViewEvent.Call(task)))
                // Only a writer that has died takes so long.
                .orTimeout(10, TimeUnit.MINUTES)
                .join();
    }

    @Override
    public void run() {
        if (options.command().isEmpty()) {
            options.locality().defaults().forEach(assembly::put);
            assembly.aliases(options.locality().aliases());
        }
        watches.start();
        List<ViewEvent> batch = new ArrayList<>(BATCH);
        try {
            while (!Thread.currentThread().isInterrupted()) {
                @Nullable ViewEvent first =
                        queue.poll(
                                facts.hasWork() ? FACTS_MILLIS : TICK_MILLIS,
                                TimeUnit.MILLISECONDS);
                batch.add(first == null ? new ViewEvent.Tick() : first);
                queue.drainTo(batch, BATCH);
                batch.forEach(this::applied);
                batch.clear();
                proceed();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            watches.stop();
            objects.close();
        }
    }

    private void proceed() {
        try {
            watches.proceed();
            publish();
        } catch (RuntimeException e) {
            LOG.atError().setCause(e).log("view not published; this is a bug");
        }
    }

    /**
     * Applies an event and catches its failure, which must not end the watch of everything else.
     */
    private void applied(ViewEvent event) {
        try {
            apply(event);
        } catch (RuntimeException e) {
            LOG.atError().setCause(e).addKeyValue("event", event).log("event not applied");
            if (event instanceof ViewEvent.Put(ResourceWatch _, ObjectId id, ObservedObject _)) {
                refuse(id, List.of(new Problem("", "Holdfast cannot apply it: " + e)));
            }
        }
    }

    private void apply(ViewEvent event) {
        sourcesSpoke |=
                !(event instanceof ViewEvent.Put
                        || event instanceof ViewEvent.Gone
                        || event instanceof ViewEvent.Read
                        || event instanceof ViewEvent.Tick);
        switch (event) {
            case ViewEvent.Put(ResourceWatch source, ObjectId id, ObservedObject fact)
                    when namespaces.reads(source) -> {
                refused.remove(id);
                put(id, fact);
            }
            case ViewEvent.Refused(ResourceWatch source, ObjectId id, List<Problem> problems)
                    when namespaces.reads(source) -> {
                refuse(id, problems);
                LOG.atWarn().addKeyValue("object", id).log("object refused: {}", problems);
            }
            case ViewEvent.Gone(ResourceWatch source, ObjectId id)
                    when namespaces.reads(source) -> {
                refused.remove(id);
                gone(id);
            }
            case ViewEvent.Listed(ResourceWatch source) when namespaces.reads(source) ->
                    listed(source);
            case ViewEvent.Served(ApiResource resource) -> watches.served(resource);
            case ViewEvent.Unserved(ApiResource resource) -> watches.unserved(resource);
            case ViewEvent.Looked(Map<ApiResource, String> unknown) -> watches.looked(unknown);
            case ViewEvent.Polled(
                            RestSource source,
                            Map<ObjectId, List<StorageFact>> facts,
                            long at) -> {
                assembly.put(facts);
                source.heard(at);
            }
            case ViewEvent.Read(var changed, Runnable done) -> {
                published.add(done);
                assembly.put(changed);
            }
            case ViewEvent.Touched(String namespace) -> {
                facts.markOutdated(namespace);
                changes.addBusy(namespace);
            }
            case ViewEvent.Call(Runnable work) -> work.run();
            // Besides ticks, these are late events of watches that were ended or replaced.
            case ViewEvent.Tick _,
                    ViewEvent.Put _,
                    ViewEvent.Refused _,
                    ViewEvent.Gone _,
                    ViewEvent.Listed _ -> {}
        }
    }

    /** Records an object that cannot be read. The view keeps its last readable version. */
    private void refuse(ObjectId id, List<Problem> problems) {
        refused.put(id, problems);
        if (id.type().equals(ObjectReader.POLICY)) {
            assembly.put(new PendingPolicy(id.namespace(), id.name(), Optional.empty()));
        }
    }

    private void put(ObjectId id, ObservedObject fact) {
        switch (fact) {
            case ObservedObject.OfPolicy(DataPlacementPolicy policy) -> namespaces.put(id, policy);
            case ObservedObject.OfNamespace(
                            var label,
                            var locality,
                            boolean terminating,
                            boolean optsOut) -> {
                facts.noteNamespace(id.name());
                assembly.optOutOfMoves(id.name(), optsOut);
                // The API server creates no policy in a namespace that is being deleted.
                namespaces.protect(
                        id.name(),
                        options.protect().in(id.name(), label).filter(_ -> !terminating));
                label.filter(value -> !ProtectedNamespaces.isKnown(value))
                        .ifPresent(value ->
                                refuseLabel(
                                        id,
                                        WellKnown.PROTECT,
                                        value,
                                        "the namespace is not protected. Set it to Warn, Enforce or Off"));
                namespaces.locality(id.name(), locality);
                locality.filter(value -> DataLocality.Mode.of(value).isEmpty())
                        .ifPresent(value ->
                                refuseLabel(
                                        id,
                                        WellKnown.LOCALITY,
                                        value,
                                        "pods are not placed on the nodes that have their data. Set it to Preferred, Required or Off"));
            }
            case ObservedObject.OfPod(PodState pod) -> {
                assembly.put(id, new ObservedObject.OfPod(quiet.reduced(pod)));
                // Holdfast may soon be asked to place this pod, which requests its extended
                // resource or names another scheduler. So ask the REST servers for its volumes'
                // copies now.
                if (pod.isPending()
                        && !pod.needs().isGated()
                        && (pod.has(PodTrait.MEMBER_RESOURCE)
                                || !pod.scheduler().equals(Schedulers.DEFAULT))) {
                    fresh.read(assembly.view(), pod);
                }
            }
            case ObservedObject.OfVolume(var volume) -> {
                fresh.put(volume, watches.rest(), /* mayBeNew= */ missing == null);
                assembly.put(id, fact);
            }
            case ObservedObject.OfOther(var node) -> {
                // Only a command's watch of nodes sends whole objects here.
                listener.node(id.name(), Optional.of(node));
                assembly.put(id, new ObjectReader(storage).read(node).orElseThrow());
            }
            default -> assembly.put(id, fact);
        }
    }

    private void refuseLabel(ObjectId namespace, String label, String value, String result) {
        String text = "The label %s is %s, so %s.".formatted(label, Printable.quote(value), result);
        refused.putIfAbsent(namespace, List.of(new Problem(label, text)));
        LOG.atWarn().addKeyValue("namespace", namespace.name()).log(text);
    }

    private void gone(ObjectId id) {
        if (id.is("", Kinds.NAMESPACE.kind())) {
            facts.noteNamespace(id.name());
            namespaces.protect(id.name(), Optional.empty());
            assembly.optOutOfMoves(id.name(), false);
            namespaces.forgetLocality(id.name());
            return;
        }
        assembly.remove(id);
        if (id.type().equals("PersistentVolume")) {
            fresh.remove(id.name());
        }
        if (id.is(Kinds.NODE)) {
            listener.node(id.name(), Optional.empty());
        }
        if (id.type().equals(ObjectReader.POLICY)) {
            namespaces.remove(id);
        }
    }

    private void listed(ResourceWatch source) {
        if (!source.isListed()) {
            source.markListed();
            namespaces.listedFirst(source);
            if (!source.namespace().isEmpty()) {
                facts.markOutdated(source.namespace());
            }
        }
    }

    /**
     * Publishes the view, after updating the trust in its sources and the facts of presets. The
     * listener is told only once the view is complete.
     */
    private void publish() {
        if (sourcesSpoke || isTimeToLook()) {
            sourcesSpoke = false;
            watches.updateTrust();
        }
        assembly.tick(System.nanoTime());
        lookAtSources();
        // Tell the view whether objects may be missing; the empty name means all namespaces.
        assembly.halfRead("", watches.areNamespacesBehind());
        @Nullable String unlisted = missing == null ? null : watches.stillMissing();
        if (unlisted == null) {
            facts.refreshSome();
        }
        view = assembly.view();
        published.forEach(Runnable::run);
        published.clear();
        // Until the view is first complete, record why not, and merge all changes into one.
        if (missing != null) {
            missing =
                    unlisted == null && facts.hasPending()
                            ? "the operators' resources are not listed yet"
                            : unlisted;
            changes.becomeOne();
        }
        if (missing == null) {
            tellListener();
        }
    }

    private void tellListener() {
        try {
            changes.tell(view, listener, facts::dependentsOf);
        } catch (RuntimeException e) {
            LOG.atError().setCause(e).log("listener of the view failed");
        }
    }

    /**
     * Whether the health of the watches is due for a check. Twice a second is enough, however many
     * events there are.
     */
    private boolean isTimeToLook() {
        return System.nanoTime() - lookedAt >= TimeUnit.MILLISECONDS.toNanos(TICK_MILLIS);
    }

    /**
     * Refreshes the list of watches. Twice a second it also checks which have fallen behind, and
     * what that means for their namespaces, for the facts of presets and for the whole view.
     */
    private void lookAtSources() {
        boolean due = isTimeToLook();
        if (due || missing != null) {
            watches.collect();
        }
        if (due) {
            lookedAt = System.nanoTime();
            sourcesSpoke = true;
            watches.all().forEach(ResourceWatch::look);
            namespaces.look();
            facts.tick();
            watches.lookAtHealth(missing == null);
        }
    }
}
