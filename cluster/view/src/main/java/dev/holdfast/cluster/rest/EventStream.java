package dev.holdfast.cluster.rest;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Listens to a storage system's stream of server-sent events (HTML Living Standard, section 9.2),
 * so that a change is noticed before the next poll. It passes the data of each event to a callback.
 *
 * <p>It connects again when the stream ends or is silent for too long. Events may have been missed
 * meanwhile, so each new connection is reported as an event without data.
 */
final class EventStream implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(EventStream.class);

    /** The most bytes that are kept of one event. The rest is dropped. */
    private static final int LONGEST = 4096;

    private final RestClient client;
    private final String path;
    private final Backoff backoff;
    private final Consumer<String> happened;
    private volatile @Nullable InputStream open;
    private volatile boolean ended;
    private volatile long heard = System.nanoTime();

    EventStream(RestClient client, String path, Backoff backoff, Consumer<String> happened) {
        this.client = client;
        this.path = path;
        this.backoff = backoff;
        this.happened = happened;
    }

    @Override
    public void run() {
        int failures = 0;
        while (!ended && !Thread.currentThread().isInterrupted()) {
            try {
                try (InputStream stream = client.events(path)) {
                    heard = System.nanoTime();
                    open = stream;
                    happened.accept("");
                    if (listen(stream)) {
                        failures = 0;
                    }
                } catch (IOException e) {
                    LOG.atDebug().addKeyValue("path", path).log("no events: {}", e.getMessage());
                } finally {
                    open = null;
                }
                // A stream that ended normally counts too, so each new connection waits a little.
                failures++;
                Thread.sleep(backoff.after(failures));
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Reads a stream to its end, and returns whether any byte arrived. */
    private boolean listen(InputStream stream) throws IOException {
        byte[] buffer = new byte[4096];
        boolean any = false;
        boolean startOfLine = true;
        boolean hasField = false;
        ByteArrayOutputStream lines = new ByteArrayOutputStream();
        while (true) {
            int read = stream.read(buffer);
            if (read < 0) {
                return any;
            }
            any = true;
            heard = System.nanoTime();
            for (int i = 0; i < read; i++) {
                byte b = buffer[i];
                if (lines.size() < LONGEST) {
                    lines.write(b);
                }
                if (b == '\n') {
                    // An empty line ends an event.
                    if (startOfLine && hasField) {
                        happened.accept(data(lines.toString(StandardCharsets.UTF_8)));
                        hasField = false;
                    }
                    if (startOfLine) {
                        lines.reset();
                    }
                    startOfLine = true;
                } else if (b != '\r') {
                    // A line that begins with a colon is a comment, which keeps the stream alive.
                    hasField |= startOfLine && b != ':';
                    startOfLine = false;
                }
            }
        }
    }

    private static String data(String event) {
        return event.lines()
                .filter(line -> line.startsWith("data:"))
                .map(line -> line.substring("data:".length()))
                .collect(Collectors.joining("\n"));
    }

    /** Stops connecting again. A stream that is open ends when the {@link RestClient} is closed. */
    void end() {
        ended = true;
    }

    /** Closes the stream if no byte has arrived within a limit, because the server may be gone. */
    void endIfSilent(Duration limit) {
        @Nullable InputStream stream = open;
        if (stream != null && System.nanoTime() - heard > limit.toNanos()) {
            try {
                stream.close();
            } catch (IOException e) {
                LOG.atDebug().setCause(e).log("stream of events did not close");
            }
        }
    }
}
