package dev.holdfast.dryrun.plan;

import dev.holdfast.dryrun.plan.PlacementReview.Status;
import dev.holdfast.dryrun.plan.PlacementReview.Verdict;
import dev.holdfast.status.Wording;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Joins the two answers of a plan whose cluster does not show whether running pods are replaced, as
 * with a file of {@code holdfast dump}. The verdict stands only if both have it.
 *
 * @param stay the answer if the pods stay
 * @param replaced the answer if they are replaced
 * @param workloads their workloads, as {@code namespace/name}
 */
record EitherOutcome(Status stay, Status replaced, List<String> workloads) {
    Status status() {
        String doubt =
                "Holdfast cannot tell whether this replaces the pods of "
                        + Wording.names(workloads);
        if (stay.verdict() == replaced.verdict()) {
            return joined(
                    stay,
                    stay.verdict(),
                    stay.summary(),
                    Stream.concat(
                            Stream.of(doubt + ". The verdict is the same either way."),
                            replaced.notes().stream()
                                    .filter(note -> !stay.notes().contains(note))
                                    .map("If it does: "::concat)),
                    doubt);
        }
        Status worse =
                stay.verdict() == Verdict.NO || replaced.verdict() == Verdict.YES ? stay : replaced;
        return joined(
                worse,
                Verdict.UNKNOWN,
                "Unknown: %s. If it does%s, the result is \"%s\""
                        .formatted(doubt, worse.equals(stay) ? " not" : "", worse.summary()),
                Stream.of(
                        "The tables show the pods if they stay. To tell, Holdfast compares the manifest with the whole stored object. Plan against the running cluster, with permission to list such objects, or against the output of kubectl get -o yaml --show-managed-fields."),
                doubt);
    }

    private Status joined(
            Status base, Verdict verdict, String summary, Stream<String> notes, String doubt) {
        boolean samePods = stay.pods().equals(replaced.pods());
        boolean sameData = stay.data().equals(replaced.data());
        return new Status(
                verdict,
                summary,
                base.next(),
                stay.members(),
                stay.goals(),
                base.notModelled(),
                base.assumed(),
                base.commands(),
                base.evictions(),
                Stream.concat(notes, base.notes().stream())
                        .limit(PlanObjections.MOST_NOTES)
                        .toList(),
                base.moreReasons(),
                base.operated(),
                base.evidence(),
                base.reports(),
                base.unasked(),
                base.objects(),
                samePods || verdict == Verdict.NO ? base.pods() : Optional.of(Verdict.UNKNOWN),
                sameData || verdict == Verdict.NO ? base.data() : Optional.of(Verdict.UNKNOWN),
                samePods || verdict == Verdict.NO ? base.podsUnknownBecause() : Optional.of(doubt),
                sameData || verdict == Verdict.NO ? base.dataUnknownBecause() : Optional.of(doubt),
                base.probable().filter(_ -> stay.probable().equals(replaced.probable())));
    }
}
