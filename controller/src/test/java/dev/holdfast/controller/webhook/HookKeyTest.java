package dev.holdfast.controller.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.certs.Authority;
import dev.holdfast.certs.Rules;
import dev.holdfast.certs.Seen;
import dev.holdfast.certs.Step;
import dev.holdfast.certs.Terms;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** Instances that read the authority at different times, around the day when another root signs. */
final class HookKeyTest {
    private static final Instant START = Instant.parse("2026-03-01T12:00:00Z");
    private static final Instant YEAR_LATER = START.plus(Terms.DEFAULT.signing());
    private static final Rules RULES = new Rules(Terms.DEFAULT, List.of("holdfast.holdfast.svc"));

    private final AtomicReference<Instant> now = new AtomicReference<>(YEAR_LATER);
    private final Authority first = next(Seen.NOTHING, START, Optional.empty());
    private final Authority second =
            next(Seen.NOTHING.read(first.data(), START), YEAR_LATER, Optional.of(first.bundle()));

    private static Authority next(Seen seen, Instant now, Optional<String> trusted) {
        return RULES.next(seen, now, trusted) instanceof Step.Write(Authority written, String _)
                ? written
                : org.assertj.core.api.Assertions.fail("nothing to write");
    }

    private HookKey instance(AtomicReference<Optional<Authority>> stored) {
        return new HookKey(stored::get, now::get);
    }

    private static boolean lets(HookKey instance, String path) {
        return instance.open(path + "/admission/pods").equals("/admission/pods");
    }

    @Test
    void strangersFindNoHookAndNothingShowsTheKey() {
        HookKey key = instance(new AtomicReference<>(Optional.of(first)));
        String path = key.access().orElseThrow().path();

        assertThat(lets(key, path)).isTrue();
        assertThat(path).matches("/[0-9a-f]{32}");
        assertThat(key.access().toString()).doesNotContain(path);
        for (String other :
                List.of("", "/", "/admission", path.substring(0, 32), path + "0", "/" + path)) {
            assertThat(lets(key, other)).as(other).isFalse();
        }
    }

    @Test
    void nobodyIsLetInWithoutAnAuthority() {
        HookKey key = instance(new AtomicReference<>(Optional.empty()));

        assertThat(key.access()).isEmpty();
        assertThat(key.open("//admission/pods")).isEmpty();
        assertThat(key.open("/admission/pods")).isEmpty();
    }

    @Test
    void everyInstanceTakesTheOldAndTheNewKeyWhileAnotherRootTakesOver() {
        AtomicReference<Optional<Authority>> leads = new AtomicReference<>(Optional.of(first));
        AtomicReference<Optional<Authority>> follows = new AtomicReference<>(Optional.of(first));
        HookKey leader = instance(leads);
        HookKey follower = instance(follows);
        String before = leader.access().orElseThrow().path();
        assertThat(lets(follower, before)).isTrue();

        leads.set(Optional.of(second));
        String after = leader.access().orElseThrow().path();
        assertThat(after).isNotEqualTo(before);
        for (HookKey each : List.of(leader, follower)) {
            assertThat(lets(each, before)).isTrue();
            assertThat(lets(each, after)).isTrue();
        }

        follows.set(Optional.of(second));
        assertThat(lets(follower, before)).isTrue();
        now.set(YEAR_LATER.plus(Duration.ofHours(1)));
        assertThat(lets(follower, before)).isFalse();
        assertThat(lets(leader, before)).isFalse();
        assertThat(lets(leader, after)).isTrue();
    }
}
