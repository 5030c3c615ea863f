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
 * A policy as the leader is to store it.
 *
 * @param spec as {@code init} prints it; empty where the stored one stays, but for its enforcement
 */
public record GeneratedPolicy(DataPlacementPolicy policy, Optional<Map<String, Object>> spec) {
    /** A stored policy as it is, which only follows the namespace's enforcement. */
    static GeneratedPolicy held(DataPlacementPolicy stored, Enforcement wanted) {
        GeneratedState kept = stored.kept().orElseThrow();
        // One that was made under Warn does not say yet which of its roles must only warn.
        boolean guesses =
                kept.guess().isPresent()
                        || stored.spec().roles().stream()
                                .anyMatch(
                                        role -> role.uncertain().isPresent() && !role.onlyWarns());
        Enforcement mode = guesses ? Enforcement.Warn : wanted;
        Map<String, Object> document =
                PolicyTree.merged(
                        PolicyEncoder.encode(stored),
                        Map.of("spec", Map.of("enforcement", mode.name())));
        return new GeneratedPolicy(
                PolicyTree.decoded(document)
                        .keptAs(kept)
                        .withFormerClaims(stored.formerClaims())
                        .with(stored.rules()),
                Optional.empty());
    }

    /** What the leader notes on it. */
    public GeneratedState kept() {
        return policy.kept().orElseThrow();
    }

    /** Why it, or a role of it, only warns where policies are enforced, as a clause for people. */
    public Optional<String> guess() {
        return kept().guess()
                .or(() ->
                        policy.spec().roles().stream()
                                .filter(role -> role.onlyWarns() || role.uncertain().isPresent())
                                .findFirst()
                                .map(Guesses::ofRole));
    }

    /** Its annotations. */
    public Map<String, String> annotations() {
        return GeneratedMetadata.annotations(policy, kept());
    }

    /** Whether a stored policy says the same. */
    public boolean isStoredAs(DataPlacementPolicy stored) {
        return policy.spec().equals(stored.spec())
                && policy.kept().equals(stored.kept())
                && policy.rules().equals(stored.rules())
                && policy.formerClaims().equals(stored.formerClaims());
    }
}
