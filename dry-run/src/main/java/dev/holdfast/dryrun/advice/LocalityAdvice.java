package dev.holdfast.dryrun.advice;

import dev.holdfast.dryrun.text.Lines;
import dev.holdfast.placement.LocalityDecision;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.VolumeInUse;
import dev.holdfast.status.DataDistance;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.Schedulers;
import dev.holdfast.whatif.PodPlaces;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The pods that a restart would bring to their data. Each is tried alone.
 *
 * @param restarts by name
 * @param untried how many more pods are away from their data, and were not tried
 */
public record LocalityAdvice(List<Restart> restarts, int untried) {

    /** Nothing to say. */
    public static final LocalityAdvice NONE = new LocalityAdvice(List.of(), 0);

    /** Each costs a look at every node. */
    private static final int MOST = 500;

    public LocalityAdvice {
        restarts = List.copyOf(restarts);
    }

    /**
     * A pod, its node, and the node with its data that the next pod would get.
     *
     * @param pod {@code namespace/name}
     */
    public record Restart(String pod, String from, String to) {}

    /**
     * Tries the pods that are away from their data.
     *
     * @param view with the policies that the cluster has, and no assumed ones
     * @param shown takes the key of a pod
     */
    public static LocalityAdvice of(ClusterView view, Predicate<String> shown, Instant now) {
        List<PodState> away = new ArrayList<>();
        view.forEachPod(pod -> {
            if (DataDistance.of(view, pod)
                            .filter(distance -> distance != DataDistance.BESIDE)
                            .isPresent()
                    && isSteered(view, pod)
                    && shown.test(pod.key())) {
                away.add(pod);
            }
        });
        return new LocalityAdvice(
                away.stream()
                        .sorted(Comparator.comparing(PodState::key))
                        .limit(MOST)
                        .flatMap(pod -> restart(view, pod, now).stream())
                        .toList(),
                Math.max(0, away.size() - MOST));
    }

    /** Whether another pod takes its place and its data, and Holdfast is asked about that one. */
    private static boolean isSteered(ClusterView view, PodState pod) {
        return pod.owner()
                        .filter(owner -> !Set.of("Job", "DaemonSet").contains(owner.kind()))
                        .isPresent()
                && Schedulers.of(WellKnown.SCHEDULER).willAskAbout(pod)
                && DataVolume.allOf(view, pod).stream().noneMatch(data -> data.goesWith(pod))
                && VolumeInUse.of(view, pod).isEmpty()
                && (LocalityDecision.covers(view, pod) || !view.policiesOf(pod).isEmpty());
    }

    /** Each of the best nodes must have the data: kube-scheduler may choose any of them. */
    private static Optional<Restart> restart(ClusterView view, PodState pod, Instant now) {
        PodPlaces places = PodPlaces.of(view, pod, now);
        return places.best()
                .filter(best ->
                        places.possible()
                                .filter(one ->
                                        places.decision()
                                                        .compare(one.id(), view.nodeId(best.name()))
                                                >= 0)
                                .allMatch(one ->
                                        DataDistance.on(view, pod, one.node())
                                                .equals(Optional.of(DataDistance.BESIDE))))
                .map(best -> new Restart(pod.key(), pod.node().orElseThrow(), best.name()));
    }

    void addTo(Lines lines) {
        if (!restarts.isEmpty()) {
            lines.gap().add("", "A restart would bring these pods to their data:");
            lines.table(
                    List.of("POD", "NODE", "NODE WITH A COPY"),
                    2,
                    restarts.stream().map(one -> List.of(one.pod, one.from, one.to)).toList());
            lines.add(
                    "  ",
                    "A pod is down while it restarts. Check each with holdfast drain-check NAMESPACE/POD, and delete one pod at a time.");
        }
        if (untried > 0) {
            lines.gap()
                    .add(
                            "",
                            "More pods are away from their data, and were not tried: %d. Ask about one namespace with -n."
                                    .formatted(untried));
        }
    }
}
