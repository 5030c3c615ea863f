package dev.holdfast.eviction.members;

import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.Remedy;
import dev.holdfast.status.Wording;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The verdict of {@link ProvingMembers}: whether the other members of a replica group prove the
 * data on a disk that is to be destroyed. The first case that applies is returned.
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
     * The members would be enough, but the policy or their storage system cannot be believed.
     *
     * @param answer unknown, with the cause and what to do
     */
    record Unreliable(EvictionAnswer answer) implements MembersProof {}

    /**
     * The members are enough only with those whose disks may not have been filled, or that lack a
     * hostPath.
     */
    record Doubtful(Reason refusal) implements MembersProof {}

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
     * @param trusted {@code namespace/name} of the members that count only by {@code
     *     --trust-new-volumes}
     */
    record Proven(
            List<String> members, boolean reported, List<String> doubtful, List<String> trusted)
            implements MembersProof {
        /** Combines the proofs of several disks or groups. */
        public static Proven all(List<Proven> proofs) {
            return new Proven(
                    union(proofs, Proven::members),
                    proofs.stream().allMatch(Proven::reported),
                    union(proofs, Proven::doubtful),
                    union(proofs, Proven::trusted));
        }

        private static List<String> union(
                List<Proven> proofs, Function<Proven, List<String>> names) {
            return proofs.stream()
                    .flatMap(proof -> names.apply(proof).stream())
                    .distinct()
                    .sorted()
                    .toList();
        }

        /** Returns the sentence that names the trusted members, if there are any. */
        public static Optional<String> trustText(Collection<String> trusted) {
            return Optional.of(
                            "With --trust-new-volumes, Holdfast takes your word that these members have all data: %s."
                                    .formatted(String.join(", ", trusted)))
                    .filter(_ -> !trusted.isEmpty());
        }
    }

    /** Returns the refusal of the first verdict that is {@link Doubtful}. */
    static Optional<Reason> firstDoubt(List<MembersProof> verdicts) {
        return verdicts.stream()
                .flatMap(verdict ->
                        verdict instanceof Doubtful(Reason refusal)
                                ? Stream.of(refusal)
                                : Stream.empty())
                .findFirst();
    }
}
