package dev.holdfast.dryrun.advice;

import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.Goal;
import dev.holdfast.policy.Role;
import dev.holdfast.policy.document.DecodedPolicy;
import dev.holdfast.policy.document.PolicyDecoder;
import dev.holdfast.policy.document.PolicyEncoder;
import dev.holdfast.quorum.QuorumNeeds;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Changes fields of a DataPlacementPolicy as a user would, in its document, and decodes it again.
 * So an edit that the decoder would refuse is never suggested.
 */
final class PolicyEdit {
    private PolicyEdit() {}

    /**
     * Returns the policy with other values in one section of a role, such as {@code replication}.
     * Empty if the result is invalid.
     */
    static Optional<DataPlacementPolicy> role(
            DataPlacementPolicy policy, int role, String section, Map<String, Object> values) {
        Map<String, Object> document = PolicyEncoder.encode(policy);
        Map<String, Object> spec = tree(document.get("spec"));
        List<?> roles = (List<?>) spec.getOrDefault("roles", List.of());
        Map<String, Object> edited = tree(roles.get(role));
        Map<String, Object> fields = tree(edited.get(section));
        fields.putAll(values);
        edited.put(section, fields);
        spec.put(
                "roles",
                IntStream.range(0, roles.size())
                        .mapToObj(i -> i == role ? edited : roles.get(i))
                        .toList());
        document.put("spec", spec);
        return PolicyDecoder.decode(document)
                        instanceof DecodedPolicy.Ok(DataPlacementPolicy changed)
                ? Optional.of(policy.with(changed.spec()))
                : Optional.empty();
    }

    /**
     * Returns the policy with another replication factor for a role, and with the quorum that its
     * preset gives that factor.
     */
    static Optional<DataPlacementPolicy> resized(
            DataPlacementPolicy policy, int index, int factor) {
        return role(policy, index, "replication", Map.of("factor", factor))
                .flatMap(edited ->
                        policy.rules()
                                .resized(edited.spec().roles().get(index), factor)
                                .map(role -> {
                                    List<Role> roles = new ArrayList<>(edited.spec().roles());
                                    roles.set(
                                            index,
                                            policy.generated()
                                                    ? withGoalsOfPreset(
                                                            policy.spec().roles().get(index), role)
                                                    : role);
                                    return edited.withRoles(roles);
                                }));
    }

    /**
     * A preset lets a database wait for a failover only while it needs all its members. So the
     * goals of two ZooKeeper members count a restart elsewhere, and those of three do not.
     */
    private static Role withGoalsOfPreset(Role before, Role after) {
        return needsAll(before) && !needsAll(after)
                ? after.withGoals(after.survive().stream().map(Goal::withoutFailover).toList())
                : after;
    }

    private static boolean needsAll(Role role) {
        int factor = role.replication().factor();
        QuorumNeeds needs = QuorumNeeds.of(role, factor);
        return Math.max(needs.write(), needs.acks()) >= factor;
    }

    /** Returns a mutable copy of a map, or an empty map for any other value. */
    private static Map<String, Object> tree(@Nullable Object value) {
        Map<String, Object> tree = new LinkedHashMap<>();
        if (value instanceof Map<?, ?> map) {
            map.forEach((key, held) -> tree.put(String.valueOf(key), held));
        }
        return tree;
    }
}
