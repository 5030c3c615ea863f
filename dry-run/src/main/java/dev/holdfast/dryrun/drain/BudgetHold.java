package dev.holdfast.dryrun.drain;

import dev.holdfast.eviction.DisruptionBudget.Count;
import dev.holdfast.reason.BudgetRemedy;
import dev.holdfast.reason.Remedy;
import dev.holdfast.status.Wording;
import java.util.List;
import java.util.Optional;

/**
 * How PodDisruptionBudgets hold up the eviction of some pods. It says nothing about their data.
 *
 * @param budgets their names; several only for {@link Kind#SEVERAL}, and none where an operator
 *     refuses without a budget
 * @param pods those that are held up, as {@code namespace/name}
 * @param operator present if a rule says when an operator lifts the budget
 * @param stuck whether they go in turn, and the first cannot run on another node
 * @param insteadOfEdit what to do if an operator keeps the budget, and would undo an edit
 */
public record BudgetHold(
        Kind kind,
        String namespace,
        List<String> budgets,
        List<String> pods,
        Count count,
        Optional<OperatorBudgets.Outlook> operator,
        boolean stuck,
        Optional<Remedy> insteadOfEdit) {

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

    /** Whether a drain gets past it by trying again. */
    public boolean ends() {
        return operator.map(outlook -> outlook.unless().isEmpty() || isOnDeadNode())
                .orElse(kind == Kind.IN_TURN && !stuck);
    }

    /** Whether its operator lifts it after a cordon, so that nobody has anything to do. */
    public boolean isLifted() {
        return operator.filter(outlook -> outlook.unless().isEmpty()).isPresent();
    }

    /** Whether nobody lifts the budget, and the wait ends when Kubernetes deletes the pod. */
    public boolean isOnDeadNode() {
        return operator.filter(outlook -> outlook.remedy() instanceof BudgetRemedy.FenceNode)
                .isPresent();
    }

    /** Returns what happens and what to do, as one clause. */
    public String textWithRemedy() {
        return text() + "; " + remedy().text();
    }

    /** The budgets as {@code namespace/name}. */
    public List<String> keys() {
        return budgets.stream().map(name -> namespace + "/" + name).toList();
    }

    /** What happens, for people. */
    public String text() {
        String names = Wording.names(keys());
        String held = Wording.names(pods);
        if (budgets.isEmpty()) {
            return "the eviction of %s is refused: %s"
                    .formatted(held, operator.orElseThrow().unless().orElseThrow());
        }
        if (operator.isPresent()) {
            return "PodDisruptionBudget %s keeps %s".formatted(names, held)
                    + operator.get()
                            .unless()
                            .map(", and its operator does not lift it: "::concat)
                            .orElse(" until the node is cordoned; its operator then lifts it");
        }
        return switch (kind) {
            case NEVER ->
                    "PodDisruptionBudget %s never allows the eviction of %s: it needs %d of %d pods Ready"
                            .formatted(names, held, count.desired(), count.expected());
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
                    "PodDisruptionBudget %s lets only %d of %s go now; the drain then waits until a new pod is Ready%s"
                            .formatted(
                                    names,
                                    count.allowed(),
                                    held,
                                    stuck ? ", but they cannot run on another node" : "");
        };
    }

    /** What to do about it. */
    public Remedy remedy() {
        if (operator.isPresent()) {
            return operator.get().remedy();
        }
        String budget = budgets.getFirst();
        if (stuck) {
            return insteadOfEdit.orElse(new BudgetRemedy.EditBudget(namespace, budget));
        }
        return switch (kind) {
            case NEVER -> insteadOfEdit.orElse(new BudgetRemedy.LoosenBudget(namespace, budget));
            case SEVERAL -> new BudgetRemedy.KeepOneBudget(namespace);
            case UNREADY -> insteadOfEdit.orElse(new BudgetRemedy.EvictUnready(namespace, budget));
            case SPENT, IN_TURN -> new BudgetRemedy.WaitForBudget(namespace, budget);
        };
    }
}
