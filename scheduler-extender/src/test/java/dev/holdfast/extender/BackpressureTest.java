package dev.holdfast.extender;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.serving.CallerIdentity;
import dev.holdfast.serving.Endpoint;
import dev.holdfast.serving.Reply;
import dev.holdfast.serving.Request;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class BackpressureTest {
    private static final Reply ANSWER = Reply.json(new byte[0], "ok");
    private static final Endpoint FILTER =
            new Endpoint("extender", "filter", "/filter", _ -> ANSWER)
                    .withQuickAttempt(_ -> Optional.of(ANSWER));
    private static final Request CALL =
            new Request(new byte[0], new CallerIdentity("", Optional.empty()));

    @Test
    void withRoomACallIsAnsweredOnTheEventLoop() {
        assertThat(
                        new Backpressure(() -> false)
                                .before(FILTER)
                                .quickAttempt()
                                .orElseThrow()
                                .apply(CALL.body()))
                .contains(ANSWER);
    }

    @Test
    void aCallWaitsUntilTheGuardHasRoom() {
        AtomicInteger looks = new AtomicInteger();
        Endpoint slowed = new Backpressure(() -> looks.incrementAndGet() < 3).before(FILTER);

        assertThat(slowed.quickAttempt().orElseThrow().apply(CALL.body())).isEmpty();
        assertThat(slowed.function().apply(CALL).result()).isSameAs(ANSWER);
        assertThat(looks).hasValue(3);
    }

    @Test
    void aGuardThatStaysCrowdedStopsNoCall() {
        assertThat(new Backpressure(() -> true).before(FILTER).function().apply(CALL).result())
                .isSameAs(ANSWER);
    }
}
