package dev.holdfast.oracle;

import java.util.List;
import java.util.Set;

/** The questions that the tests ask, answered by the reference or by the product. */
interface Engine {
    /** The engine that the properties are checked on. */
    Engine UNDER_TEST = new ProductEngine();

    enum Result {
        HOLD,
        FAIL,
        UNKNOWN
    }

    /**
     * One goal of one role.
     *
     * @param margin in units; only where the result is known
     * @param breakingFailure domain values as {@code zone/a}; only where the goal fails
     * @param lost the operations that the breaking failure loses
     */
    record GoalAnswer(
            String role,
            int goal,
            Result result,
            int margin,
            List<String> breakingFailure,
            List<String> lost) {}

    List<GoalAnswer> goals(World world);

    /**
     * The nodes that a pending pod may be bound to under Enforce.
     *
     * @param waited whether it has been pending for longer than maxWait
     */
    Set<String> allowedNodes(World world, String pod, boolean waited);

    boolean mayBeEvicted(World world, String pod);

    /** Whether a storage system's pod on this node may be evicted. */
    boolean mayDrainStorageOn(World world, String node);
}
