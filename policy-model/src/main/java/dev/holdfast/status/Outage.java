package dev.holdfast.status;

import dev.holdfast.policy.DomainValue;
import java.util.List;

/**
 * What is down already. A goal's failure comes on top of it.
 *
 * @param down the zones, racks and nodes that keep members of a role from running
 * @param works whether all data of the role can be read and written all the same, for certain
 */
public record Outage(List<DomainValue> down, boolean works) {
    public Outage {
        down = List.copyOf(down);
    }
}
