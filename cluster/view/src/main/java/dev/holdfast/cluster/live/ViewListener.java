package dev.holdfast.cluster.live;

import dev.holdfast.view.ClusterView;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Told when there is a new view, first when it is complete. */
@FunctionalInterface
public interface ViewListener {
    /** Hears nothing. */
    ViewListener NONE = (_, _, _, _, _) -> {};

    /**
     * Called on the one thread that makes views: it must return soon.
     *
     * @param view the newest
     * @param namespaces of which claims, volumes, policies or the protection changed
     * @param busy namespaces of which pods or StatefulSets changed
     * @param reports those that changed, as {@code namespace/name}
     * @param nodes whether nodes changed, which concerns every namespace
     */
    void changed(
            ClusterView view,
            Set<String> namespaces,
            Set<String> busy,
            Set<String> reports,
            boolean nodes);

    /** Only a {@link CommandView} tells this: a whole Node, or that it is gone. */
    default void node(String name, Optional<Map<?, ?>> object) {}
}
