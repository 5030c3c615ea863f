package dev.holdfast.app.stories;

import static dev.holdfast.app.stories.Harm.Promise.ALL_RUN;
import static dev.holdfast.app.stories.Harm.Promise.NO_HARM;
import static dev.holdfast.app.stories.Harm.Promise.NO_MEMORY;
import static dev.holdfast.app.stories.Harm.Promise.ONE_ANSWER;
import static dev.holdfast.app.stories.Harm.Promise.ONE_STATUS;
import static dev.holdfast.app.stories.Harm.Promise.SAFE_EVICTION;
import static dev.holdfast.app.stories.Harm.Promise.SAFE_SCALE_DOWN;
import static dev.holdfast.app.stories.Harm.Promise.SPARE_MAY_GO;
import static dev.holdfast.app.stories.Harm.Promise.WAY_OUT;
import static dev.holdfast.app.stories.World.NAMESPACE;
import static java.util.Objects.requireNonNull;

import dev.holdfast.app.stories.Count.Failure;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.eviction.members.Eviction;
import dev.holdfast.eviction.members.GuardedRoles;
import dev.holdfast.eviction.members.PodAction;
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
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Checks a world against what {@link Harm.Promise} says. */
record Promises(World world) {
    private Set<Failure> failing(Predicate<PodState> up) {
        return new Count(world.view().policies(NAMESPACE), world.members.values()).failing(up);
    }

    private boolean isUp(PodState member) {
        return runs(member)
                && !Troubles.isSick(requireNonNull(world.view().pod(NAMESPACE, member.name())));
    }

    private boolean runs(PodState member) {
        PodState pod = world.view().pod(NAMESPACE, member.name());
        return pod != null
                && pod.ready()
                && world.storage
                        .map(disks -> disks.model.works(disks.volume(pod).orElseThrow()))
                        .orElse(true);
    }

    /** What works now, and would fail without some members. */
    Set<Failure> lostWithout(Predicate<PodState> gone) {
        Set<Failure> lost = failing(pod -> isUp(pod) && !gone.test(pod));
        lost.removeAll(failing(this::isUp));
        return lost;
    }

    private static Predicate<PodState> is(PodState pod) {
        return other -> other.name().equals(pod.name());
    }

    /**
     * Before a pod goes that the guard has let go.
     *
     * @param restarts whether its StatefulSet restarts it
     */
    void safeWithout(PodState pod, Verdict verdict, boolean restarts) {
        Set<Failure> lost = lostWithout(is(pod));
        if (verdict instanceof Verdict.Allowed allowed) {
            // The only primary does not wait for its replicas: its restart may repair them.
            Set<Failure> unavoidable =
                    restarts && world.isOnlyPrimary(pod)
                            ? Set.copyOf(lost)
                            : failing(is(pod).negate());
            // Where nothing is enforced, a warning is all. Else it excuses only what no wait
            // avoids.
            lost.removeIf(failure ->
                    (!failure.enforced() || unavoidable.contains(failure))
                            && allowed.warnings().stream()
                                    .anyMatch(warning -> announces(warning, failure, pod)));
        }
        world.check(
                lost.isEmpty(),
                SAFE_EVICTION,
                "without %s these fail: %s; the guard said %s",
                pod.name(),
                lost,
                verdict);
    }

    /** Whether a warning tells a person of this very outage. */
    private static boolean announces(String warning, Failure failure, PodState pod) {
        String what =
                "is down until "
                        + Pattern.quote(pod.name())
                        + " runs"
                        + (failure.enforced() ? "" : "|would lose|keeps \\w+ is unknown");
        String role = "\\(%s(, group [^)]*)?\\)".formatted(Pattern.quote(failure.role()));
        // A policy's only role is not named if it has the default name.
        String orPolicy =
                failure.role().equals(Role.DEFAULT_NAME) ? "|" + pod.namespace() + "/[-.\\w]+" : "";
        return Pattern.compile("(%s%s) (%s)".formatted(role, orPolicy, what))
                .matcher(warning)
                .find();
    }

    /** Before a scale-down that the guard has not refused, whether it felt asked or not. */
    void safeAfter(StatefulSetState scaled) {
        if (world.members.values().stream().noneMatch(scaled::scalesAway)) {
            return;
        }
        Set<Failure> lost = lostWithout(scaled::scalesAway);
        lost.removeIf(failure -> !failure.enforced());
        world.check(
                lost.isEmpty(),
                SAFE_SCALE_DOWN,
                "with %s at %d these fail: %s",
                scaled.name(),
                scaled.replicas(),
                lost);
    }

    /** Once the world stands still. */
    void afterStep() throws IOException, Unanswerable {
        noHarm();
        Questions questions = world.questions(world.view());
        oneAnswer(questions);
        if (world.storage.isPresent()) {
            new StoragePromises(world, world.storage.get()).ofEachNode(questions);
            new Replacements(world).check(questions);
        }
        if (world.nodes().stream().allMatch(World::isOpen)) {
            boolean allRun = allWithDisksRun();
            if (allRun && !world.pods().isEmpty()) {
                anySpareMemberMayGo();
                // A stored policy keeps its goals when the cluster loses a zone or nodes.
                if (world.nodes().size() >= world.setting.nodes().size()) {
                    noMemory();
                }
            }
        }
    }

    private void oneAnswer(Questions questions) throws IOException {
        ClusterView asked = questions.databases().view();
        for (PolicyMembers policy : world.view().policies(NAMESPACE)) {
            for (int role = 0; role < policy.roles().size(); role++) {
                var status = Survival.goals(world.view().at(world.now()), policy, role);
                var survive =
                        Survival.goals(
                                asked, asked.policy(policy.policy().key()).orElseThrow(), role);
                world.check(
                        status.equals(survive),
                        ONE_STATUS,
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
                    || GuardedRoles.enforcing(world.view(), pod).isEmpty()) {
                continue;
            }
            Verdict verdict =
                    World.decided(world.guard.evict(world.view(), NAMESPACE, pod.name(), "", true));
            List<Reason> guard =
                    verdict instanceof Verdict.Refused refused ? refused.reasons() : List.of();
            List<Reason> check =
                    Eviction.of(
                                    asked,
                                    requireNonNull(asked.pod(NAMESPACE, pod.name())),
                                    PodAction.EVICT,
                                    world.now())
                            .reasons();
            // Only the guard knows of a storage node that was drained a moment ago.
            if (guard.stream()
                    .noneMatch(reason -> reason.message().contains("drained a moment ago"))) {
                world.check(
                        guard.equals(check),
                        ONE_ANSWER,
                        "the guard says %s, and drain-check %s",
                        guard,
                        check);
            }
            guard.forEach(reason ->
                    world.check(
                            !reason.remedies().isEmpty(), WAY_OUT, "%s has no way out", reason));
        }
    }

    private void noHarm() {
        List<String> held =
                world.pods().stream()
                        .filter(pod -> pod.isPending() && world.members.containsKey(pod.name()))
                        .filter(pod ->
                                world.scheduler.disk(pod).isPresent()
                                        && !world.scheduler.usable(pod).isEmpty())
                        .map(PodState::name)
                        .toList();
        if (held.isEmpty()) {
            return;
        }
        Set<Failure> down = failing(this::isUp);
        down.removeAll(failing(pod -> isUp(pod) || held.contains(pod.name())));
        world.check(down.isEmpty(), NO_HARM, "Holdfast holds %s while these fail: %s", held, down);
    }

    /**
     * Whether all wanted members run. Only a lost disk excuses one, and those that wait behind it.
     */
    private boolean allWithDisksRun() {
        boolean all = true;
        for (StatefulSetState set : world.view().statefulSets(NAMESPACE)) {
            for (PodState pod : IntStream.range(0, set.replicas()).mapToObj(set::pod).toList()) {
                if (!runs(pod)) {
                    world.check(
                            world.scheduler.usable(pod).isEmpty(),
                            ALL_RUN,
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
                        World.decided(
                                world.guard.evict(world.view(), NAMESPACE, pod.name(), "", true));
                world.check(
                        !(verdict instanceof Verdict.Refused),
                        SPARE_MAY_GO,
                        "%s may not be evicted: %s",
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

    boolean allWorks() {
        return failing(this::isUp).isEmpty();
    }

    private void noMemory() {
        ClusterView lived = world.view();
        ClusterView bare = lived;
        for (DataPlacementPolicy policy : lived.generatedPolicies(NAMESPACE)) {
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
        world.check(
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
            world.pods()
                    .forEach(pod ->
                            all.add(Eviction.of(view, pod, PodAction.MOVE, world.now()).result()));
            all.add(policy.policy().spec());
        }
        return all;
    }
}
