package dev.holdfast.eviction.members;

import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.reason.Reason;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Durability;
import dev.holdfast.view.PodState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Judges pods that stop one after the other, in a database that does not fill a member again. Each
 * stop may be safe today, and yet all data is gone after the last. For example, two Prometheus
 * replicas on emptyDirs lose all metrics in a rolling update. For one question and one thread.
 */
public final class UnfilledMembers {

    private final ClusterView view;
    private final Instant now;

    /** The members that have been emptied so far, by the key of each of their policies. */
    private final Map<String, List<PodState>> emptied = new HashMap<>();

    public UnfilledMembers(ClusterView view, Instant now) {
        this.view = view;
        this.now = now;
    }

    /** Returns those of some pods that lose data when they stop, and do not get it back. */
    public List<PodState> among(Collection<PodState> pods) {
        return pods.stream()
                .filter(pod -> !Durability.of(view, pod).resyncs())
                .filter(pod ->
                        DataLoss.of(view, pod, new DataStep.Stop()).stream()
                                .anyMatch(DataLoss::isInVolume))
                .toList();
    }

    /**
     * Judges the stop of further pods after the earlier ones, and remembers them if it is allowed.
     */
    public EvictionAnswer add(Collection<PodState> pods) {
        List<PodState> next = among(pods);
        List<PodState> all =
                Stream.concat(
                                next.stream()
                                        .flatMap(this::policiesOf)
                                        .flatMap(policy ->
                                                emptied.getOrDefault(policy, List.of()).stream()),
                                next.stream())
                        .distinct()
                        .toList();
        EvictionAnswer answer =
                all.size() < 2
                        ? EvictionAnswer.ALLOWED
                        : Eviction.of(view, all, new PodAction.OnlyData(new DataStep.Stop()), now);
        if (answer.allowed()) {
            next.forEach(pod ->
                    policiesOf(pod)
                            .forEach(policy ->
                                    emptied.computeIfAbsent(policy, _ -> new ArrayList<>())
                                            .add(pod)));
        }
        return answer.withReasons(reason ->
                new Reason(
                        reason.code(),
                        "the database is not known to copy data back to a member that has restarted, so "
                                + reason.message(),
                        reason.field(),
                        reason.remedies()));
    }

    private Stream<String> policiesOf(PodState pod) {
        return view.policiesOf(pod).stream().map(policy -> policy.policy().key());
    }
}
