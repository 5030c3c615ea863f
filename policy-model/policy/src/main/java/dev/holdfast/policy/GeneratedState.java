package dev.holdfast.policy;

import java.util.List;
import java.util.Optional;

/**
 * What the leader notes on a policy that it keeps for a database of a protected namespace.
 *
 * @param database what people call the software
 * @param assumed what is usual for the software and nothing tells, in whole sentences; may be empty
 * @param assumedRoles the roles that rest on that
 * @param guess why the policy is never enforced
 * @param owners whose specs tell the size, as {@code resource/name}; sorted
 * @param unread the resources that Holdfast had no permission to read; sorted
 */
public record GeneratedState(
        String database,
        String assumed,
        List<String> assumedRoles,
        Optional<String> guess,
        List<String> owners,
        List<String> unread) {
    public GeneratedState {
        assumedRoles = List.copyOf(assumedRoles);
        owners = List.copyOf(owners);
        unread = List.copyOf(unread);
    }
}
