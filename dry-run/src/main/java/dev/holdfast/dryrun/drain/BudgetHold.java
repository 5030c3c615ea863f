package dev.holdfast.dryrun.drain;

import dev.holdfast.eviction.DisruptionBudget;
import dev.holdfast.eviction.DisruptionBudget.Count;
import dev.holdfast.eviction.DisruptionBudgets;
import dev.holdfast.eviction.NodeDrain;
import dev.holdfast.reason.BudgetRemedy;
import dev.holdfast.reason.Remedy;
import dev.holdfast.status.Wording;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How PodDisruptionBudgets hold up the eviction of some pods. It says nothing about their data. The
 * rules are those of Kubernetes' pkg/registry/core/pod/storage/eviction.go.
 *
 * @param budgets their names; several only for {@link Kind#SEVERAL}
 * @param pods those that are held up, as {@code namespace/name}
 * @param ofOperator whether an operator made them itself
 * @param editable whether a person may edit the budget: no operator keeps it
 */
public record BudgetHold(
        Kind kind,
        String namespace,
        List<String> budgets,
        List<String> pods,
        Count count,
        boolean ofOperator,
        boolean editable) {

    public BudgetHold {
        budgets = List.copyOf(budgets);
        pods = List.copyOf(pods);
    }

    /** Why the pods wait. What does not end by itself comes first. */
    public enum Kind {
        /** The budget allows no eviction even while all its pods are Ready. */
        NEVER,
        /** Kubernetes evicts no pod that has more than one budget. */
        SEVERAL,
        /** The pods are not Ready, and the budget keeps them until enough others are. */
        UNREADY,
        /** The budget allows no eviction until more of its pods are Ready. */
        SPENT,
        /** The budget lets fewer of the pods go at once than there are. */
        IN_TURN
    }

    /** What holds up a drain that meets these pods, the worst first. */
    public static List<BudgetHold> ofDrain(
            ClusterView view, DisruptionBudgets budgets, List<PodState> pods) {
        return of(view, budgets, pods.stream().filter(pod -> !NodeDrain.leaves(pod)).toList());
    }

    /** What holds up the eviction of these pods, the worst first. */
    static List<BudgetHold> of(ClusterView view, DisruptionBudgets budgets, List<PodState> pods) {
        Map<List<DisruptionBudget>, List<PodState>> selected = new LinkedHashMap<>();
        for (PodState pod : pods) {
            if (pod.node().isPresent() && !pod.finished() && !pod.terminating()) {
                selected.computeIfAbsent(budgets.selecting(pod), _ -> new ArrayList<>()).add(pod);
            }
        }
        selected.remove(List.<DisruptionBudget>of());
        List<BudgetHold> holds = new ArrayList<>();
        selected.forEach((its, their) -> of(view, its, their).ifPresent(holds::add));
        holds.sort(Comparator.comparing(BudgetHold::kind));
        return holds;
    }

    private static Optional<BudgetHold> of(
            ClusterView view, List<DisruptionBudget> budgets, List<PodState> pods) {
        DisruptionBudget budget = budgets.getFirst();
        Count count = budget.count(view);

        List<PodState> counted =
                pods.stream()
                        .filter(pod -> budgets.size() > 1 || spends(pod, budget, count))
                        .toList();
        if (budgets.size() == 1 && counted.size() <= count.allowed()) {
            return Optional.empty();
        }
        return Optional.of(
                new BudgetHold(
                        budgets.size() > 1 ? Kind.SEVERAL : kind(count, counted),
                        budget.namespace(),
                        budgets.stream().map(DisruptionBudget::name).toList(),
                        counted.stream().map(PodState::key).toList(),
                        count,
                        counted.stream().allMatch(DisruptionBudget::isMadeByOperator),
                        counted.stream().noneMatch(budget::isOfOperator)));
    }

    /** Whether the eviction of one of its pods needs one of those that a budget allows. */
    public static boolean spends(PodState pod, DisruptionBudget budget, Count count) {
        return pod.ready()
                || !(budget.letsUnreadyGo()
                        || (count.healthy() >= count.desired() && count.desired() > 0));
    }

    private static Kind kind(Count count, List<PodState> held) {
        if (count.allowed() > 0) {
            return Kind.IN_TURN;
        }
        if (held.stream().noneMatch(PodState::ready)) {
            return Kind.UNREADY;
        }
        return count.mayBeDown() == 0 ? Kind.NEVER : Kind.SPENT;
    }

    /** The same hold, if no operator will lift it. */
    public BudgetHold lasting() {
        return new BudgetHold(kind, namespace, budgets, pods, count, false, editable);
    }

    /** The budgets as {@code namespace/name}. */
    public List<String> keys() {
        return budgets.stream().map(name -> namespace + "/" + name).toList();
    }

    /** What happens, for people. */
    public String text() {
        String names = Wording.names(keys());
        String held = Wording.names(pods);
        return switch (kind) {
            case NEVER ->
                    "PodDisruptionBudget %s never allows the eviction of %s: it needs %d of %d pods Ready%s"
                            .formatted(
                                    names,
                                    held,
                                    count.desired(),
                                    count.expected(),
                                    ofOperator
                                            ? "; the operator of the pod may lift that once the node is cordoned"
                                            : "");
            case SEVERAL ->
                    "the PodDisruptionBudgets %s all select %s, so the eviction fails"
                            .formatted(names, held);
            case UNREADY ->
                    "PodDisruptionBudget %s keeps %s although not Ready: it needs %d Ready, and has %d"
                            .formatted(names, held, count.desired(), count.healthy());
            case SPENT ->
                    "PodDisruptionBudget %s allows no eviction of %s now: it needs %d Ready, and has %d"
                            .formatted(names, held, count.desired(), count.healthy());
            case IN_TURN ->
                    "PodDisruptionBudget %s lets only %d of %s go now; the drain then waits until a new pod is Ready"
                            .formatted(names, count.allowed(), held);
        };
    }

    /** What to do about it. */
    public Remedy remedy() {
        String budget = budgets.getFirst();
        return switch (kind) {
            case NEVER -> edit(new BudgetRemedy.LoosenBudget(namespace, budget));
            case SEVERAL -> new BudgetRemedy.KeepOneBudget(namespace);
            case UNREADY -> edit(new BudgetRemedy.EvictUnready(namespace, budget));
            case SPENT, IN_TURN -> new BudgetRemedy.WaitForBudget(namespace, budget);
        };
    }

    /** This edit of the budget, unless an operator keeps it. */
    public Remedy edit(Remedy edit) {
        return editable ? edit : new BudgetRemedy.LeaveToOperator();
    }
}
