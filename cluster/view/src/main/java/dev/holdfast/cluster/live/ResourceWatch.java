package dev.holdfast.cluster.live;

import dev.holdfast.cluster.object.Field;
import dev.holdfast.cluster.object.MalformedObjectException;
import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.cluster.object.ObservedObject;
import dev.holdfast.cluster.object.SharedValues;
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
 * One watched resource. Objects are read where they arrive, so that only what rules read waits for
 * the updater. An informer lists again after a 410 Gone and after lost connections, and then tells
 * of the objects that went meanwhile.
 *
 * <p>What arrives, a list and a watch that stands are signs of life. An informer whose watch ended
 * tries again for ever and tells nobody when it is refused: hence {@link #look} and {@link #ask}.
 */
final class ResourceWatch implements FirstLists.Resource {
    private static final Logger LOG = LoggerFactory.getLogger(ResourceWatch.class);

    /** A list of which nothing came for so long does not keep others from being begun. */
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    /** So long a watch must stand before it counts: some are accepted and ended at once. */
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

    /** 0 while it waits for its turn. */
    private long started;

    private boolean byHand;
    private boolean succeeds;
    private boolean stands;
    private long standsSince;

    /**
     * @param reader has no side effects, since an informer drops what it has seen before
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
        made.exceptionHandler((_, failure) -> {
            failed(failure);
            return true;
        });
        made.addEventHandler(new Handler());
        // Last: a handler is told of what is in the store when it comes, and that has no content.
        made.itemStore(store);
        return made;
    }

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

    /** Whether it has told all that it has heard. */
    boolean hasToldAll() {
        return handling.get() == 0;
    }

    /** What a listed object says, in place of the object. */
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

    /** Before the start: it does nothing until {@link #watch} or {@link #listAgain}. */
    ResourceWatch startingByHand() {
        byHand = true;
        return this;
    }

    void watch() {
        var _ = informer.start();
    }

    /**
     * In place of a watch: lists once, and tells what has changed. Where that is forbidden, there
     * is no object.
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
        listNothing();
    }

    /** Tells that there is nothing more to list. */
    void listNothing() {
        new Handler().onList("", false);
    }

    /** Whether objects of a list are arriving. */
    boolean isReceiving() {
        return System.nanoTime() - arrived <= PATIENCE.toNanos();
    }

    /** The resourceVersion of an object, as far as it has heard. */
    Optional<String> version(ObjectId id) {
        return Optional.ofNullable(store.get(id.namespace() + "/" + id.name()))
                .map(object -> object.getMetadata().getResourceVersion());
    }

    /** Whether it has told its last list, and hears of changes now. */
    boolean isCurrent() {
        return listed && !relisting && isWatching();
    }

    /** Before the start: until its list comes, the view is as old as the other watch left it. */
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

    /** Ends the watch; what is on its way may still be told. */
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
     * Whether its first list has failed for a cause that may pass, and began less than this ago.
     */
    boolean isRetrying(Duration limit) {
        return !listed && !stopped && !forbidden && problem != null && !isSilentFor(limit);
    }

    /** Whether it is listed, and has missed nothing for longer than this. */
    boolean isUpToDate(Duration limit) {
        return listed && !isSilentFor(limit);
    }

    /** Whether an object is there, as far as it has heard. The updater may not know yet. */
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

    /** The updater has put everything of the first list. */
    void markListed() {
        listed = true;
    }

    /** Why it last failed, null when it works. A text, it may be the API server's own. */
    @Nullable String problem() {
        return problem;
    }

    /** {@link System#nanoTime} of the last sign of life, of the start when there was none. */
    long heard() {
        return heard;
    }

    /**
     * How it is now.
     *
     * @param answered {@link System#nanoTime} of the API server's last answer: a watch that stands
     *     says nothing while the API server is silent
     */
    SourceState state(long answered) {
        return new SourceState(
                name(),
                namespace,
                listed,
                Duration.ofNanos(System.nanoTime() - Math.min(heard, answered)),
                Optional.ofNullable(problem));
    }

    /** For example {@code replicas.longhorn.io}. */
    String name() {
        return Kinds.name(resource);
    }

    /** The revision of etcd at which it last heard of an object; 0 when unknown. */
    long revision() {
        @Nullable String version = informer.lastSyncResourceVersion();
        return version != null ? Long.parseLong(version) : 0;
    }

    /** With the namespace, for messages. */
    String place() {
        return namespace.isEmpty() ? name() : name() + " of namespace " + namespace;
    }

    /** Looks whether the watch stands; for one thread, at least once a second. */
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
     * Finds out why the watch does not come back, if it does not; waits for the API server. What
     * was never listed says so itself.
     *
     * @param lastAttempt the watch starts over if it is not back so long after the API server is.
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
