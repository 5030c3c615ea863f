package dev.holdfast.app.stories;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@link StoriesTest} on many more seeds. */
@Tag("full")
final class StoriesIT {
    @Test
    void noStoryDoesHarm() {
        assertThat(Story.failures(0, Long.getLong("holdfast.stories", 100_000))).isEmpty();
    }
}
