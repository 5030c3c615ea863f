package dev.holdfast.web.page;

import dev.holdfast.dryrun.plan.PlacementReview;
import dev.holdfast.dryrun.plan.PlacementReview.Status;
import dev.holdfast.dryrun.plan.PlacementReview.Verdict;
import dev.holdfast.dryrun.plan.PlacementText;
import dev.holdfast.dryrun.text.Lines;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.reason.ToDo;
import dev.holdfast.view.ClusterView;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The answer of one dry run: its verdict with the reasons, and its tables. */
record PlanView(Status status, boolean afterLoss) {
    private static final int MOST_REASONS = 20;
    private static final int UNFOLDED_GOALS = 8;

    /** The verdict of the whole page. */
    Html verdict() {
        return answer(
                Html.of(
                        "<p class=\"verdict is-{}\" id=\"verdict\">{}</p>\n",
                        status.probable().isPresent() ? "probably" : status.verdict().toString(),
                        Html.prose(status.summary())));
    }

    /** The answer as plain text, where the page has a worse verdict. */
    Html partAnswer() {
        return answer(Html.of("<p class=\"part\">{}</p>\n", Html.prose(status.summary())));
    }

    private Html answer(Html summary) {
        return Html.all(
                summary,
                reasons(status.moreReasons().stream().limit(MOST_REASONS).toList()),
                status.moreReasons().size() <= MOST_REASONS
                        ? Html.NONE
                        : Html.of(
                                "<details><summary>{} more</summary>\n{}</details>\n",
                                status.moreReasons().size() - MOST_REASONS,
                                reasons(status.moreReasons().stream().skip(MOST_REASONS).toList())),
                status.next()
                        .map(next -> PodView.toDo(new ToDo(next, status.commands())))
                        .orElse(Html.NONE),
                links(),
                DatabaseView.notes(PlacementText.questions(status)),
                DatabaseView.notes(
                        PlacementText.unknowns(
                                status,
                                status.moreReasons().stream().limit(MOST_REASONS).toList())),
                DatabaseView.notes(status.notes()));
    }

    private static Html reasons(List<String> reasons) {
        return reasons.isEmpty()
                ? Html.NONE
                : Html.of(
                        "<ul>{}</ul>\n",
                        Html.all(
                                reasons.stream()
                                        .map(reason ->
                                                Html.of("<li>{}.</li>", Html.prose(reason)))));
    }

    /** Returns the policies of the databases that the change or the loss leaves at risk. */
    Set<String> atRisk() {
        return status.goals().stream()
                .filter(goal ->
                        goal.after()
                                .filter(then ->
                                        then.result() == Result.FAIL
                                                && !(afterLoss && then.works()))
                                .isPresent())
                .map(PlacementReview.GoalChange::policy)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The page of a running database has what holdfast survive says about it. */
    private Html links() {
        Set<String> atRisk = atRisk();
        List<String> running =
                status.goals().stream()
                        .filter(goal -> goal.before().isPresent() && atRisk.contains(goal.policy()))
                        .map(PlacementReview.GoalChange::policy)
                        .distinct()
                        .limit(MOST_REASONS)
                        .toList();
        return running.isEmpty()
                ? Html.NONE
                : Html.of(
                        "<p class=\"links\">What would help: {}</p>\n",
                        Html.all(
                                running.stream()
                                        .map(policy ->
                                                Html.of(
                                                        "<a href=\"{}\">{}</a> ",
                                                        DatabaseName.of(policy).url(),
                                                        policy))));
    }

    Html details() {
        return Html.all(
                status.verdict() == Verdict.UNKNOWN && status.probable().isEmpty()
                        ? DatabaseView.notes(
                                List.of(
                                        "The tables show only what could be checked. They do not make the result a yes."))
                        : Html.NONE,
                members(),
                goals(),
                DatabaseView.notes(PlacementText.objects(status).stream().toList()),
                status.assumed().isEmpty()
                        ? Html.NONE
                        : Html.of(
                                "<details><summary>What the result assumes</summary>\n{}</details>\n",
                                DatabaseView.notes(status.assumed())));
    }

    private Html members() {
        List<List<Lines.Cell>> rows = PlacementText.memberRows(status);
        return status.members().stream().allMatch(member -> member.domains().isEmpty())
                ? Html.table(
                        "Pods",
                        List.of("Pod", "Node", "Change"),
                        rows.stream()
                                .map(cells ->
                                        row(List.of(cells.get(0), cells.get(1), cells.get(3)))))
                : Html.table(
                        "Pods",
                        List.of("Pod", "Node", "Domain", "Change"),
                        rows.stream().map(PlanView::row));
    }

    /** A long table in which nothing changes and nothing fails is folded. */
    private Html goals() {
        Html table =
                Html.table(
                        "Failures",
                        List.of(
                                "If this fails",
                                "Now",
                                afterLoss ? "Survives a further loss" : "Then",
                                "Details"),
                        PlacementText.goalRows(status).stream().map(PlanView::row));
        return status.goals().size() > UNFOLDED_GOALS
                        && status.goals().stream()
                                .allMatch(goal -> holds(goal.before()) && holds(goal.after()))
                ? Html.of(
                        "<details><summary>All {} failures are tolerated now and afterwards</summary>\n{}</details>\n",
                        status.goals().size(),
                        table)
                : table;
    }

    private static boolean holds(Optional<PlacementReview.GoalState> goal) {
        return goal.filter(state -> state.result() == Result.HOLD).isPresent();
    }

    private static Html row(List<Lines.Cell> cells) {
        return Html.row(
                cells.getFirst().text(),
                cells.stream()
                        .skip(1)
                        .map(cell ->
                                cell.result().map(Cells::result).orElse(Html.of("{}", cell.text())))
                        .toArray());
    }

    /** The more this is, the worse the answer. */
    int weight() {
        return status.verdict() == Verdict.NO ? 2 : status.verdict() == Verdict.UNKNOWN ? 1 : 0;
    }

    /**
     * Returns its pods for the map, those that change first.
     *
     * @param view the cluster with the policies that presets add, and without the lost nodes
     */
    Stream<MapPod> pods(ClusterView view) {
        return status.members().stream()
                .filter(member -> member.change() != PlacementReview.Move.GONE)
                .sorted(
                        Comparator.comparing(
                                member -> member.change() == PlacementReview.Move.KEEP))
                .map(member ->
                        MapPod.on(
                                view,
                                member.name(),
                                member.node(),
                                switch (member.change()) {
                                    case NEW -> "new";
                                    case MOVED -> "moved";
                                    case NONE -> "no node";
                                    case KEEP, GONE -> "";
                                }));
    }
}
