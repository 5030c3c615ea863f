package dev.holdfast.reporters.link;

import java.time.Duration;

/**
 * What one round may take.
 *
 * <p>A round may also produce at most 250,000 replica groups, which may take 48 MiB together.
 *
 * @param connect for the connection of TCP
 * @param member for all that one member is asked at a time, with the handshake of TLS
 * @param round for all questions
 * @param bytes of all replies of a round
 */
public record RoundLimits(Duration connect, Duration member, Duration round, long bytes) {
    /** 100,000 partitions of Kafka are about 6 MiB, and as many shards of Elasticsearch 25 MiB. */
    public static final RoundLimits DEFAULT =
            new RoundLimits(
                    Duration.ofSeconds(2), Duration.ofSeconds(5), Duration.ofSeconds(20), 48 << 20);

    /** Of arrays and objects in a reply. */
    public static final int JSON_DEPTH = 64;

    /** A time for people. */
    public static String inWords(Duration time) {
        return time.toMillisPart() == 0 ? time.toSeconds() + " s" : time.toMillis() + " ms";
    }
}
