package dev.holdfast.eviction.members;

import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.EvictionResult;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.Remedy;
import dev.holdfast.status.Wording;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;

/**
 * The verdict of {@link ProvingMembers}: whether the other members of a replica group prove the
 * data that goes. The first case that applies is returned.
 */
public sealed interface MembersProof {
    /**
     * Too few other members have the data.
     *
     * @param leaving by name, why a member that has the data now will not keep it
     */
    record Lacking(SortedMap<String, String> leaving) implements MembersProof {
        /** Returns a sentence to end a refusal with, if Ready members do not count. */
        String clause() {
            return leaving.isEmpty()
                    ? ""
                    : ". Not counted: "
                            + Wording.names(
                                    leaving.entrySet().stream()
                                            .map(each ->
                                                    each.getKey() + " (" + each.getValue() + ")")
                                            .toList());
        }

        /** Returns the advice if Ready members do not count. */
        Optional<Remedy> remedy() {
            return Optional.<Remedy>of(
                            new Remedy.InWords(
                                    "wait until the database has resynced %s, on nodes and PVCs that stay"
                                            .formatted(Wording.names(leaving.keySet()))))
                    .filter(_ -> !leaving.isEmpty());
        }
    }

    /**
     * Whether enough other members have the data is unknown.
     *
     * @param causes clauses that say what is not known
     */
    record Unknown(List<String> causes) implements MembersProof {}

    /**
     * The disk's member is down, and the others form no quorum, so they may lack acknowledged
     * writes.
     */
    record NoQuorum() implements MembersProof {}

    /**
     * The members would be enough, but the policy or their storage system cannot be believed.
     *
     * @param answer unknown, with the cause and what to do
     */
    record Unreliable(EvictionAnswer answer) implements MembersProof {}

    /** The data is in a hostPath that too few other members have. */
    record Unshared(Reason refusal) implements MembersProof {}

    /**
     * The other members probably have the data, but nothing shows it. A report or {@code --trust}
     * can.
     */
    record Unproven(Set<Gap> gaps, Reason reason) implements MembersProof {}

    /** What is not known about the data on a disk. */
    enum Gap {
        /** Whether members with young disks have resynced. */
        RESYNC,
        /** Whether all data has several copies. */
        COPIES,
        /** Whether the last acknowledged writes have reached another member. */
        NEWEST_WRITES,
        /** Whether the members outside the cluster have the data. */
        OUTSIDE
    }

    /**
     * The members are enough by their readiness, but a report is missing or the role is a guess.
     * The judgement of the eviction names that cause.
     */
    record Unconfirmed() implements MembersProof {}

    /**
     * The other members have the data.
     *
     * @param members {@code namespace/name}, sorted
     * @param reported whether fresh reports prove the data. Otherwise only the members' readiness
     *     does
     * @param doubtful the names of further members that may not have been filled, and are not
     *     needed
     * @param trusted {@code namespace/name} of the members that count only by {@code --trust}
     * @param trustedDatabases the keys of their policies
     */
    record Proven(
            List<String> members,
            boolean reported,
            List<String> doubtful,
            List<String> trusted,
            List<String> trustedDatabases)
            implements MembersProof {
        /** Combines the proofs of several disks or groups. */
        public static Proven all(List<Proven> proofs) {
            return new Proven(
                    union(proofs, Proven::members),
                    proofs.stream().allMatch(Proven::reported),
                    union(proofs, Proven::doubtful),
                    union(proofs, Proven::trusted),
                    union(proofs, Proven::trustedDatabases));
        }

        private static List<String> union(
                List<Proven> proofs, Function<Proven, List<String>> names) {
            return proofs.stream()
                    .flatMap(proof -> names.apply(proof).stream())
                    .distinct()
                    .sorted()
                    .toList();
        }

        /** Returns the sentence that names the trusted databases, if there are any. */
        public static Optional<String> trustText(Collection<String> trusted) {
            return Optional.of(
                            "With --trust, Holdfast takes your word that the other members have all data: %s."
                                    .formatted(String.join(", ", trusted)))
                    .filter(_ -> !trusted.isEmpty());
        }
    }

    /** Returns the answer for a verdict that carries its own reasons, and otherwise a yes. */
    default EvictionAnswer objection() {
        return switch (this) {
            case Unshared(Reason why) ->
                    new EvictionAnswer(EvictionResult.REFUSED, List.of(why), List.of());
            case Unproven(_, Reason why) ->
                    new EvictionAnswer(EvictionResult.UNKNOWN, List.of(why), List.of());
            case Unreliable(EvictionAnswer answer) -> answer;
            case Lacking _, Unknown _, NoQuorum _, Unconfirmed _, Proven _ ->
                    EvictionAnswer.ALLOWED;
        };
    }
}
