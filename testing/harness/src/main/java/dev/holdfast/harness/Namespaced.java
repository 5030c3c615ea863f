package dev.holdfast.harness;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The verbs of a test within one namespace. Waits follow a watch, for at most four minutes. */
public final class Namespaced {
    private final Cluster cluster;
    private final String namespace;

    Namespaced(Cluster cluster, String namespace) {
        this.cluster = cluster;
        this.namespace = namespace;
    }

    /** Runs kubectl as administrator. */
    public CommandResult kubectl(String... arguments) {
        return cluster.kubectl(
                Stream.concat(Stream.of("-n", namespace), Stream.of(arguments))
                        .toArray(String[]::new));
    }

    /** Applies documents, which must succeed. */
    public void apply(String documents) {
        cluster.apply(documents, "-n", namespace);
    }

    /**
     * Deletes a pod, and waits until it is gone. kubectl 1.33 waits for ever if a successor has the
     * name by the time its watch begins.
     */
    public void deletePod(String name, String... options) {
        String uid = pod(name).getMetadata().getUid();
        kubectl(
                        Stream.concat(
                                        Stream.of("delete", "pod", name, "--wait=false"),
                                        Stream.of(options))
                                .toArray(String[]::new))
                .orThrow();
        awaitPods(
                pods -> pods.stream().noneMatch(pod -> pod.getMetadata().getUid().equals(uid)),
                name + " is gone");
    }

    /** All pods, by name. */
    public List<Pod> pods() {
        return cluster.client().pods().inNamespace(namespace).list().getItems();
    }

    /** A pod that must exist. */
    public Pod pod(String name) {
        return cluster.client().pods().inNamespace(namespace).withName(name).require();
    }

    /** Returns the pods once they are like this. */
    public List<Pod> awaitPods(Predicate<List<Pod>> condition, String description) {
        return Await.until(
                cluster.client().pods().inNamespace(namespace),
                condition,
                Await.PATIENCE,
                pods ->
                        description
                                + " in "
                                + namespace
                                + "; "
                                + ClusterObjects.whereOrWhyNot(pods));
    }

    /** Returns a pod once it exists and is like this. */
    public Pod awaitPod(String name, Predicate<Pod> condition, String description) {
        Predicate<Pod> wanted =
                pod -> pod.getMetadata().getName().equals(name) && condition.test(pod);
        return awaitPods(pods -> pods.stream().anyMatch(wanted), name + " " + description).stream()
                .filter(wanted)
                .findFirst()
                .orElseThrow();
    }

    /** Waits until exactly so many pods {@link #serves serve}. */
    public void awaitServing(int count) {
        awaitPods(
                pods -> pods.stream().filter(Namespaced::serves).count() == count,
                count + " pods serve");
    }

    /** Whether a pod is Ready and not being deleted. */
    public static boolean serves(Pod pod) {
        return Readiness.isPodReady(pod) && !pod.isMarkedForDeletion();
    }

    /** What the events of the objects with this name say, a line each. */
    public String messages(String name) {
        return lines(cluster.events(namespace, name));
    }

    /** Waits until an event of an object with this name says this. */
    public void awaitMessage(String name, String text) {
        Await.until(
                cluster.client()
                        .v1()
                        .events()
                        .inNamespace(namespace)
                        .withField("involvedObject.name", name),
                events -> lines(events).contains(text),
                Await.PATIENCE,
                events ->
                        "an event of %s says \"%s\"; there are:%n%s"
                                .formatted(name, text, lines(events)));
    }

    private static String lines(List<Event> events) {
        return events.stream().map(Event::getMessage).collect(Collectors.joining("\n"));
    }
}
