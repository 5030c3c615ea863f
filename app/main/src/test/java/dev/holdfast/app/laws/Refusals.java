package dev.holdfast.app.laws;

import dev.holdfast.reason.Reason;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Compares reasons by their code and subject, so that one that is only reworded has not ended. */
public final class Refusals {
    /** The first database or pod that a reason names, with its role. */
    private static final Pattern SUBJECT = Pattern.compile("[-\\w]+/[-.\\w]*\\w( \\([^)]*\\))?");

    private Refusals() {}

    /** Whether one of some reasons is gone from later ones. */
    public static boolean hasEnded(Reason reason, List<Reason> before, List<Reason> after) {
        return !after.contains(reason) && alike(reason, after) < alike(reason, before);
    }

    private static long alike(Reason reason, List<Reason> all) {
        return all.stream()
                .filter(other ->
                        other.code() == reason.code() && subject(other).equals(subject(reason)))
                .count();
    }

    private static String subject(Reason reason) {
        return SUBJECT.matcher(reason.message())
                .results()
                .map(MatchResult::group)
                .findFirst()
                .orElse("");
    }
}
