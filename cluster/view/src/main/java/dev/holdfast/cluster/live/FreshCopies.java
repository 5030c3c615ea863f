package dev.holdfast.cluster.live;

import dev.holdfast.cluster.object.PersistentVolume;
import dev.holdfast.cluster.rest.RestSource;
import dev.holdfast.policy.DataLocality;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.PodLocality;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Storage systems with a REST API are polled, so the view (the snapshot of the cluster) may not
 * know yet where the copies of a volume are when its pod is scheduled. The pod could then land far
 * from its data. This class asks for a pod's volumes as soon as the pod appears, and lets its
 * scheduling wait once for the answer. Any thread may ask.
 */
public final class FreshCopies {
    private static final int MOST_PODS = 10_000;
    private static final Duration LOOK_AGAIN = Duration.ofMillis(2);

    /**
     * After a wait has timed out, no pod waits for this long: kube-scheduler takes one pod at a
     * time, so each wait delays all others.
     */
    private static final Duration REST = Duration.ofSeconds(2);

    private final Supplier<ClusterView> views;
    private final Set<String> drivers;
    private final Map<String, Address> addresses = new ConcurrentHashMap<>();
    private final SequencedMap<String, Reads> pods = new LinkedHashMap<>();
    private long restsUntil = System.nanoTime();

    /** The REST server that knows a volume, and the volume's name there. */
    private record Address(RestSource source, String name) {}

    /** The reads that were started for one pod. */
    private static final class Reads {
        private final Map<Address, CompletableFuture<?>> started = new HashMap<>();
        private boolean waited;
    }

    /**
     * @param drivers the CSI drivers of replicated volumes
     */
    FreshCopies(Supplier<ClusterView> views, Set<String> drivers) {
        this.views = views;
        this.drivers = drivers;
    }

    /**
     * Notes which server knows a volume, and asks about the volume if it may be new. Call it before
     * the view gets the volume.
     */
    void put(PersistentVolume volume, List<RestSource> sources, boolean mayBeNew) {
        for (RestSource source : sources) {
            source.nameOf(volume)
                    .ifPresent(name -> {
                        // Start a read without waiting; the source sends the answer to the view.
                        if (addresses.put(volume.name(), new Address(source, name)) == null
                                && mayBeNew) {
                            var _ = source.read(name);
                        }
                    });
        }
    }

    void remove(String volume) {
        addresses.remove(volume);
    }

    /** Asks the servers about those volumes of a pending pod that were not yet read for it. */
    synchronized void read(ClusterView view, PodState pod) {
        for (DataVolume data :
                addresses.isEmpty() ? List.<DataVolume>of() : DataVolume.allOf(view, pod)) {
            @Nullable Address address =
                    data.volume() == null ? null : addresses.get(data.volume().name());
            if (address != null) {
                readsOf(pod)
                        .started
                        .computeIfAbsent(address, _ -> address.source.read(address.name));
            }
        }
    }

    private Reads readsOf(PodState pod) {
        if (pods.size() > MOST_PODS) {
            pods.pollFirstEntry();
        }
        return pods.computeIfAbsent(key(pod), _ -> new Reads());
    }

    private static String key(PodState pod) {
        return pod.key() + "/" + pod.uid();
    }

    /**
     * Whether the view is about to know more of the copies of a pod's volumes, and the pod may
     * {@link #await} that. It does not block.
     */
    public synchronized boolean isBehind(PodState pod) {
        ClusterView view = views.get();
        read(view, pod);
        Reads reads = pods.getOrDefault(key(pod), new Reads());
        // A pod waits only once, and not during the REST after a timeout. It waits for a running
        // read of a server that answers quickly, or for a claim or volume to reach the view.
        return !reads.waited
                && System.nanoTime() - restsUntil >= 0
                && (reads.started.entrySet().stream()
                                .anyMatch(read ->
                                        !read.getValue().isDone() && read.getKey().source.isQuick())
                        || DataVolume.allOf(view, pod).stream()
                                .anyMatch(data -> isUnseen(view, pod, data)));
    }

    /**
     * Whether the view lacks a claim or a volume that must already exist. kube-scheduler asks only
     * about a pod whose claims exist, and are bound unless they wait for their first consumer.
     */
    private boolean isUnseen(ClusterView view, PodState pod, DataVolume data) {
        if (data.claim() == null) {
            return PodLocality.label(pod).filter(mode -> mode != DataLocality.Mode.Off).isPresent();
        }
        return data.volume() == null
                && data.claim()
                        .storageClass()
                        .map(view::storageClass)
                        .map(made ->
                                drivers.contains(made.provisioner())
                                        && (made.immediate() || !data.unbound()))
                        .orElse(!addresses.isEmpty());
    }

    /** Blocks while the view {@link #isBehind}, for {@link RestSource#PATIENCE} at most. */
    public void await(PodState pod) {
        long end = System.nanoTime() + RestSource.PATIENCE.toNanos();
        while (isBehind(pod) && System.nanoTime() - end < 0) {
            LockSupport.parkNanos(LOOK_AGAIN.toNanos());
        }
        synchronized (this) {
            if (isBehind(pod)) {
                restsUntil = System.nanoTime() + REST.toNanos();
            }
            readsOf(pod).waited = true;
        }
    }
}
