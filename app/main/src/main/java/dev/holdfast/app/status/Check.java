package dev.holdfast.app.status;

import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.reason.ToDo;
import java.util.Optional;

/**
 * One line of {@code holdfast status}.
 *
 * @param name what was checked, such as {@code scheduler}
 * @param reason what was found, as one word for programs
 * @param text the same in whole sentences
 * @param toDo present unless the result is {@code HOLD}
 */
record Check(String name, Result result, String reason, String text, Optional<ToDo> toDo) {
    static Check ok(String name, String reason, String text) {
        return new Check(name, Result.HOLD, reason, text, Optional.empty());
    }

    static Check fault(String name, String reason, String text, ToDo toDo) {
        return new Check(name, Result.FAIL, reason, text, Optional.of(toDo));
    }

    static Check unknown(String name, String reason, String text, ToDo toDo) {
        return new Check(name, Result.UNKNOWN, reason, text, Optional.of(toDo));
    }
}
