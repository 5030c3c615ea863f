package dev.holdfast.web.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class LongAnswersTest {
    private final CompletableFuture<String> begun = new CompletableFuture<>();
    private final CompletableFuture<String> release = new CompletableFuture<>();

    private CompletableFuture<String> occupy(LongAnswers answers) {
        CompletableFuture<String> first =
                answers.later(
                        () -> {
                            begun.complete("begun");
                            return release.join();
                        },
                        "busy");
        assertThat(CompletableFuture.anyOf(begun, first).join()).isEqualTo("begun");
        return first;
    }

    @Test
    void oneIsWorkedOnSomeWaitAndTheRestAreRefusedAtOnce() {
        LongAnswers answers = new LongAnswers();
        CompletableFuture<String> first = occupy(answers);
        List<CompletableFuture<String>> waiting =
                Stream.generate(() -> answers.later(() -> "done", "busy"))
                        .limit(LongAnswers.WAITING)
                        .toList();

        assertThat(answers.later(() -> "done", "busy")).isCompletedWithValue("busy");
        assertThat(waiting).noneMatch(CompletableFuture::isDone);

        release.complete("first");

        assertThat(first.join()).isEqualTo("first");
        assertThat(waiting).allMatch(each -> each.join().equals("done"));
    }

    @Test
    void whatHasWaitedTooLongIsNotWorkedOn() {
        assertThat(new LongAnswers(Duration.ofNanos(-1)).later(() -> "done", "busy").join())
                .isEqualTo("busy");
    }
}
