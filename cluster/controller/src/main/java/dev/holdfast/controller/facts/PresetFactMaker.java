package dev.holdfast.controller.facts;

import dev.holdfast.cluster.live.FactMaker;
import dev.holdfast.cluster.live.OperatorObjects;
import dev.holdfast.presets.discovery.NamespaceFacts;
import dev.holdfast.presets.facts.OfferedDatabases;
import dev.holdfast.presets.format.Preset;
import dev.holdfast.presets.recognition.ReadPods;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The facts of presets for a live view. It remembers what the needed namespaces offer. */
public final class PresetFactMaker implements FactMaker {
    private final Supplier<List<Preset>> presets;
    private final Map<String, OfferedDatabases> offers = new HashMap<>();
    private @Nullable Predicate<PodState> known;

    /**
     * @param presets asked only once a namespace has a policy
     */
    public PresetFactMaker(Supplier<List<Preset>> presets) {
        this.presets = presets;
    }

    @Override
    public Made of(ClusterView view, String namespace, boolean offered, OperatorObjects objects) {
        NamespaceFacts found =
                NamespaceFacts.of(
                        view,
                        namespace,
                        presets.get(),
                        new WatchedResources(objects),
                        other -> offers.getOrDefault(other, OfferedDatabases.NOTHING),
                        offered);
        offers.compute(namespace, (_, _) -> offered ? found.offer() : null);
        return new Made(
                found.facts(),
                found.lookedAt(),
                found.offer().outline(),
                found.offer().databases());
    }

    @Override
    public boolean mayRead(PodState pod) {
        if (known == null) {
            known = new ReadPods(presets.get());
        }
        return known.test(pod);
    }

    @Override
    public void forget(String namespace) {
        offers.remove(namespace);
    }
}
