package dev.holdfast.eviction.members;

import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.RoleContext;
import dev.holdfast.report.Group;
import dev.holdfast.report.Member;
import dev.holdfast.status.Survival;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Copies;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.ReportState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One reason why a member of a database has not fully recovered, such as "is not Ready on node-3".
 * A drain or a move waits until there is none before it takes the next pod.
 *
 * @param member the pod's name
 * @param text a clause for messages, which stays the same while time passes
 * @param reported a clause to print instead, with the words of the report that calls the member
 *     behind. It may change with each report, so it does not belong in a status
 */
public record MemberLag(String member, Kind kind, String text, Optional<String> reported) {
    /** Creates a lag for which no report has words. */
    public MemberLag(String member, Kind kind, String text) {
        this(member, kind, text, Optional.empty());
    }

    /** What the member lacks. */
    public enum Kind {
        /** It does not serve, or has no pod. */
        DOWN,
        /** It has not been Ready for {@code disruption.settle}. */
        SETTLING,
        /** The database's report lists it, but no fresh report says that it has caught up. */
        REPORT,
        /** A report lists it, but no query of the database has ever succeeded. */
        UNQUERIED,
        /** One of its volumes has fewer current copies than its storage system wants. */
        COPIES
    }

    /** Returns the lags of all members of a role. A member that is down has only that one lag. */
    public static List<MemberLag> of(
            ClusterView view, PolicyMembers policy, int role, Instant now) {
        RoleContext context = RoleContext.now(view, policy, role);
        List<MemberLag> lags = new ArrayList<>();
        for (String name : Survival.down(view, policy, role)) {
            lags.add(
                    new MemberLag(
                            name, Kind.DOWN, down(context, context.members().all().get(name))));
        }
        List<PodState> up =
                context.members().all().values().stream().filter(context::isUp).toList();
        for (String name : new SettlingMembers(context.role().disruption(), up, now).names()) {
            lags.add(
                    new MemberLag(
                            name,
                            Kind.SETTLING,
                            "settles for " + context.role().disruption().settle()));
        }
        for (PodState pod : up) {
            view.reportsOf(pod).stream()
                    .flatMap(report -> unconfirmed(report, pod, now).stream())
                    .min(Comparator.comparing(MemberLag::kind))
                    .ifPresent(lags::add);
            DataVolume.allOf(view, pod).stream()
                    .flatMap(volume -> copies(view, volume.copies()).stream())
                    .findFirst()
                    .ifPresent(text -> lags.add(new MemberLag(pod.name(), Kind.COPIES, text)));
        }
        return lags;
    }

    private static Kind kindOf(ReportState report, Instant now) {
        return report.report().spec().groups().isEmpty() && !report.isFailing(now)
                ? Kind.UNQUERIED
                : Kind.REPORT;
    }

    private static String down(RoleContext context, @Nullable PodState pod) {
        if (pod == null) {
            return "has no pod";
        }
        if (pod.terminating()) {
            return "is terminating";
        }
        return context.health()
                .whyDown(pod)
                .map("counts as down: "::concat)
                .or(() -> pod.node().map("is not Ready on "::concat))
                .orElse("has no node");
    }

    /** Returns why a report does not confirm that a pod has caught up. */
    private static Optional<MemberLag> unconfirmed(ReportState report, PodState pod, Instant now) {
        Kind kind = kindOf(report, now);
        String name = report.report().name();
        if (!report.isFresh(now)) {
            return report.fault(now)
                    .map(fault -> new MemberLag(pod.name(), kind, "is not confirmed: " + fault));
        }
        if (!report.vouchesFor(pod)) {
            return Optional.of(
                    new MemberLag(pod.name(), kind, "has restarted since report " + name));
        }
        return behind(report, pod)
                .map(words ->
                        new MemberLag(
                                pod.name(),
                                kind,
                                "is behind by report " + name,
                                Optional.of(words)));
    }

    /**
     * Returns a report's words for a pod that it calls behind, such as "has not replayed 10 kB of
     * WAL, according to report db". Empty if the pod is current, or has restarted since the report.
     */
    public static Optional<String> behind(ReportState report, PodState pod) {
        @Nullable Member member = report.member(pod.name());
        if (member == null || !report.vouchesFor(pod)) {
            return Optional.empty();
        }
        String source = ", according to report " + report.report().name();
        if (!member.current()) {
            return Optional.of(member.because().orElse("is behind") + source);
        }
        List<String> groups =
                report.groupsOf(pod.name()).stream()
                        .filter(group -> group.behind().contains(pod.name()))
                        .map(Group::name)
                        .toList();
        if (groups.isEmpty()) {
            return Optional.empty();
        }
        // A group's name may itself list several partitions, so only the first is named.
        String more = groups.size() > 1 ? " and %d more".formatted(groups.size() - 1) : "";
        return Optional.of("is behind in " + groups.getFirst() + more + source);
    }

    /** Returns how a volume lacks copies, or empty if it has all that its storage system wants. */
    private static Optional<String> copies(ClusterView view, @Nullable Copies copies) {
        if (copies instanceof Copies.Unknown unknown && unknown.silent()) {
            return Optional.of("has a volume whose copies are unknown");
        }
        if (copies instanceof Copies.Listed listed) {
            int current = listed.living(view);
            long tieBreakers =
                    listed.copies().stream()
                            .filter(copy -> !copy.hasData() && copy.votes())
                            .count();
            if (current + tieBreakers < listed.wanted()) {
                return Optional.of(
                        "has a volume with %d of %d current copies"
                                .formatted(current + tieBreakers, listed.wanted()));
            }
        }
        return Optional.empty();
    }
}
