package dev.holdfast.dryrun.drain;

import dev.holdfast.eviction.DisruptionBudget.Count;
import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.EvictionResult;
import dev.holdfast.reason.BudgetRemedy;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.reason.Remedy;
import dev.holdfast.status.Wording;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One way in which a PodDisruptionBudget would delay or block the eviction of some pods, with what
 * a user can do about it. For example, {@code minAvailable: 1} on a single pod blocks a drain for
 * ever. It says nothing about whether the pods' data is safe.
 *
 * @param budgets the names of the PodDisruptionBudgets; several only for {@link Kind#SEVERAL}, and
 *     none if an operator refuses the eviction without one
 * @param pods the pods that are held up, as {@code namespace/name}
 * @param count the budget's numbers, as in its status
 * @param operator present if the budget belongs to an operator that removes it under known
 *     conditions
 * @param stuck whether the pods must go one after the other, and the first cannot run on another
 *     node; or whether pods that are not Ready would be held even if they were
 * @param insteadOfEdit what to do if the database needs the budget, or an operator would undo an
 *     edit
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

    /** Why the pods wait. The kinds that do not end by themselves come first. */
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

    /** Returns whether a drain that keeps retrying gets past this hold. */
    public boolean ends() {
        return operator.map(outlook -> outlook.unless().isEmpty() || isOnDeadNode())
                .orElse(kind == Kind.IN_TURN && !stuck);
    }

    /** Returns whether a drain would retry for ever, unless somebody changes something. */
    public boolean isEndless() {
        return !ends()
                && (operator.isPresent()
                        ? byCause().anyMatch(hold -> !hold.remedy().mayEndByItself())
                        : stuck || (kind != Kind.SPENT && kind != Kind.UNREADY));
    }

    /** Returns this hold, and one for each further cause for which an operator keeps its budget. */
    private Stream<BudgetHold> byCause() {
        return Stream.concat(
                Stream.of(this),
                operator.stream()
                        .flatMap(outlook -> outlook.further().stream())
                        .map(cause ->
                                new BudgetHold(
                                        kind,
                                        namespace,
                                        budgets,
                                        pods,
                                        count,
                                        Optional.of(cause),
                                        stuck,
                                        insteadOfEdit)));
    }

    /**
     * Returns an answer about a drain as a refusal, with one more reason for each hold that never
     * ends.
     */
    static EvictionAnswer refusing(EvictionAnswer answer, List<BudgetHold> holds) {
        List<Reason> reasons =
                holds.stream()
                        .filter(BudgetHold::isEndless)
                        .flatMap(BudgetHold::byCause)
                        .map(hold ->
                                Reason.of(ReasonCode.BUDGET, hold.text(), List.of(hold.remedy())))
                        .toList();
        return reasons.isEmpty()
                ? answer
                : new EvictionAnswer(
                        EvictionResult.REFUSED,
                        Stream.concat(answer.reasons().stream(), reasons.stream()).toList(),
                        answer.outages(),
                        answer.losses());
    }

    /**
     * Returns whether an operator removes the budget once the node is cordoned, so that nobody has
     * to act.
     */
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

    /** Returns a clause that says what would happen. */
    public String text() {
        String names = Wording.names(keys());
        String held = Wording.names(pods);
        if (budgets.isEmpty()) {
            return "the eviction of %s is refused: %s"
                    .formatted(held, operator.orElseThrow().unless().orElseThrow());
        }
        if (operator.isPresent()) {
            return "PodDisruptionBudget %s blocks the eviction of %s".formatted(names, held)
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
                    "PodDisruptionBudget %s blocks the eviction of %s, although the pod is not Ready: the PDB needs %d Ready, and has %d"
                            .formatted(names, held, count.desired(), count.healthy());
            case SPENT ->
                    "PodDisruptionBudget %s allows no eviction of %s now: it needs %d Ready, and has %d"
                            .formatted(names, held, count.desired(), count.healthy());
            case IN_TURN ->
                    "PodDisruptionBudget %s allows the eviction of only %d of %s now; the drain then waits until a new pod is Ready%s"
                            .formatted(
                                    names,
                                    count.allowed(),
                                    held,
                                    stuck ? ", but they cannot run on another node" : "");
        };
    }

    /** Returns what a user can do about it. */
    public Remedy remedy() {
        if (operator.isPresent()) {
            return operator.get().remedy();
        }
        String budget = budgets.getFirst();
        if (stuck && kind == Kind.IN_TURN) {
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
