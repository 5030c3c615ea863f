package dev.holdfast.view;

/**
 * What an operator waits for before it lifts its PodDisruptionBudget from a pod on a cordoned node.
 */
public enum BudgetCondition {
    /** Another member serves on a node that is not cordoned. The operator switches over to it. */
    Standby,
    /** All other members serve. */
    AllMembers,
    /** Each volume with a copy on the node has a current one on a node that is not cordoned. */
    OtherCopies,
    /** The database has recovered by itself. A cordon changes nothing. */
    Recovery
}
