package dev.holdfast.policy;

import dev.holdfast.policy.PolicyStatus.NewMember;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * One policy object of the API group {@value #GROUP}, version {@value #VERSION}.
 *
 * @param generation metadata.generation, 0 when the object came from a file
 * @param newMembers those that its status lists
 * @param generated nobody declared it, so a factor may be just the number of members that are
 *     wanted
 * @param generatedState present if the leader generated the policy and manages it in the cluster;
 *     {@code generated} is then true as well
 * @param formerClaims of a generated one: claims of members that an operator has removed, sorted
 * @param takenOver it still has the marks of a generated policy, but a person has applied or edited
 *     it
 */
public record DataPlacementPolicy(
        String namespace,
        String name,
        long generation,
        PolicySpec spec,
        List<NewMember> newMembers,
        boolean generated,
        Optional<GeneratedState> generatedState,
        List<String> formerClaims,
        GeneratedRules rules,
        boolean takenOver) {
    /** The API group. */
    public static final String GROUP = "holdfast.dev";

    /** The served and stored version. */
    public static final String VERSION = "v1alpha1";

    /** The kind. */
    public static final String KIND = "DataPlacementPolicy";

    public DataPlacementPolicy {
        newMembers = List.copyOf(newMembers);
        formerClaims = List.copyOf(formerClaims);
    }

    /** One that somebody declared, without a status. */
    public DataPlacementPolicy(String namespace, String name, long generation, PolicySpec spec) {
        this(
                namespace,
                name,
                generation,
                spec,
                List.of(),
                false,
                Optional.empty(),
                List.of(),
                GeneratedRules.NONE,
                false);
    }

    /** This policy with another spec. */
    public DataPlacementPolicy with(PolicySpec other) {
        return new DataPlacementPolicy(
                namespace,
                name,
                generation,
                other,
                newMembers,
                generated,
                generatedState,
                formerClaims,
                rules,
                takenOver);
    }

    /** This policy with other members that are known to be new. */
    public DataPlacementPolicy withNewMembers(List<NewMember> members) {
        return new DataPlacementPolicy(
                namespace,
                name,
                generation,
                spec,
                members,
                generated,
                generatedState,
                formerClaims,
                rules,
                takenOver);
    }

    /** This policy as one that Holdfast made from what it found. */
    public DataPlacementPolicy asGenerated() {
        return new DataPlacementPolicy(
                namespace,
                name,
                generation,
                spec,
                newMembers,
                true,
                generatedState,
                formerClaims,
                rules,
                takenOver);
    }

    /** Returns this policy as one that the leader generated and manages in the cluster. */
    public DataPlacementPolicy withGeneratedState(GeneratedState state) {
        return new DataPlacementPolicy(
                namespace,
                name,
                generation,
                spec,
                newMembers,
                true,
                Optional.of(state),
                formerClaims,
                rules,
                takenOver);
    }

    /** Returns this policy as a generated one that a person has applied or edited. */
    public DataPlacementPolicy asTakenOver() {
        return new DataPlacementPolicy(
                namespace,
                name,
                generation,
                spec,
                newMembers,
                generated,
                generatedState,
                formerClaims,
                rules,
                true);
    }

    /** This policy with other claims that an operator has left behind. */
    public DataPlacementPolicy withFormerClaims(List<String> claims) {
        return new DataPlacementPolicy(
                namespace,
                name,
                generation,
                spec,
                newMembers,
                generated,
                generatedState,
                claims,
                rules,
                takenOver);
    }

    /** This policy with what its preset knows besides. */
    public DataPlacementPolicy with(GeneratedRules others) {
        return new DataPlacementPolicy(
                namespace,
                name,
                generation,
                spec,
                newMembers,
                generated,
                generatedState,
                formerClaims,
                others,
                takenOver);
    }

    /** {@code namespace/name}, unique in a cluster. */
    public String key() {
        return namespace + "/" + name;
    }

    /** The value of {@link WellKnown#POLICY} on its members. A long name ends with a hash. */
    public String label() {
        return labelOf(name);
    }

    /** The same for the policy of this name. */
    public static String labelOf(String name) {
        if (name.length() <= WellKnown.LONGEST_VALUE) {
            return name;
        }
        String hash = "-%08x".formatted(name.hashCode());
        // No dot may stand before the dash: the label is also part of a webhook's name.
        return name.substring(0, WellKnown.LONGEST_VALUE - hash.length()).replace('.', '-') + hash;
    }

    /** The user names of its operators, without those that it may not name. */
    public List<String> operators() {
        return spec.operators().stream()
                .filter(account -> !account.isOfTheSystem(this))
                .map(account ->
                        ServiceAccount.user(account.namespace().orElse(namespace), account.name()))
                .toList();
    }

    /** This policy, in which the chosen roles have a doubt on top of their own. */
    public DataPlacementPolicy doubted(Predicate<Role> chosen, Uncertainty doubt) {
        List<Role> roles =
                spec.roles().stream()
                        .map(role -> chosen.test(role) ? role.doubted(doubt) : role)
                        .toList();
        return withRoles(roles);
    }

    /** This policy with other roles. */
    public DataPlacementPolicy withRoles(List<Role> roles) {
        return with(
                new PolicySpec(
                        spec.enforcement(),
                        spec.maxWait(),
                        spec.selector(),
                        spec.domains(),
                        roles,
                        spec.expose(),
                        spec.operators(),
                        spec.routing(),
                        spec.moveBack()));
    }

    /** This policy, whose roles have other goals. */
    public DataPlacementPolicy withGoals(Function<Role, List<Goal>> goals) {
        return withRoles(
                spec.roles().stream().map(role -> role.withGoals(goals.apply(role))).toList());
    }
}
