package dev.holdfast.dryrun.plan;

import dev.holdfast.dryrun.plan.PlacementReview.GoalChange;
import dev.holdfast.dryrun.plan.PlacementReview.GoalState;
import dev.holdfast.dryrun.plan.PlacementReview.Member;
import dev.holdfast.dryrun.plan.PlacementReview.Status;
import dev.holdfast.dryrun.plan.PlacementReview.Verdict;
import dev.holdfast.policy.PolicyStatus;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.presets.discovery.Evidence;
import dev.holdfast.presets.discovery.ReportUse;
import dev.holdfast.reason.ToDo;
import dev.holdfast.status.DatabaseHealth;
import dev.holdfast.status.Wording;
import dev.holdfast.view.manifest.Rollout;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Turns the objections that a plan has collected into its verdict and the sentences of its answer.
 */
final class PlanSummary {
    private static final String NO_STEP = "Holdfast knows no step that makes this a yes";

    private final PlanObjections objections;
    private final boolean hasManifest;

    private final UnaryOperator<String> title;

    /** The databases with an outage that their policies allow, by what does not work meanwhile. */
    private final Map<String, List<String>> outages = new LinkedHashMap<>();

    private Optional<Evidence> evidence = Optional.empty();

    private List<ReportUse> reports = List.of();

    private Optional<String> unasked = Optional.empty();

    private final Set<String> untouched = new TreeSet<>();

    private final Set<String> aside = new TreeSet<>();

    private final Set<String> downAlready = new HashSet<>();
    private boolean hasEarlierRisks;

    /**
     * @param title names a policy for people
     */
    PlanSummary(PlanObjections objections, boolean hasManifest, UnaryOperator<String> title) {
        this.title = title;
        this.objections = objections;
        this.hasManifest = hasManifest;
    }

    /**
     * Records a database whose answer is unknown, but does not count: it has nothing on the
     * affected nodes.
     */
    void untouched(String policy) {
        untouched.add(policy);
    }

    /** Records members that are Pending without a drain, too. */
    void downAlready(List<String> pods) {
        downAlready.addAll(pods);
    }

    /** Records a policy whose goals count, although it has nothing on the drained nodes. */
    void aside(String policy) {
        aside.add(policy);
    }

    /**
     * Records the evidence and the DataReports behind the judged policies. Call this after all
     * objections were added.
     */
    void restsOn(Databases databases, Set<String> policies) {
        evidence =
                policies.stream()
                        .flatMap(policy -> databases.view().policy(policy).stream())
                        .map(databases::evidence)
                        .reduce(Evidence::and);
        reports = databases.reports(policies);
        unasked =
                databases.unasked(
                        policies,
                        _ -> !objections.isNo() && !objections.verdict().hasDoubts(),
                        "survive");
    }

    /** Notes a goal that fails or is unknown without a drain, and is no worse after it. */
    void noteEarlierRisk(GoalChange goal, GoalState before) {
        hasEarlierRisks = true;
        objections.note(
                "`%s` of %s %s already, and the drain makes it no worse: %s."
                        .formatted(
                                goal.goal(),
                                goal.policy(),
                                before.result() == PolicyStatus.Result.FAIL
                                        ? "fails"
                                        : "is unknown",
                                before.because()));
    }

    /** Adds an objection if a goal would fail or be unknown after the change. */
    void judge(GoalChange goal, GoalState after) {
        if (after.result() == PolicyStatus.Result.HOLD) {
            return;
        }
        boolean fails = after.result() == PolicyStatus.Result.FAIL;
        boolean asBefore = goal.before().filter(after::equals).isPresent();
        String policy = title.apply(goal.policy());
        String cause =
                fails && !asBefore
                        ? "in %s, %s".formatted(policy, after.because())
                        : "`%s` of %s%s: %s"
                                .formatted(
                                        goal.goal(),
                                        policy,
                                        fails ? " fails already" : "",
                                        after.because());
        objections.add(
                new Objection(
                        fails,
                        Objection.About.DATA,
                        asBefore && (fails || hasManifest),
                        cause,
                        Optional.empty()));
    }

    /**
     * Adds an objection unless a database still works after a loss.
     *
     * @param policy {@code namespace/name}
     * @param lose the domains that are lost
     * @param stuck its members that are Pending already, or would find no node
     */
    void judge(String policy, DatabaseHealth left, List<String> lose, Set<String> stuck) {
        if (left.result() == PolicyStatus.Result.UNKNOWN) {
            objections.doubt(policy + " without " + YesClause.named(lose) + ": " + left.text());
        } else if (left.result() == PolicyStatus.Result.FAIL) {
            objections.add(
                    true,
                    policy
                            + " does not work without "
                            + YesClause.named(lose)
                            + left.need().map(need -> ": " + need.text()).orElse("")
                            + left.cause(),
                    Optional.empty());
        } else if (!left.lost().isEmpty() && !stuck.isEmpty()) {
            objections.doubt(
                    "%s without %s: %s, and %s may find no node"
                            .formatted(
                                    policy,
                                    YesClause.named(lose),
                                    left.text(),
                                    String.join(", ", stuck)));
        } else if (!left.lost().isEmpty()) {
            outages.computeIfAbsent(left.text(), _ -> new ArrayList<>()).add(policy);
        }
    }

    /**
     * Returns the whole answer.
     *
     * @param lose the domains that are lost
     * @param ofPresets what presets assume about the databases, in sentences
     */
    Status status(
            PlanScope scope,
            List<String> lose,
            List<Member> members,
            List<GoalChange> goals,
            List<String> ofPresets) {
        noteUnaffected();
        objections.downtimes().forEach(outage -> objections.note("In the drain, " + outage + "."));
        objections
                .drained()
                .warnings()
                .forEach(warning -> objections.note("In the drain, " + warning + "."));
        List<String> down = objections.drained().down();
        List<Member> needingNodes =
                members.stream()
                        .filter(member ->
                                !down.contains(member.name())
                                        && !downAlready.contains(member.name()))
                        .toList();
        // The verdict is the worse of those about pods and data.
        objections
                .verdict()
                .podsDoubt(needingNodes)
                .filter(_ -> hasManifest && objections.verdict().doubts().isEmpty())
                .ifPresent(objections::podMayNotStart);
        PlanVerdict found = objections.verdict();
        Verdict verdict = found.ofAll();
        Verdict pods = found.ofPods(needingNodes);
        boolean probable = found.isProbable();
        List<String> reasons = found.reasons().stream().map(Objection::cause).toList();
        Optional<Objection> own = found.ownDoubtBehindNo().filter(_ -> hasManifest);
        Optional<Verdict> data = found.ofData(goals);
        UncoveredData uncovered = objections.uncovered();
        if (data.equals(Optional.of(Verdict.UNKNOWN))
                && pods == Verdict.YES
                && !uncovered.survived().isEmpty()) {
            objections.note(
                    "The data in the PVCs of %s survives the loss of %s."
                            .formatted(
                                    Wording.names(uncovered.workloads()),
                                    String.join(" or ", uncovered.survived())));
        }
        YesClause yes =
                new YesClause(
                        scope,
                        objections.isStop(scope),
                        untouched,
                        outages.entrySet().stream()
                                .map(each ->
                                        "in "
                                                + Wording.names(each.getValue())
                                                + " "
                                                + each.getKey())
                                .toList(),
                        data.equals(Optional.of(Verdict.YES)) ? uncovered.survived() : Set.of(),
                        uncovered.workloads());
        String summary =
                switch (verdict) {
                    case YES ->
                            "Yes: "
                                    + (!down.isEmpty()
                                            ? YesClause.leavesDown(down)
                                            : hasEarlierRisks
                                                    ? YesClause.noWorse(members)
                                                    : yes.text(lose, members, goals))
                                    + (objections.downtimes().isEmpty() || !down.isEmpty()
                                            ? ""
                                            : ", but the drain causes "
                                                    + Wording.count(
                                                            objections.downtimes().size(),
                                                            "downtime"))
                                    + ".";
                    case NO ->
                            "No: "
                                    + own.map(doubt ->
                                                    "the manifest is in doubt ("
                                                            + doubt.cause()
                                                            + "), and with or without it, ")
                                            .or(() ->
                                                    found.startDoubt()
                                                            .filter(_ -> pods != Verdict.NO)
                                                            .map(doubt ->
                                                                    "a pod may not start ("
                                                                            + doubt
                                                                            + "). Even if all start, "))
                                            .orElse("")
                                    + first(reasons)
                                    + ".";
                    case UNKNOWN ->
                            (probable
                                    ? "Probably: "
                                            + (down.isEmpty()
                                                    ? yes.text(lose, members, goals)
                                                    : YesClause.leavesDown(down))
                                            + ". But "
                                            + PlanVerdict.NOT_ENFORCED
                                            + (objections.fieldHelps()
                                                    ? "."
                                                    : ". With `enforcement: Enforce` it is a yes.")
                                    : "Unknown: " + first(reasons) + ".");
                };
        Optional<ToDo> toDo = found.toDo(own.or(() -> found.reasons().stream().findFirst()));
        List<String> more = reasons.stream().skip(1).toList();
        if (toDo.isEmpty() && verdict == Verdict.NO) {
            toDo =
                    Optional.of(
                            ToDo.of(
                                    lose.isEmpty() || pods == Verdict.NO
                                            ? NO_STEP
                                            : "run holdfast survive, which names the changes that let a database survive this loss"));
        }
        return new Status(
                verdict,
                summary,
                toDo.map(ToDo::text),
                members,
                goals,
                objections.notModelled(),
                Stream.concat(ofPresets.stream(), objections.assumptions().stream()).toList(),
                toDo.map(ToDo::commands).orElse(List.of()),
                objections.evictions(),
                objections.notes(),
                more,
                scope.rollouts().stream().map(Rollout::key).toList(),
                evidence.map(Evidence::toString),
                reports,
                unasked,
                List.of(),
                Optional.of(pods),
                data,
                found.podsDoubt(needingNodes),
                found.dataDoubt(goals).filter(_ -> data.equals(Optional.of(Verdict.UNKNOWN))),
                Optional.of(true).filter(_ -> probable));
    }

    private void noteUnaffected() {
        if (!untouched.isEmpty()) {
            objections.note(
                    "These have no member and no copy on the nodes, and do not count: "
                            + Wording.names(List.copyOf(untouched))
                            + ". holdfast survive says more about them.");
        }
        List<String> besides = aside.stream().filter(one -> !untouched.contains(one)).toList();
        if (!besides.isEmpty()) {
            objections.note(
                    "These are listed too, but have no member and no copy on the nodes: "
                            + Wording.names(besides)
                            + ".");
        }
    }

    /** Returns the first reason and counts the others, which {@link Status#moreReasons} lists. */
    private static String first(List<String> causes) {
        int more = causes.size() - 1;
        return causes.getFirst()
                + (more == 0
                        ? ""
                        : more == 1
                                ? ". There is 1 more reason"
                                : ". There are " + more + " more reasons");
    }
}
