package dev.holdfast.policy;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What Holdfast knows about a generated policy beyond its spec. A generated policy is one that
 * Holdfast writes itself, from a preset: the description of an operator's or a chart's databases.
 * The spec cannot say that a metrics exporter with the database's labels is no member, or what the
 * quorum would be with five members instead of three.
 *
 * <p>These rules are stored as annotations of the policy. Once a person edits the spec, the policy
 * no longer counts as generated, and the annotations are ignored.
 *
 * @param withoutClaims the workloads whose pods are members of the database although they have no
 *     PersistentVolumeClaim; absent if every pod that the selector matches is a member
 * @param quorums the quorum by role name and then by replication factor, for the roles whose quorum
 *     changes with the factor
 */
public record GeneratedRules(
        Optional<Set<String>> withoutClaims, Map<String, Map<Integer, Quorum>> quorums) {
    /** The rules of a policy that is fully described by its spec. */
    public static final GeneratedRules NONE = new GeneratedRules(Optional.empty(), Map.of());

    public GeneratedRules {
        withoutClaims = withoutClaims.map(Set::copyOf);
        quorums = Map.copyOf(quorums);
    }

    /**
     * Returns a role as its preset would make it for another replication factor. Empty if the
     * role's quorum changes with the factor, and none is recorded for this factor.
     */
    public Optional<Role> resized(Role role, int factor) {
        return Optional.ofNullable(
                        quorums.getOrDefault(role.name(), Map.of(factor, role.quorum()))
                                .get(factor))
                .map(quorum -> role.withFactor(factor).withQuorum(quorum));
    }

    /** Returns these rules with further workloads whose pods are members without a claim. */
    public GeneratedRules admitting(Set<String> more) {
        return new GeneratedRules(
                withoutClaims.map(known ->
                        Stream.concat(known.stream(), more.stream()).collect(Collectors.toSet())),
                quorums);
    }
}
