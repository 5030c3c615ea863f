package dev.holdfast.cluster.live;

import dev.holdfast.kube.ApiResource;
import dev.holdfast.kube.ClusterClient;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Presets (descriptions of database software) read objects that the view of the cluster does not
 * have: operators' resources, Deployments and ConfigMaps. Which kinds they need depends on the
 * databases that they find. So this class watches a kind from when somebody first asks for it in a
 * namespace. No public method waits. Safe for use by many threads.
 */
public final class OperatorObjects {
    /**
     * Up to this many watches, a caller waits for a new one. A watch begins far more slowly than a
     * list answers, and that adds up over many namespaces.
     */
    static final int MOST_AWAITED = 50;

    private final OperatorWatch.Shared shared;
    private final Consumer<String> changed;
    private final Map<Scope, Followed> watches = new HashMap<>();
    private final Map<String, Set<Scope>> asked = new HashMap<>();
    private final Set<String> askedEarly = ConcurrentHashMap.newKeySet();
    private boolean closed;

    /**
     * @param namespace empty: all
     */
    private record Scope(ApiResource kind, String namespace) {}

    /** A watch, and the namespaces for which it was asked. */
    private record Followed(OperatorWatch watch, Set<String> askers) {}

    /**
     * @param changed gets a namespace for which the answers have changed; any thread calls it
     */
    OperatorObjects(
            KubernetesClient client,
            LiveOptions options,
            LongSupplier restores,
            Consumer<String> changed) {
        this.shared =
                new OperatorWatch.Shared(
                        client,
                        ClusterClient.impatient(client),
                        options,
                        new Semaphore(FirstLists.AT_A_TIME),
                        restores);
        this.changed = changed;
    }

    /**
     * The objects of a kind in a namespace, by their names in order; empty when they are not known.
     *
     * @param kind of any version, if it names none
     */
    public Optional<Map<String, Map<?, ?>>> in(ApiResource kind, String namespace) {
        OperatorWatch watch = watch(kind, namespace);
        if (watch.isReading()) {
            askedEarly.add(namespace);
        }
        return watch.state() instanceof OperatorWatch.State.Read(ObjectStore objects)
                ? objects.in(namespace)
                : Optional.empty();
    }

    /**
     * Returns the objects of a kind in a namespace, but only while their watch is established.
     * Otherwise the result is empty, and the caller lists them.
     *
     * @param namespace empty: all
     */
    public Optional<Map<String, Map<?, ?>>> current(ApiResource kind, String namespace) {
        return watch(kind, namespace).current().flatMap(objects -> objects.in(namespace));
    }

    /**
     * Starts a watch and waits for its first attempt. Beyond {@link #MOST_AWAITED} watches it does
     * not wait.
     */
    void awaitFirstList(ApiResource kind, String namespace) {
        OperatorWatch watch = watch(kind, namespace);
        if (hasFewWatches()) {
            watch.awaitFirstAttempt();
        }
    }

    private synchronized boolean hasFewWatches() {
        return watches.size() <= MOST_AWAITED;
    }

    /**
     * Returns why {@link #in} is empty, as a sentence that ends in the resource's name, without a
     * period.
     */
    public String whyUnknown(ApiResource kind, String namespace) {
        return switch (watch(kind, namespace).state()) {
                    case OperatorWatch.State.Reading() -> "Holdfast has yet to list ";
                    case OperatorWatch.State.Read _ ->
                            "Holdfast keeps at most %d MiB of a namespace's "
                                    .formatted(ObjectStore.MOST_BYTES >> 20);
                    case OperatorWatch.State.Failed() -> "Holdfast could not list ";
                    case OperatorWatch.State.Forbidden() ->
                            isConfigMap(kind)
                                    ? "Holdfast needs the chart's value readConfigMaps to list and watch "
                                    : "Holdfast needs the permission to list and watch ";
                }
                + Kinds.name(kind);
    }

    private static boolean isConfigMap(ApiResource kind) {
        return kind.group().isEmpty();
    }

    private synchronized OperatorWatch watch(ApiResource kind, String namespace) {
        // ConfigMaps are many and large, and few namespaces have a database that reads them.
        Scope scope =
                new Scope(
                        kind,
                        shared.options().watchesEveryPod() && !isConfigMap(kind) ? "" : namespace);
        Followed followed = watches.computeIfAbsent(scope, this::follow);
        followed.askers.add(namespace);
        asked.computeIfAbsent(namespace, _ -> new HashSet<>()).add(scope);
        return followed.watch;
    }

    private Followed follow(Scope scope) {
        Set<String> askers = ConcurrentHashMap.newKeySet();
        OperatorWatch watch =
                new OperatorWatch(
                        shared, scope.kind, scope.namespace, namespace -> tell(askers, namespace));
        if (!closed) {
            watch.start();
        }
        return new Followed(watch, askers);
    }

    private void tell(Set<String> askers, String namespace) {
        if (namespace.isEmpty()) {
            askers.forEach(changed);
        } else if (askers.contains(namespace)) {
            changed.accept(namespace);
        }
    }

    /** Whether a first list for a namespace is on its way. */
    synchronized boolean isReading(String namespace) {
        return asked.getOrDefault(namespace, Set.of()).stream()
                .map(watches::get)
                .filter(Objects::nonNull)
                .anyMatch(it -> it.watch.isReading());
    }

    /** Whether {@link #in} has answered before a first list was in, since the last call. */
    boolean takeAskedEarly(String namespace) {
        return askedEarly.remove(namespace);
    }

    /** Ends the watches that only this namespace needs. */
    synchronized void forget(String namespace) {
        askedEarly.remove(namespace);
        for (Scope scope : Objects.requireNonNullElse(asked.remove(namespace), Set.<Scope>of())) {
            Followed followed = Objects.requireNonNull(watches.get(scope));
            followed.askers.remove(namespace);
            if (followed.askers.isEmpty()) {
                followed.watch.close();
                watches.remove(scope);
            }
        }
    }

    synchronized void close() {
        closed = true;
        watches.values().forEach(followed -> followed.watch.close());
    }
}
