package dev.holdfast.view;

import dev.holdfast.policy.document.Problem;
import dev.holdfast.report.DataReport;
import dev.holdfast.report.Group;
import dev.holdfast.report.Member;
import dev.holdfast.report.ReportCheck;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A DataReport, indexed by pod, with the rules for when to believe it. A report is what a database
 * has said about itself, such as which brokers have each Kafka partition and which of them lag.
 *
 * <p>Its good news counts only while it is fresh, and only for the very pods that it was made
 * about. Groups with an error are left out. Immutable.
 */
public final class ReportState {
    private static final Pattern NEEDS_REPAIRS = Pattern.compile("(?i)cassandra|scylla");

    private static final Pattern HAS_LEADER =
            Pattern.compile(
                    "(?i)postgres|patroni|cloudnative-pg|mongo|etcd|redis|valkey|zookeeper");

    private final DataReport report;
    private final Instant observed;
    private final Optional<Instant> failingUntil;
    private final Optional<Problem> error;
    private final Optional<String> leaderlessGroup;
    private final List<Group> groups;
    private final Map<String, Member> members = new HashMap<>();
    private final Map<String, List<Group>> groupsByPod = new HashMap<>();

    public ReportState(DataReport report) {
        this(report, Optional.empty());
    }

    private ReportState(DataReport report, Optional<String> leaderlessGroup) {
        this.leaderlessGroup = leaderlessGroup;
        ReportCheck check = new ReportCheck(report.spec());
        this.report = report;
        this.observed = report.spec().observed().orElse(Instant.EPOCH);
        this.failingUntil = report.spec().databaseFailed().map(time -> time.plus(DataReport.FRESH));
        this.error = check.errors().stream().findFirst();
        this.groups =
                error.isEmpty()
                        ? report.spec().groups()
                        : report.spec().groups().stream()
                                .filter(group -> check.errorsOf(group).isEmpty())
                                .toList();
        report.spec().members().forEach(member -> members.put(member.pod(), member));
        for (Group group : groups) {
            for (String pod : group.members()) {
                groupsByPod.computeIfAbsent(pod, _ -> new ArrayList<>()).add(group);
            }
        }
        groupsByPod.replaceAll((_, its) -> List.copyOf(its));
    }

    /** Returns the report as it is stored. */
    public DataReport report() {
        return report;
    }

    /**
     * Returns this report for a question about data that goes, if a group has no leader to compare
     * its members with. Like a stale report, it can then refuse, but not allow.
     */
    public ReportState withoutLeaderOf(Group group) {
        return new ReportState(report, Optional.of(group.name()));
    }

    /** Whether this is the result of {@link #withoutLeaderOf}. */
    public boolean lacksLeader() {
        return leaderlessGroup.isPresent();
    }

    /** Whether a database product, or that of a reporter, has one member that takes the writes. */
    public static boolean hasLeader(String product) {
        return HAS_LEADER.matcher(product).find();
    }

    /** When the database was asked. */
    public Instant observed() {
        return observed;
    }

    /** The groups without an error. */
    public List<Group> groups() {
        return groups;
    }

    /** Returns the valid groups that a pod is in. */
    public List<Group> groupsOf(String pod) {
        return groupsByPod.getOrDefault(pod, List.of());
    }

    /** What it says about the pod of this name, or null. */
    public @Nullable Member member(String pod) {
        return members.get(pod);
    }

    /** Returns the pods that share a reported group with a pod, whichever policy they have. */
    public static List<PodState> peersOf(ClusterView view, PodState pod) {
        return view.reportsOf(pod).stream()
                .flatMap(report -> report.groupsOf(pod.name()).stream())
                .flatMap(group -> group.members().stream())
                .distinct()
                .map(name -> view.pod(pod.namespace(), name))
                .filter(Objects::nonNull)
                .toList();
    }

    /** Whether a member of a group keeps data for it, and does not only vote. */
    public boolean hasDataOn(String pod, Group group) {
        @Nullable Member member = members.get(pod);
        return member != null && member.holdsData() && group.data().orElse(1) > 0;
    }

    /**
     * Whether a group has too few copies, and this pod outside the group may have one of the
     * missing copies. Some databases forget what a member holds while it does not answer.
     */
    public boolean mayHaveLostCopy(String pod, Group group) {
        if (group.lacks().orElse(0) == 0) {
            return false;
        }
        @Nullable Member member = members.get(pod);
        return member != null
                && !member.current()
                && member.holdsData()
                && !group.members().contains(pod)
                && currentCopies(group) < group.data().orElse(1);
    }

    private int currentCopies(Group group) {
        return group.members().stream()
                .filter(pod -> !group.behind().contains(pod))
                .map(members::get)
                .filter(member -> member.current() && member.holdsData())
                .mapToInt(member -> group.copiesOf(member.pod()))
                .sum();
    }

    /** Whether the report is about this very pod, and the pod has not restarted since. */
    public boolean vouchesFor(PodState pod) {
        @Nullable Member member = members.get(pod.name());
        // A pod of a what-if has no uid.
        return member != null
                && (pod.uid().isEmpty() || pod.uid().equals(member.uid()))
                && (!pod.ready() || pod.readySince() <= observed.getEpochSecond());
    }

    /** Whether the report calls this very pod current, and is fresh. */
    public boolean callsCurrent(PodState pod, Instant now) {
        return isFresh(now)
                && vouchesFor(pod)
                && Objects.requireNonNull(member(pod.name())).current();
    }

    /**
     * Whether a member that the report calls current may still lack older data. A node of Cassandra
     * or ScyllaDB does not tell whether it needs a repair.
     */
    public boolean isBlindToResyncs() {
        return report.spec().database().filter(ReportState::isBlindToResyncs).isPresent();
    }

    /** Applies {@link #isBlindToResyncs()} to the name of a database product or of a reporter. */
    public static boolean isBlindToResyncs(String product) {
        return NEEDS_REPAIRS.matcher(product).find();
    }

    /**
     * Whether the report describes an earlier pod of this name, or calls a pod silent that has
     * turned Ready since.
     */
    public boolean isOfPredecessor(PodState pod) {
        @Nullable Member member = members.get(pod.name());
        return member != null
                && pod.ready()
                && !vouchesFor(pod)
                && (member.isSilent() || !pod.uid().equals(member.uid()));
    }

    /** Whether the report is valid and recent enough for a yes to rest on it. */
    public boolean isFresh(Instant now) {
        return error.isEmpty()
                && leaderlessGroup.isEmpty()
                && report.spec().failure().isEmpty()
                && !isOld(now)
                && !isAhead(now);
    }

    /**
     * Whether the report says that the database is too sick to be judged. That expires unless it is
     * renewed, so a dead reporter blocks nothing for long.
     */
    public boolean isFailing(Instant now) {
        return failingUntil.filter(end -> !now.isAfter(end)).isPresent();
    }

    /** When {@link #isFresh} or {@link #isFailing} next changes by time alone; empty if never. */
    public Optional<Instant> changesAfter(Instant now) {
        if (isFailing(now)) {
            return failingUntil.map(end -> end.plusMillis(1));
        }
        if (error.isPresent() || report.spec().failure().isPresent() || isOld(now)) {
            return Optional.empty();
        }
        return Optional.of(
                isAhead(now)
                        ? observed.minus(DataReport.SKEW)
                        : observed.plus(DataReport.FRESH).plusMillis(1));
    }

    private boolean isOld(Instant now) {
        return now.isAfter(observed.plus(DataReport.FRESH));
    }

    private boolean isAhead(Instant now) {
        return observed.minus(DataReport.SKEW).isAfter(now);
    }

    /** Says why the report is not fresh, in a clause that stays the same while time passes. */
    public Optional<String> fault(Instant now) {
        return isFresh(now) ? Optional.empty() : Optional.of("report " + report.name() + why(now));
    }

    private String why(Instant now) {
        if (error.isPresent()) {
            return " has an error: " + error.get();
        }
        if (leaderlessGroup.isPresent()) {
            return " names no running leader of %s, so it does not show who has the newest writes"
                    .formatted(leaderlessGroup.get());
        }
        String says =
                isFailing(now)
                        ? " says that the database is failing: "
                        : " says that the database could not be asked: ";
        return report.spec()
                .failure()
                .map(says::concat)
                .orElse(
                        (isOld(now) ? " is stale: it is of " : " is dated in the future: ")
                                + observed);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ReportState state
                && report.equals(state.report)
                && leaderlessGroup.equals(state.leaderlessGroup);
    }

    @Override
    public int hashCode() {
        return report.hashCode();
    }

    @Override
    public String toString() {
        return report.toString();
    }
}
