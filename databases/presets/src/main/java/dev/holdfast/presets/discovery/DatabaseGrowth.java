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

/**
 * Advice such as "add a replica" helps only if the new pod gets a copy of the data. In some
 * databases a new pod joins by itself, and in others it never becomes a copy. This class records
 * what presets, the descriptions of operators' and charts' databases, say about that. It also
 * covers databases that a written policy judges.
 */
public final class DatabaseGrowth {
    /** Whether new pods join as copies, by {@code namespace/name} of their StatefulSet. */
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
