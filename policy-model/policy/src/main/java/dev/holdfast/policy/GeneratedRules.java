package dev.holdfast.policy;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a preset knows about a generated policy, and a spec cannot say. An edit ends it.
 *
 * @param withoutClaims the workloads whose pods are members although they have no claim; absent if
 *     all that the selector selects are
 * @param quorums by the name of a role and then by its factor, where the numbers change with the
 *     factor
 */
public record GeneratedRules(
        Optional<Set<String>> withoutClaims, Map<String, Map<Integer, Quorum>> quorums) {
    /** The spec says all. */
    public static final GeneratedRules NONE = new GeneratedRules(Optional.empty(), Map.of());

    public GeneratedRules {
        withoutClaims = withoutClaims.map(Set::copyOf);
        quorums = Map.copyOf(quorums);
    }

    /**
     * A role as its preset makes it for another factor; empty if that is too far off to be known.
     */
    public Optional<Role> resized(Role role, int factor) {
        return Optional.ofNullable(
                        quorums.getOrDefault(role.name(), Map.of(factor, role.quorum()))
                                .get(factor))
                .map(quorum -> role.withFactor(factor).withQuorum(quorum));
    }

    /** These rules with further workloads whose pods are members. */
    public GeneratedRules admitting(Set<String> more) {
        return new GeneratedRules(
                withoutClaims.map(known ->
                        Stream.concat(known.stream(), more.stream()).collect(Collectors.toSet())),
                quorums);
    }
}
