package dev.holdfast.extender;

import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * The best node of each pod without a policy that was just scored. kube-scheduler goes on to its
 * sibling before any watch shows the binding. Safe for concurrent use.
 */
final class RecentChoices {
    private static final Duration KEPT = Duration.ofSeconds(5);
    private static final int MOST = 256;

    private final SequencedMap<String, Choice> choices = new LinkedHashMap<>();

    private record Choice(PodState pod, String node, Instant until) {}

    synchronized void add(PodState pod, String node, Instant now) {
        if (pod.owner().isPresent()) {
            choices.putLast(pod.key(), new Choice(pod, node, now.plus(KEPT)));
            if (choices.size() > MOST) {
                choices.pollFirstEntry();
            }
        }
    }

    /** The view in which those siblings of a pod hold their nodes whose bindings it lacks. */
    synchronized ClusterView applied(ClusterView view, PodState pod, Instant now) {
        choices.values()
                .removeIf(choice ->
                        choice.until.isBefore(now)
                                || seen(view, choice.pod)
                                        .filter(its -> !its.isPending())
                                        .isPresent());
        ClusterView with = view;
        for (Choice choice : choices.values()) {
            if (choice.pod.namespace().equals(pod.namespace())
                    && choice.pod.owner().equals(pod.owner())
                    && !choice.pod.name().equals(pod.name())) {
                // One watch tells the pods in order. If it has this one, a sibling that it lacks is
                // gone.
                Optional<PodState> sibling =
                        seen(view, choice.pod)
                                .or(() ->
                                        Optional.of(choice.pod)
                                                .filter(_ -> seen(view, pod).isEmpty()));
                if (sibling.isPresent()) {
                    with =
                            with.apply(
                                    new Change.PodPut(
                                            sibling.get().reservedOn(Optional.of(choice.node))));
                }
            }
        }
        return with;
    }

    private static Optional<PodState> seen(ClusterView view, PodState pod) {
        return Optional.ofNullable(view.pod(pod.namespace(), pod.name()))
                .filter(its -> its.uid().equals(pod.uid()));
    }
}
