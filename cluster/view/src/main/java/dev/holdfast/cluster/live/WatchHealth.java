package dev.holdfast.cluster.live;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * When the API server or a watch falls silent, the view of the cluster looks as before but goes out
 * of date. This class records when each was last heard, and so tells whether the view can still be
 * believed. Any thread may ask.
 */
final class WatchHealth {
    private static final Logger LOG = LoggerFactory.getLogger(WatchHealth.class);

    private final Duration lostAfter;
    private volatile long answered = System.nanoTime();
    private volatile @Nullable String unanswered;
    private volatile Oldest oldest = new Oldest("", System.nanoTime());
    private @Nullable String disbelief;

    WatchHealth(Duration lostAfter) {
        this.lostAfter = lostAfter;
    }

    /** The source that every rule needs and that is silent for the longest time. */
    private record Oldest(String place, long heard) {}

    /** {@link System#nanoTime} of the API server's last answer. */
    long answered() {
        return answered;
    }

    /** The API server answered. */
    void answeredNow() {
        answered = System.nanoTime();
        unanswered = null;
    }

    /** The API server did not answer. */
    void unanswered(String cause) {
        unanswered = cause;
    }

    /** Why the API server did not answer the last time; null if it did. */
    @Nullable String unanswered() {
        return unanswered;
    }

    /** How long the API server, or a resource that every rule needs, was not heard. */
    Duration silence() {
        return since(Math.min(answered, oldest.heard()));
    }

    /** Returns why the view is too old to believe; null if it is not. */
    @Nullable String tooOld() {
        if (since(answered).compareTo(lostAfter) > 0) {
            return "the API server does not answer";
        }
        Oldest now = oldest;
        return since(now.heard()).compareTo(lostAfter) > 0
                ? now.place() + " cannot be watched"
                : null;
    }

    /**
     * Whether the watch of policies and the API server were both heard within {@code lostAfter}.
     */
    boolean knowsPolicies(List<ResourceWatch> sources) {
        return sources.stream()
                .filter(source -> source.resource().equals(Kinds.POLICY))
                .mapToLong(source -> Math.min(source.heard(), answered))
                .anyMatch(heard -> since(heard).compareTo(lostAfter) <= 0);
    }

    private static Duration since(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos);
    }

    /**
     * Finds the watch that is silent for the longest time. For one thread only.
     *
     * @param needed the watches that every rule needs
     * @param complete whether everything was listed once
     */
    void lookAt(List<ResourceWatch> needed, boolean complete) {
        Oldest found = new Oldest("", System.nanoTime());
        for (ResourceWatch watch : needed) {
            long heard = watch.heard();
            found = heard < found.heard() ? new Oldest(watch.place(), heard) : found;
        }
        oldest = found;
        sayWhetherBelieved(complete ? tooOld() : null);
    }

    private void sayWhetherBelieved(@Nullable String now) {
        if (Objects.equals(now, disbelief)) {
            return;
        }
        disbelief = now;
        if (now == null) {
            LOG.atInfo().log("the view is fresh again");
        } else {
            LOG.atWarn().log("the view is too old: {}", now);
        }
    }
}
