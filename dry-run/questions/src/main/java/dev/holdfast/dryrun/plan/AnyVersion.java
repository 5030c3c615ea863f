package dev.holdfast.dryrun.plan;

import dev.holdfast.dryrun.plan.PlacementReview.AnswerDocument;
import dev.holdfast.dryrun.plan.PlacementReview.Move;
import dev.holdfast.dryrun.plan.PlacementReview.Status;
import dev.holdfast.dryrun.plan.PlacementReview.Verdict;
import dev.holdfast.policy.PolicyStatus.Result;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Lets {@code holdfast plan} read the answer of a server of another version. Unknown fields are
 * skipped. A verdict or a result with an unknown value becomes unknown, and a member with an
 * unknown change is left out. A note then asks the user to upgrade the command.
 */
public final class AnyVersion {
    private static final String NEWER =
            "The server is newer than this command, and a part of its result is left out or shown as unknown. Upgrade the command.";

    private boolean newer;

    private AnyVersion() {}

    /** Reads an answer from parsed JSON. Returns empty if the document is not an answer. */
    public static Optional<Status> read(Object tree) {
        Map<Object, Object> document = copy(tree);
        document.computeIfPresent("status", (_, status) -> new AnyVersion().status(status));
        return PlacementReview.ANSWER.readLeniently(document).map(AnswerDocument::status);
    }

    private Object status(Object given) {
        Map<Object, Object> status = copy(given);
        if (isNew(status, "verdict", Verdict.values())) {
            status.put("verdict", Verdict.UNKNOWN.toString());
            status.computeIfPresent("summary", (_, said) -> "Unknown. The server says: " + said);
        }
        if (isNew(status, "evictions", Verdict.values())) {
            status.put("evictions", Verdict.UNKNOWN.toString());
        }
        status.computeIfPresent(
                "members",
                (_, members) ->
                        items(members).stream()
                                .filter(member -> !isNew(copy(member), "change", Move.values()))
                                .toList());
        status.computeIfPresent(
                "goals", (_, goals) -> items(goals).stream().map(this::goal).toList());
        if (newer) {
            List<Object> notes = new ArrayList<>(items(status.getOrDefault("notes", List.of())));
            notes.add(NEWER);
            status.put("notes", notes);
        }
        return status;
    }

    private Object goal(Object given) {
        Map<Object, Object> goal = copy(given);
        goal.computeIfPresent("before", (_, state) -> state(state));
        goal.computeIfPresent("after", (_, state) -> state(state));
        return goal;
    }

    private Object state(Object given) {
        Map<Object, Object> state = copy(given);
        if (isNew(state, "result", Result.values())) {
            state.put("result", Result.UNKNOWN.toString());
            state.put("works", false);
        }
        return state;
    }

    private boolean isNew(Map<Object, Object> object, String field, Enum<?>[] known) {
        boolean isNew =
                object.get(field) instanceof String word
                        && Arrays.stream(known).map(Object::toString).noneMatch(word::equals);
        newer |= isNew;
        return isNew;
    }

    private static Map<Object, Object> copy(Object given) {
        return new LinkedHashMap<>(given instanceof Map<?, ?> object ? object : Map.of());
    }

    private static List<?> items(Object given) {
        return given instanceof List<?> items ? items : List.of();
    }
}
