package dev.holdfast.app.stories;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * {@link StoriesTest} on many more seeds.
 *
 * <p>{@code -Dholdfast.stories=N} sets how many stories run, and {@code -Dholdfast.seed=N} runs one
 * again.
 */
@Tag("full")
final class StoriesIT {
    @Test
    void noStoryDoesHarm() {
        long stories = Long.getLong("holdfast.stories", 10_000);

        assertThat(Findings.of(Story.seeds(stories))).isEmpty();
    }

    @Test
    void noStoryLosesAWriteOnLocalDisks() {
        long stories = Long.getLong("holdfast.stories", 3000);
        assertThat(Findings.ofLocalDisks(stories, 0.001)).isEmpty();
    }
}
