package dev.holdfast.status;

import dev.holdfast.policy.DomainValue;
import java.util.List;

/**
 * What is down already. A goal's failure comes on top of it.
 *
 * @param down the zones, racks and nodes that keep members of a role from running
 * @param works whether all data of the role can be read and written all the same, for certain
 */
public record CurrentOutage(List<DomainValue> down, boolean works) {
    public CurrentOutage {
        down = List.copyOf(down);
    }
}
