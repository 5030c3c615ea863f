package dev.holdfast.guard;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs the same concurrent story again and again, each time with another order of its steps, until
 * every order was tried. A story's actors are threads of which one runs at a time; each stops
 * before a step and waits for its turn. Whatever else may go one way or the other, such as a lost
 * reply, is a choice as well, and tried both ways.
 */
final class Interleavings {
    /** What was chosen at each point of this run, and out of how many. */
    private final List<int[]> path = new ArrayList<>();

    private final int switches;
    private int depth;
    private final List<Actor> actors = new ArrayList<>();
    private final Semaphore returned = new Semaphore(0);
    private @Nullable Throwable failure;

    private Interleavings(int switches) {
        this.switches = switches;
    }

    private final class Actor {
        final Semaphore turn = new Semaphore(0);
        final Thread thread;
        boolean ended;

        Actor(Runnable body) {
            thread =
                    Thread.ofVirtual()
                            .unstarted(() -> {
                                turn.acquireUninterruptibly();
                                try {
                                    body.run();
                                } catch (Throwable e) {
                                    failure = e;
                                }
                                ended = true;
                                returned.release();
                            });
        }
    }

    /** One run. */
    interface Story {
        /** The actors; they call {@link Interleavings#step} before whatever others can notice. */
        List<Runnable> actors();

        /** Throws when something is wrong in the end. */
        void check();
    }

    /**
     * Tries every order with at most so many switches away from an actor that could go on.
     *
     * @return how many orders there are
     */
    static long explore(int switches, Function<Interleavings, Story> stories) {
        // Turns between virtual threads need no call of the operating system.
        try {
            return CompletableFuture.supplyAsync(
                            () -> all(switches, stories), Thread::startVirtualThread)
                    .join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof AssertionError found) {
                throw found;
            }
            throw e;
        }
    }

    private static long all(int switches, Function<Interleavings, Story> stories) {
        Interleavings run = new Interleavings(switches);
        long runs = 0;
        do {
            runs++;
            run.once(stories.apply(run));
        } while (run.next());
        return runs;
    }

    private void once(Story story) {
        depth = 0;
        actors.clear();
        failure = null;
        story.actors().forEach(body -> actors.add(new Actor(body)));
        actors.forEach(actor -> actor.thread.start());
        int left = switches;
        @Nullable Actor last = null;
        while (true) {
            List<Actor> open =
                    new ArrayList<>(actors.stream().filter(actor -> !actor.ended).toList());
            if (open.isEmpty()) {
                break;
            }
            boolean goesOn = last != null && !last.ended;
            if (goesOn) {
                open.remove(last);
                open.addFirst(last);
            }
            int chosen = goesOn && left == 0 ? 0 : choose(open.size());
            left -= goesOn && chosen > 0 ? 1 : 0;
            last = open.get(chosen);
            last.turn.release();
            returned.acquireUninterruptibly();
        }
        if (failure != null) {
            throw new AssertionError("an actor failed, at " + this, failure);
        }
        try {
            story.check();
        } catch (AssertionError e) {
            throw new AssertionError(e.getMessage() + ", at " + this, e);
        }
    }

    /** Waits until it is the actor's turn again. */
    void step() {
        Actor me =
                actors.stream()
                        .filter(actor -> actor.thread == Thread.currentThread())
                        .findFirst()
                        .orElseThrow();
        returned.release();
        me.turn.acquireUninterruptibly();
    }

    /** One of so many ways to go on, each of them in some run. */
    int choose(int ways) {
        if (depth == path.size()) {
            path.add(new int[] {0, ways});
        }
        return path.get(depth++)[0];
    }

    /** The next path in order; false after the last. */
    private boolean next() {
        while (!path.isEmpty()) {
            int[] end = path.getLast();
            if (++end[0] < end[1]) {
                return true;
            }
            path.removeLast();
        }
        return false;
    }

    @Override
    public String toString() {
        return "path " + path.stream().map(each -> each[0] + "/" + each[1]).toList();
    }
}
