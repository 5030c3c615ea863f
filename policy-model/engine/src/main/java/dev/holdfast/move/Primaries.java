package dev.holdfast.move;

import dev.holdfast.report.Member;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Durability;
import dev.holdfast.view.PodState;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Tells whether the restart of a member may cost its database the primary. That interrupts all
 * writes, and with asynchronous replication it can lose the newest ones.
 */
public final class Primaries {
    private static final Pattern LABEL =
            Pattern.compile(
                    "(?i).*((role|component)=(primary|master|(standby.)?leader)|(primary|(vault|openbao)-active)=true)");

    private Primaries() {}

    /**
     * Returns why a member is or may be the primary, as a clause; empty if its restart is harmless.
     */
    public static Optional<String> doubtAbout(ClusterView view, PodState pod) {
        List<MemberGroups.Group> groups = new MemberGroups(view, new MemberGroups.Work()).of(pod);
        if (isNamed(view, pod) || groups.stream().anyMatch(group -> isAloneLabelled(pod, group))) {
            return Optional.of("it is the primary");
        }
        return groups.stream()
                        .anyMatch(group ->
                                isAsynchronous(view, pod, group)
                                        && group.members().stream()
                                                .noneMatch(other ->
                                                        other.ready() && isNamed(view, other)))
                ? Optional.of(
                        "its database does not wait for a replica before it acknowledges a write, and neither a report nor a label names the primary")
                : Optional.empty();
    }

    /** Whether a report, or a label that its preset knows, calls a member the primary. */
    private static boolean isNamed(ClusterView view, PodState pod) {
        return Durability.of(view, pod).primary() || isReportedLeader(view, pod);
    }

    static boolean isReportedLeader(ClusterView view, PodState pod) {
        return view.reportsOf(pod).stream()
                .flatMap(report -> Stream.ofNullable(report.member(pod.name())))
                .anyMatch(Member::leads);
    }

    /** Such a label on several members names those that can be elected, as in Elasticsearch. */
    private static boolean isAloneLabelled(PodState pod, MemberGroups.Group group) {
        return isLabelled(pod)
                && group.members().stream().filter(Primaries::isLabelled).count() == 1;
    }

    /** Whether a pod has one of the labels by which charts and operators name a primary. */
    public static boolean isLabelled(PodState pod) {
        return pod.labels().entrySet().stream()
                .anyMatch(
                        label -> LABEL.matcher(label.getKey() + "=" + label.getValue()).matches());
    }

    private static boolean isAsynchronous(
            ClusterView view, PodState pod, MemberGroups.Group group) {
        Durability facts = Durability.of(view, pod);
        MemberData data = new MemberData(view, pod, List.of(group));
        return switch (facts.writes()) {
            case INDEPENDENT -> false;
            case ASYNCHRONOUS -> data.holdsData(group);
            case BY_QUORUM ->
                    !facts.rolesWithoutWrites().contains(group.context().role().name())
                            && data.holdsData(group)
                            && !data.othersHaveAllWrites(group);
        };
    }
}
