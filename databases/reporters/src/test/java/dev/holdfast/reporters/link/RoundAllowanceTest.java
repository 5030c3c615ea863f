package dev.holdfast.reporters.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.reporters.ask.Unanswered;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

/** The memory that rounds share. */
final class RoundAllowanceTest {
    private final Semaphore budget = new Semaphore(1024);

    private RoundAllowance round() {
        return new RoundAllowance(100 << 20, budget);
    }

    @Test
    void aLargeRoundKeepsOutOnlyLargeOnesAndOnlyWhileItLasts() throws Unanswered {
        RoundAllowance large = round();
        large.receive(1536 << 10);

        assertThatThrownBy(() -> round().receive(1 << 20)).hasMessageContaining("memory");
        round().receive(100 << 10);
        large.close();
        assertThat(budget.availablePermits()).isEqualTo(1024);
    }

    @Test
    void aListFitsInPiecesWhereItsTreeDoesNot() throws IOException {
        List<byte[]> body =
                List.of(("[" + "[1,2,3,4,5,6,7,8],".repeat(5000) + "{}]").getBytes("UTF-8"));
        HttpReply reply =
                new HttpReply("db-0", 200, Map.<String, String>of().entrySet(), body, round());
        List<Object> elements = new ArrayList<>();

        reply.elements(elements::add);

        assertThat(elements).hasSize(5001);
        assertThatThrownBy(reply::json).hasMessageContaining("memory");
    }
}
