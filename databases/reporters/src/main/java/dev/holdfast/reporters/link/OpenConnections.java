package dev.holdfast.reporters.link;

import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.targets.Pod;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What one round has opened, by member. Safe for concurrent use. */
final class OpenConnections {
    private final Map<String, List<Closeable>> open = new HashMap<>();
    private final Map<String, Unanswered> givenUp = new HashMap<>();
    private boolean closed;

    /** Takes a connection before it is made, or throws if it must not be made. */
    synchronized void add(Pod pod, Closeable connection) throws Unanswered {
        Optional<Unanswered> refusal =
                closed ? Optional.of(FailureText.roundEnded()) : whyGivenUp(pod);
        if (refusal.isPresent()) {
            close(connection);
            throw refusal.get();
        }
        open.computeIfAbsent(pod.name(), _ -> new ArrayList<>()).add(connection);
    }

    /** Ends all with a member for this round, so that its silence costs time only once. */
    synchronized void giveUp(Pod pod, Unanswered why) {
        givenUp.putIfAbsent(pod.name(), why);
        open.getOrDefault(pod.name(), List.of()).forEach(OpenConnections::close);
        open.remove(pod.name());
    }

    synchronized Optional<Unanswered> whyGivenUp(Pod pod) {
        return Optional.ofNullable(givenUp.get(pod.name()));
    }

    synchronized void close() {
        closed = true;
        open.values().forEach(all -> all.forEach(OpenConnections::close));
        open.clear();
    }

    private static void close(Closeable connection) {
        try {
            connection.close();
        } catch (IOException _) {
            // It is gone either way.
        }
    }
}
