package dev.holdfast.serving;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;

/**
 * What an endpoint is asked.
 *
 * @param body the whole body, for the endpoint to keep
 * @param caller who asks
 * @param patience how long from now an answer is still of use
 * @param gone succeeds if the caller goes away without an answer
 */
public record Request(byte[] body, CallerIdentity caller, Duration patience, Future<Void> gone) {
    /** From a caller that stays, and waits as long as usual. */
    public Request(byte[] body, CallerIdentity caller) {
        this(body, caller, ListenerLimits.DEFAULT.deadline(), Promise.<Void>promise().future());
    }
}
