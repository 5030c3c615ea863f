package dev.holdfast.view;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * How a database keeps the data of one member, as far as its preset tells. A policy cannot state
 * these facts, and they decide whether a member's disk may be destroyed.
 *
 * @param resyncs whether the database is known to copy older data to this member's empty disk
 * @param retention after how many seconds the database deletes data
 * @param fixedCopies whether all data has as many copies as the preset's roles say; absent if the
 *     preset does not tell
 * @param primary whether this member takes the writes
 * @param likelyPrimary whether clients probably write to this member. That keeps it from an
 *     unattended restart, and proves nothing about data
 * @param rolesWithoutWrites the roles whose quorums say nothing about writes, such as the role of
 *     the members that can be elected
 * @param hasLeader whether one member of each replica group takes the writes, whoever that is now
 * @param afterRestart why the member is down after a restart until a person acts, as a clause
 * @param dataDirectories where the software keeps its data in a container
 * @param afterEmptying what a person must do for a member that starts on an empty disk
 */
public record Durability(
        boolean resyncs,
        Optional<Long> retention,
        Optional<Boolean> fixedCopies,
        Writes writes,
        boolean primary,
        boolean likelyPrimary,
        Set<String> rolesWithoutWrites,
        Query query,
        boolean hasLeader,
        Optional<String> afterRestart,
        List<String> dataDirectories,
        Optional<String> afterEmptying) {
    /** The facts about software that no preset knows. */
    public static final Durability UNKNOWN =
            new Durability(
                    false,
                    Optional.empty(),
                    Optional.empty(),
                    Writes.BY_QUORUM,
                    false,
                    false,
                    Set.of(),
                    Query.UNSUPPORTED,
                    false,
                    Optional.empty(),
                    List.of(),
                    Optional.empty());

    /** Which members have a write when the database acknowledges it. */
    public enum Writes {
        /** As many as the role's quorum says. */
        BY_QUORUM,
        /**
         * Each copy that runs, as with Elasticsearch. That may be fewer than the quorum of a
         * majority, so only restarts rely on it.
         */
        BY_RUNNING_COPIES,
        /** Only the primary. The quorum is for elections, as with Redis Sentinel. */
        ASYNCHRONOUS,
        /** Each member collects its own data, as a replica of Prometheus does. */
        INDEPENDENT
    }

    /** Whether Holdfast can query the database, and what the reply is worth. */
    public enum Query {
        POSSIBLE,
        /** The reply does not show whether a new member has the older data, as with Cassandra. */
        BLIND_TO_RESYNCS,
        /** An annotation forbids it. */
        SWITCHED_OFF,
        /** Holdfast has no reporter for the software. */
        UNSUPPORTED;

        /** Whether a command queries the database before it destroys a disk. */
        public boolean isMade() {
            return this == POSSIBLE || this == BLIND_TO_RESYNCS;
        }
    }

    public Durability {
        rolesWithoutWrites = Set.copyOf(rolesWithoutWrites);
        dataDirectories = List.copyOf(dataDirectories);
    }

    /** Returns the facts about a member. */
    public static Durability of(ClusterView view, PodState member) {
        return view.facts(member.namespace())
                .disks()
                .members()
                .getOrDefault(member.name(), UNKNOWN);
    }
}
