package dev.holdfast.controller.status;

import dev.holdfast.autoscaling.KarpenterSpread;
import dev.holdfast.controller.report.PolicyReports;
import dev.holdfast.controller.routing.WantedRoutes;
import dev.holdfast.eviction.scaledown.LeftClaims;
import dev.holdfast.placement.PlacementHold;
import dev.holdfast.policy.DomainValue;
import dev.holdfast.policy.PolicyStatus;
import dev.holdfast.policy.PolicyStatus.Condition.Status;
import dev.holdfast.policy.PolicyStatus.Evidence;
import dev.holdfast.policy.PolicyStatus.Exposure;
import dev.holdfast.policy.PolicyStatus.GoalStatus;
import dev.holdfast.policy.PolicyStatus.Judgement;
import dev.holdfast.policy.PolicyStatus.ReportStatus;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.policy.PolicyStatus.RoleStatus;
import dev.holdfast.policy.check.PolicyFinding;
import dev.holdfast.policy.check.PolicyValidator;
import dev.holdfast.reason.HoldfastCommand;
import dev.holdfast.reason.Remedy;
import dev.holdfast.reason.Severity;
import dev.holdfast.replica.FormerMembers;
import dev.holdfast.replica.RoleHealth;
import dev.holdfast.status.AwaitedMember;
import dev.holdfast.status.DataDistance;
import dev.holdfast.status.HeldMembers;
import dev.holdfast.status.NoPods;
import dev.holdfast.status.PolicyReview;
import dev.holdfast.status.Remark;
import dev.holdfast.status.RoleCondition;
import dev.holdfast.status.RoleGroups;
import dev.holdfast.status.StoppedDatabase;
import dev.holdfast.status.Survival;
import dev.holdfast.status.Survival.GoalReport;
import dev.holdfast.status.Survival.RoleReport;
import dev.holdfast.status.UnreadObjects;
import dev.holdfast.status.Wording;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.DatabaseNeed;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.ReportState;
import dev.holdfast.view.StatefulSetState;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Computes the desired {@code status} of policies from one view of the cluster: whether their goals
 * hold, and their conditions. It writes nothing; {@link PolicyStatuses} does.
 */
final class StatusAssessment {
    /** Type of the condition that a node without a sign of life holds members up. */
    static final String UNREACHABLE = "NodeUnreachable";

    /** Type of the condition that the reports of a policy are there and fresh. */
    static final String FRESH = "ReportsFresh";

    /** Type of the condition that Holdfast keeps a pending member from the nodes that have room. */
    static final String HELD = "MemberHeld";

    /** Type of the condition that the answer does without something that presets read. */
    static final String UNREAD = "ResourcesUnread";

    /**
     * Type of the condition that {@code holdfast move} holds a member of an ordered StatefulSet.
     */
    static final String MOVE_HOLDS = "HeldByMove";

    private static final int MOST_COMMANDS = 3;
    private static final int MOST_UNKNOWN = 64;
    private static final int LONGEST_WHY = 512;

    private final ClusterView view;
    private final PolicyReview review;
    private final MoveNotes moves;
    private final Instant now;

    /** Whether a goal holds that rests on settings which were not read. */
    private final boolean trustsAssumptions;

    StatusAssessment(ClusterView view, MoveNotes moves, Instant now) {
        this(view.at(now), new PolicyReview(view), moves, now, false);
    }

    private StatusAssessment(
            ClusterView view,
            PolicyReview review,
            MoveNotes moves,
            Instant now,
            boolean trustsAssumptions) {
        this.moves = moves;
        this.view = view;
        this.review = review;
        this.now = now;
        this.trustsAssumptions = trustsAssumptions;
    }

    /**
     * Returns the assessment for metrics and Events, if it differs for this policy. It trusts the
     * assumed values of {@link UnreadObjects}, so that no alert fires for a permission that is off
     * by default.
     */
    Optional<StatusAssessment> forAlerts(PolicyMembers members) {
        return UnreadObjects.concern(view, members)
                ? Optional.of(new StatusAssessment(view, review, moves, now, true))
                : Optional.empty();
    }

    private List<RoleReport> reports(PolicyMembers members) {
        List<RoleReport> roles = Survival.of(view, members);
        return trustsAssumptions
                ? roles
                : IntStream.range(0, roles.size())
                        .mapToObj(role -> UnreadObjects.shown(view, members, role, roles.get(role)))
                        .toList();
    }

    /**
     * Of a policy that the view follows.
     *
     * @param newMembers as the status is to list them; the view learns of them only later
     * @param unreadable what is wrong with its newest version, if that cannot be read and this is
     *     the one before
     * @param before the status that stands in the cluster
     */
    PolicyStatus of(
            PolicyMembers members,
            List<PolicyStatus.NewMember> newMembers,
            Optional<String> unreadable,
            Readiness readiness,
            Optional<PolicyStatus> before) {
        long generation = members.policy().generation();
        List<PolicyFinding> findings = review.of(members);
        PolicyMembers judged =
                new PolicyMembers(members.policy().withNewMembers(newMembers), members.roles());
        List<RoleReport> roles = reports(judged);
        PolicyReports reports = PolicyReports.of(view, members);
        MemberCounts counts = MemberCounts.of(view, members, roles);
        Result state = worst(roles);
        String why =
                NoPods.isTrueOf(view, members)
                        ? "the selector matches no pod"
                        : Wording.why(roles, state);
        if (state == Result.HOLD && unreadable.isPresent()) {
            state = Result.UNKNOWN;
            why = "the newest version of this policy cannot be read: " + unreadable.get();
        } else if (state == Result.HOLD && PolicyValidator.refused(findings)) {
            // Goals that make no sense hold too easily.
            state = Result.UNKNOWN;
            why = messages(findings, Severity.Refused);
        }
        Conditions conditions = new Conditions(before, generation, now);
        List<String> holds =
                members.roles().stream()
                        .flatMap(role -> PlacementHold.of(view, members, role, now).stream())
                        .map(PlacementHold::text)
                        .distinct()
                        .toList();
        String whatToDo = "";
        Optional<String> unfinished = unfinishedMove(members);
        unfinished.ifPresent(
                text -> conditions.add(MOVE_HOLDS, Status.True, "ClaimsAreDeleted", text));
        Optional<StoppedDatabase> stopped = StoppedDatabase.of(view, members);
        if (stopped.isPresent()) {
            why = stopped.get().text();
        } else if (unfinished.isPresent()) {
            why = unfinished.get() + ". Meanwhile: " + why;
        } else if (!holds.isEmpty()) {
            conditions.add(HELD, Status.True, "WaitsForNode", String.join(". ", holds));
            // First, because the column of kubectl is cut.
            why = holds.getFirst() + ". Meanwhile: " + why;
        } else if (state == Result.FAIL && failsByItself(roles)) {
            whatToDo = whatToDo(judged, reports, counts);
        }
        addSafe(state, why + whatToDo, conditions);
        Availability.of(view, members, roles, before).addTo(conditions);
        addHints(members, conditions);
        addHeld(members, conditions);
        Wording.formerMembers(FormerMembers.claims(view, members))
                .ifPresent(clause ->
                        conditions.add(
                                "MembersLeft",
                                Status.True,
                                "Assumed",
                                "Holdfast assumes that " + clause));
        addDistances(members, conditions);
        addUnread(members, conditions);
        addReports(members, reports, conditions);
        addAccepted(findings, unreadable, conditions);
        readiness.addTo(conditions, members);
        for (RoleReport role : roles) {
            for (RoleCondition odd : role.conditions()) {
                conditions.add(odd.type().name(), Status.True, odd.type().name(), odd.text());
            }
        }
        return new PolicyStatus(
                generation,
                Optional.empty(),
                Optional.of(state),
                Optional.of(Wording.answer(state)),
                Optional.of(cut(why, LONGEST_WHY)),
                Optional.of(counts.all().matched() + "/" + counts.all().expected()),
                Optional.of(counts.all().ready() + "/" + counts.all().expected()),
                IntStream.range(0, roles.size())
                        .mapToObj(role ->
                                status(
                                        roles.get(role),
                                        counts.roles().get(role),
                                        reports.all().isEmpty()
                                                ? Optional.empty()
                                                : Optional.of(RoleGroups.of(view, judged, role))))
                        .toList(),
                conditions.all(),
                newMembers,
                Optional.empty());
    }

    /**
     * Says which member of an ordered StatefulSet is parked. Only a move does that, and may have
     * crashed.
     */
    private Optional<String> unfinishedMove(PolicyMembers members) {
        return members.members().stream()
                .filter(pod ->
                        pod.isParked()
                                && StatefulSetState.of(view, pod)
                                        .filter(set -> !set.parallel())
                                        .isPresent())
                .findFirst()
                .map(pod ->
                        "holdfast move holds %s, and its StatefulSet recreates no pod after it. If that command no longer runs, run it again: %s"
                                .formatted(
                                        pod.name(),
                                        HoldfastCommand.move(pod.namespace(), pod.name())));
    }

    private void addHints(PolicyMembers members, Conditions conditions) {
        List<String> names = KarpenterSpread.membersWithout(view, members);
        if (!names.isEmpty()) {
            conditions.add(
                    "SpreadConstraintsMissing",
                    Status.True,
                    "KarpenterCouldPack",
                    "Karpenter could pack these members, because they have no topologySpreadConstraints: %s. While the database needs such a member's node, Holdfast gives the member the hint do-not-disrupt. A member that is older than its policy may get the constraints at its next restart. See which members never do: holdfast explain SpreadConstraintsMissing"
                            .formatted(Wording.names(names)));
        }
    }

    /** How long it takes until a report of a policy turns stale or fresh by time alone. */
    Optional<Duration> untilReportsChange(PolicyMembers members) {
        return PolicyReports.of(view, members).untilChange(now);
    }

    /**
     * Of a policy that the view does not follow.
     *
     * @param unreadable why it cannot be read; empty when its namespace is not listed yet
     */
    PolicyStatus unknown(Optional<String> unreadable, Optional<PolicyStatus> before) {
        String why =
                unreadable.orElse(
                        "the pods, PVCs and StatefulSets of this namespace are not listed yet;"
                                + " Holdfast's log says why");
        long generation = before.map(PolicyStatus::observedGeneration).orElse(0L);
        Conditions conditions = new Conditions(before, generation, now);
        addSafe(Result.UNKNOWN, why, conditions);
        String reason = unreadable.isPresent() ? "Unreadable" : "NotListed";
        conditions.add("Accepted", Status.False, reason, why);
        conditions.add(Readiness.READY, Status.False, reason, why);
        return new PolicyStatus(
                generation,
                Optional.empty(),
                Optional.of(Result.UNKNOWN),
                Optional.of(Wording.answer(Result.UNKNOWN)),
                Optional.of(cut(why, LONGEST_WHY)),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                conditions.all(),
                List.of(),
                before.flatMap(PolicyStatus::moveBack));
    }

    /** For {@code kubectl wait --for=condition=Safe}. */
    private static void addSafe(Result state, String why, Conditions conditions) {
        switch (state) {
            case HOLD -> conditions.add("Safe", Status.True, "GoalsHold", why);
            case FAIL -> conditions.add("Safe", Status.False, "GoalFails", why);
            case UNKNOWN -> conditions.add("Safe", Status.Unknown, "NotKnown", why);
        }
    }

    /** Otherwise only a needed database fails, and the message names it. */
    private static boolean failsByItself(List<RoleReport> roles) {
        return roles.stream()
                .flatMap(role -> role.goals().stream())
                .anyMatch(goal -> goal.result() == Result.FAIL && goal.needed().isEmpty());
    }

    private String whatToDo(PolicyMembers members, PolicyReports reports, MemberCounts counts) {
        String namespace = members.policy().namespace();
        Set<String> down = counts.down();
        MemberCounts.Count all = counts.all();
        if (down.isEmpty() && all.matched() < all.expected()) {
            return ". Members without a pod: %d of %d"
                    .formatted(all.expected() - all.matched(), all.expected());
        }
        if (down.isEmpty() && failsOnlyBy(reports, members)) {
            return ". All members run; look at the database itself, and at \"kubectl get datareports -n %s -o yaml\""
                    .formatted(namespace);
        }
        for (String name : down) {
            Optional<String> why =
                    Optional.ofNullable(view.pod(namespace, name))
                            .flatMap(pod -> RoleHealth.whyDown(view, pod));
            if (why.isPresent()) {
                return ". %s is Ready, but counts as down: %s".formatted(name, why.get());
            }
        }
        if (down.isEmpty() && moves.plansForGoal(members.policy().key())) {
            return ". All members run, and Holdfast will move one by itself; the condition %s says when"
                    .formatted(MoveNotes.CONDITION);
        }
        Optional<String> command = MemberCommands.of(view, members, down, now);
        if (command.isPresent()) {
            return command.get();
        }
        if (down.isEmpty()) {
            return ". All members run; \"holdfast advise -n %s\" says what helps"
                    .formatted(namespace);
        }
        String next =
                LeftClaims.of(view, namespace, down)
                        .or(() -> AwaitedMember.among(view, members.members()))
                        .map(Remedy::action)
                        .or(() ->
                                down.stream()
                                        .filter(name -> view.pod(namespace, name) != null)
                                        .findFirst()
                                        .map(name ->
                                                "\"kubectl describe pod %s -n %s\" says why"
                                                        .formatted(name, namespace)))
                        .orElse(
                                "there is no pod, and \"kubectl get events -n %s\" may say why"
                                        .formatted(namespace));
        return ". Not running: %s; %s".formatted(Wording.names(down), next);
    }

    /** Then the pods are where the policy wants them, and advice about their places is no help. */
    private boolean failsOnlyBy(PolicyReports reports, PolicyMembers members) {
        ClusterView without =
                view.applyEach(
                        reports.all(),
                        state ->
                                new Change.ReportGone(
                                        state.report().namespace(), state.report().name()));
        return !reports.all().isEmpty() && worst(Survival.of(without, members)) != Result.FAIL;
    }

    private void addDistances(PolicyMembers members, Conditions conditions) {
        Map<DataDistance, Set<String>> pods = new EnumMap<>(DataDistance.class);
        members.roles().stream()
                .flatMap(role -> role.all().values().stream())
                .forEach(pod ->
                        DataDistance.of(view, pod)
                                .ifPresent(distance ->
                                        pods.computeIfAbsent(distance, _ -> new TreeSet<>())
                                                .add(pod.name())));
        if (!pods.isEmpty()) {
            boolean all = pods.keySet().equals(Set.of(DataDistance.BESIDE));
            conditions.add(
                    "BesideData",
                    all ? Status.True : Status.False,
                    all ? "AllBeside" : "SomeAway",
                    pods.entrySet().stream()
                            .map(each ->
                                    each.getKey().text() + ": " + Wording.names(each.getValue()))
                            .collect(Collectors.joining("; ")));
        }
    }

    private void addUnread(PolicyMembers members, Conditions conditions) {
        String own = members.policy().key();
        List<String> causes =
                Stream.concat(
                                Stream.of(own),
                                DatabaseNeed.allOf(view, own).stream().map(DatabaseNeed::policy))
                        .flatMap(key ->
                                view.factsOf(key).unread().getOrDefault(key, List.of()).stream())
                        .distinct()
                        .toList();
        if (!causes.isEmpty()) {
            conditions.add(
                    UNREAD,
                    Status.True,
                    "NotWatched",
                    String.join(". ", causes)
                            + ". The guard does not count what these say about health and needed databases");
        }
    }

    private void addReports(PolicyMembers members, PolicyReports reports, Conditions conditions) {
        if (reports.isEmpty()) {
            return;
        }
        if (reports.areFresh(now)) {
            conditions.add(FRESH, Status.True, "Fresh", "every report of these members is fresh");
        } else {
            String reason = reports.unreported().isEmpty() ? "NotFresh" : "Missing";
            conditions.add(FRESH, Status.False, reason, String.join("; ", reports.faults(now)));
        }
        if (WantedRoutes.areWanted(members)) {
            List<String> conflicts = new WantedRoutes(view, members).conflicts();
            if (!conflicts.isEmpty()) {
                conditions.add(
                        "RoutingConflict",
                        Status.True,
                        "ReportsDisagree",
                        String.join("; ", conflicts));
            }
        }
    }

    private void addHeld(PolicyMembers members, Conditions conditions) {
        HeldMembers held = HeldMembers.of(view, List.of(members));
        if (held.nodes().isEmpty()) {
            return;
        }
        List<String> commands = held.commands().stream().limit(MOST_COMMANDS).toList();
        String fence =
                commands.isEmpty()
                        ? ""
                        : " %s Type: %s. %s"
                                .formatted(
                                        HeldMembers.WARNING,
                                        String.join("; ", commands),
                                        held.effect());
        conditions.add(UNREACHABLE, Status.True, "MembersHeld", held.problem() + fence);
    }

    private static void addAccepted(
            List<PolicyFinding> findings, Optional<String> unreadable, Conditions conditions) {
        if (unreadable.isPresent()) {
            String message = "the version before still applies, because this one cannot be read: ";
            conditions.add("Accepted", Status.False, "Unreadable", message + unreadable.get());
        } else if (PolicyValidator.refused(findings)) {
            String message = messages(findings, Severity.Refused);
            conditions.add("Accepted", Status.False, "Invalid", message);
        } else {
            String message = messages(findings, Severity.Warned);
            String reason = findings.isEmpty() ? "Valid" : "ValidWithWarnings";
            conditions.add("Accepted", Status.True, reason, message);
        }
    }

    private static String messages(List<PolicyFinding> findings, Severity severity) {
        return findings.stream()
                .filter(finding -> finding.severity() == severity)
                .map(finding -> finding.code() + ": " + finding.message())
                .collect(Collectors.joining("; "));
    }

    private static Result worst(List<RoleReport> roles) {
        return roles.stream()
                .flatMap(role -> role.goals().stream())
                .map(GoalReport::result)
                .reduce(Result::worse)
                .orElse(Result.UNKNOWN);
    }

    /**
     * @param groups absent if the policy has no report
     */
    private RoleStatus status(
            RoleReport role, MemberCounts.Count count, Optional<RoleGroups> groups) {
        Set<String> unknown = new TreeSet<>();
        role.goals().forEach(goal -> unknown.addAll(Remark.labelled(goal.unknown())));
        return new RoleStatus(
                role.name(),
                count.matched(),
                Optional.of(count.expected()),
                Optional.of(count.ready()),
                role.goals().stream().map(StatusAssessment::status).toList(),
                Optional.of(status(role.exposure(), role.members() + role.missing().size() > 0)),
                unknown.stream().limit(MOST_UNKNOWN).map(text -> cut(text, LONGEST_WHY)).toList(),
                Optional.of(
                        groups.filter(RoleGroups::isReported).isPresent()
                                ? Evidence.Reported
                                : Evidence.Declared),
                groups.map(RoleGroups::reports).orElse(List.of()).stream()
                        .sorted(Comparator.comparing(report -> report.isFresh(now)))
                        .limit(ReportStatus.MOST)
                        .map(this::status)
                        .toList());
    }

    private ReportStatus status(ReportState state) {
        return new ReportStatus(
                state.report().name(),
                Optional.of(state.report().spec().observedAt()),
                state.fault(now).map(fault -> cut(fault, LONGEST_WHY)),
                cut(state.report().spec().unseen()));
    }

    private static GoalStatus status(GoalReport goal) {
        return new GoalStatus(
                goal.index(),
                Optional.of(
                        new Judgement(
                                goal.result(),
                                boxed(goal.margin()),
                                DomainValue.ids(goal.breakingFailure().orElse(List.of())),
                                goal.lost(),
                                cut(goal.reported()))));
    }

    /** Rounded so that no group looks safer than it is. */
    private static Exposure status(dev.holdfast.status.Exposure exposure, boolean anybody) {
        int failing = (int) Math.ceil(exposure.below() * 100);
        int unknown = (int) Math.ceil(exposure.unknown() * 100);
        int safe = (int) Math.floor(exposure.spare() * 100);
        return new Exposure(
                failing,
                Math.max(0, 100 - failing - unknown - safe),
                safe,
                unknown,
                anybody ? Optional.of(exposure.read()) : Optional.empty(),
                anybody ? Optional.of(exposure.write()) : Optional.empty(),
                boxed(exposure.nodesToLoseRead()),
                boxed(exposure.nodesToLoseWrite()),
                boxed(exposure.nodesToLoseData()));
    }

    private static Optional<Integer> boxed(OptionalInt number) {
        return number.isPresent() ? Optional.of(number.getAsInt()) : Optional.empty();
    }

    private static List<String> cut(List<String> texts) {
        return texts.stream().map(text -> cut(text, LONGEST_WHY)).toList();
    }

    private static String cut(String text, int longest) {
        return text.length() > longest ? text.substring(0, longest - 3) + "..." : text;
    }
}
