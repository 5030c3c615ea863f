package dev.holdfast.cluster.live;

import dev.holdfast.view.ClusterView;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Is told when a {@link LiveView} has a new view (snapshot of the cluster), and what has changed,
 * so that it need not check everything again. The first call comes when the view is complete.
 */
@FunctionalInterface
public interface ViewListener {
    /** Hears nothing. */
    ViewListener NONE = (_, _, _, _, _) -> {};

    /**
     * Receives a new view. The one thread that updates the view calls it, so it must return soon.
     *
     * @param view the newest view
     * @param namespaces the namespaces in which claims, volumes, policies or the protection changed
     * @param busy the namespaces in which pods or StatefulSets changed
     * @param reports the DataReports that changed, as {@code namespace/name}
     * @param nodes whether nodes changed, which concerns every namespace
     */
    void changed(
            ClusterView view,
            Set<String> namespaces,
            Set<String> busy,
            Set<String> reports,
            boolean nodes);

    /**
     * Receives a whole Node object, or empty if it was deleted. Only a {@link CommandView} passes
     * the objects.
     */
    default void node(String name, Optional<Map<?, ?>> object) {}
}
