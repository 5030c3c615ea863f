package dev.holdfast.policy.document;

import dev.holdfast.policy.Amount;
import dev.holdfast.policy.GeneratedRules;
import dev.holdfast.policy.Quorum;
import dev.holdfast.policy.WellKnown;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** {@link GeneratedRules} as annotations of a policy. */
final class RulesAnnotations {
    private static final String NOBODY = "none";
    private static final String NUMBER = "[1-9][0-9]{0,3}";

    /** ROLE:FACTOR=READ/WRITE/ACKS. */
    private static final Pattern QUORUM =
            Pattern.compile(
                    "([^:]+):(%1$s)=(%1$s|%2$s)/(%1$s|%2$s)/(%1$s)"
                            .formatted(NUMBER, "One|Majority|All"));

    private RulesAnnotations() {}

    /** A value is empty where there is nothing to say. */
    static Map<String, String> write(GeneratedRules rules) {
        List<String> quorums = new ArrayList<>();
        new TreeMap<>(rules.quorums())
                .forEach((role, byFactor) ->
                        new TreeMap<>(byFactor)
                                .forEach((factor, quorum) ->
                                        quorums.add(
                                                "%s:%s=%s/%s/%s"
                                                        .formatted(
                                                                role,
                                                                factor,
                                                                text(quorum.read()),
                                                                text(quorum.write()),
                                                                quorum.acks()))));
        return Map.of(
                WellKnown.QUORUMS,
                String.join(",", quorums),
                WellKnown.WITHOUT_CLAIMS,
                rules.withoutClaims()
                        .map(all -> all.isEmpty() ? NOBODY : String.join(",", new TreeSet<>(all)))
                        .orElse(""));
    }

    /** Takes the items of both annotations. The leader corrects one that cannot be read. */
    static GeneratedRules read(List<String> withoutClaims, List<String> quorums) {
        Map<String, Map<Integer, Quorum>> byRole = new HashMap<>();
        quorums.stream()
                .map(QUORUM::matcher)
                .filter(Matcher::matches)
                .forEach(item ->
                        byRole.computeIfAbsent(item.group(1), _ -> new HashMap<>())
                                .put(
                                        Integer.valueOf(item.group(2)),
                                        new Quorum(
                                                amount(item.group(3)),
                                                amount(item.group(4)),
                                                Integer.parseInt(item.group(5)))));
        Set<String> workloads = new HashSet<>(withoutClaims);
        workloads.remove(NOBODY);
        return new GeneratedRules(
                withoutClaims.isEmpty() ? Optional.empty() : Optional.of(workloads), byRole);
    }

    private static String text(Optional<Amount> amount) {
        return switch (amount.orElse(Amount.Word.Majority)) {
            case Amount.Units(int count) -> Integer.toString(count);
            case Amount.Word word -> word.name();
        };
    }

    private static Optional<Amount> amount(String text) {
        return Optional.of(
                text.matches(NUMBER)
                        ? new Amount.Units(Integer.parseInt(text))
                        : Amount.Word.valueOf(text));
    }
}
