package dev.holdfast.app.ask;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.live.Kinds;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

final class ListProgressTest {
    private final StringWriter terminal = new StringWriter();
    private long nanos;

    @Test
    void aShortListSaysNothing() {
        try (ListProgress progress = new ListProgress(new PrintWriter(terminal), () -> nanos)) {
            progress.accept(Kinds.POD);
        }

        assertThat(terminal.toString()).isEmpty();
    }

    @Test
    void aLongListCountsItsObjectsOnOneLineThatIsErased() {
        try (ListProgress progress = new ListProgress(new PrintWriter(terminal), () -> nanos)) {
            progress.accept(Kinds.NODE);
            for (int i = 0; i < 1500; i++) {
                progress.accept(Kinds.POD);
            }
            nanos = ListProgress.PERIOD.toNanos();
            progress.accept(Kinds.POD);
            progress.accept(Kinds.POD);
        }

        assertThat(terminal.toString())
                .isEqualTo("\r\u001B[Kholdfast: listing pods: 1,501\r\u001B[K");
    }
}
