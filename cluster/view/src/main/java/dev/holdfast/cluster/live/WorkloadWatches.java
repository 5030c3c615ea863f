package dev.holdfast.cluster.live;

import dev.holdfast.kube.ApiResource;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The watches of claims, StatefulSets and pods, in one namespace or in all. For one thread. */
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

    /** Lists pods and StatefulSets again if they were read in the other way. */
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

    /** Whether what this watch tells counts. */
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

    /** Whether nothing was missed for longer than this. */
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
     * The old watch goes on while the new one waits, so the view stays fresh. It ends before the
     * new one lists, so no object goes back to an older version.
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
