package dev.holdfast.cluster.live;

import dev.holdfast.view.ClusterView;
import dev.holdfast.view.DatabaseFacts;
import dev.holdfast.view.PodState;
import java.util.Set;
import java.util.function.Predicate;

/** Makes the {@link DatabaseFacts} of a live view. The thread that makes views calls it. */
@FunctionalInterface
public interface FactMaker {
    /** Knows no software. */
    FactMaker NONE = (_, _, _, _) -> new Made(DatabaseFacts.NONE, Set.of(), "", "");

    /**
     * What was found in a namespace.
     *
     * @param lookedAt the other namespaces in which its databases may need one
     * @param outline differs when those that look at this namespace must get their facts again
     * @param members differs when the answers for those may differ
     */
    record Made(DatabaseFacts facts, Set<String> lookedAt, Object outline, Object members) {}

    /**
     * The facts of one namespace.
     *
     * @param offered whether the databases of another namespace look at this one
     */
    Made of(ClusterView view, String namespace, boolean offered, OperatorObjects objects);

    /** Whether it may read the settings of a pod. */
    default boolean mayRead(PodState pod) {
        return true;
    }

    /** Nobody looks at a namespace any more. */
    default void forget(String namespace) {}

    /** Makes no facts, for whoever finds the databases itself. */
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
