package dev.holdfast.eviction;

import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.status.Survival;
import dev.holdfast.status.Survival.GoalReport;
import dev.holdfast.status.Survival.RoleReport;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.StatefulSetState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Whether a StatefulSet may lose ordinals. Unless that is a stop, their members go for good, with
 * their data. What they hold may have been moved before, which nobody can see from here; so the
 * others must be able to do without them at once.
 */
public final class ScaleDown {
    /** So many other StatefulSets are tried. */
    private static final int MOST_OTHERS = 10;

    private ScaleDown() {}

    /**
     * What is asked for.
     *
     * @param after the StatefulSet as it is to be
     * @param resource what owns it; empty where there is none, or it was not read
     */
    public record Request(
            StatefulSetState after, Optional<Operator.Resource> resource, Caller caller) {
        /** By a person, with nothing known of an operator. */
        public static Request of(StatefulSetState after) {
            return new Request(after, Optional.empty(), Caller.PERSON);
        }
    }

    /** The pods that a StatefulSet loses with so many replicas, in no order. */
    public static List<PodState> leaving(
            ClusterView view, StatefulSetState statefulSet, int replicas) {
        return view.pods(statefulSet.namespace()).stream()
                .filter(statefulSet.withReplicas(replicas)::scalesAway)
                .toList();
    }

    /**
     * Whether these pods may go: for a {@link Stop}, or else for good.
     *
     * @param leaving members of policies
     */
    public static EvictionAnswer of(
            ClusterView view, Request request, List<PodState> leaving, Instant now) {
        Optional<EvictionAnswer> stop = Stop.of(view, request, leaving);
        if (stop.filter(EvictionAnswer::allowed).isPresent()) {
            return stop.get();
        }
        StatefulSetState statefulSet = staying(view, request.after());
        EvictionAnswer answer = judge(view, statefulSet, statefulSet.replicas(), leaving, now);
        if (answer.allowed()) {
            return answer;
        }
        String fix =
                other(view, statefulSet, now)
                        .map(other -> "StatefulSet " + other + " can lose a replica instead")
                        .orElse(
                                "keep more replicas, or take away one at a time after its data was moved to others");
        List<Reason> reasons = new ArrayList<>();
        answer.reasons()
                .forEach(reason -> reasons.add(Reason.of(reason.code(), reason.message(), fix)));
        stop.ifPresent(refused -> reasons.addAll(refused.reasons()));
        return new EvictionAnswer(answer.result(), reasons, answer.warnings());
    }

    /** Without the ordinals that a new {@code ordinals.start} adds: those hold no data yet. */
    private static StatefulSetState staying(ClusterView view, StatefulSetState after) {
        @Nullable StatefulSetState before = view.owner(after.namespace(), after.name());
        if (before == null) {
            return after;
        }
        int first = Math.max(before.firstOrdinal(), after.firstOrdinal());
        long end = Math.min(before.endOrdinal(), after.endOrdinal());
        return after.scaled(first, (int) Math.max(0, end - first), after.deletesClaims());
    }

    /** Another StatefulSet of the same policy whose last member may go. */
    private static Optional<String> other(
            ClusterView view, StatefulSetState statefulSet, Instant now) {
        return view.statefulSets(statefulSet.namespace()).stream()
                .filter(other -> !other.name().equals(statefulSet.name()))
                .filter(other -> haveOnePolicy(view, statefulSet, other))
                .sorted(Comparator.comparing(StatefulSetState::name))
                .limit(MOST_OTHERS)
                .filter(other -> {
                    List<PodState> last = leaving(view, other, other.replicas() - 1);
                    return !last.isEmpty()
                            && judge(view, other, other.replicas() - 1, last, now).allowed();
                })
                .map(StatefulSetState::name)
                .findFirst();
    }

    private static boolean haveOnePolicy(
            ClusterView view, StatefulSetState one, StatefulSetState other) {
        return view.policies(one.namespace()).stream()
                .map(policy -> policy.policy().spec().selector())
                .anyMatch(selector ->
                        selector.matches(one.templateLabels())
                                && selector.matches(other.templateLabels()));
    }

    private static EvictionAnswer judge(
            ClusterView view,
            StatefulSetState statefulSet,
            int replicas,
            List<PodState> leaving,
            Instant now) {
        EvictionAnswer atOnce = Eviction.together(view, leaving, now, GroupEviction.Back.NEVER);
        if (!atOnce.allowed()) {
            return atOnce;
        }
        Findings findings = new Findings();
        // A warning says what is down until these members run again. They will not.
        for (String warning : atOnce.warnings()) {
            findings.refused(ReasonCode.SCALE_DOWN, warning + ", which it never will");
        }
        ClusterView after = without(view, statefulSet, replicas, leaving);
        // One that is down for a moment is no reason why the others should do without it.
        ClusterView before = view;
        for (PodState pod : leaving) {
            PodState up = pod.node().map(pod::runningOn).orElse(pod);
            before = before.apply(new Change.PodPut(up.with(fields -> fields.terminating = false)));
        }
        for (PolicyMembers policy : before.policies(statefulSet.namespace())) {
            @Nullable PolicyMembers then =
                    after.policy(statefulSet.namespace(), policy.policy().name());
            for (int role = 0; then != null && role < policy.roles().size(); role++) {
                int index = role;
                if (leaving.stream().anyMatch(pod -> policy.rolesOf(pod).contains(index))) {
                    compare(
                            policy,
                            Survival.role(before, policy, role),
                            Survival.role(after, then, role),
                            findings);
                }
            }
        }
        return findings.answer("");
    }

    /** The cluster after these pods are gone for good, with their claims. */
    public static ClusterView without(
            ClusterView view, StatefulSetState statefulSet, int replicas, List<PodState> leaving) {
        ClusterView after =
                view.apply(new Change.StatefulSetPut(statefulSet.withReplicas(replicas)));
        for (PodState pod : leaving) {
            after = after.apply(new Change.PodGone(pod.namespace(), pod.name()));
            for (PodState.Mount mount : pod.claims()) {
                after = after.apply(new Change.ClaimGone(pod.namespace(), mount.claim()));
            }
        }
        return after;
    }

    private static void compare(
            PolicyMembers policy, RoleReport before, RoleReport after, Findings findings) {
        String name = policy.policy().key() + " (" + before.name() + ")";
        if (after.exposure().below() > before.exposure().below()) {
            findings.refused(
                    ReasonCode.SCALE_DOWN,
                    "%s could not be read or written with %d members"
                            .formatted(name, after.members()));
            return;
        }
        for (int i = 0; i < after.goals().size(); i++) {
            GoalReport then = after.goals().get(i);
            if (then.result() == Result.FAIL && isWorse(before.goals().get(i), then)) {
                findings.refused(
                        ReasonCode.SCALE_DOWN,
                        "%s would not survive `%s` with %d members"
                                .formatted(name, then.goal().text(), after.members()));
            } else if (then.result() == Result.UNKNOWN) {
                findings.unknown(
                        "whether %s would survive `%s` with %d members is unknown: %s"
                                .formatted(
                                        name,
                                        then.goal().text(),
                                        after.members(),
                                        String.join("; ", then.unknown())));
            }
        }
    }

    private static boolean isWorse(GoalReport before, GoalReport after) {
        return before.result() != Result.FAIL
                || after.margin().orElse(Integer.MIN_VALUE)
                        < before.margin().orElse(Integer.MIN_VALUE);
    }
}
