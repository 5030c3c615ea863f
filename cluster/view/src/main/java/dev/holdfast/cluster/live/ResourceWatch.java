package dev.holdfast.cluster.live;

import dev.holdfast.cluster.document.Field;
import dev.holdfast.cluster.document.MalformedObjectException;
import dev.holdfast.cluster.document.SharedValues;
import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.cluster.object.ObservedObject;
import dev.holdfast.kube.ApiErrors;
import dev.holdfast.kube.ApiResource;
import dev.holdfast.kube.ListInformer;
import dev.holdfast.kube.ListRequest;
import dev.holdfast.kube.ObjectTree;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.io.Serial;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches one resource with a fabric8 informer, and passes each change on as a {@link ViewEvent}.
 * Objects are parsed on arrival, so that only the fields that rules read wait in the queue. The
 * informer lists again after a 410 Gone and after lost connections, and then reports the objects
 * that were deleted meanwhile.
 *
 * <p>An informer whose watch has ended retries for ever, and tells nobody when it is refused, so
 * the data could age unnoticed. This class therefore records the last sign of life: an event, a
 * list, or an established watch. {@link #look} checks the watch, and {@link #ask} finds out why it
 * is down.
 */
final class ResourceWatch implements FirstLists.Resource {
    private static final Logger LOG = LoggerFactory.getLogger(ResourceWatch.class);

    /**
     * A list that has delivered nothing for this long no longer keeps other lists from starting.
     */
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    /** How long a watch must last before it counts. Some are accepted and ended at once. */
    private static final Duration SETTLED = Duration.ofSeconds(2);

    /** A watch that ended is back within this time where nothing is wrong. */
    private static final Duration RENEWAL = Duration.ofSeconds(5);

    /** An informer lets up to 32 s pass between two attempts. */
    static final Duration LAST_ATTEMPT = Duration.ofSeconds(40);

    private final ApiResource resource;
    private final String namespace;
    private final ListRequest list;
    private final Function<Map<?, ?>, Optional<ObservedObject>> reader;
    private final Consumer<ViewEvent> updater;
    private final KubernetesClient client;
    private final ReducedStore store = ReducedStore.ofVersions();
    private volatile SharedIndexInformer<GenericKubernetesResource> informer;
    private final AtomicInteger handling = new AtomicInteger();
    private volatile boolean listed;
    private volatile boolean relisting;
    private volatile boolean stopped;
    private volatile boolean forbidden;
    private volatile long heard = System.nanoTime();
    private volatile long arrived = heard;
    private volatile @Nullable String problem;

    /** Since when {@link #ask} can list the resource while there is no watch. */
    private OptionalLong listable = OptionalLong.empty();

    /** When {@link #start} was called; 0 while the first list waits for its turn. */
    private long started;

    private boolean byHand;

    /** Whether this watch replaces another; see {@link #succeed}. */
    private boolean succeeds;

    private boolean stands;
    private long standsSince;

    /**
     * @param reader parses an object. It must have no side effects, since an informer drops what it
     *     has seen before
     */
    ResourceWatch(
            KubernetesClient client,
            ListRequest list,
            Function<Map<?, ?>, Optional<ObservedObject>> reader,
            Consumer<ViewEvent> updater) {
        this.resource = list.resource();
        this.namespace = list.namespace();
        this.list = list;
        this.reader = reader;
        this.updater = updater;
        this.client = client;
        this.informer = informer();
    }

    private SharedIndexInformer<GenericKubernetesResource> informer() {
        SharedIndexInformer<GenericKubernetesResource> made =
                ListInformer.of(client, list, this::listed, this::handle);
        made.removeNamespaceIndex();
        // Returning true makes the informer retry after any failure.
        made.exceptionHandler((_, failure) -> {
            failed(failure);
            return true;
        });
        made.addEventHandler(new Handler());
        // Last: a handler is told of what is in the store when it comes, and that has no content.
        made.itemStore(store);
        return made;
    }

    /**
     * Not in the calling thread, because the informer clears the interrupt of a handler's thread.
     */
    private void handle(Runnable event) {
        handling.incrementAndGet();
        Thread.startVirtualThread(() -> {
            try {
                event.run();
            } finally {
                handling.decrementAndGet();
            }
        });
    }

    /** Whether every event that has arrived was passed on. */
    boolean hasToldAll() {
        return handling.get() == 0;
    }

    /** Replaces a listed object with its parsed event, so that a page holds no whole objects. */
    private static final class Listed extends GenericKubernetesResource {
        @Serial private static final long serialVersionUID = 1;

        private final transient Optional<ViewEvent> event;

        Listed(Optional<ViewEvent> event) {
            this.event = event;
        }
    }

    private GenericKubernetesResource listed(Map<String, Object> tree) {
        // Not a sign of life: the page may still break off.
        arrived = System.nanoTime();
        ObjectId id = ObjectId.of(tree);
        ObjectMeta metadata = new ObjectMeta();
        metadata.setNamespace(id.namespace());
        // The store keeps it, and so does the view.
        metadata.setName(SharedValues.of(id.name()));
        metadata.setResourceVersion(
                Field.root(tree).at("metadata").at("resourceVersion").value()
                                instanceof String version
                        ? version
                        : null);
        Listed listed = new Listed(read(id, tree));
        listed.setMetadata(metadata);
        return listed;
    }

    private Optional<ViewEvent> read(ObjectId id, Map<String, Object> tree) {
        try {
            return reader.apply(tree).map(fact -> new ViewEvent.Put(this, id, fact));
        } catch (MalformedObjectException e) {
            return Optional.of(new ViewEvent.Refused(this, id, e.problems()));
        }
    }

    /** Starts without waiting; the first list is told as {@link ViewEvent.Listed}. */
    @Override
    public void start() {
        started = System.nanoTime();
        if (!succeeds) {
            heard = started;
        }
        if (!byHand) {
            watch();
        }
    }

    /**
     * Makes {@link #start} send no request. The caller uses {@link #watch} or {@link #listAgain}
     * instead.
     */
    ResourceWatch startingByHand() {
        byHand = true;
        return this;
    }

    void watch() {
        var _ = informer.start();
    }

    /**
     * Lists once and reports what has changed, for a user who may not watch. If the list is
     * forbidden too, all objects count as gone.
     *
     * @throws KubernetesClientException when the API server fails
     */
    void listAgain() {
        Handler handler = new Handler();
        Set<String> gone = store.keySet().collect(Collectors.toCollection(HashSet::new));
        try {
            list.all(
                    client,
                    tree -> {
                        GenericKubernetesResource object = listed(tree);
                        gone.remove(store.getKey(object));
                        store.put(store.getKey(object), object);
                        handler.onAdd(object);
                    });
            forbidden = false;
            problem = null;
        } catch (KubernetesClientException e) {
            if (!ApiErrors.isForbidden(e)) {
                throw e;
            }
            failed(e);
        }
        gone.forEach(key -> handler.onDelete(Objects.requireNonNull(store.remove(key)), false));
        // Report the list as complete.
        listNothing();
    }

    /** Reports a complete list, without sending a request. */
    void listNothing() {
        new Handler().onList("", false);
    }

    /** Whether objects of a list are arriving. */
    boolean isReceiving() {
        return System.nanoTime() - arrived <= PATIENCE.toNanos();
    }

    /** Returns the last resourceVersion that has arrived for an object. */
    Optional<String> version(ObjectId id) {
        return Optional.ofNullable(store.get(id.namespace() + "/" + id.name()))
                .map(object -> object.getMetadata().getResourceVersion());
    }

    /** Whether the last list was passed on, and the watch is established. */
    boolean isCurrent() {
        return listed && !relisting && isWatching();
    }

    /**
     * Makes this watch replace another; call it before the start. Until its list arrives, its data
     * counts as being as old as the other watch left it.
     */
    void succeed(ResourceWatch old) {
        succeeds = true;
        heard = old.heard;
    }

    /**
     * Lists everything again, whatever versions the objects had; tells of those that are gone.
     * Waits a moment for the list, so that not all sources list at once.
     */
    void startOver() {
        SharedIndexInformer<GenericKubernetesResource> next;
        synchronized (this) {
            if (stopped) {
                return;
            }
            informer.stop();
            relisting = true;
            store.forgetVersions();
            next = informer();
            informer = next;
        }
        try {
            next.start().toCompletableFuture().get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException _) {
            // It tries on by itself.
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Ends the watch. Events that are on their way may still be passed on. */
    synchronized void stop() {
        stopped = true;
        informer.stop();
    }

    /** Stops, and tells that all its objects are gone. */
    void end() {
        stop();
        store.values().forEach(object -> updater.accept(new ViewEvent.Gone(this, id(object))));
    }

    ApiResource resource() {
        return resource;
    }

    /** The namespace watched, empty for all. */
    String namespace() {
        return namespace;
    }

    boolean isListed() {
        return listed;
    }

    @Override
    public boolean isListing() {
        boolean patient =
                started == 0
                        || !isSilentFor(PATIENCE)
                        || isReceiving()
                        || System.nanoTime() - started <= PATIENCE.toNanos();
        return !byHand && !listed && !stopped && problem == null && patient;
    }

    /**
     * Whether the first list has failed for a cause that may pass, and began less than {@code
     * limit} ago.
     */
    boolean isRetrying(Duration limit) {
        return !listed && !stopped && !forbidden && problem != null && !isSilentFor(limit);
    }

    /** Whether the resource is listed, and its last sign of life is no older than {@code limit}. */
    boolean isUpToDate(Duration limit) {
        return listed && !isSilentFor(limit);
    }

    /** Whether an object exists, by the events so far. The view may not have it yet. */
    boolean has(ObjectId id) {
        return store.get(id.namespace() + "/" + id.name()) != null;
    }

    @Override
    public boolean isStopped() {
        return stopped;
    }

    /** Whether the last attempt failed for the lack of a permission. */
    boolean isForbidden() {
        return forbidden;
    }

    /** Records that the receiver of the events has processed the whole first list. */
    void markListed() {
        listed = true;
    }

    /**
     * Returns why the list or the watch last failed, perhaps in the API server's words; null if it
     * works.
     */
    @Nullable String problem() {
        return problem;
    }

    /** {@link System#nanoTime} of the last sign of life, of the start when there was none. */
    long heard() {
        return heard;
    }

    /**
     * Returns the health of this watch.
     *
     * @param answered {@link System#nanoTime} of the API server's last answer: an established watch
     *     proves nothing while the API server is silent
     */
    SourceState state(long answered) {
        return new SourceState(
                name(),
                namespace,
                listed,
                Duration.ofNanos(System.nanoTime() - Math.min(heard, answered)),
                Optional.ofNullable(problem));
    }

    /** Returns the resource's name, for example {@code replicas.longhorn.io}. */
    String name() {
        return Kinds.name(resource);
    }

    /** The revision of etcd at which it last heard of an object; 0 when unknown. */
    long revision() {
        @Nullable String version = informer.lastSyncResourceVersion();
        return version != null ? Long.parseLong(version) : 0;
    }

    /** Returns the resource's name with the namespace, for messages. */
    String place() {
        return namespace.isEmpty() ? name() : name() + " of namespace " + namespace;
    }

    /**
     * Counts a watch that has lasted as a sign of life. One thread calls it, at least once a
     * second.
     */
    void look() {
        long now = System.nanoTime();
        if (!isWatching()) {
            stands = false;
        } else if (!stands) {
            stands = true;
            standsSince = now;
        } else if (now - standsSince >= SETTLED.toNanos()) {
            heard = now;
            if (problem != null) {
                problem = null;
                LOG.atInfo().addKeyValue("resource", place()).log("watched again");
            }
        }
    }

    /**
     * Finds out why an ended watch does not come back, by a trial list that blocks. A resource that
     * was never listed is skipped, because its informer reports the failure itself.
     *
     * @param lastAttempt the watch starts over if it is not back this long after the API server is.
     *     Until then it may resume without a list.
     */
    void ask(KubernetesClient impatient, Duration lastAttempt) {
        OptionalLong before = listable;
        listable = OptionalLong.empty();
        if (!listed || isWatching() || !isSilentFor(RENEWAL)) {
            return;
        }
        try {
            list.tryOut(impatient);
            long since = before.orElseGet(System::nanoTime);
            // The list works, so the informer gets until lastAttempt to resume its watch.
            if (System.nanoTime() - since < lastAttempt.toNanos()) {
                listable = OptionalLong.of(since);
            } else {
                failed("it can be listed, but its watch does not come back");
                // The client waits for ever if a connection dies before the watch is accepted.
                startOver();
            }
        } catch (KubernetesClientException e) {
            failed(e);
        }
    }

    boolean isWatching() {
        try {
            return informer.isWatching();
        } catch (NullPointerException _) {
            // While fabric8's informer stops, it forgets its watch before it says so.
            return false;
        }
    }

    private boolean isSilentFor(Duration limit) {
        return System.nanoTime() - heard > limit.toNanos();
    }

    private void failed(Throwable failure) {
        forbidden = ApiErrors.isForbidden(failure);
        failed(ApiErrors.of(failure));
    }

    private void failed(String message) {
        if (!stopped && !message.equals(problem)) {
            problem = message;
            LOG.atWarn().addKeyValue("resource", place()).log("not watched: {}", message);
        }
    }

    private ObjectId id(GenericKubernetesResource object) {
        @Nullable String space = object.getMetadata().getNamespace();
        return new ObjectId(
                resource.group(),
                resource.kind(),
                space == null ? "" : space,
                object.getMetadata().getName());
    }

    private final class Handler implements ResourceEventHandler<GenericKubernetesResource> {
        @Override
        public void onAdd(GenericKubernetesResource object) {
            heard = System.nanoTime();
            (object instanceof Listed listed
                            ? listed.event
                            : read(id(object), ObjectTree.of(resource, object)))
                    .ifPresent(updater);
        }

        @Override
        public void onUpdate(GenericKubernetesResource before, GenericKubernetesResource now) {
            onAdd(now);
        }

        @Override
        public void onDelete(GenericKubernetesResource object, boolean stateUnknown) {
            updater.accept(new ViewEvent.Gone(ResourceWatch.this, id(object)));
        }

        @Override
        public void onList(String resourceVersion, boolean remainedEmpty) {
            heard = System.nanoTime();
            updater.accept(new ViewEvent.Listed(ResourceWatch.this));
            relisting = false;
        }
    }
}
