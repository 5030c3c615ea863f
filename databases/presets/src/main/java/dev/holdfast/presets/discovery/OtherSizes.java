package dev.holdfast.presets.discovery;

import dev.holdfast.policy.Quorum;
import dev.holdfast.policy.Role;
import dev.holdfast.presets.recognition.PolicyTree;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * A preset may compute a role's quorum from the number of members, while the generated policy has
 * only the resulting number. That number is wrong for a scale-down, or for advice to add members.
 * This class asks the preset for the quorum at nearby sizes.
 */
final class OtherSizes {
    /** How far the sizes reach, in members up and down. */
    private static final int REACH = 4;

    private OtherSizes() {}

    /**
     * The quorums by factor; empty where the quorum does not change with the size.
     *
     * @param atSize makes the role for a number of members
     */
    static Optional<Map<Integer, Quorum>> quorums(
            Map<String, Object> role, int size, IntFunction<Map<String, Object>> atSize) {
        // Only a quorum that is a number can be wrong at another size. With Any or erasure coding,
        // the factor is not the number of members.
        if (!(role.get("quorum") instanceof Map<?, ?> now)
                || now.values().stream().noneMatch(Number.class::isInstance)
                || (role.get("replication") instanceof Map<?, ?> replication
                        && ("Any".equals(replication.get("by"))
                                || replication.containsKey("erasure")))) {
            return Optional.empty();
        }
        int least = Math.max(1, size - REACH);
        if (IntStream.of(least, size + REACH)
                .allMatch(other -> now.equals(atSize.apply(other).get("quorum")))) {
            return Optional.empty();
        }
        Map<Integer, Quorum> byFactor = new HashMap<>();
        IntStream.rangeClosed(least, size + REACH)
                .mapToObj(atSize)
                .filter(PolicyTree::accepts)
                .forEach(tree -> {
                    Role other =
                            PolicyTree.decoded(PolicyTree.around(tree)).spec().roles().getFirst();
                    byFactor.putIfAbsent(
                            other.replication().factor(),
                            other.quorum().withDefaultsFor(other.replication()));
                });
        return byFactor.isEmpty() ? Optional.empty() : Optional.of(byFactor);
    }
}
