package dev.holdfast.cluster.live;

import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.cluster.object.ObservedObject;
import dev.holdfast.policy.DataPlacementPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A namespace that has policies: its sources, and the policies that wait until those are listed. A
 * policy that spoke before its members are known would take them for absent.
 */
final class PolicyNamespace {
    private final TreeMap<ObjectId, DataPlacementPolicy> policies = new TreeMap<>();
    private final List<ResourceWatch> sources = new ArrayList<>();
    private boolean spoke;

    /** Adds a source. */
    void add(ResourceWatch source) {
        sources.add(source);
    }

    /** Whether it reads this source. */
    boolean reads(ResourceWatch source) {
        return sources.contains(source);
    }

    void put(ObjectId id, DataPlacementPolicy policy) {
        policies.put(id, policy);
    }

    void remove(ObjectId id) {
        policies.remove(id);
    }

    boolean isEmpty() {
        return policies.isEmpty();
    }

    /** A source that is not listed yet, null when all are. */
    @Nullable ResourceWatch unlisted() {
        for (ResourceWatch source : sources) {
            if (!source.isListed()) {
                return source;
            }
        }
        return null;
    }

    /** Whether its policies are in the view, so that they are only as good as its sources. */
    boolean speaks() {
        return spoke;
    }

    /** Every policy, as when it arrived; from now on they speak. */
    void speak(BiConsumer<ObjectId, ObservedObject> consumer) {
        spoke = true;
        policies.forEach((id, policy) -> consumer.accept(id, new ObservedObject.OfPolicy(policy)));
    }

    List<ResourceWatch> sources() {
        return List.copyOf(sources);
    }

    void stop() {
        sources.forEach(ResourceWatch::stop);
    }
}
