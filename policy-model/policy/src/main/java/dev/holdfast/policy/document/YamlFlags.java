package dev.holdfast.policy.document;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The booleans of every version of YAML. Our parser gives some of them as texts. */
public final class YamlFlags {
    private YamlFlags() {}

    /** Empty if the value is no boolean. */
    public static Optional<Boolean> of(@Nullable Object value) {
        return switch (value) {
            case Boolean flag -> Optional.of(flag);
            case String text when text.equals("True") || text.equals("TRUE") -> Optional.of(true);
            case String text when text.equals("False") || text.equals("FALSE") ->
                    Optional.of(false);
            case null, default -> Optional.empty();
        };
    }
}
