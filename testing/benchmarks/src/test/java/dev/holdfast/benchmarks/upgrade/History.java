package dev.holdfast.benchmarks.upgrade;

import dev.holdfast.harness.NodeSpec;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.fabric8.kubernetes.client.dsl.FilterWatchListDeletable;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Every change of the nodes and of one namespace's pods from now on. These are plain watches: an
 * informer would list again after a gap, and hide it.
 */
final class History implements AutoCloseable {
    private final Duration limit;
    private final Queue<Event> events = new ConcurrentLinkedQueue<>();
    private final State now = new State();
    private final List<Watch> watches = new ArrayList<>();
    private volatile @Nullable WatcherException gap;

    private interface Reader<T> {
        Event read(long revision, T object, boolean gone);
    }

    /**
     * @param limit the longest wait. An arm that stalls must fail, or it would flatter the other.
     */
    History(KubernetesClient client, String namespace, Duration limit) {
        this.limit = limit;
        follow(client.nodes(), History::node);
        follow(client.pods().inNamespace(namespace), History::pod);
    }

    private <T extends HasMetadata> void follow(
            FilterWatchListDeletable<T, ? extends KubernetesResourceList<T>, ?> objects,
            Reader<T> reader) {
        KubernetesResourceList<T> list = objects.list();
        list.getItems().forEach(object -> add(reader.read(0, object, false)));
        Watcher<T> watcher =
                new Watcher<>() {
                    @Override
                    public void eventReceived(Action action, T object) {
                        long revision = Long.parseLong(object.getMetadata().getResourceVersion());
                        add(reader.read(revision, object, action == Action.DELETED));
                    }

                    @Override
                    public void onClose(WatcherException cause) {
                        gap = cause;
                    }
                };
        var from =
                new ListOptionsBuilder()
                        .withResourceVersion(list.getMetadata().getResourceVersion())
                        .withAllowWatchBookmarks(false);
        watches.add(objects.watch(from.build(), watcher));
    }

    private static Event pod(long revision, Pod pod, boolean gone) {
        return new Event.OfPod(
                revision,
                pod.getMetadata().getName(),
                gone ? "" : Objects.requireNonNullElse(pod.getSpec().getNodeName(), ""),
                !gone && !pod.isMarkedForDeletion() && Readiness.isPodReady(pod));
    }

    private static Event node(long revision, Node node, boolean gone) {
        return new Event.OfNode(
                revision,
                node.getMetadata().getName(),
                node.getMetadata().getLabels().getOrDefault(NodeSpec.ZONE, ""),
                !gone && Readiness.isNodeReady(node),
                Objects.requireNonNullElse(node.getSpec().getUnschedulable(), false),
                Objects.requireNonNullElse(node.getStatus().getNodeInfo().getBootID(), ""));
    }

    private void add(Event event) {
        events.add(event);
        now.apply(event);
    }

    State now() {
        return now;
    }

    /** Looks every 10 ms, so that an arm loses no time here. */
    void await(Predicate<State> condition, String description) throws InterruptedException {
        long began = System.nanoTime();
        while (!condition.test(now)) {
            if (System.nanoTime() - began > limit.toNanos()) {
                throw new IllegalStateException("not within " + limit + ": " + description, gap);
            }
            Thread.sleep(10);
        }
    }

    List<Event> events() {
        if (gap != null) {
            throw new IllegalStateException("a watch has ended, so events are missing", gap);
        }
        return List.copyOf(events);
    }

    @Override
    public void close() {
        watches.forEach(Watch::close);
    }
}
