package dev.holdfast.move.check;

import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.EvictionResult;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.Remedy;
import dev.holdfast.reason.StorageRemedy.NoRebuild;
import dev.holdfast.reason.ToDo;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.DisksToAdd;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Whether a member may be moved or parked, and how. */
public sealed interface MoveDecision {
    /**
     * It may.
     *
     * @param to the nodes that its next pod may get; empty if it is to stay away
     * @param claims are deleted
     * @param deletesData whether data is deleted, with those claims or with the pod
     * @param cautions sentences to read first
     */
    record Go(
            Way way,
            PodState pod,
            List<String> to,
            List<ClaimState> claims,
            boolean deletesData,
            Aim aim,
            List<String> cautions)
            implements MoveDecision {
        public Go {
            to = List.copyOf(to);
            claims = List.copyOf(claims);
            cautions = List.copyOf(cautions);
        }

        /** The same with only some of its claims. */
        public Go deleting(Predicate<ClaimState> old) {
            return new Go(
                    way, pod, to, claims.stream().filter(old).toList(), deletesData, aim, cautions);
        }

        /** Returns what to do first, if the member's new volumes would miss a wiped disk. */
        public Optional<NoRebuild> beforeNewClaims(ClusterView view) {
            return claims.isEmpty() ? Optional.empty() : DisksToAdd.forNewVolumes(view, pod, to);
        }

        /**
         * Whether one of the {@link #claims} has no copy left, so that the pod can start on no
         * node.
         */
        public boolean hasLostAVolume(ClusterView view) {
            return DataVolume.allOf(view, pod).stream()
                    .anyMatch(data ->
                            data.hasNoCopyLeft(view)
                                    && claims.stream()
                                            .anyMatch(claim ->
                                                    claim.name().equals(data.mount().claim())));
        }

        /** Nothing is to be done: the member is on its way. */
        static Go waitFor(PodState pod) {
            return new Go(Way.WAIT, pod, List.of(), List.of(), false, Aim.ANY_PLACE, List.of());
        }
    }

    /**
     * It may not.
     *
     * @param unknown whether that is because something is not known
     * @param why clauses; at least one
     */
    record Refused(Cause cause, boolean unknown, List<String> why, List<ToDo> toDo)
            implements MoveDecision {
        public Refused {
            why = List.copyOf(why);
            toDo = List.copyOf(toDo);
        }

        static Refused of(Cause cause, String why, ToDo... toDo) {
            return new Refused(cause, cause == Cause.NO_POLICY, List.of(why), List.of(toDo));
        }

        static Refused of(Cause cause, boolean unknown, List<Reason> reasons) {
            return new Refused(
                    cause,
                    unknown,
                    reasons.stream().map(Reason::toString).toList(),
                    reasons.stream()
                            .flatMap(reason ->
                                    reason.remedies().stream().filter(Refused::helps).limit(1))
                            .map(ToDo::of)
                            .distinct()
                            .toList());
        }

        /** No command takes an exemption, and none has written the annotation. */
        private static boolean helps(Remedy remedy) {
            return !(remedy instanceof Remedy.Exempt || remedy instanceof Remedy.ParkOnly);
        }

        static Refused of(Cause cause, EvictionAnswer answer) {
            return of(cause, answer.result() != EvictionResult.REFUSED, answer.reasons());
        }
    }

    /** What is done. */
    enum Way {
        /** The member is ending or starting already. */
        WAIT,
        /** Its pod is evicted. Its volumes follow. */
        EVICT,
        /** It is parked, its claims are deleted, and it is unparked. */
        PARK_AND_EMPTY,
        /** It cannot start with its claims, so it needs no parking until they are deleted. */
        EVICT_AND_EMPTY,
        /** It is parked, and keeps its claims. */
        PARK
    }

    /** What the next place of a member must be. */
    enum Aim {
        BETTER_PLACE,
        /** It cannot run where its data is. */
        ANY_PLACE
    }

    /** Why not. */
    enum Cause {
        NO_POLICY,
        NOT_RUNNING,
        /** It would not be better off elsewhere, or could return to where it is. */
        NO_BETTER_PLACE,
        NO_ROOM,
        /** Nothing makes its pod or its claims again, or it cannot be held meanwhile. */
        OWNER,
        /** Nobody can tell where its next pod or volume will be. */
        UNSTEERED,
        MAY_NOT_GO,
        CANNOT_REBUILD
    }
}
