package dev.holdfast.controller.protect;

import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.controller.facts.WatchedResources;
import dev.holdfast.kube.ClusterClient;
import dev.holdfast.kube.ResourceList;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.presets.format.PresetResources.Kind;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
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

    private final KubernetesClient client;
    private final LongSupplier nanos;

    /** By namespace, the one that was listed longest ago first. */
    private final SequencedMap<String, Asked> asked = new LinkedHashMap<>();

    private record Asked(long at, Map<Kind, Long> digests) {}

    /**
     * The client stays the caller's.
     *
     * @param nanos a clock that only goes forward
     */
    public PresetInputs(KubernetesClient client, LongSupplier nanos) {
        this.client = ClusterClient.impatient(client);
        this.nanos = nanos;
    }

    /**
     * Begins one reading of a namespace. From now on {@link #poll} follows what this one asks for.
     */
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
                ResourceList answer = list(each.getKey(), namespace);
                if (answer instanceof ResourceList.Failed) {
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

    /** One reading of one namespace. It lists each kind once, when a preset first asks for it. */
    public final class Reading implements PresetResources {
        private final String own;
        private final Map<Kind, Long> digests;
        private final Map<Kind, ResourceList> answers = new LinkedHashMap<>();

        private final Map<Kind, Optional<Map<String, Map<?, ?>>>> byName = new HashMap<>();

        private Reading(String own, Map<Kind, Long> digests) {
            this.own = own;
            this.digests = digests;
        }

        /** What is in another namespace could not be read. */
        @Override
        public Optional<Map<String, Map<?, ?>>> in(Kind kind, String namespace) {
            return namespace.equals(own)
                    ? byName.computeIfAbsent(
                            kind,
                            _ ->
                                    answers.computeIfAbsent(kind, this::listed)
                                                    instanceof ResourceList.Found(var objects)
                                            ? Optional.of(byName(objects))
                                            : Optional.empty())
                    : Optional.empty();
        }

        @Override
        public String whyUnlisted(Kind kind, String namespace) {
            return kind.equals(Kind.CONFIG_MAP)
                            && answers.get(kind) instanceof ResourceList.Forbidden
                    ? "Holdfast needs the chart's value readConfigMaps to list configmaps"
                    : "Holdfast could not list " + kind.resource();
        }

        private ResourceList listed(Kind kind) {
            ResourceList answer = list(kind, own);
            digests.put(kind, digest(answer));
            return answer;
        }

        /** Why the API server did not answer a list. Another reading may do better. */
        public Optional<String> failure() {
            for (Map.Entry<Kind, ResourceList> each : answers.entrySet()) {
                if (each.getValue() instanceof ResourceList.Failed(String cause)) {
                    return Optional.of(each.getKey().resource() + " cannot be listed: " + cause);
                }
            }
            return Optional.empty();
        }
    }

    private ResourceList list(Kind kind, String namespace) {
        return ResourceList.of(client, WatchedResources.resource(kind), namespace, MOST_BYTES);
    }

    private static Map<String, Map<?, ?>> byName(List<Map<String, Object>> objects) {
        Map<String, Map<?, ?>> named = new TreeMap<>();
        objects.forEach(object -> named.put(ObjectId.of(object).name(), object));
        return named;
    }

    /** Differs when an object came, went or changed, or when the list can be read again. */
    private static long digest(ResourceList answer) {
        return switch (answer) {
            case ResourceList.Forbidden _, ResourceList.TooLarge _ -> -1;
            case ResourceList.Failed _ -> -2;
            case ResourceList.Found(var objects) -> {
                long digest = 0;
                for (Map<?, ?> object : objects) {
                    digest = digest * 1_000_003 + Objects.hashCode(object.get("metadata"));
                }
                yield digest;
            }
        };
    }
}
