package dev.holdfast.presets.recognition;

import dev.holdfast.policy.WellKnown;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** What the annotation {@link WellKnown#DATA} says about pods. */
public final class DataAnnotations {
    /** For a workload whose data nobody would miss. */
    public static final String NONE = "none";

    /** For one that works with any one member. */
    public static final String ONE_COPY = "one-copy";

    /** By the keys of the pods that have it. */
    private final Map<String, String> words = new HashMap<>();

    /** The StatefulSets with a pod that may keep data, {@code namespace/name}. */
    private final Set<String> keeping = new HashSet<>();

    public DataAnnotations(ClusterView view, PresetResources resources, List<PodState> pods) {
        for (PodState pod : pods) {
            Workload.annotation(view, resources, pod)
                    .ifPresent(text -> words.put(pod.key(), text.strip().toLowerCase(Locale.ROOT)));
            if (pod.ordinal().isPresent() && !NONE.equals(words.get(pod.key()))) {
                keeping.add(Workload.ownerKey(pod));
            }
        }
    }

    public boolean has(PodState pod) {
        return words.containsKey(pod.key());
    }

    /** The different values that some pods have, sorted. */
    public Set<String> of(List<PodState> pods) {
        Set<String> all = new TreeSet<>();
        pods.stream().filter(this::has).forEach(pod -> all.add(words.get(pod.key())));
        return all;
    }

    /** Empty without the annotation. No pod leaves its StatefulSet's quorum by having it alone. */
    public Optional<Boolean> keepsData(PodState pod) {
        return Optional.ofNullable(words.get(pod.key()))
                .map(word ->
                        !word.equals(NONE)
                                || (pod.ordinal().isPresent()
                                        && keeping.contains(Workload.ownerKey(pod))));
    }
}
