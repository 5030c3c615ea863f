package dev.holdfast.benchmarks;

import java.io.UncheckedIOException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** A watch that only notes when each version of an object arrives. */
final class BareWatch implements AutoCloseable {
    private final Stream<JsonNode> objects;
    private final Map<String, CompletableFuture<Long>> arrivals = new ConcurrentHashMap<>();

    BareWatch(Stream<JsonNode> objects) {
        this.objects = objects;
        Thread.ofPlatform().daemon().start(this::read);
    }

    private void read() {
        try {
            objects.forEach(object -> of(object).complete(System.nanoTime()));
        } catch (UncheckedIOException _) {
            // The watch has ended. Whoever still waits for a version gets a timeout.
        }
    }

    /** The {@link System#nanoTime} at which this version came. Waits for it up to a minute. */
    long arrival(JsonNode object) {
        return of(object).orTimeout(1, TimeUnit.MINUTES).join();
    }

    private CompletableFuture<Long> of(JsonNode object) {
        return arrivals.computeIfAbsent(
                object.at("/metadata/resourceVersion").asString(), _ -> new CompletableFuture<>());
    }

    @Override
    public void close() {
        objects.close();
    }
}
