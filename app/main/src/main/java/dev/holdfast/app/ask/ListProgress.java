package dev.holdfast.app.ask;

import dev.holdfast.kube.ApiResource;
import java.io.Console;
import java.io.PrintWriter;
import java.io.Writer;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Shows one line on a terminal, such as "listing pods: 12,000", while a command reads a large
 * cluster. The line is erased at the end. Not thread-safe.
 */
final class ListProgress implements Consumer<ApiResource>, AutoCloseable {
    /** Most clusters are listed before the first line. */
    static final Duration PERIOD = Duration.ofSeconds(1);

    private static final String ERASE = "\r\u001B[K";

    private final PrintWriter terminal;
    private final LongSupplier nanos;
    private String listing = "";
    private int count;
    private long saidAt;
    private boolean said;

    ListProgress(PrintWriter terminal, LongSupplier nanos) {
        this.terminal = terminal;
        this.nanos = nanos;
        this.saidAt = nanos.getAsLong();
    }

    /** Returns a progress line that writes nothing unless this process has a terminal. */
    static ListProgress on(PrintWriter err) {
        boolean wanted =
                Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent()
                        && !Colours.isDumb();
        return new ListProgress(
                wanted ? err : new PrintWriter(Writer.nullWriter()), System::nanoTime);
    }

    /** Counts one object. */
    @Override
    public void accept(ApiResource resource) {
        count = resource.plural().equals(listing) ? count + 1 : 1;
        listing = resource.plural();
        if (nanos.getAsLong() - saidAt >= PERIOD.toNanos()) {
            saidAt = nanos.getAsLong();
            said = true;
            terminal.printf(Locale.ROOT, "%sholdfast: listing %s: %,d", ERASE, listing, count)
                    .flush();
        }
    }

    @Override
    public void close() {
        if (said) {
            terminal.append(ERASE).flush();
        }
    }
}
