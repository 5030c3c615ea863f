package dev.holdfast.reporters.real;

import java.time.Duration;
import java.util.concurrent.Callable;

/** Whether all keys could be read, and whether all shards took writes. */
public record Truth(boolean reads, boolean writes) {
    /** Everything goes on. */
    public static final Truth WORKS = new Truth(true, true);

    /** Only reads go on. */
    public static final Truth READS_ONLY = new Truth(true, false);

    /** Nothing goes on. */
    public static final Truth STOPS = new Truth(false, false);

    /** Tries until writes and reads work, or the time is over. Reads are judged at the end. */
    public static Truth within(Duration limit, Callable<Boolean> reads, Callable<Boolean> writes) {
        boolean wrote = Wait.within(limit, writes);
        return new Truth(Wait.within(wrote ? limit : limit.dividedBy(4), reads), wrote);
    }

    /**
     * The same, with all patience for what is expected to work. A busy machine then makes no false
     * yes.
     *
     * @param limit how long that is tried which is expected to stop
     */
    public static Truth expecting(
            Truth expected, Duration limit, Callable<Boolean> reads, Callable<Boolean> writes) {
        boolean wrote = Wait.within(expected.writes ? Wait.PATIENCE : limit, writes);
        Duration rest = wrote ? limit : limit.dividedBy(4);
        return new Truth(Wait.within(expected.reads ? Wait.PATIENCE : rest, reads), wrote);
    }
}
