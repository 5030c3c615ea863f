package dev.holdfast.move;

import dev.holdfast.report.Member;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Durability;
import dev.holdfast.view.PodState;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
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
     * Returns why a member is or may be the primary, as a clause. Empty if its restart is harmless,
     * or if its database has no other pod that could serve instead.
     */
    public static Optional<String> doubtAbout(ClusterView view, PodState pod) {
        if (isPrimary(view, pod)) {
            return Optional.of("it is the primary");
        }
        if (isLikely(view, pod) && hasOthers(view, pod)) {
            return Optional.of("its proxy sends all writes to it");
        }
        return groupsOf(view, pod).stream()
                        .anyMatch(group ->
                                group.members().size() > 1
                                        && isAsynchronous(view, pod, group)
                                        && group.members().stream()
                                                .noneMatch(other ->
                                                        other.ready() && isNamed(view, other)))
                ? Optional.of(
                        "its database does not wait for a replica before it acknowledges a write, and neither a report nor a label names the primary")
                : Optional.empty();
    }

    /**
     * Whether a member of a database with several pods is known to take the writes, and can hand
     * that role to another. Without a leader, as in Galera, a proxy only prefers a member.
     */
    public static boolean isPrimary(ClusterView view, PodState pod) {
        return (leads(view, pod)
                        || (isLikely(view, pod) && Durability.of(view, pod).hasLeader())
                        || (isLabelled(pod)
                                && groupsOf(view, pod).stream()
                                        .anyMatch(Primaries::hasOneLabelled)))
                && hasOthers(view, pod);
    }

    /** Whether a report, its operator or its preset says that a member gets the writes. */
    public static boolean isNamed(ClusterView view, PodState pod) {
        return leads(view, pod) || isLikely(view, pod);
    }

    private static boolean leads(ClusterView view, PodState pod) {
        return Durability.of(view, pod).primary()
                || view.reportsOf(pod).stream()
                        .flatMap(report -> Stream.ofNullable(report.member(pod.name())))
                        .anyMatch(Member::leads);
    }

    private static boolean isLikely(ClusterView view, PodState pod) {
        return pod.ready() && Durability.of(view, pod).likelyPrimary();
    }

    private static boolean hasOthers(ClusterView view, PodState pod) {
        return view.policiesOf(pod).stream().anyMatch(policy -> policy.members().size() > 1);
    }

    /**
     * Returns the order of restarts. Primaries go last, and higher ordinals before lower ones,
     * because the first pod of a StatefulSet often leads although nothing says so.
     */
    public static Comparator<PodState> restartOrder(Predicate<PodState> isPrimary) {
        return Comparator.<PodState, Boolean>comparing(isPrimary::test)
                .thenComparing(PodState::namespace)
                .thenComparing(pod ->
                        pod.ordinal().isPresent() ? pod.owner().orElseThrow().name() : pod.name())
                .thenComparingInt(pod -> -pod.ordinal().orElse(0));
    }

    private static List<MemberGroups.Group> groupsOf(ClusterView view, PodState pod) {
        return new MemberGroups(view, new MemberGroups.Work()).of(pod);
    }

    /** Such a label on several members names those that can be elected, as in Elasticsearch. */
    private static boolean hasOneLabelled(MemberGroups.Group group) {
        return group.members().stream().filter(Primaries::isLabelled).count() == 1;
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
            case INDEPENDENT, BY_RUNNING_COPIES -> false;
            case ASYNCHRONOUS -> data.holdsData(group);
            case BY_QUORUM ->
                    !facts.rolesWithoutWrites().contains(group.context().role().name())
                            && data.holdsData(group)
                            && !data.othersHaveAllWrites(group);
        };
    }
}
