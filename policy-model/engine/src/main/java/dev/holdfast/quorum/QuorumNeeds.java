package dev.holdfast.quorum;

import dev.holdfast.policy.Goal;
import dev.holdfast.policy.Quorum;
import dev.holdfast.policy.Role;

/**
 * How many units each operation of a group needs.
 *
 * @param read votes for a read
 * @param write votes for a write
 * @param data data units that must be there for anything: those of an erasure code, 0 for a group
 *     that only votes, else 1
 * @param acks data units that a write needs
 * @param reads data units that a read needs
 * @param leaders members that can lead, of which reads and writes need so many
 * @param acked data units that an acknowledged write is on; 0 where the other numbers tell
 */
public record QuorumNeeds(
        int read, int write, int data, int acks, int reads, int leaders, int acked) {
    /** Needs as a policy can declare them. */
    public QuorumNeeds(int read, int write, int data, int acks) {
        this(read, write, data, acks, data, 0, 0);
    }

    /** The needs of a role's group that has, or is to have, so many units. */
    public static QuorumNeeds of(Role role, int size) {
        Quorum quorum = role.quorum();
        int data = role.replication().dataUnits();
        return new QuorumNeeds(
                quorum.readOf(size), quorum.writeOf(size), data, Math.max(data, quorum.acks()));
    }

    /** How many data units an acknowledged write is on, at least. */
    int acknowledged() {
        return Math.max(write, acks);
    }

    /** Votes that an operation needs; 0 for those that ask for data only. */
    public int votes(Goal.Operation operation) {
        return switch (operation) {
            case Read -> read;
            case Write -> write;
            case Data, Acked -> 0;
        };
    }

    /** Data units that an operation needs. */
    public int data(Goal.Operation operation) {
        return switch (operation) {
            case Read -> reads;
            case Write -> acks;
            case Data, Acked -> data;
        };
    }
}
