package dev.holdfast.cluster.rest;

import dev.holdfast.cluster.document.DocumentReader;
import dev.holdfast.cluster.document.UnreadableDocumentException;
import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.cluster.object.PersistentVolume;
import dev.holdfast.cluster.object.StorageFact;
import dev.holdfast.cluster.storage.CopyIndex.Trust;
import dev.holdfast.cluster.storage.RestReader;
import dev.holdfast.cluster.storage.RestRequests;
import dev.holdfast.cluster.storage.StorageProfile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps Holdfast up to date with one storage system that lists the copies of its volumes only
 * through a REST API, and so cannot be watched. It polls the server in <i>rounds</i>, each of which
 * makes all requests of the storage profile, and waits longer after failures.
 *
 * <p>A round can be seconds old when a pod is scheduled. So single volumes are also read between
 * rounds, when a pod needs them or the server sends an event. The {@link Listener} gets only what
 * has changed, and enters it into Holdfast's view of the cluster.
 */
public final class RestSource implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RestSource.class);

    /** How long a pod may wait for a read of its volumes. */
    public static final Duration PATIENCE = Duration.ofMillis(300);

    /** The most volume names in one query, which must fit the 8 kB of a usual request line. */
    private static final int AT_ONCE = 50;

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    /** A stream of events is opened again when it says nothing for so many rounds. */
    private static final int SILENT_ROUNDS = 20;

    private final RestEndpoint endpoint;
    private final Listener listener;
    private final RestClient client;
    private final Backoff backoff;
    private final Semaphore earlyRound = new Semaphore(0);
    private final List<EventStream> events = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private final ToldFacts told = new ToldFacts();
    private final Optional<RestRequests.OneVolume> oneVolume;
    private final VolumeReads reads;

    /** The answers of the last round that copies are joined with. */
    private volatile Map<String, Map<String, Map<?, ?>>> linked = Map.of();

    private volatile boolean answered;
    private volatile long heard = System.nanoTime();
    private volatile @Nullable String problem;

    private RestSource(RestEndpoint endpoint, Listener listener, RandomGenerator random) {
        this.endpoint = endpoint;
        this.listener = listener;
        this.client = new RestClient(endpoint);
        this.oneVolume = endpoint.profile().rest().flatMap(RestRequests::oneVolume);
        this.reads =
                new VolumeReads(
                        this::readVolumes,
                        oneVolume.flatMap(RestRequests.OneVolume::parameter).isPresent()
                                ? AT_ONCE
                                : 1,
                        earlyRound::release);
        Duration poll = endpoint.timing().poll();
        this.backoff =
                new Backoff(
                        poll.compareTo(SECOND) < 0 ? poll : SECOND,
                        poll.compareTo(MINUTE) < 0 ? MINUTE : poll,
                        random);
    }

    /** Starts polling in the background, and returns at once. */
    public static RestSource start(
            RestEndpoint endpoint, Listener listener, RandomGenerator random) {
        RestSource source = new RestSource(endpoint, listener, random);
        String name = "holdfast-storage-" + endpoint.profile().name();
        source.threads.add(Thread.ofVirtual().name(name).unstarted(source::run));
        source.threads.add(Thread.ofVirtual().name(name + "-volumes").unstarted(source.reads));
        for (String path : endpoint.profile().rest().orElseThrow().events()) {
            EventStream stream =
                    new EventStream(source.client, path, source.backoff, source::event);
            source.events.add(stream);
            source.threads.add(Thread.ofVirtual().name(name + path).unstarted(stream));
        }
        source.threads.forEach(Thread::start);
        return source;
    }

    /** Receives the changes of each answer, from one of the source's threads at a time. */
    public interface Listener {
        /**
         * Called when a round has succeeded.
         *
         * @param changed the new facts of each object that changed; an empty list if the object is
         *     gone
         * @param at {@link System#nanoTime} of the round's end, for {@link RestSource#heard(long)}
         */
        void answered(RestSource source, Map<ObjectId, List<StorageFact>> changed, long at);

        /**
         * Called when single volumes were read. The listener runs {@code done} once the view has
         * these changes.
         */
        void read(Map<ObjectId, List<StorageFact>> changed, Runnable done);
    }

    /** The name by which a volume is read alone; empty if it cannot be. */
    public Optional<String> nameOf(PersistentVolume volume) {
        return oneVolume
                .filter(_ -> profile().speaksFor(volume))
                .map(_ -> RestRequests.OneVolume.nameIn(profile().join().key(volume)))
                .filter(name -> !name.isEmpty());
    }

    /**
     * Starts a read of the volume with this {@link #nameOf name}. The result completes when that is
     * over, however it ended.
     */
    public CompletableFuture<?> read(String volume) {
        return reads.now(volume);
    }

    /**
     * Whether a read of single volumes is worth waiting for: the last round succeeded, and reads
     * are not slow.
     */
    public boolean isQuick() {
        return problem == null && !reads.isSlow();
    }

    /**
     * Handles a server-sent event: reads the volume that it names, or else asks for an early round.
     */
    private void event(String data) {
        oneVolume
                .flatMap(RestRequests.OneVolume::event)
                .flatMap(path -> parsed(data).map(path::text))
                .filter(name -> !name.isEmpty())
                .ifPresentOrElse(reads::soon, earlyRound::release);
    }

    private static Optional<Object> parsed(String data) {
        try {
            return Optional.ofNullable(
                    DocumentReader.value(
                            new ByteArrayInputStream(data.getBytes(StandardCharsets.UTF_8)),
                            "event"));
        } catch (UnreadableDocumentException _) {
            return Optional.empty();
        }
    }

    /**
     * Reads some volumes, and passes their changes to the listener. Their copies are joined with
     * the answers of the last round, so without a successful round this only asks for an early one.
     */
    private void readVolumes(Set<String> names, Runnable done)
            throws IOException, InterruptedException {
        if (!answered || problem != null) {
            earlyRound.release();
            done.run();
            return;
        }
        long start = System.nanoTime();
        RestRequests.OneVolume how = oneVolume.orElseThrow();
        var objects = new RestRound(client, profile()).volumes(how, names);
        synchronized (told) {
            listener.read(
                    told.volumes(
                            RestReader.read(profile(), Map.of(how.request(), objects), linked),
                            start),
                    done);
        }
    }

    private void run() {

        int failures = 0;
        try {
            while (!Thread.currentThread().isInterrupted()) {
                failures = pollOnce() ? 0 : failures + 1;
                events.forEach(stream ->
                        stream.endIfSilent(endpoint.timing().poll().multipliedBy(SILENT_ROUNDS)));
                pause(failures);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Makes one round, passes its changes to the listener, and returns whether it succeeded. */
    private boolean pollOnce() throws InterruptedException {
        try {
            long start = System.nanoTime();
            Map<ObjectId, List<StorageFact>> facts = new HashMap<>();
            var answers =
                    new RestRound(client, profile())
                            .read((id, said) -> {
                                synchronized (told) {
                                    told.share(id, said, facts);
                                }
                            });
            synchronized (told) {
                linked = answers;
                // Where a newer read of one volume disagrees with the round, that volume is read
                // again.
                listener.answered(this, told.round(facts, start, reads::soon), System.nanoTime());
            }
            problem = null;
            return true;
        } catch (IOException e) {
            failed(String.valueOf(e.getMessage()));
        } catch (RuntimeException e) {
            LOG.atError().setCause(e).addKeyValue("source", name()).log("round failed");
            failed(e.toString());
        }
        return false;
    }

    private void failed(String message) {
        if (problem == null) {
            LOG.atWarn()
                    .addKeyValue("source", name())
                    .log("the storage system does not answer: {}", message);
        }
        problem = message;
    }

    /** Waits for the next round. An event shortens the wait, but not after a failure. */
    private void pause(int failures) throws InterruptedException {
        if (failures > 0) {
            Thread.sleep(backoff.after(failures));
            return;
        }
        Duration poll = endpoint.timing().poll();
        if (earlyRound.tryAcquire(poll.toMillis(), TimeUnit.MILLISECONDS)) {
            // One round for the many events of one thing that happened.
            Thread.sleep(poll.compareTo(SECOND.multipliedBy(10)) < 0 ? poll.dividedBy(10) : SECOND);
            earlyRound.drainPermits();
        }
    }

    /** Returns the storage profile that says what is asked and how the answers are read. */
    public StorageProfile profile() {
        return endpoint.profile();
    }

    /** Returns the name of this source in messages and metrics. */
    public String name() {
        return profile().name();
    }

    /**
     * Records that the view has all changes of the round that ended at a {@link System#nanoTime}.
     */
    public void heard(long at) {
        heard = at;
        answered = true;
    }

    /** Whether the view has the changes of at least one whole round. */
    public boolean isAnswered() {
        return answered;
    }

    /**
     * Returns the time since the end of the last successful round, or since the start if there was
     * none.
     */
    public Duration age() {
        return Duration.ofNanos(System.nanoTime() - heard);
    }

    /** Why the last round failed, empty when it succeeded. */
    public Optional<String> problem() {
        return Optional.ofNullable(problem);
    }

    /** Returns how far the server's last answers can be trusted, by their age. */
    public Trust trust() {
        String why = problem().map(text -> ": " + text).orElse("");
        RestEndpoint.Timing timing = endpoint.timing();
        if (!answered) {
            return new Trust.Lost("has not answered yet" + why);
        }
        Duration age = age();
        if (age.compareTo(timing.lostAfter()) > 0) {
            return new Trust.Lost(
                    "gave no good answer for longer than " + timing.lostAfter() + why);
        }
        return age.compareTo(timing.staleAfter()) > 0 ? new Trust.Stale() : new Trust.Fresh();
    }

    /** Ends all requests. The listener is not called after that. */
    @Override
    public void close() {
        events.forEach(EventStream::end);
        threads.forEach(Thread::interrupt);
        client.close();
    }
}
