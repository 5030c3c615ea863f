package dev.holdfast.cluster.storage;

import dev.holdfast.policy.document.ValuePath;
import dev.holdfast.policy.document.YamlFlags;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A test of one value of a storage system's object, as a {@link StorageProfile} writes it. Profiles
 * use such tests to say, for example, when a replica has failed or a node is down. A condition has
 * a path and exactly one of {@code is}, {@code in}, {@code notIn}, {@code has}, {@code hasNone} and
 * {@code startsWith}.
 *
 * @param in holds when the value is there and, written as text, one of these
 * @param notIn holds when the value is there and none of these
 * @param has holds when the value is a list with one of these
 * @param hasNone holds when the value is absent, or a list with none of these
 * @param startsWith holds when the value is there and, written as text, begins with one of these
 */
public record ProfileCondition(
        ValuePath path,
        Optional<Is> is,
        Optional<List<String>> in,
        Optional<List<String>> notIn,
        Optional<List<String>> has,
        Optional<List<String>> hasNone,
        Optional<List<String>> startsWith) {
    /** Tests without an operand. Empty: absent, null, or without characters, items or fields. */
    public enum Is {
        Absent,
        Present,
        Empty,
        NotEmpty
    }

    public ProfileCondition {
        long given =
                Stream.of(is, in, notIn, has, hasNone, startsWith)
                        .filter(Optional::isPresent)
                        .count();
        if (given != 1) {
            throw new IllegalArgumentException(
                    "a condition needs exactly one of is, in, notIn, has, hasNone and startsWith, not "
                            + given);
        }
    }

    /** Whether all conditions hold for an object; true if there are none. */
    static boolean all(List<ProfileCondition> conditions, Object tree) {
        for (ProfileCondition condition : conditions) {
            if (!condition.holds(tree)) {
                return false;
            }
        }
        return true;
    }

    /** Whether at least one condition holds for an object. */
    static boolean any(List<ProfileCondition> conditions, Object tree) {
        return conditions.stream().anyMatch(condition -> condition.holds(tree));
    }

    /** Whether this condition holds for an object. */
    public boolean holds(Object tree) {
        @Nullable Object value = path.read(tree);
        if (is.isPresent()) {
            return switch (is.get()) {
                case Absent -> value == null;
                case Present -> value != null;
                case Empty -> empty(value);
                case NotEmpty -> !empty(value);
            };
        }
        if (value == null) {
            return hasNone.isPresent();
        }
        if (in.isPresent()) {
            return has(in.get(), path.text(tree));
        }
        if (notIn.isPresent()) {
            return !has(notIn.get(), path.text(tree));
        }
        if (startsWith.isPresent()) {
            return startsWith.get().stream().anyMatch(path.text(tree)::startsWith);
        }
        if (!(value instanceof List<?> items)) {
            return false;
        }
        return has.isPresent() ? hasAny(items, has.get()) : !hasAny(items, hasNone.orElseThrow());
    }

    private static boolean hasAny(List<?> items, List<String> words) {
        return items.stream().map(String::valueOf).anyMatch(words::contains);
    }

    private static boolean empty(@Nullable Object value) {
        return switch (value) {
            case null -> true;
            case String text -> text.isEmpty();
            case Collection<?> items -> items.isEmpty();
            case Map<?, ?> fields -> fields.isEmpty();
            default -> false;
        };
    }

    /**
     * Whether a text is among some values. YAML has three spellings of each truth value, so {@code
     * True} also matches {@code true}.
     */
    private static boolean has(Collection<String> values, String text) {
        return values.contains(text)
                || YamlFlags.of(text).filter(flag -> values.contains(flag.toString())).isPresent();
    }
}
