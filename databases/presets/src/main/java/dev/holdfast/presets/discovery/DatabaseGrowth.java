package dev.holdfast.presets.discovery;

import dev.holdfast.presets.recognition.DatabaseSettings;
import dev.holdfast.presets.recognition.RecognisedDatabase;
import dev.holdfast.presets.recognition.Workload;
import dev.holdfast.view.PodState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What presets say that more pods would be, whichever policy judges the database. */
public final class DatabaseGrowth {
    /** By {@code namespace/name} of a StatefulSet. */
    private final Map<String, Boolean> joins = new HashMap<>();

    private final Set<String> unreplicated = new HashSet<>();

    DatabaseGrowth() {}

    /** Whether the next pods of a StatefulSet join as copies; empty where no preset says. */
    public Optional<Boolean> joins(String statefulSet) {
        return Optional.ofNullable(joins.get(statefulSet));
    }

    /** Whether a pod is of a role that has one copy, however many members it gets. */
    public boolean isUnreplicated(PodState pod) {
        return unreplicated.contains(pod.key());
    }

    void add(RecognisedDatabase database, DatabaseSettings settings) {
        database.preset()
                .joins()
                .ifPresent(condition ->
                        database.pods().stream()
                                .filter(pod -> pod.ordinal().isPresent())
                                .forEach(pod ->
                                        joins.computeIfAbsent(
                                                Workload.ownerKey(pod),
                                                _ -> condition.holds(settings.of(List.of(pod))))));
    }

    void addUnreplicated(PresetPolicy made) {
        made.unreplicatedPods().forEach(pod -> unreplicated.add(pod.key()));
    }
}
