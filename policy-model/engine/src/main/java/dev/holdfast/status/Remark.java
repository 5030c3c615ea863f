package dev.holdfast.status;

import java.util.List;
import java.util.Optional;

/**
 * A clause about a goal, such as what is unknown.
 *
 * @param condition the condition that it states, if it states one
 */
public record Remark(String text, Optional<RoleCondition.Type> condition) {
    /** One that states no condition. */
    public static Remark of(String text) {
        return new Remark(text, Optional.empty());
    }

    /** One that states a condition. */
    public static Remark of(RoleCondition condition) {
        return new Remark(condition.text(), Optional.of(condition.type()));
    }

    /** As the status and answers in JSON have it: a condition with its type. */
    public String labelled() {
        return condition.map(type -> new RoleCondition(type, text).labelled()).orElse(text);
    }

    /** Each one {@link #labelled()}. */
    public static List<String> labelled(List<Remark> remarks) {
        return remarks.stream().map(Remark::labelled).toList();
    }

    /** The text of each. */
    public static List<String> texts(List<Remark> remarks) {
        return remarks.stream().map(Remark::text).toList();
    }
}
