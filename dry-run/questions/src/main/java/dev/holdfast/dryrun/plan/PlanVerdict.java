package dev.holdfast.dryrun.plan;

import dev.holdfast.dryrun.plan.PlacementReview.GoalChange;
import dev.holdfast.dryrun.plan.PlacementReview.Member;
import dev.holdfast.dryrun.plan.PlacementReview.Move;
import dev.holdfast.dryrun.plan.PlacementReview.Verdict;
import dev.holdfast.reason.ToDo;
import dev.holdfast.view.PodNeeds;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides between yes, no and unknown from the objections to a plan, for the whole and for its two
 * questions: whether pods start, and whether data survives.
 *
 * @param notModelled what was not checked, which makes a yes unknown
 * @param podsLeftOut the first cause for which pods were not planned
 * @param mayHaveData whether there may be data for which no goal was judged
 * @param hasUncoveredData whether data without a policy was judged
 * @param enforce present if the goals hold only under an enforced policy
 * @param help the advice for the whole answer
 */
record PlanVerdict(
        List<Objection> objections,
        List<String> notModelled,
        Optional<String> podsLeftOut,
        boolean mayHaveData,
        boolean hasUncoveredData,
        Optional<ToDo> enforce,
        Optional<ToDo> help) {
    /** Why the data is unknown if no policy is enforced. */
    static final String NOT_ENFORCED =
            "no policy is enforced, so kube-scheduler may choose other nodes";

    /** What is not checked, and yet is no sign that a pod may not start. */
    private static final Set<String> HARMLESS_TO_START =
            Set.of(PlanObjections.ROOM, PodNeeds.PORTS, PodNeeds.HOST_DATA);

    Verdict ofAll() {
        return certain().findAny().isPresent()
                ? Verdict.NO
                : doubts().isEmpty() && enforce.isEmpty() ? Verdict.YES : Verdict.UNKNOWN;
    }

    /** Returns whether the only objection is that no policy is enforced. */
    boolean isProbable() {
        return ofAll() == Verdict.UNKNOWN && doubts().isEmpty();
    }

    private Stream<Objection> certain() {
        return objections.stream().filter(Objection::certain);
    }

    private Stream<Objection> uncertain() {
        return objections.stream().filter(one -> !one.certain());
    }

    /** Returns whether something makes the answer unknown, not counting what is not modelled. */
    boolean hasDoubts() {
        return uncertain().findAny().isPresent();
    }

    /**
     * Returns the objections that decide the verdict, each cause once. The manifest's own come
     * first.
     */
    List<Objection> reasons() {
        return ofAll() == Verdict.NO
                ? distinct(certain().sorted(Comparator.comparing(Objection::asBefore)))
                : doubts();
    }

    /**
     * Returns what makes the answer unknown. Among the manifest's own doubts, those about pods come
     * first.
     */
    List<Objection> doubts() {
        Objection unchecked =
                new Objection(
                        false,
                        HARMLESS_TO_START.containsAll(notModelled)
                                ? Objection.About.DATA
                                : Objection.About.PODS,
                        false,
                        "not checked: " + String.join(", ", notModelled),
                        Optional.empty());
        return distinct(
                Stream.concat(uncertain(), Stream.of(unchecked).filter(_ -> !notModelled.isEmpty()))
                        .sorted(
                                Comparator.comparing(Objection::asBefore)
                                        .thenComparing(Objection::about)));
    }

    private static List<Objection> distinct(Stream<Objection> sorted) {
        Map<String, Objection> byCause = new LinkedHashMap<>();
        sorted.forEach(one ->
                byCause.merge(
                        one.cause(),
                        one,
                        (first, next) -> first.toDo().isPresent() ? first : next));
        return List.copyOf(byCause.values());
    }

    /** Returns the answer to "do all pods get a node?". */
    Verdict ofPods(List<Member> members) {
        if (certain().anyMatch(Objection::isAboutPods)) {
            return Verdict.NO;
        }
        return podsDoubt(members).isPresent() ? Verdict.UNKNOWN : Verdict.YES;
    }

    /** Returns the first cause for which it is unknown whether all pods get a node. */
    Optional<String> podsDoubt(List<Member> members) {
        return Stream.of(
                        uncertain().filter(Objection::isAboutPods).map(Objection::cause),
                        podsLeftOut.stream(),
                        notModelled.stream()
                                .filter(what -> !what.equals(PodNeeds.HOST_DATA))
                                .map("not checked: "::concat),
                        members.stream()
                                .filter(member -> member.change() == Move.NONE)
                                .map(member ->
                                        member.name()
                                                + " has no node"
                                                + member.because().map("; "::concat).orElse("")))
                .flatMap(causes -> causes)
                .findFirst()
                .filter(_ -> certain().noneMatch(Objection::isAboutPods));
    }

    /** Returns the answer to "does the data survive?", or empty if no data was judged. */
    Optional<Verdict> ofData(List<GoalChange> goals) {
        if (!certain().allMatch(Objection::isAboutPods)) {
            return Optional.of(Verdict.NO);
        }
        if (dataDoubt(goals).isPresent()) {
            return Optional.of(Verdict.UNKNOWN);
        }
        return goals.isEmpty() && !hasUncoveredData ? Optional.empty() : Optional.of(Verdict.YES);
    }

    /** Returns the first cause for which the data is unknown, unless a goal fails. */
    Optional<String> dataDoubt(List<GoalChange> goals) {
        // The goals were judged with every pod on its planned node.
        boolean restsOnPods = mayHaveData || !goals.isEmpty();
        return Stream.of(
                        uncertain().filter(one -> !one.isAboutPods()).map(Objection::cause),
                        enforce.map(_ -> NOT_ENFORCED).stream(),
                        Stream.concat(certain(), doubts().stream())
                                .filter(_ -> restsOnPods)
                                .map(Objection::cause))
                .flatMap(causes -> causes)
                .findFirst();
    }

    /** Returns the first sign that a pod may not start, which a no about data must not hide. */
    Optional<String> startDoubt() {
        return Stream.concat(
                        uncertain().filter(Objection::isAboutPods).map(Objection::cause),
                        notModelled.stream()
                                .filter(what -> !HARMLESS_TO_START.contains(what))
                                .map("not checked: "::concat))
                .findFirst();
    }

    /**
     * Returns the first doubt about the manifest, if the answer is no only for what the cluster has
     * without it.
     */
    Optional<Objection> ownDoubtBehindNo() {
        return uncertain()
                .filter(one -> !one.asBefore())
                .findFirst()
                .filter(_ -> ofAll() == Verdict.NO && certain().allMatch(Objection::asBefore));
    }

    /**
     * Returns the advice for the first reason, or else that for the whole answer, or else that for
     * a later reason.
     */
    Optional<ToDo> toDo(Optional<Objection> first) {
        if (isProbable()) {
            return enforce;
        }
        return first.flatMap(Objection::toDo)
                .or(() -> help)
                .or(() ->
                        reasons().stream()
                                .skip(1)
                                .flatMap(reason ->
                                        reason
                                                .toDo()
                                                .map(what ->
                                                        new ToDo(
                                                                "as to \"%s\": %s"
                                                                        .formatted(
                                                                                reason.cause(),
                                                                                what.text()),
                                                                what.commands()))
                                                .stream())
                                .findFirst());
    }
}
