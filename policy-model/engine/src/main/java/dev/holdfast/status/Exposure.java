package dev.holdfast.status;

import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.policy.Role;
import dev.holdfast.replica.RoleContext;
import java.util.OptionalInt;

/**
 * How close a role's data is to a loss, with no further failure.
 *
 * @param below share of the replica groups that cannot be read or written now, 0 to 1; for {@code
 *     Any} the share of the admissible choices of members
 * @param atLimit share that cannot if one more unit is lost
 * @param spare share with units to spare
 * @param unknown share of which that is unknown
 * @param read whether all data can be read now
 * @param write whether all data can be written now
 * @param nodesToLoseRead least number of nodes whose loss loses Read of some group; 0 when it is
 *     lost already; empty when it is unknown or more than {@link #MOST_NODES}
 * @param nodesToLoseWrite the same for Write
 * @param nodesToLoseData the same for Data
 */
public record Exposure(
        double below,
        double atLimit,
        double spare,
        double unknown,
        Result read,
        Result write,
        OptionalInt nodesToLoseRead,
        OptionalInt nodesToLoseWrite,
        OptionalInt nodesToLoseData) {
    /** Losses of more nodes are not looked for. */
    public static final int MOST_NODES = RoleContext.MOST_NODES;

    /** What may be said of this result of a role's arithmetic. */
    Exposure doubtedBy(Role role) {
        if (role.uncertain().isEmpty()) {
            return this;
        }
        boolean yes = role.doubtOf(Result.HOLD).isEmpty();
        boolean no = role.doubtOf(Result.FAIL).isEmpty();
        // A share at its limit, like a number of nodes, says both: it works, and one more loss ends
        // it.
        return new Exposure(
                no ? below : 0,
                0,
                yes ? spare : 0,
                unknown + atLimit + (no ? 0 : below) + (yes ? 0 : spare),
                role.certain(read),
                role.certain(write),
                lostAlready(nodesToLoseRead, no),
                lostAlready(nodesToLoseWrite, no),
                lostAlready(nodesToLoseData, no));
    }

    private static OptionalInt lostAlready(OptionalInt nodes, boolean counts) {
        return counts && nodes.equals(OptionalInt.of(0)) ? nodes : OptionalInt.empty();
    }
}
