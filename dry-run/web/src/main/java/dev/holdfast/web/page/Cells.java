package dev.holdfast.web.page;

import dev.holdfast.eviction.EvictionResult;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.status.DatabaseHealth;
import java.util.Optional;

/** What is said in a word, a sign and a colour. */
final class Cells {
    private Cells() {}

    /** A colour, with the sign that goes with it. */
    private enum Tone {
        GOOD("good", "\u2713"),
        POOR("poor", "!"),
        BAD("bad", "\u2715"),
        UNKNOWN("unknown", "?");

        private final String style;
        private final String sign;

        Tone(String style, String sign) {
            this.style = style;
            this.sign = sign;
        }

        Html say(String word) {
            return Html.of(
                    "<span class=\"tone {}\"><i aria-hidden=\"true\">{}</i>{}</span>",
                    style,
                    sign,
                    word);
        }
    }

    /** What is left of a database. */
    static Html health(DatabaseHealth health) {
        return switch (health.result()) {
            case HOLD -> (health.lost().isEmpty() ? Tone.GOOD : Tone.POOR).say(health.word());
            case UNKNOWN -> Tone.UNKNOWN.say(health.word());
            case FAIL -> (health.keepsReads() ? Tone.POOR : Tone.BAD).say(health.word());
        };
    }

    /** Whether a goal holds. */
    static Html result(Result result) {
        return switch (result) {
            case HOLD -> Tone.GOOD.say("yes");
            case FAIL -> Tone.BAD.say("no");
            case UNKNOWN -> Tone.UNKNOWN.say("unknown");
        };
    }

    /** Whether something may go. */
    static Html result(EvictionResult result) {
        return switch (result) {
            case ALLOWED -> Tone.GOOD.say("yes");
            case REFUSED -> Tone.BAD.say("no");
            case UNKNOWN, NO_POLICY -> Tone.UNKNOWN.say("unknown");
        };
    }

    /** Whether a member runs, after a loss or now. */
    static Html running(boolean running, boolean wiped, Optional<String> loss) {
        if (loss.isPresent() || !running) {
            return Tone.BAD.say(loss.orElse("does not run"));
        }
        return wiped ? Tone.POOR.say("runs, but its disk may be wiped") : Tone.GOOD.say("runs");
    }
}
