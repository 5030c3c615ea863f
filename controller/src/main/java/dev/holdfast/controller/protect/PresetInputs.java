package dev.holdfast.controller.protect;

import dev.holdfast.cluster.live.Causes;
import dev.holdfast.cluster.live.ClusterClient;
import dev.holdfast.cluster.live.Listing;
import dev.holdfast.cluster.live.ObjectTree;
import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.controller.facts.WatchedResources;
import dev.holdfast.presets.format.Resources;
import dev.holdfast.presets.format.Resources.Kind;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.Serial;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * The operators' resources, Deployments and ConfigMaps that presets read in protected namespaces.
 * They are listed when a preset asks, so they are never older than the view, and definitions may
 * come and go. Between readings only a digest of each list is kept. For one thread.
 */
public final class PresetInputs {
    /** A namespace is not listed again sooner. */
    static final Duration PAUSE = Duration.ofSeconds(10);

    /** One poll begins no further namespace after so many lists. */
    static final int LISTS = 10;

    /** Of one list in memory, roughly. A tenant's objects must not fill the heap. */
    static final long MOST_BYTES = 32 << 20;

    /** A ConfigMap may have a megabyte. */
    private static final long PAGE_OF_CONFIG_MAPS = 10;

    private static final long PAGE = 100;

    private final KubernetesClient client;
    private final LongSupplier nanos;

    /** By namespace, the one that was listed longest ago first. */
    private final SequencedMap<String, Asked> asked = new LinkedHashMap<>();

    private record Asked(long at, Map<Kind, Long> digests) {}

    private sealed interface Answer {
        record Found(Map<String, Map<?, ?>> objects) implements Answer {}

        /** Asking again does not help. */
        record Refused(boolean forbidden) implements Answer {}

        record Failed(String cause) implements Answer {}
    }

    /** The client stays the caller's. */
    public PresetInputs(KubernetesClient client) {
        this(client, System::nanoTime);
    }

    /** The same with another clock, which only goes forward. */
    public PresetInputs(KubernetesClient client, LongSupplier nanos) {
        this.client = ClusterClient.impatient(client);
        this.nanos = nanos;
    }

    /** Begins one look at a namespace. From now on {@link #poll} follows what this one asks for. */
    public Reading read(String namespace) {
        Asked now = new Asked(nanos.getAsLong(), new HashMap<>());
        asked.putLast(namespace, now);
        return new Reading(namespace, now.digests);
    }

    /** Stops following a namespace. */
    public void forget(String namespace) {
        asked.remove(namespace);
    }

    /**
     * Lists a few namespaces again, in turns; waits for the API server. To be called each second.
     *
     * @return those in which something is not as it was last seen
     */
    public Set<String> poll() {
        Set<String> changed = new HashSet<>();
        long now = nanos.getAsLong();
        int lists = 0;
        while (lists < LISTS
                && !asked.isEmpty()
                && now - asked.firstEntry().getValue().at >= PAUSE.toNanos()) {
            String namespace = asked.firstEntry().getKey();
            Map<Kind, Long> digests = asked.firstEntry().getValue().digests;
            asked.putLast(namespace, new Asked(now, digests));
            for (Map.Entry<Kind, Long> each : digests.entrySet()) {
                Answer answer = list(each.getKey(), namespace);
                if (answer instanceof Answer.Failed) {
                    // One list may fail for good, and the next may take as long to fail.
                    lists = LISTS;
                    continue;
                }
                lists++;
                long digest = digest(answer);
                if (each.setValue(digest) != digest) {
                    changed.add(namespace);
                }
            }
        }
        return changed;
    }

    /** One look at one namespace. It lists each kind once, when a preset first asks for it. */
    public final class Reading implements Resources {
        private final String own;
        private final Map<Kind, Long> digests;
        private final Map<Kind, Answer> answers = new LinkedHashMap<>();

        private Reading(String own, Map<Kind, Long> digests) {
            this.own = own;
            this.digests = digests;
        }

        /** What is in another namespace could not be read. */
        @Override
        public Optional<Map<String, Map<?, ?>>> in(Kind kind, String namespace) {
            return namespace.equals(own)
                            && answers.computeIfAbsent(kind, this::listed)
                                    instanceof Answer.Found(var objects)
                    ? Optional.of(objects)
                    : Optional.empty();
        }

        @Override
        public String whyUnlisted(Kind kind, String namespace) {
            return kind.equals(Kind.CONFIG_MAP)
                            && new Answer.Refused(true).equals(answers.get(kind))
                    ? "Holdfast needs the chart's value readConfigMaps to list configmaps"
                    : "Holdfast could not list " + kind.resource();
        }

        private Answer listed(Kind kind) {
            Answer answer = list(kind, own);
            digests.put(kind, digest(answer));
            return answer;
        }

        /** Why the API server did not answer a list. Another reading may do better. */
        public Optional<String> failure() {
            return answers.values().stream()
                    .flatMap(answer ->
                            answer instanceof Answer.Failed(String cause)
                                    ? Optional.of(cause).stream()
                                    : Optional.<String>empty().stream())
                    .findFirst();
        }
    }

    private Answer list(Kind kind, String namespace) {

        Map<String, Map<?, ?>> found = new TreeMap<>();
        long[] bytes = {0};
        try {
            Listing.ofAnyVersion(
                    client,
                    WatchedResources.resource(kind),
                    namespace,
                    kind.equals(Kind.CONFIG_MAP) ? PAGE_OF_CONFIG_MAPS : PAGE,
                    object -> {
                        bytes[0] += ObjectTree.bytes(object);
                        if (bytes[0] > MOST_BYTES) {
                            throw new TooLarge();
                        }
                        found.put(ObjectId.of(object).name(), object);
                    });
            return new Answer.Found(found);
        } catch (TooLarge _) {
            return new Answer.Refused(false);
        } catch (KubernetesClientException e) {
            return Causes.isForbidden(e)
                    ? new Answer.Refused(true)
                    : new Answer.Failed(kind.resource() + " cannot be listed: " + Causes.of(e));
        }
    }

    /** Differs when an object came, went or changed, or when the list can be read again. */
    private static long digest(Answer answer) {
        return switch (answer) {
            case Answer.Refused _ -> -1;
            case Answer.Failed _ -> -2;
            case Answer.Found(var objects) -> {
                long digest = 0;
                for (Map<?, ?> object : objects.values()) {
                    digest = digest * 1_000_003 + Objects.hashCode(object.get("metadata"));
                }
                yield digest;
            }
        };
    }

    private static final class TooLarge extends RuntimeException {
        @Serial private static final long serialVersionUID = 1;
    }
}
