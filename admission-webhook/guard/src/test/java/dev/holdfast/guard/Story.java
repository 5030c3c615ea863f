package dev.holdfast.guard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.testkit.Effort;
import dev.holdfast.view.ClusterView;
import java.io.IOException;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;

/**
 * Instances that act at once, each with the view from before all of it, and what must hold then.
 */
record Story(
        SharedState state,
        ClusterView old,
        List<Actor> all,
        BiConsumer<SharedState, ClusterView> holds)
        implements Interleavings.Story {
    /** What one instance, and the API server that asks it, does. */
    interface Actor {
        void act(SharedState state, ClusterView old) throws IOException;
    }

    /** Makes the API server of one run. */
    interface States extends BiFunction<Interleavings, ClusterView, SharedState> {}

    /** Tries the orders of the actors' steps: all of two, those with few switches of more. */
    static void explore(
            States states,
            ClusterView old,
            BiConsumer<SharedState, ClusterView> holds,
            Actor... actors) {
        explore(
                actors.length > 2
                        ? Integer.getInteger("holdfast.switches", Effort.of(1, 2))
                        : Integer.getInteger("holdfast.switches-of-two", Effort.of(2, 20)),
                states,
                old,
                holds,
                actors);
    }

    static void explore(
            int switches,
            States states,
            ClusterView old,
            BiConsumer<SharedState, ClusterView> holds,
            Actor... actors) {
        long orders =
                Interleavings.explore(
                        switches,
                        steps -> new Story(states.apply(steps, old), old, List.of(actors), holds));
        assertThat(orders).isGreaterThan(100);
    }

    /** A protocol that lacks a step must fail in some order. */
    static void assertFound(Runnable exploration) {
        assertThatThrownBy(exploration::run)
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("at path")
                .hasMessageNotContaining("an actor failed");
    }

    @Override
    public List<Runnable> actors() {
        return all.stream().<Runnable>map(actor -> () -> act(actor)).toList();
    }

    private void act(Actor actor) {
        try {
            actor.act(state, old);
        } catch (IOException _) {
            // The API server refuses what its webhook does not answer.
        }
    }

    @Override
    public void check() {
        holds.accept(state, old);
    }
}
