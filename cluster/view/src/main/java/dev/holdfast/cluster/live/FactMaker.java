package dev.holdfast.cluster.live;

import dev.holdfast.view.ClusterView;
import dev.holdfast.view.DatabaseFacts;
import dev.holdfast.view.PodState;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Presets describe database software, and tell from a namespace's objects how healthy its databases
 * are and what they depend on. This interface lets a {@link LiveView} get those {@link
 * DatabaseFacts} without depending on the presets. The thread that updates the view calls it.
 */
@FunctionalInterface
public interface FactMaker {
    /** Recognises no database software, and so makes no facts. */
    FactMaker NONE = (_, _, _, _) -> new Made(DatabaseFacts.NONE, Set.of(), "", "");

    /**
     * What was found in a namespace.
     *
     * @param lookedAt the other namespaces in which this one's databases may depend on a database
     * @param outline a value that changes when the namespaces that depend on this one need new
     *     facts
     * @param members a value that changes when the answers for those namespaces may change
     */
    record Made(DatabaseFacts facts, Set<String> lookedAt, Object outline, Object members) {}

    /**
     * Makes the facts of one namespace.
     *
     * @param offered whether the databases of another namespace may depend on one in this namespace
     */
    Made of(ClusterView view, String namespace, boolean offered, OperatorObjects objects);

    /** Whether a preset may read the settings of a pod. If not, the view may drop them. */
    default boolean mayRead(PodState pod) {
        return true;
    }

    /** Is told that the facts of a namespace are no longer needed. */
    default void forget(String namespace) {}

    /**
     * Makes no facts, but keeps the settings of these pods, for a caller that finds databases
     * itself.
     */
    static FactMaker keepingSettingsOf(Predicate<PodState> known) {
        return new FactMaker() {
            @Override
            public Made of(
                    ClusterView view, String namespace, boolean offered, OperatorObjects objects) {
                return NONE.of(view, namespace, offered, objects);
            }

            @Override
            public boolean mayRead(PodState pod) {
                return known.test(pod);
            }
        };
    }
}
