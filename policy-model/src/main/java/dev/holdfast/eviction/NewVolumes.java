package dev.holdfast.eviction;

import dev.holdfast.policy.Goal.Operation;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.GroupBounds;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * A member with a new volume is Ready long before it has all the data. If one member after the
 * other is emptied, the last may be the only one that still has it.
 */
public final class NewVolumes {
    /** A volume is new for so long. */
    private static final Duration NEW = Duration.ofDays(1);

    private NewVolumes() {}

    /**
     * The members with new volumes that alone would have some data of this member, and that no
     * report calls current; sorted. Empty if other members have all of it.
     */
    public static Set<String> onlyOtherCopies(ClusterView view, PodState pod, Instant now) {
        Set<String> names = new TreeSet<>();
        for (PolicyMembers policy : view.policiesOf(pod)) {
            for (int role : policy.rolesOf(pod)) {
                new JudgedGroups(
                                view,
                                policy,
                                role,
                                now,
                                Optional.empty(),
                                new EvictionFindings(),
                                group -> names.addAll(onlyOtherCopies(group, pod, now)))
                        .of(pod);
            }
        }
        return names;
    }

    private static List<String> onlyOtherCopies(GroupState group, PodState pod, Instant now) {
        List<String> unproven =
                group.members().stream()
                        .filter(other ->
                                !other.name().equals(pod.name())
                                        && isNew(group, other, now)
                                        && !isCurrent(group.context().view(), other, now))
                        .map(PodState::name)
                        .toList();
        GroupBounds without =
                group.bounds(builder -> {
                    for (PodState member : group.members()) {
                        if (member.name().equals(pod.name())
                                || unproven.contains(member.name())
                                || !group.context().isUp(member)) {
                            builder.addEmpty(member);
                        } else {
                            builder.addNow(member);
                        }
                    }
                    group.missing().forEach(builder::addMissing);
                });
        return without.result(group.now(Operation.Data)) == Result.HOLD ? List.of() : unproven;
    }

    /** Without a claim, the data is as old as the pod. */
    private static boolean isNew(GroupState group, PodState member, Instant now) {
        long created =
                DataVolume.of(group.context().view(), group.context().firstRole(member), member)
                        .stream()
                        .flatMap(data -> Optional.ofNullable(data.claim()).stream())
                        .mapToLong(claim -> claim.created())
                        .max()
                        .orElse(member.created());
        return created > now.minus(NEW).getEpochSecond();
    }

    private static boolean isCurrent(ClusterView view, PodState member, Instant now) {
        return view.reportsOf(member).stream()
                .anyMatch(report ->
                        report.isFresh(now)
                                && report.vouchesFor(member)
                                && Optional.ofNullable(report.member(member.name()))
                                        .filter(it -> it.current())
                                        .isPresent());
    }
}
