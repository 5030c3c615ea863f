package dev.holdfast.eviction.members;

import static java.util.Objects.requireNonNull;

import dev.holdfast.replica.Contradiction;
import dev.holdfast.report.Group;
import dev.holdfast.report.Member;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Durability;
import dev.holdfast.view.PodState;
import dev.holdfast.view.ReportState;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Finds the reports that prove no data, because they had no leader to compare the members with.
 *
 * <p>For example, the primary of a PostgreSQL has died, and both standbys answer. A report that
 * calls them current says nothing about the writes that only the primary has. This holds whoever
 * wrote the report, and concerns only questions about data that goes.
 */
final class LeaderlessReports {

    private LeaderlessReports() {}

    /** Returns the view in which such reports about these members can only refuse. */
    static ClusterView distrustedIn(ClusterView view, Collection<PodState> emptied, Instant now) {
        ClusterView then = view;
        for (PodState pod : emptied) {
            for (ReportState report : then.reportsOf(pod)) {
                Optional<Group> group =
                        report.isFresh(now) ? leaderless(view, report, pod) : Optional.empty();
                if (group.isPresent()) {
                    then = then.apply(new Change.ReportPut(report.withoutLeaderOf(group.get())));
                }
            }
        }
        return then;
    }

    /** Returns a group in which a member has data, and was compared with no leader. */
    private static Optional<Group> leaderless(ClusterView view, ReportState report, PodState pod) {
        boolean needsLeader =
                Durability.of(view, pod).hasLeader()
                        || report.report()
                                .spec()
                                .database()
                                .filter(ReportState::hasLeader)
                                .isPresent();
        for (Group group : report.groupsOf(pod.name())) {
            if (!report.hasDataOn(pod.name(), group) || group.members().size() < 2) {
                continue;
            }
            List<Member> members =
                    group.members().stream()
                            .map(name -> requireNonNull(report.member(name)))
                            .toList();
            if (members.stream().noneMatch(Member::mayLead)
                    || (needsLeader && members.stream().noneMatch(it -> leads(view, it, pod)))) {
                return Optional.of(group);
            }
        }
        return Optional.empty();
    }

    /** A leader that has gone down since the report may have taken further writes. */
    private static boolean leads(ClusterView view, Member member, PodState emptied) {
        return member.leads()
                && member.current()
                && (!member.pod().equals(emptied.name())
                        || Contradiction.isSeenReady(view, emptied));
    }
}
