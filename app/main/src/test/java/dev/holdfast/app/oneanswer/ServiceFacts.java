package dev.holdfast.app.oneanswer;

import dev.holdfast.presets.discovery.NamespaceFacts;
import dev.holdfast.presets.facts.OfferedDatabases;
import dev.holdfast.presets.format.Preset;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.DatabaseFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** The facts that an instance has once its watches stand still. */
public final class ServiceFacts {
    private ServiceFacts() {}

    /** A view with the facts of one namespace, and of those that it needs. */
    public static ClusterView added(
            ClusterView view, String namespace, List<Preset> presets, PresetResources resources) {
        List<Change> changes = new ArrayList<>();
        Function<String, OfferedDatabases> others =
                other -> {
                    NamespaceFacts needed =
                            NamespaceFacts.of(
                                    view,
                                    other,
                                    presets,
                                    resources,
                                    _ -> OfferedDatabases.NOTHING,
                                    true);
                    changes.add(new Change.FactsPut(other, needed.facts()));
                    return needed.offer();
                };
        DatabaseFacts own =
                NamespaceFacts.of(view, namespace, presets, resources, others, false).facts();
        ClusterView with = view.apply(new Change.FactsPut(namespace, own));
        for (Change change : changes) {
            with = with.apply(change);
        }
        return with;
    }
}
