package dev.holdfast.presets.recognition;

import dev.holdfast.policy.WellKnown;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * With the annotation {@link WellKnown#DATA}, a user says what a workload's data needs: {@code
 * majority}, {@code one-copy} or {@code none}. This class reads it once for a list of pods, from
 * each pod's StatefulSet or Deployment, or else from the pod.
 */
public final class DataAnnotations {
    /** The value for a workload whose data nobody would miss. */
    public static final String NONE = "none";

    /** The value for a workload that needs most of its pods. */
    public static final String MAJORITY = "majority";

    /** The value for a workload that works with any one of its pods. */
    public static final String ONE_COPY = "one-copy";

    /** The annotation's value in lower case, by the key of each pod that has one. */
    private final Map<String, String> words = new HashMap<>();

    /** The StatefulSets with a pod that may keep data, {@code namespace/name}. */
    private final Set<String> keeping = new HashSet<>();

    public DataAnnotations(ClusterView view, PresetResources resources, List<PodState> pods) {
        for (PodState pod : pods) {
            Workload.annotation(view, resources, pod)
                    .ifPresent(value -> words.put(pod.key(), value));
            if (pod.ordinal().isPresent() && !NONE.equals(words.get(pod.key()))) {
                keeping.add(Workload.ownerKey(pod));
            }
        }
    }

    public boolean has(PodState pod) {
        return words.containsKey(pod.key());
    }

    /** Whether a pod's annotation says that each member has all data. */
    public boolean statesCopies(PodState pod) {
        return Set.of(MAJORITY, ONE_COPY).contains(words.getOrDefault(pod.key(), NONE));
    }

    /** The different values that some pods have, sorted. */
    public Set<String> of(List<PodState> pods) {
        Set<String> all = new TreeSet<>();
        pods.stream().filter(this::has).forEach(pod -> all.add(words.get(pod.key())));
        return all;
    }

    /**
     * Whether the annotation says that a pod keeps data; empty without the annotation. On a
     * StatefulSet's pod, {@code none} counts only if all its pods have it, so that no pod leaves
     * the quorum alone.
     */
    public Optional<Boolean> keepsData(PodState pod) {
        return Optional.ofNullable(words.get(pod.key()))
                .map(word ->
                        !word.equals(NONE)
                                || (pod.ordinal().isPresent()
                                        && keeping.contains(Workload.ownerKey(pod))));
    }
}
