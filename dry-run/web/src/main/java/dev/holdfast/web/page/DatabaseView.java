package dev.holdfast.web.page;

import dev.holdfast.dryrun.PodName;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.dryrun.advice.GoalAdvice;
import dev.holdfast.dryrun.advice.Suggestion;
import dev.holdfast.dryrun.overview.Overview.Database;
import dev.holdfast.dryrun.overview.Overview.Member;
import dev.holdfast.dryrun.survive.GoalAnswer;
import dev.holdfast.dryrun.survive.StorageNote;
import dev.holdfast.dryrun.survive.Survive;
import dev.holdfast.dryrun.why.Why;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.status.DataDistance;
import dev.holdfast.status.DatabaseHealth;
import dev.holdfast.status.HeldMembers;
import dev.holdfast.status.Remark;
import dev.holdfast.status.RoleCondition;
import dev.holdfast.status.Wording;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.whatif.WhatIf;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * One database: its members on their nodes, what it survives, why, and what to do.
 *
 * @param lost the zone or node that is taken away
 */
record DatabaseView(OverviewCache.Known known, Database database, Optional<SimulatedLoss> lost) {
    /** So many members without a node are explained. */
    private static final int EXPLAINED = 3;

    private DatabaseName name() {
        return DatabaseName.of(database.policy());
    }

    Html content() {
        Survive survive = known.survive(database.policy());
        ClusterView after = afterLoss();
        return Html.all(
                Html.of(
                        "<p class=\"path\"><a href=\"./\">Overview</a> /"
                                + " <a href=\"{}\">{}</a></p>\n<h1>{}</h1>\n",
                        name().namespaceUrl(),
                        name().namespace(),
                        headline()),
                lead(),
                map(after),
                Html.all(survive.roles().stream().map(role -> role(role, survive.roles().size()))),
                notes(survive.reporterHint().stream().toList()),
                storage(survive.storage()),
                fencing(survive.held()),
                members(after),
                waiting());
    }

    private static Html storage(List<StorageNote> notes) {
        return notes.isEmpty()
                ? Html.NONE
                : Html.of(
                        "<h2>Storage</h2>\n{}",
                        Html.all(notes.stream().map(DatabaseView::storage)));
    }

    private static Html storage(StorageNote note) {
        return Html.all(notes(List.of(note.text())), commands(note.command().stream().toList()));
    }

    private static Html fencing(HeldMembers held) {
        if (held.nodes().isEmpty()) {
            return Html.NONE;
        }
        Html problem = Html.of("<h2>Nodes that do not answer</h2>\n<p>{}</p>\n", held.problem());
        if (held.commands().isEmpty()) {
            return problem;
        }
        return Html.all(
                problem,
                Html.of("<p class=\"todo\">{}</p>\n", HeldMembers.WARNING),
                commands(held.commands()),
                notes(List.of(held.effect())));
    }

    static Html commands(List<String> commands) {
        return commands.isEmpty()
                ? Html.NONE
                : Html.of("<pre tabindex=\"0\">{}</pre>\n", String.join("\n", commands));
    }

    static Html notes(List<String> notes) {
        return Html.all(
                notes.stream()
                        .map(note -> Html.of("<p class=\"note\">{}</p>\n", Html.prose(note))));
    }

    /** What to know about a suggestion comes before its commands. */
    private static Html how(Suggestion suggestion) {
        return Html.all(notes(suggestion.cautions()), commands(suggestion.commands()));
    }

    private String headline() {
        List<String> fatal = new ArrayList<>();
        if (database.anyZone().result() == Result.FAIL) {
            fatal.add("a zone");
        }
        if (database.anyNode().result() == Result.FAIL) {
            fatal.add("a node");
        }
        if (database.now().result() == Result.FAIL) {
            return name().name() + " does not work now";
        }
        return fatal.isEmpty()
                ? name().name()
                : name().name()
                        + (database.now().result() == Result.UNKNOWN ? " may be down, and" : "")
                        + " does not survive the loss of "
                        + String.join(" or ", fatal);
    }

    /** The members that are the likely cause of a risk come first. */
    private Html lead() {
        List<String> wiped = members(member -> MapPod.isWiped(view(), key(member)));
        List<String> down = members(member -> !member.running());
        return Html.all(
                wiped.isEmpty() ? Html.NONE : cause("A drain may have wiped the disk of", wiped),
                down.isEmpty() ? Html.NONE : cause("Not running", down),
                Html.of(
                        "<p class=\"lead\">Now {}, and {} of {} members run.</p>\n",
                        database.now().text(),
                        database.running(),
                        database.members().size()));
    }

    private static Html cause(String what, List<String> members) {
        return Html.of("<p class=\"todo error\">{}: {}</p>\n", what, Wording.names(members));
    }

    private List<String> members(Predicate<Member> test) {
        return database.members().stream().filter(test).map(Member::pod).toList();
    }

    // --- members, before and after

    private ClusterView view() {
        return known.snapshot().questions().databases().view();
    }

    private String key(Member member) {
        return name().namespace() + "/" + member.pod();
    }

    /** Returns the cluster without the zone or node that is taken away. */
    private ClusterView afterLoss() {
        return lost.map(loss ->
                        WhatIf.lost(
                                view(),
                                view().nodes().stream()
                                        .filter(node ->
                                                loss.takes(node.name(), PlacementMap.zoneOf(node)))
                                        .toList()))
                .orElse(view());
    }

    private Html map(ClusterView after) {
        PlacementMap map =
                new PlacementMap(
                                after,
                                database.members().stream()
                                        .map(member ->
                                                MapPod.of(after, key(member))
                                                        .atRiskIf(database.isAtRisk())),
                                PlacementMap.LARGE)
                        .without(NodeState::isLostInSimulation, "lost")
                        .withZoneLinks(this::zoneLink);
        return Html.of(
                "<div id=\"members\">\n{}{}</div>\n",
                lost.map(this::comparison).orElse(Html.NONE),
                map.html());
    }

    private PlacementMap.Link zoneLink(String zone) {
        SimulatedLoss loss = SimulatedLoss.ofZone(zone);
        return lost.equals(Optional.of(loss))
                ? new PlacementMap.Link("Bring it back", name().url() + "#members")
                : new PlacementMap.Link("Lose this zone", name().url(loss));
    }

    private Html members(ClusterView after) {
        return Html.all(
                new Html("<h2>Members</h2>\n"),
                Html.table(
                        "Members",
                        List.of("Member", "State", "Zone", "Where"),
                        database.members().stream().map(member -> member(member, after))));
    }

    private Html comparison(SimulatedLoss loss) {
        return after(loss)
                .map(database::orNow)
                .map(after ->
                        Html.of(
                                """
                                <dl class="compare">
                                <div><dt>Now</dt><dd>{} {}</dd></div>
                                <div><dt>Without {}</dt><dd>{} {}</dd></div>
                                </dl>
                                """,
                                Cells.health(database.now()),
                                database.now().text(),
                                loss.text(),
                                Cells.health(after),
                                after.text()))
                .orElse(Html.NONE);
    }

    /** What is left after a loss; empty when the cluster has no such zone or node. */
    private Optional<DatabaseHealth> after(SimulatedLoss loss) {
        if (loss.domain() == SimulatedLoss.Domain.ZONE) {
            int zone = known.overview().zones().indexOf(loss.name());
            return zone < 0 ? Optional.empty() : Optional.of(database.zones().get(zone));
        }
        return known.overview().nodes().stream()
                .filter(node -> node.name().equals(loss.name()))
                .findFirst()
                .map(node -> node.leaves(database));
    }

    private Html member(Member member, ClusterView after) {
        return Html.of(
                "<tr><th scope=\"row\"><a href=\"{}\">{}</a></th><td>{}</td><td>{}</td><td>{}</td></tr>\n",
                MapPod.url(key(member)),
                member.pod(),
                Cells.running(
                        member.running(),
                        MapPod.isWiped(view(), key(member)),
                        MapPod.of(after, key(member)).loss()),
                member.zone(),
                member.node().isEmpty()
                        ? "on no node"
                        : "node " + member.node() + distance(member));
    }

    private String distance(Member member) {
        ClusterView view = known.snapshot().questions().situation().view();
        return Optional.ofNullable(view.pod(name().namespace(), member.pod()))
                .flatMap(pod -> DataDistance.of(view, pod))
                .map(distance -> ", " + distance.text())
                .orElse("");
    }

    // --- what it survives, and what to do

    private static Html role(Survive.OfRole role, int roles) {
        return Html.of(
                """
                <h2>{}</h2>
                {}<div class="scroll" tabindex="0" role="region" aria-label="{}">
                <table>
                <thead><tr><th scope="col">If this fails</th><th scope="col">Still works?</th>\
                <th scope="col">Because</th></tr></thead>
                <tbody>
                {}</tbody>
                </table>
                </div>
                {}{}{}{}\
                """,
                roles == 1
                        ? "What it survives"
                        : "What its role " + role.report().name() + " survives",
                notes(role.basis()),
                "Failures that " + role.title() + " is to survive",
                Html.all(
                        (role.counted().isEmpty() ? role.answers() : role.counted())
                                .stream().map(DatabaseView::answer)),
                Html.all(
                        role.workload()
                                .map(workload ->
                                        Html.all(
                                                notes(workload.sentences()),
                                                commands(workload.commands())))
                                .orElse(Html.NONE),
                        notes(role.notes()),
                        notes(
                                role.report().conditions().stream()
                                        .map(RoleCondition::text)
                                        .toList())),
                role.fix()
                        .map(fix -> Html.of("<p class=\"todo\">{}.</p>\n", fix))
                        .orElse(Html.NONE),
                role.advice().best().map(DatabaseView::how).orElse(Html.NONE),
                advice(role));
    }

    private static Html answer(GoalAnswer answer) {
        return Html.of(
                "<tr><th scope=\"row\">{}</th><td>{}</td><td>{}</td></tr>\n",
                answer.failure(),
                Cells.result(answer.result()),
                answer.because());
    }

    private static Html advice(Survive.OfRole role) {
        List<GoalAdvice> goals = role.advice().goals();
        return goals.isEmpty()
                ? Html.NONE
                : Html.of(
                        "<details><summary>Everything that would help</summary>\n{}</details>\n",
                        Html.all(goals.stream().map(DatabaseView::advice)));
    }

    private static Html advice(GoalAdvice goal) {
        return Html.of(
                "<h3>To survive \u201c{}\u201d, do one of these</h3>\n<ul>{}{}</ul>\n",
                goal.goal().text(),
                Html.all(goal.suggestions().stream().map(DatabaseView::suggestion)),
                Html.all(
                        goal.notes().stream()
                                .map(Remark::text)
                                .map(note -> Html.of("<li class=\"quiet\">{}</li>\n", note))));
    }

    private static Html suggestion(Suggestion one) {
        String but = one.givesUp().isEmpty() ? "" : ". But: " + String.join("; ", one.givesUp());
        return Html.of("<li>{}{}{}</li>\n", one.text(), but, how(one));
    }

    // --- members without a node

    private Html waiting() {
        List<Why> waiting = new ArrayList<>();
        for (Member member : database.members()) {
            if (member.node().isEmpty() && waiting.size() < EXPLAINED) {
                try {
                    waiting.add(
                            known.snapshot()
                                    .questions()
                                    .why(new PodName(name().namespace(), member.pod())));
                } catch (Unanswerable _) {
                    // The pod does not exist, or something was not read. The page says both above.
                }
            }
        }
        return Html.all(waiting.stream().map(why -> PodView.why(view(), why, database.isAtRisk())));
    }
}
