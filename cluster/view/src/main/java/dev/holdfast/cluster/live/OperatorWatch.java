package dev.holdfast.cluster.live;

import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.kube.ApiErrors;
import dev.holdfast.kube.ApiLists;
import dev.holdfast.kube.ApiResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches one kind for {@link OperatorObjects}, such as an operator's custom resource, in one
 * namespace or in all. The kind's CustomResourceDefinition may be installed, removed or change its
 * version at any time, and the permission may come and go. So a virtual thread of its own keeps
 * trying, with growing pauses, and {@link #state} says what is known meanwhile.
 */
final class OperatorWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(OperatorWatch.class);
    private static final Duration LOOK = Duration.ofSeconds(1);
    private static final Duration LOOK_AT_FIRST = Duration.ofMillis(20);
    private static final Duration FIRST_RETRY = Duration.ofSeconds(2);
    private static final Duration LAST_RETRY = Duration.ofSeconds(30);

    /** Many namespaces may lack the same permission, for good. */
    private static final Duration LAST_RETRY_IF_FORBIDDEN = Duration.ofMinutes(2);

    private static final State NOT_SERVED = new State.Read(new ObjectStore());

    private final Shared shared;
    private final ApiResource kind;
    private final String namespace;
    private final Consumer<String> changed;
    private final Thread thread;
    private final long started = System.nanoTime();
    private long heard = started;
    private volatile State state = new State.Reading();

    /** The watch of the current attempt, once it is established. */
    private volatile @Nullable TreeWatch standing;

    /** How many restores of etcd were known when the current watch began. */
    private volatile long standsSince;

    private final CompletableFuture<Boolean> attempted = new CompletableFuture<>();

    /**
     * What all watches of a view share.
     *
     * @param impatient the same client without retries, for requests that the next attempt repeats
     * @param firstLists limits how many list at a time
     * @param restores as {@link LiveView#restores}
     */
    record Shared(
            KubernetesClient client,
            KubernetesClient impatient,
            LiveOptions options,
            Semaphore firstLists,
            LongSupplier restores) {}

    /** What is known of the objects. */
    sealed interface State {
        /** The first list is on its way. */
        record Reading() implements State {}

        /** The objects are known. A kind that the API server does not serve has none. */
        record Read(ObjectStore objects) implements State {}

        record Forbidden() implements State {}

        record Failed() implements State {}
    }

    /**
     * @param kind of any version, if it names none
     * @param namespace empty: all
     * @param changed gets the namespace in which objects have changed; an empty name for all
     */
    OperatorWatch(Shared shared, ApiResource kind, String namespace, Consumer<String> changed) {
        this.shared = shared;
        this.kind = kind;
        this.namespace = namespace;
        this.changed = changed;
        this.thread = Thread.ofVirtual().name("holdfast-" + kind.plural()).unstarted(this::run);
    }

    void start() {
        thread.start();
    }

    State state() {
        return state;
    }

    /** Returns the objects, but only while their watch is established. */
    Optional<ObjectStore> current() {
        @Nullable TreeWatch watch = standing;
        return watch != null
                        && watch.isWatching()
                        && standsSince == shared.restores.getAsLong()
                        && state instanceof State.Read(var objects)
                ? Optional.of(objects)
                : Optional.empty();
    }

    void awaitFirstAttempt() {
        attempted.join();
    }

    /** Whether its first list is worth waiting for. */
    boolean isReading() {
        return state instanceof State.Reading && !isOlder(started, shared.options.staleAfter());
    }

    private static boolean isOlder(long nanos, Duration limit) {
        return System.nanoTime() - nanos > limit.toNanos();
    }

    /** Repeats {@link #attempt}. The pause doubles after each attempt in which no watch began. */
    private void run() {
        Duration retry = FIRST_RETRY;
        try {
            while (!givesUp()) {
                retry = attempt() ? FIRST_RETRY : retry;
                Thread.sleep(retry);
                Duration last =
                        state instanceof State.Forbidden ? LAST_RETRY_IF_FORBIDDEN : LAST_RETRY;
                retry = Collections.min(List.of(retry.multipliedBy(2), last));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Whether to stop trying. The service never does, since it may get the permission later. A
     * command-line run does once the watch is forbidden, and lists the objects instead.
     */
    private boolean givesUp() {
        return state instanceof State.Forbidden && shared.options.command().isPresent();
    }

    /**
     * Finds the version in which the kind is served, lists the objects, and watches them for as
     * long as that works. Returns false if no watch began.
     */
    private boolean attempt() throws InterruptedException {
        ObjectStore objects = new ObjectStore();
        long restores = shared.restores.getAsLong();
        @Nullable TreeWatch watch = null;
        try {
            shared.firstLists.acquire();
            try {
                // The watch stays null if the API server does not serve the kind.
                watch =
                        ApiLists.served(shared.impatient, kind, namespace)
                                .map(served -> watch(served, objects))
                                .orElse(null);
                if (watch != null && !awaitEstablished(watch)) {
                    failed(watch.isForbidden(), "its watch does not begin");
                    return false;
                }
            } finally {
                shared.firstLists.release();
            }
            heard = System.nanoTime();
            standsSince = restores;
            state = watch == null ? state : new State.Read(objects);
            standing = watch;
            if (watch == null) {
                become(NOT_SERVED);
            } else {
                changed.accept("");
            }
            attempted.complete(true);
            // Even a healthy watch ends when only a new list can correct the store: objects that
            // were left out for its size limit would fit now, or etcd was restored from a backup.
            while (watch != null
                    && isUp(watch)
                    && !objects.hasRoomAgain()
                    && restores == shared.restores.getAsLong()) {
                heard = System.nanoTime();
                Thread.sleep(LOOK);
                // Notes that the watch is alive, or restarts it if it does not come back.
                watch.look();
            }
            return watch != null;
        } catch (RuntimeException e) {
            failed(
                    e instanceof KubernetesClientException refusal
                            && ApiErrors.isForbidden(refusal),
                    ApiErrors.of(e));
            return false;
        } finally {
            standing = null;
            attempted.complete(true);
            if (watch != null) {
                watch.close();
            }
        }
    }

    private TreeWatch watch(ApiResource served, ObjectStore objects) {
        return new TreeWatch(
                shared.client,
                served,
                namespace,
                object -> {
                    if (objects.put(object)) {
                        changed.accept(ObjectId.of(object).namespace());
                    }
                },
                id -> {
                    if (objects.remove(id)) {
                        changed.accept(id.namespace());
                    }
                });
    }

    /** Waits for a watch to be established. Returns false if it is forbidden or takes too long. */
    private boolean awaitEstablished(TreeWatch watch) throws InterruptedException {
        long since = System.nanoTime();
        while (!watch.isWatching()) {
            if (watch.isForbidden() || isOlder(since, shared.options.staleAfter())) {
                return false;
            }
            Thread.sleep(LOOK_AT_FIRST);
        }
        return true;
    }

    private boolean isUp(TreeWatch watch) {
        return !watch.isForbidden() && watch.lag(shared.options.staleAfter()).isEmpty();
    }

    /**
     * Records a failed attempt. Unless it was forbidden, the state stays for a while: a first list
     * is still awaited, or the objects last seen still count. Then they become unknown, so that an
     * old sign of bad health does not stop drains for ever.
     */
    private void failed(boolean forbidden, String cause) {
        if (!forbidden
                && (isReading()
                        || (state instanceof State.Read
                                && !isOlder(heard, shared.options.lostAfter())))) {
            return;
        }
        State next = forbidden ? new State.Forbidden() : new State.Failed();
        // ConfigMaps are forbidden by default. The status says so where it matters.
        if (!next.equals(state)
                && !(forbidden && kind.group().isEmpty())
                && !Thread.currentThread().isInterrupted()) {
            LOG.atWarn()
                    .addKeyValue("resource", Kinds.name(kind))
                    .addKeyValue("namespace", namespace)
                    .log("not watched, so answers do without it: {}", cause);
        }
        become(next);
    }

    private void become(State next) {
        if (!next.equals(state)) {
            state = next;
            changed.accept("");
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
