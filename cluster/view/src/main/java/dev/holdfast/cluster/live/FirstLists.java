package dev.holdfast.cluster.live;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/**
 * Every watch begins with a list. If all began at once, the objects in their pages would take a
 * gigabyte in a large cluster. This queue starts the first lists a few at a time, in their order.
 * For one thread.
 */
final class FirstLists {
    static final int AT_A_TIME = 3;

    private final Queue<Resource> waiting = new ArrayDeque<>();
    private final List<Resource> listing = new ArrayList<>();

    /** Something that is to be listed once. */
    interface Resource {
        /** Starts the list, without waiting for it. */
        void start();

        /** Whether its list is on its way: neither complete, nor failed, nor silent for long. */
        boolean isListing();

        /** Whether nobody wants it any more. */
        boolean isStopped();
    }

    void add(Resource resource) {
        waiting.add(resource);
    }

    /** Starts as many lists as there is room for. Call it whenever a list may have ended. */
    void proceed() {
        listing.removeIf(resource -> !resource.isListing());
        while (listing.size() < AT_A_TIME && !waiting.isEmpty()) {
            Resource next = waiting.remove();
            if (!next.isStopped()) {
                next.start();
                listing.add(next);
            }
        }
    }
}
