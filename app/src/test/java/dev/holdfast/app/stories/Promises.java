package dev.holdfast.app.stories;

import static dev.holdfast.app.stories.Harm.Promise.NOT_STUCK;
import static dev.holdfast.app.stories.Harm.Promise.NO_HARM;
import static dev.holdfast.app.stories.Harm.Promise.NO_MEMORY;
import static dev.holdfast.app.stories.Harm.Promise.ONE_ANSWER;
import static dev.holdfast.app.stories.Harm.Promise.SAFE;
import static dev.holdfast.app.stories.World.NAMESPACE;
import static java.util.Objects.requireNonNull;

import dev.holdfast.dryrun.Questions;
import dev.holdfast.eviction.Eviction;
import dev.holdfast.guard.Guard;
import dev.holdfast.guard.Verdict;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.Role;
import dev.holdfast.reason.Reason;
import dev.holdfast.status.Survival;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.StatefulSetState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Checks a world against what {@link Harm.Promise} says. */
record Promises(World world) {
    private Set<String> failing(Predicate<PodState> up) {
        return new Count(world.view().policies(NAMESPACE), world.members.values()).failing(up);
    }

    private boolean isUp(PodState member) {
        return runs(member)
                && !Troubles.isSick(requireNonNull(world.view().pod(NAMESPACE, member.name())));
    }

    private boolean runs(PodState member) {
        PodState pod = world.view().pod(NAMESPACE, member.name());
        return pod != null && pod.ready();
    }

    /** What works now, and would fail without some members. */
    private Set<String> lostWithout(Predicate<PodState> gone) {
        Set<String> lost = failing(pod -> isUp(pod) && !gone.test(pod));
        lost.removeAll(failing(this::isUp));
        return lost;
    }

    private static Predicate<PodState> is(PodState pod) {
        return other -> other.name().equals(pod.name());
    }

    /** Before a pod goes that the guard has let go. */
    void safeWithout(PodState pod, Verdict verdict) {
        Set<String> lost = lostWithout(is(pod));
        if (verdict instanceof Verdict.Allowed allowed && !allowed.warnings().isEmpty()) {
            // Where nothing is enforced, a warning is all. Else it excuses only what no wait
            // avoids.
            lost.removeAll(
                    failing(
                            Eviction.enforcing(world.view(), pod).isEmpty()
                                    ? _ -> false
                                    : is(pod).negate()));
        }
        Harm.unless(
                lost.isEmpty(),
                SAFE,
                "without %s these fail: %s; the guard said %s",
                pod.name(),
                lost,
                verdict);
    }

    /** Before a scale-down that the guard has allowed. */
    void safeAfter(StatefulSetState scaled) {
        Set<String> lost = lostWithout(scaled::scalesAway);
        Harm.unless(
                lost.isEmpty(),
                SAFE,
                "with %s at %d these fail: %s",
                scaled.name(),
                scaled.replicas(),
                lost);
    }

    /** Once the world stands still. */
    void afterStep() throws IOException {
        noHarm();
        oneAnswer();
        if (world.nodes().stream().allMatch(World::isOpen)) {
            boolean allRun = allWithDisksRun();
            if (allRun && !world.pods().isEmpty()) {
                anySpareMemberMayGo();
                noMemory();
            }
        }
    }

    private void oneAnswer() throws IOException {
        Questions questions = world.questions(world.view());
        ClusterView asked = questions.databases().view();
        for (PolicyMembers policy : world.view().policies(NAMESPACE)) {
            for (int role = 0; role < policy.roles().size(); role++) {
                var status = Survival.goals(world.view().at(world.now()), policy, role);
                var survive =
                        Survival.goals(
                                asked, asked.policy(policy.policy().key()).orElseThrow(), role);
                Harm.unless(
                        status.equals(survive),
                        ONE_ANSWER,
                        "the status has %s, and survive %s",
                        status,
                        survive);
            }
        }
        for (PodState pod : world.pods()) {
            if (world.view().policiesOf(pod).stream()
                            .anyMatch(policy ->
                                    policy.policy().spec().roles().stream()
                                            .anyMatch(Role::onlyWarns))
                    || Eviction.enforcing(world.view(), pod).isEmpty()) {
                continue;
            }
            Verdict verdict =
                    Guard.await(world.guard.evict(world.view(), NAMESPACE, pod.name(), "", true));
            List<Reason> guard =
                    verdict instanceof Verdict.Refused refused ? refused.reasons() : List.of();
            List<Reason> check =
                    Eviction.ofDrain(
                                    asked,
                                    requireNonNull(asked.pod(NAMESPACE, pod.name())),
                                    world.now())
                            .reasons();
            Harm.unless(
                    guard.equals(check),
                    ONE_ANSWER,
                    "the guard says %s, and drain-check %s",
                    guard,
                    check);
            Harm.unless(
                    guard.stream().noneMatch(reason -> reason.remedies().isEmpty()),
                    ONE_ANSWER,
                    "%s has no way out",
                    guard);
        }
    }

    private void noHarm() {
        List<String> held =
                world.pods().stream()
                        .filter(pod -> pod.isPending() && world.members.containsKey(pod.name()))
                        .filter(pod ->
                                world.scheduler.disk(pod).isPresent()
                                        && !world.scheduler.offered(pod).isEmpty())
                        .map(PodState::name)
                        .toList();
        Set<String> down = failing(this::isUp);
        down.removeAll(failing(pod -> isUp(pod) || held.contains(pod.name())));
        Harm.unless(down.isEmpty(), NO_HARM, "Holdfast holds %s while these fail: %s", held, down);
    }

    /**
     * Whether all wanted members run. Only a lost disk excuses one, and those that wait behind it.
     */
    private boolean allWithDisksRun() {
        boolean all = true;
        for (StatefulSetState set : world.view().statefulSets(NAMESPACE)) {
            for (PodState pod : IntStream.range(0, set.replicas()).mapToObj(set::pod).toList()) {
                if (!runs(pod)) {
                    Harm.unless(
                            world.scheduler.offered(pod).isEmpty(),
                            NOT_STUCK,
                            "%s does not run",
                            pod.name());
                    all = false;
                    if (!set.parallel()) {
                        break;
                    }
                }
            }
        }
        return all;
    }

    private void anySpareMemberMayGo() throws IOException {
        for (PodState pod : world.pods()) {
            if (Troubles.isSick(pod)
                    || (lostWithout(is(pod)).isEmpty()
                            && works()
                            && !world.troubles.mayHoldUp(pod.node().orElse("")))) {
                Verdict verdict =
                        Guard.await(
                                world.guard.evict(world.view(), NAMESPACE, pod.name(), "", true));
                Harm.unless(
                        !(verdict instanceof Verdict.Refused),
                        NOT_STUCK,
                        "%s may not go: %s",
                        pod.name(),
                        verdict);
            }
        }
    }

    /**
     * Sick members may have taken the quorum. Then those that serve stay, as when the others are
     * down.
     */
    private boolean works() {
        return world.pods().stream().noneMatch(Troubles::isSick) || failing(this::isUp).isEmpty();
    }

    private void noMemory() {
        ClusterView lived = world.view();
        ClusterView bare = lived;
        for (DataPlacementPolicy policy : lived.kept(NAMESPACE)) {
            bare = bare.apply(new Change.PolicyGone(NAMESPACE, policy.name()));
        }
        ClusterView fresh = bare;
        for (ClaimState claim : lived.idleClaims(NAMESPACE)) {
            fresh = fresh.apply(new Change.ClaimGone(NAMESPACE, claim.name()));
        }
        same("the leader's policy", lived, world.withPolicies(fresh));
        if (!lived.idleClaims(NAMESPACE).isEmpty()) {
            same(
                    "the preset's policy",
                    world.questions(bare).databases().view(),
                    world.questions(fresh).databases().view());
        }
    }

    private void same(String what, ClusterView lived, ClusterView fresh) {
        List<Object> one = specAndVerdicts(lived);
        List<Object> other = specAndVerdicts(fresh);
        Harm.unless(
                one.equals(other),
                NO_MEMORY,
                "%s has%n  %s%nand that of a new database%n  %s",
                what,
                one,
                other);
    }

    private List<Object> specAndVerdicts(ClusterView view) {
        List<Object> all = new ArrayList<>();
        for (PolicyMembers policy : view.policies(NAMESPACE)) {
            for (int role = 0; role < policy.roles().size(); role++) {
                all.add(
                        Survival.goals(view, policy, role).stream()
                                .map(Survival.GoalReport::result)
                                .toList());
            }
            world.pods().forEach(pod -> all.add(Eviction.of(view, pod, world.now()).result()));
            all.add(policy.policy().spec());
        }
        return all;
    }
}
