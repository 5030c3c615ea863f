package dev.holdfast.app.stories;

import static dev.holdfast.app.stories.World.NAMESPACE;
import static java.util.Objects.requireNonNull;

import dev.holdfast.app.laws.Bystander;
import dev.holdfast.app.laws.Refusals;
import dev.holdfast.dryrun.PodName;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.dryrun.why.Why;
import dev.holdfast.dryrun.why.WhyText;
import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.members.Eviction;
import dev.holdfast.eviction.members.GuardedRoles;
import dev.holdfast.eviction.members.PodAction;
import dev.holdfast.guard.CurrentState;
import dev.holdfast.guard.Guard;
import dev.holdfast.guard.Verdict;
import dev.holdfast.policy.Goal;
import dev.holdfast.policy.PolicyStatus;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.Remedy;
import dev.holdfast.reason.RiskRemedy;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.status.Survival;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Copies;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.whatif.WhatIf;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Changes a copy of a world, asks again, and compares. No right answer is needed for that. */
record Laws(World world, Random random) {

    void check() throws IOException, Unanswerable {
        bystander();
        seenFirst();
        world.storage.ifPresent(disks -> new StoragePromises(world, disks).withoutPolicies());
        for (PodState pod : world.pods()) {
            if (pod.ready() && !GuardedRoles.enforcing(world.view(), pod).isEmpty()) {
                failedRead(pod);
                commands(pod);
                restart(pod);
            }
        }
    }

    private void bystander() {
        List<PodState> models = world.pods().stream().filter(Bystander::canStandBy).toList();
        if (models.isEmpty()) {
            return;
        }
        Bystander kind = Bystander.values()[random.nextInt(1001) % Bystander.values().length];
        PodState model = models.get(random.nextInt(models.size()));
        ClusterView with = kind.beside(world.view(), model);
        // The guard is asked before the leader has seen the pods, too.
        for (UnaryOperator<ClusterView> leader :
                List.<UnaryOperator<ClusterView>>of(view -> view, world::withPolicies)) {
            var before = Bystander.verdicts(leader.apply(world.view()), world.pods(), world.now());
            var after = Bystander.verdicts(leader.apply(with), world.pods(), world.now());
            world.check(
                    before.equals(after),
                    Harm.Promise.BYSTANDER,
                    "with a %s beside %s, %s became %s",
                    kind,
                    model.name(),
                    before,
                    after);
        }
    }

    private void seenFirst() throws Unanswerable {
        List<PodState> pods = world.pods();
        if (pods.isEmpty()
                || !pods.stream().allMatch(PodState::ready)
                || !world.view().allReady()
                || world.view().hasReports(NAMESPACE)) {
            return;
        }
        ClusterView stuck = world.view().at(world.now());
        for (PodState pod : pods) {
            stuck =
                    stuck.apply(
                            new Change.PodPut(
                                    pod.with(its -> {
                                        its.ready = false;
                                        its.unreadySince = world.now().getEpochSecond() - 300;
                                    })));
        }
        PodState first = pods.getFirst();
        for (PolicyMembers policy : stuck.policiesOf(first)) {
            for (int role : policy.rolesOf(first)) {
                List<Survival.GoalReport> goals = Survival.goals(stuck, policy, role);
                world.check(
                        goals.stream()
                                .noneMatch(goal ->
                                        goal.result() == PolicyStatus.Result.HOLD
                                                && goal.goal()
                                                        .keep()
                                                        .contains(Goal.Operation.Write)),
                        Harm.Promise.SEEN_FIRST,
                        "with all members stuck: %s",
                        goals);
            }
        }
        List<NodeState> holders =
                DataVolume.allOf(stuck, first).stream()
                        .flatMap(data ->
                                data.copies() instanceof Copies.Listed listed
                                                && !listed.traits().unused()
                                        ? listed.withData()
                                        : Stream.empty())
                        .flatMap(node -> Stream.ofNullable(world.view().node(node)))
                        .toList();
        if (!holders.isEmpty()) {
            Why why =
                    world.questions(WhatIf.lost(stuck, holders))
                            .why(new PodName(NAMESPACE, first.name()));
            world.check(
                    why.nodes().stream().noneMatch(Why.OfNode::allowed),
                    Harm.Promise.SEEN_FIRST,
                    "without a copy: %s",
                    new WhyText(why).headline());
        }
    }

    private void failedRead(PodState pod) throws IOException {
        AtomicInteger calls = new AtomicInteger();
        if (evict(pod, calls, -1) instanceof Verdict.Refused) {
            Verdict verdict;
            int failing = random.nextInt(calls.get());
            try {
                verdict = evict(pod, new AtomicInteger(), failing);
            } catch (IOException _) {
                verdict = new Verdict.Busy();
            }
            world.check(
                    verdict instanceof Verdict.Refused || verdict instanceof Verdict.Busy,
                    Harm.Promise.FAILED_READ,
                    "without request %d the guard says %s",
                    failing,
                    verdict);
        }
    }

    private Verdict evict(PodState pod, AtomicInteger calls, int failing) throws IOException {
        CurrentState api =
                (CurrentState)
                        Proxy.newProxyInstance(
                                getClass().getClassLoader(),
                                new Class<?>[] {CurrentState.class},
                                (proxy, method, arguments) -> {
                                    if (method.getName().equals("each")) {
                                        return InvocationHandler.invokeDefault(
                                                proxy, method, arguments);
                                    }
                                    if (List.of(method.getExceptionTypes())
                                                    .contains(IOException.class)
                                            && calls.getAndIncrement() == failing) {
                                        throw new IOException("answered 429");
                                    }
                                    return method.invoke(world.api, arguments);
                                });
        return Guard.await(
                new Guard(api, UnaryOperator.identity(), world::now, Runnable::run)
                        .evict(world.view(), NAMESPACE, pod.name(), "", true));
    }

    private void commands(PodState pod) throws Unanswerable {
        if (Eviction.of(world.view(), pod, PodAction.EVICT, world.now()).allowed()) {
            return;
        }
        String node = pod.node().orElseThrow();
        List<Reason> reasons = world.questions(world.view()).drain(node).answer().reasons();
        for (Reason reason : reasons) {
            for (Remedy remedy : reason.remedies()) {
                // A reason that names several members has a command for each.
                List<Change> changes =
                        reason.remedies().stream()
                                .filter(other ->
                                        other.equals(remedy)
                                                || (other instanceof RiskRemedy.AcceptPause
                                                        && remedy
                                                                instanceof RiskRemedy.AcceptPause))
                                .flatMap(other -> effect(other).stream())
                                .toList();
                if (!changes.isEmpty()) {
                    ClusterView after = world.view();
                    for (Change change : changes) {
                        after = after.apply(change);
                    }
                    List<Reason> left = world.questions(after).drain(node).answer().reasons();
                    boolean severalHere =
                            world.view().podsOn(node).stream()
                                            .filter(other -> other.namespace().equals(NAMESPACE))
                                            .count()
                                    > 1;
                    boolean forOne =
                            remedy instanceof Remedy.Uncordon
                                    && world.storage.isPresent()
                                    && severalHere
                                    && !left.contains(reason);
                    boolean exemptsOne =
                            remedy instanceof Remedy.Exempt
                                    && severalHere
                                    && world.view().podsOn(node).stream()
                                            .anyMatch(other ->
                                                    other.namespace().equals(NAMESPACE)
                                                            && !other.ready());
                    world.check(
                            Refusals.hasEnded(reason, reasons, left)
                                    || world.excuses(KnownFault.UNCORDON_FOR_ONE_OF_TWO, forOne)
                                    || world.excuses(
                                            KnownFault.EXEMPTION_FOR_ONE_OF_TWO, exemptsOne),
                            Harm.Promise.COMMAND_ENDS_REASON,
                            "%s stays as %s for %s after: %s",
                            reason,
                            left,
                            node,
                            remedy.text());
                }
            }
        }
    }

    private List<Change> effect(Remedy remedy) {
        return switch (remedy) {
            case Remedy.Exempt(_, String pod) ->
                    annotate(
                            each -> each.name().equals(pod),
                            Map.of(
                                    WellKnown.MAY_GO_UNTIL,
                                    world.now().plusSeconds(3600).toString(),
                                    WellKnown.MAY_GO_BECAUSE,
                                    "upgrade"));
            case RiskRemedy.AcceptPause pause ->
                    annotate(
                            each ->
                                    each.owner()
                                            .equals(
                                                    requireNonNull(
                                                                    world.view()
                                                                            .pod(
                                                                                    NAMESPACE,
                                                                                    pause.pod()))
                                                            .owner()),
                            Map.of(WellKnown.MAY_PAUSE, "true"));
            case Remedy.Uncordon(String node) ->
                    List.of(
                            new Change.NodePut(
                                    WhatIf.uncordoned(requireNonNull(world.view().node(node)))));
            default -> List.of();
        };
    }

    private List<Change> annotate(Predicate<PodState> which, Map<String, String> annotations) {
        return world.pods().stream()
                .filter(which)
                .<Change>map(
                        each -> new Change.PodPut(each.with(pod -> pod.annotations = annotations)))
                .toList();
    }

    private void restart(PodState pod) {
        if (world.isOnlyPrimary(pod)
                && world.pods().size() > 1
                && Eviction.of(world.view(), pod, PodAction.RESTART, world.now()).allowed()) {
            ClusterView broken = world.view();
            for (PodState other : world.pods()) {
                broken =
                        broken.apply(
                                new Change.PodPut(
                                        other.with(its -> its.ready = other.equals(pod))));
            }
            EvictionAnswer answer = Eviction.of(broken, pod, PodAction.RESTART, world.now());
            world.check(
                    answer.allowed(),
                    Harm.Promise.PRIMARY_RESTARTS,
                    "%s may not restart while its replicas are broken: %s",
                    pod.name(),
                    answer.reasons());
        }
    }
}
