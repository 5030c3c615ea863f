package dev.holdfast.cluster.live;

import dev.holdfast.kube.ApiResource;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The three watches of claims, StatefulSets and pods, in one namespace or in all. The configured
 * pod selector may start or stop to apply, for example when a namespace becomes protected. This
 * class then replaces the watches of pods and StatefulSets without letting the view go stale. For
 * one thread.
 */
final class WorkloadWatches {
    private final String namespace;
    private final Opener opener;
    private final FirstLists lists;
    private final Map<ApiResource, ResourceWatch> current = new LinkedHashMap<>();

    /** Each takes the place of the current watch when its turn to list comes. */
    private final Map<ApiResource, ResourceWatch> successors = new LinkedHashMap<>();

    private boolean everyPod;

    /** Makes a watch that has not started. */
    @FunctionalInterface
    interface Opener {
        /**
         * A watch of one resource.
         *
         * @param everyPod whether the selector of pods does not apply
         */
        ResourceWatch open(ApiResource resource, String namespace, boolean everyPod);
    }

    /**
     * @param namespace empty: all
     */
    WorkloadWatches(String namespace, boolean everyPod, Opener opener, FirstLists lists) {
        this.namespace = namespace;
        this.everyPod = everyPod;
        this.opener = opener;
        this.lists = lists;
        for (ApiResource resource : List.of(Kinds.CLAIM, Kinds.STATEFUL_SET, Kinds.POD)) {
            ResourceWatch watch = opener.open(resource, namespace, everyPod);
            current.put(resource, watch);
            lists.add(watch);
        }
    }

    /** Sets whether the pod selector is ignored. A change lists pods and StatefulSets again. */
    void readEveryPod(boolean wanted) {
        if (wanted == everyPod) {
            return;
        }
        everyPod = wanted;
        for (ApiResource resource : List.of(Kinds.STATEFUL_SET, Kinds.POD)) {
            ResourceWatch next = opener.open(resource, namespace, wanted);
            Optional.ofNullable(successors.put(resource, next)).ifPresent(ResourceWatch::stop);
            lists.add(new Succession(next));
        }
    }

    /** Whether a watch is one of the current three, so that its events count. */
    boolean reads(ResourceWatch source) {
        return current.containsValue(source);
    }

    boolean isListed() {
        return successors.isEmpty() && current.values().stream().allMatch(ResourceWatch::isListed);
    }

    /** Whether a first list is worth waiting for. */
    boolean isListing() {
        return current.values().stream().anyMatch(ResourceWatch::isListing);
    }

    /** Whether all three are listed, and none has been silent for longer than {@code limit}. */
    boolean isUpToDate(Duration limit) {
        return isListed() && current.values().stream().allMatch(watch -> watch.isUpToDate(limit));
    }

    List<ResourceWatch> sources() {
        return List.copyOf(current.values());
    }

    void stop() {
        current.values().forEach(ResourceWatch::stop);
        successors.values().forEach(ResourceWatch::stop);
    }

    /**
     * Replaces a watch when its turn to list comes. The old watch goes on while the new one waits,
     * so the view stays fresh. It ends before the new one lists, so no object goes back to an older
     * version.
     */
    private final class Succession implements FirstLists.Resource {
        private final ResourceWatch next;

        Succession(ResourceWatch next) {
            this.next = next;
        }

        @Override
        public void start() {
            successors.remove(next.resource());
            @Nullable ResourceWatch old = current.put(next.resource(), next);
            if (old != null) {
                old.stop();
                next.succeed(old);
            }
            next.start();
        }

        @Override
        public boolean isListing() {
            return next.isListing();
        }

        @Override
        public boolean isStopped() {
            return next.isStopped();
        }
    }
}
