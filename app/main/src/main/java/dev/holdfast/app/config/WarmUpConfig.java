package dev.holdfast.app.config;

import dev.holdfast.policy.Schema;
import java.time.Duration;

/**
 * Requests that the process makes to itself before it is ready: the first ones are slow.
 *
 * <p>The extender is called once per node and at least 30 times, within these limits. The busiest
 * webhooks get a tenth as many calls.
 *
 * @param requests how many, at most
 * @param limit how long, at most
 */
public record WarmUpConfig(
        @Schema.Range(min = 0, max = 100_000) @Schema.Default("300") int requests,
        @Schema.Default("\"5s\"") Duration limit) {

    /** Enough to call each endpoint several times. */
    private static final int FEWEST = 30;

    /** Calls about few nodes are quick without compiled code, so a small cluster gets fewer. */
    public int requestsFor(int nodes) {
        return Math.min(requests, Math.max(FEWEST, nodes));
    }
}
