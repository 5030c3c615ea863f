package dev.holdfast.dryrun.drain;

import dev.holdfast.dryrun.drain.BudgetHold.Kind;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.eviction.DisruptionBudget;
import dev.holdfast.eviction.DisruptionBudget.Count;
import dev.holdfast.eviction.DisruptionBudgets;
import dev.holdfast.eviction.members.DrainedPods;
import dev.holdfast.eviction.members.Eviction;
import dev.holdfast.eviction.members.PodAction;
import dev.holdfast.fit.NodeFit;
import dev.holdfast.placement.member.JoiningMember;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.presets.facts.LiveMigration;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.reason.BudgetRemedy;
import dev.holdfast.reason.Remedy;
import dev.holdfast.status.Survival;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Predicts which evictions the API server would refuse because of PodDisruptionBudgets. The rules
 * are those of Kubernetes' {@code pkg/registry/core/pod/storage/eviction.go}. Not thread-safe.
 */
public final class BudgetHolds {
    private final ClusterView view;
    private final DisruptionBudgets budgets;
    private final OperatorBudgets operators;
    private final PresetResources resources;
    private final Instant now;

    BudgetHolds(Situation situation, Databases databases) {
        this.resources = situation.resources();
        this.now = situation.now();
        this.view = databases.view();
        this.budgets = situation.budgets();
        this.operators = new OperatorBudgets(databases);
    }

    public OperatorBudgets operators() {
        return operators;
    }

    /**
     * Returns what would hold up a drain of the node that has these pods, the worst first. Skips
     * pods that a drain leaves running.
     */
    List<BudgetHold> ofDrain(List<PodState> pods) {
        return of(pods.stream().filter(pod -> !DrainedPods.staysOnNode(pod)).toList());
    }

    /** Returns what would hold up the eviction of these pods, the worst first. */
    List<BudgetHold> of(List<PodState> pods) {
        Set<String> nodes = PodState.nodesOf(pods);
        return of(
                pods,
                pod ->
                        view.nodes().stream()
                                .noneMatch(node ->
                                        !nodes.contains(node.name())
                                                && NodeFit.admits(view, pod, node)));
    }

    /**
     * Returns what would hold up the eviction of these pods, for a caller that knows the free room
     * on the nodes.
     *
     * @param waits tests whether a pod stays down until its node is back
     */
    public List<BudgetHold> of(List<PodState> pods, Predicate<PodState> waits) {
        Map<List<DisruptionBudget>, List<PodState>> selected = new LinkedHashMap<>();
        pods.stream()
                .filter(pod -> meetsBudgets(pod) && !cannotMigrate(pod))
                .forEach(pod ->
                        selected.computeIfAbsent(budgets.selecting(pod), _ -> new ArrayList<>())
                                .add(pod));
        selected.remove(List.<DisruptionBudget>of());
        Set<String> nodes = PodState.nodesOf(pods);
        return Stream.concat(
                        pods.stream().filter(this::cannotMigrate).map(BudgetHolds::ofMachine),
                        selected.entrySet().stream()
                                .flatMap(each ->
                                        hold(each.getKey(), each.getValue(), nodes, waits)
                                                .stream()))
                .sorted(Comparator.comparing(BudgetHold::kind))
                .toList();
    }

    /**
     * Returns whether KubeVirt refuses to evict a pod, because its virtual machine must migrate and
     * cannot.
     */
    public boolean cannotMigrate(PodState pod) {
        return meetsBudgets(pod) && LiveMigration.isImpossible(resources, pod);
    }

    private static BudgetHold ofMachine(PodState pod) {
        String machine = pod.owner().orElseThrow().name();
        return new BudgetHold(
                Kind.NEVER,
                pod.namespace(),
                List.of(),
                List.of(pod.key()),
                new Count(1, 1, 1, 0),
                Optional.of(
                        new OperatorBudgets.Outlook(
                                "KubeVirt must migrate the machine "
                                        + machine
                                        + ", which is not LiveMigratable",
                                new Remedy.InWords(
                                        "stop the machine "
                                                + machine
                                                + ", or restart it with evictionStrategy: LiveMigrateIfPossible"))),
                false,
                Optional.empty());
    }

    private static boolean meetsBudgets(PodState pod) {
        return pod.node().isPresent() && !pod.starting() && !pod.finished() && !pod.terminating();
    }

    /**
     * Returns whether evicting a pod uses up one of a budget's {@code disruptionsAllowed}. Evicting
     * a pod that is not Ready may be free.
     */
    public static boolean spends(PodState pod, DisruptionBudget budget, Count count) {
        return meetsBudgets(pod)
                && (pod.ready()
                        || !(budget.letsUnreadyGo()
                                || (count.healthy() >= count.desired() && count.desired() > 0)));
    }

    /**
     * Returns how the budgets that select some pods hold them up, or empty if all may be evicted at
     * once.
     *
     * @param all the budgets that select each of these pods
     * @param nodes the nodes of the drain
     */
    private Optional<BudgetHold> hold(
            List<DisruptionBudget> all,
            List<PodState> pods,
            Set<String> nodes,
            Predicate<PodState> waits) {
        DisruptionBudget budget = all.getFirst();
        Count count = budget.count(view);
        List<PodState> counted =
                pods.stream().filter(pod -> all.size() > 1 || spends(pod, budget, count)).toList();
        if (all.size() == 1 && counted.size() <= count.allowed()) {
            return Optional.empty();
        }
        Kind kind = all.size() > 1 ? Kind.SEVERAL : kind(budget, count, counted);
        Optional<OperatorBudgets.Rule> rule =
                operators.rule(counted.getFirst(), budget).filter(_ -> all.size() == 1);
        if (kind == Kind.IN_TURN
                && PodState.nodesOf(counted).size() == 1
                && rule.filter(OperatorBudgets.Rule::wholeNode).isPresent()) {
            return Optional.empty();
        }
        return Optional.of(
                new BudgetHold(
                        kind,
                        budget.namespace(),
                        all.stream().map(DisruptionBudget::name).toList(),
                        counted.stream().map(PodState::key).toList(),
                        count,
                        rule.filter(_ -> count.mayBeDown() == 0 && kind != Kind.IN_TURN)
                                .map(it ->
                                        operators.outlook(
                                                it, counted.getFirst(), nodes::contains, waits)),
                        kind == Kind.UNREADY
                                ? allowsNone(budget, count, counted)
                                : kind == Kind.IN_TURN
                                        && counted.stream().filter(waits).count()
                                                >= count.allowed(),
                        insteadOfEdit(
                                budget,
                                kind,
                                counted,
                                rule.isPresent()
                                        || counted.stream().anyMatch(budget::isOfOperator))));
    }

    private Kind kind(DisruptionBudget budget, Count count, List<PodState> held) {
        if (count.allowed() > 0) {
            return Kind.IN_TURN;
        }
        if (held.stream().noneMatch(PodState::ready)) {
            return Kind.UNREADY;
        }
        return allowsNone(budget, count, held) ? Kind.NEVER : Kind.SPENT;
    }

    /** Whether a budget would allow no eviction even with all its pods Ready. */
    private boolean allowsNone(DisruptionBudget budget, Count count, List<PodState> held) {
        return count.mayBeDown() == 0 && !awaitsMorePods(budget, count, held.getFirst());
    }

    /**
     * Whether a budget with a fixed {@code minAvailable} will count more pods. One may be missing,
     * or may lack the label of its role until it runs. A budget for the primary keeps one pod in
     * any case.
     */
    private boolean awaitsMorePods(DisruptionBudget budget, Count count, PodState pod) {
        if (budget.minAvailable().filter(limit -> !limit.percent()).isEmpty()
                || operators.rule(pod, budget).isPresent()) {
            return false;
        }
        Optional<StatefulSetState> set =
                StatefulSetState.of(view, pod).filter(its -> budget.selects(its.template()));
        if (set.isPresent()) {
            return set.get().replicas() > count.desired();
        }
        long uncounted =
                view.policiesOf(pod).stream()
                        .flatMap(policy ->
                                policy.rolesOf(pod).stream()
                                        .flatMap(
                                                role -> Survival.down(view, policy, role).stream()))
                        .distinct()
                        .filter(name ->
                                Optional.ofNullable(view.pod(pod.namespace(), name))
                                        .filter(budget::selects)
                                        .isEmpty())
                        .count();
        boolean ofPrimary =
                budget.selector().keys().stream()
                        .map(pod.labels()::get)
                        .anyMatch(role -> "primary".equals(role) || "master".equals(role));
        long joining =
                view.policiesOf(pod).stream()
                        .mapToLong(policy -> JoiningMember.of(view, policy).size())
                        .sum();
        return !ofPrimary && count.expected() + uncounted + joining > count.desired();
    }

    /** Returns the advice for a budget that must not simply be loosened. */
    private Optional<Remedy> insteadOfEdit(
            DisruptionBudget budget, Kind kind, List<PodState> held, boolean ofOperator) {
        List<PodState> members =
                held.stream().filter(pod -> !view.policiesOf(pod).isEmpty()).toList();
        // Without an enforced policy, only the budget keeps a drain from stopping the database.
        if (kind != Kind.UNREADY
                && !members.isEmpty()
                && !Eviction.of(view, members, PodAction.DRAIN, now).allowed()) {
            return Optional.of(new BudgetRemedy.KeepBudget(budget.key()));
        }
        return Optional.of(budget)
                .filter(_ -> ofOperator)
                .map(_ -> operators.insteadOfEdit(held.getFirst(), budget));
    }
}
