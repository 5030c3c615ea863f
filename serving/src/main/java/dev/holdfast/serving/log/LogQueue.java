package dev.holdfast.serving.log;

import ch.qos.logback.classic.AsyncAppender;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.LoggerFactory;

/**
 * Writes log lines on a thread of its own, so that nobody who logs waits for standard error, which
 * may be a pipe that nobody reads. Lines that find the queue full are dropped; their number is
 * logged when there is room again.
 */
public final class LogQueue extends AsyncAppender {
    private static final int LINES = 1024;

    /** Whether the process has started logging. */
    private static final AtomicBoolean USED = new AtomicBoolean();

    private final AtomicInteger dropped = new AtomicInteger();

    /** An empty queue that is not started. */
    public LogQueue() {
        USED.set(true);
        setQueueSize(LINES);
        setDiscardingThreshold(0);
        setNeverBlock(true);
    }

    /** Writes what waits, for a second at most, and ends logging; for the end of the process. */
    public static void end() {
        if (USED.get() && LoggerFactory.getILoggerFactory() instanceof LoggerContext logging) {
            logging.stop();
        }
    }

    @Override
    protected void append(ILoggingEvent event) {
        if (getRemainingCapacity() == 0) {
            dropped.incrementAndGet();
            return;
        }
        int lines = dropped.getAndSet(0);
        if (lines > 0) {
            super.append(notice(lines));
        }
        super.append(event);
    }

    private ILoggingEvent notice(int lines) {
        Logger root = ((LoggerContext) getContext()).getLogger(Logger.ROOT_LOGGER_NAME);
        Object[] arguments = {lines};
        return new LoggingEvent("", root, Level.WARN, "{} log lines were dropped", null, arguments);
    }
}
