package dev.holdfast.reason;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One coded reason for people.
 *
 * @param message what was found, in a sentence
 * @param field path of the policy's field that says so, for example {@code
 *     spec.roles[0].survive[1]}; empty when none does
 * @param remedies what helps, most likely first
 */
public record Reason(ReasonCode code, String message, String field, List<Remedy> remedies) {
    public Reason {
        remedies = List.copyOf(remedies);
    }

    /** A reason that no field of a policy gives. */
    public static Reason of(ReasonCode code, String message, List<Remedy> remedies) {
        return new Reason(code, message, "", remedies);
    }

    /** The same with advice in words. */
    public static Reason of(ReasonCode code, String message, String... fixes) {
        return ofField(code, message, "", List.of(fixes));
    }

    /** A reason that a field of a policy gives, with advice in words. */
    public static Reason ofField(
            ReasonCode code, String message, String field, List<String> fixes) {
        return new Reason(
                code, message, field, fixes.stream().<Remedy>map(Remedy.InWords::new).toList());
    }

    /**
     * Returns these reasons in their order. Those that differ only in their remedies become one,
     * which has them all.
     */
    public static List<Reason> merged(Stream<Reason> reasons) {
        Map<List<Object>, Reason> byFinding = new LinkedHashMap<>();
        reasons.forEach(reason ->
                byFinding.merge(
                        List.of(reason.code, reason.message, reason.field),
                        reason,
                        Reason::withRemediesOf));
        return List.copyOf(byFinding.values());
    }

    private Reason withRemediesOf(Reason other) {
        return new Reason(
                code,
                message,
                field,
                Stream.concat(remedies.stream(), other.remedies.stream()).distinct().toList());
    }

    /** The sentences of its remedies. */
    public List<String> fixes() {
        return remedies.stream().map(Remedy::text).toList();
    }

    /** Some reasons in one line, then the first fix of each, and last how to overrule them. */
    public static String withFixes(List<Reason> reasons) {
        Stream<Remedy> first =
                reasons.stream().flatMap(reason -> reason.remedies.stream().limit(1));
        Stream<Remedy> exemptions =
                reasons.stream()
                        .flatMap(reason -> reason.remedies.stream())
                        .filter(remedy ->
                                remedy instanceof Remedy.Exempt || remedy instanceof RiskRemedy);
        return Stream.concat(
                        reasons.stream().map(Reason::toString),
                        Stream.concat(first, exemptions).map(Remedy::text).distinct())
                .collect(Collectors.joining("; "));
    }

    @Override
    public String toString() {
        return code.code() + ": " + message;
    }
}
