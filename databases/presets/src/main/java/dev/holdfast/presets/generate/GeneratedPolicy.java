package dev.holdfast.presets.generate;

import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.GeneratedState;
import dev.holdfast.policy.PolicySpec.Enforcement;
import dev.holdfast.policy.document.GeneratedMetadata;
import dev.holdfast.policy.document.PolicyEncoder;
import dev.holdfast.presets.discovery.Guesses;
import dev.holdfast.presets.recognition.PolicyTree;
import java.util.Map;
import java.util.Optional;

/**
 * A policy that Holdfast generated for a database, in the form in which the leader is to store it.
 * Either the spec is new, or the stored spec stays and only its enforcement and annotations may
 * change.
 *
 * @param spec the new spec as {@code holdfast init} prints it; empty where the stored spec stays,
 *     except for its enforcement
 */
public record GeneratedPolicy(DataPlacementPolicy policy, Optional<Map<String, Object>> spec) {
    /**
     * Keeps a stored policy as it is, except that it takes the namespace's enforcement. A policy
     * that rests on a guess only warns.
     */
    static GeneratedPolicy unchanged(DataPlacementPolicy stored, Enforcement wanted) {
        GeneratedState state = stored.generatedState().orElseThrow();
        // A policy that was made under Warn does not say yet which of its roles must only warn.
        boolean guesses =
                state.guess().isPresent()
                        || stored.spec().roles().stream()
                                .anyMatch(
                                        role -> role.uncertain().isPresent() && !role.onlyWarns());
        Enforcement mode = guesses ? Enforcement.Warn : wanted;
        Map<String, Object> document =
                PolicyTree.merged(
                        PolicyEncoder.encode(stored),
                        Map.of("spec", Map.of("enforcement", mode.name())));
        if (mode == Enforcement.Warn && document.get("spec") instanceof Map<?, ?> spec) {
            spec.remove("moveBack");
        }
        return new GeneratedPolicy(
                PolicyTree.decoded(document)
                        .withGeneratedState(state)
                        .withFormerClaims(stored.formerClaims())
                        .with(stored.rules()),
                Optional.empty());
    }

    /**
     * Returns the leader's notes on the policy: its owners, its assumptions, and what was not read.
     */
    public GeneratedState generatedState() {
        return policy.generatedState().orElseThrow();
    }

    /**
     * Why the policy, or one of its roles, only warns even under {@code Enforce}, as a clause for
     * people.
     */
    public Optional<String> guess() {
        return generatedState()
                .guess()
                .or(() ->
                        policy.spec().roles().stream()
                                .filter(role -> role.onlyWarns() || role.uncertain().isPresent())
                                .findFirst()
                                .map(Guesses::ofRole));
    }

    /** Returns the annotations to store with the policy. */
    public Map<String, String> annotations() {
        return GeneratedMetadata.annotations(policy, generatedState());
    }

    /**
     * Whether a stored policy already has this spec and these notes, so that nothing needs to be
     * written.
     */
    public boolean isStoredAs(DataPlacementPolicy stored) {
        return policy.spec().equals(stored.spec())
                && policy.generatedState().equals(stored.generatedState())
                && policy.rules().equals(stored.rules())
                && policy.formerClaims().equals(stored.formerClaims());
    }
}
