package dev.holdfast.operations.move;

import dev.holdfast.move.check.MoveDecision.Aim;
import dev.holdfast.policy.WellKnown;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The record of an unfinished move, which the annotation {@link WellKnown#MOVING} of the
 * StatefulSet keeps for the next run. A new claim has the name of the old one, so only the UID
 * tells them apart.
 *
 * @param claims the uids of the claims that are to be deleted, by name
 * @param wasParked whether a person had parked the member before
 */
record MoveProgress(Map<String, String> claims, Aim aim, boolean wasParked) {
    private static final Pattern TEXT =
            Pattern.compile("claims=(\\S+) place=(better|any) was-parked=(true|false)");

    MoveProgress {
        claims = new TreeMap<>(claims);
    }

    /** Parses the annotation. Empty for a text that {@link #text} did not write. */
    static Optional<MoveProgress> of(String text) {
        Matcher matcher = TEXT.matcher(text);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        Map<String, String> claims = new TreeMap<>();
        for (String claim : matcher.group(1).split(",", -1)) {
            int colon = claim.indexOf(':');
            if (colon < 1) {
                return Optional.empty();
            }
            claims.put(claim.substring(0, colon), claim.substring(colon + 1));
        }
        Aim aim = matcher.group(2).equals("any") ? Aim.ANY_PLACE : Aim.BETTER_PLACE;
        return Optional.of(new MoveProgress(claims, aim, Boolean.parseBoolean(matcher.group(3))));
    }

    String text() {
        return "claims=%s place=%s was-parked=%s"
                .formatted(
                        claims.entrySet().stream()
                                .map(claim -> claim.getKey() + ":" + claim.getValue())
                                .collect(Collectors.joining(",")),
                        aim == Aim.ANY_PLACE ? "any" : "better",
                        wasParked);
    }
}
