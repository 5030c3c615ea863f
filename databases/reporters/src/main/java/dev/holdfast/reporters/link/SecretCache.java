package dev.holdfast.reporters.link;

import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.targets.Secrets;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Secrets, and the TLS that is made of them, for a minute. Safe for concurrent use. */
public final class SecretCache {
    private static final Duration KEPT = Duration.ofMinutes(1);

    private record Name(String namespace, String name) {}

    private record Kept<V>(V value, Instant since) {
        boolean isOld(Instant now) {
            return Duration.between(since, now).abs().compareTo(KEPT) >= 0;
        }
    }

    private interface Source<V> {
        V get() throws Unanswered;
    }

    private final Secrets source;
    private final InstantSource clock;
    private final Map<Name, Kept<Map<String, byte[]>>> secrets = new ConcurrentHashMap<>();
    private final Map<Tls.Material, Kept<Tls>> contexts = new ConcurrentHashMap<>();

    public SecretCache(Secrets source, InstantSource clock) {
        this.source = source;
        this.clock = clock;
    }

    Map<String, byte[]> secret(String namespace, String name) throws Unanswered {
        return kept(secrets, new Name(namespace, name), () -> read(namespace, name));
    }

    private Map<String, byte[]> read(String namespace, String name) throws Unanswered {
        try {
            return source.read(namespace, name);
        } catch (IOException e) {
            throw FailureText.passOn(Unanswered.Kind.SETTINGS, e);
        } catch (RuntimeException _) {
            throw new Unanswered(Unanswered.Kind.SETTINGS, "Secret " + name + " cannot be read");
        }
    }

    Tls tls(Tls.Material material) throws Unanswered {
        Tls tls = kept(contexts, material, () -> new Tls(material));
        // It stays while it is in use, and with it the connections that were verified by it.
        contexts.put(material, new Kept<>(tls, clock.instant()));
        return tls;
    }

    boolean has(String namespace, String name) {
        @Nullable Kept<Map<String, byte[]>> kept = secrets.get(new Name(namespace, name));
        return kept != null && !kept.isOld(clock.instant());
    }

    void forget(String namespace, String name) {
        secrets.remove(new Name(namespace, name));
    }

    private <K, V> V kept(Map<K, Kept<V>> all, K key, Source<V> source) throws Unanswered {
        Instant now = clock.instant();
        @Nullable Kept<V> known = all.get(key);
        if (known == null || known.isOld(now)) {
            all.values().removeIf(other -> other.isOld(now));
            known = new Kept<>(source.get(), now);
            all.put(key, known);
        }
        return known.value();
    }
}
