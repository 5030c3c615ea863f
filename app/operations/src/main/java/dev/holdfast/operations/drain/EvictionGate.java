package dev.holdfast.operations.drain;

import dev.holdfast.dryrun.Questions;
import dev.holdfast.eviction.NodeLeases;
import dev.holdfast.eviction.SilentNodes;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.kube.PodRef;
import dev.holdfast.reason.Reason;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The only way in which a command evicts a pod or deletes a PVC. {@code drain}, its repair of a
 * placement, {@code move}, {@code move --to-copies} and {@code park} each bring their own question,
 * and act through the {@link Decision} that they get.
 *
 * <p>The checks, in their order:
 *
 * <ol>
 *   <li>The command's question has no objection in a state that the command has just read.
 *   <li>It has none either if the nodes are dead that are still Ready, but whose kubelets have
 *       stopped renewing their Leases. A Lease that cannot be read counts as renewed.
 *   <li>No affected member or volume copy has failed during these checks, which take seconds on a
 *       large cluster. Only a command that watches the cluster can tell.
 *   <li>The API server checks the object's UID, and for an eviction the PodDisruptionBudgets and
 *       Holdfast's eviction webhook.
 * </ol>
 *
 * <p>One gate serves one command, and remembers the Leases that it has read.
 */
public final class EvictionGate {
    private final Signs signs;
    private final NodeLeases leases = new NodeLeases();

    /** What shows a failure earlier than the state that a command has read. */
    public interface Signs {
        Instant now();

        /** Returns when these nodes last renewed their Leases, leaving out unreadable Leases. */
        Map<String, Instant> renewals(List<String> nodes) throws CommandFailed;

        /** Returns the latest view of a watch, or empty if the command has none. */
        Optional<ClusterView> watched();
    }

    /** The request that evicts the pod with a UID. */
    @FunctionalInterface
    public interface Evictor {
        /** Returns why the eviction was refused; empty if it was accepted or the pod is gone. */
        Optional<String> evict(PodRef pod) throws CommandFailed;
    }

    /** The request that deletes one PVC. */
    @FunctionalInterface
    public interface ClaimDeleter {
        /** Deletes the PVC of this UID, and no later PVC of its name. */
        void deleteClaim(String name, String uid) throws CommandFailed;
    }

    /** A command's own check. */
    @FunctionalInterface
    public interface Question {
        /** Returns why the command may not go on in a state, or empty if it may. */
        Optional<String> objection(Questions state) throws CommandFailed;
    }

    public EvictionGate(Signs signs) {
        this.signs = signs;
    }

    /**
     * Runs the first three checks.
     *
     * @param affected what the question depends on, as {@code state} has it
     */
    public Decision check(Questions state, AffectedData affected, Question question)
            throws CommandFailed {
        ClusterView view = state.situation().view();
        NodeLeases.Found silent =
                leases.among(
                        affected.countedOn(state.databases().view()), signs.now(), signs::renewals);
        List<String> names = List.copyOf(silent.all());
        Questions worst =
                names.isEmpty() ? state : state.supposing(SilentNodes.deaths(view, names));
        Optional<String> refusal = question.objection(state);
        boolean needsSilentNodes =
                refusal.isEmpty() && !names.isEmpty() && question.objection(worst).isPresent();
        if (needsSilentNodes) {
            refusal = Optional.of(Reason.withFixes(SilentNodes.needing(names).reasons()));
        }
        boolean current =
                signs.watched().filter(later -> affected.hasSuffered(view, later)).isEmpty();
        return new Decision(
                refusal,
                Optional.of(worst).filter(_ -> current),
                needsSilentNodes && !silent.overdue().equals(silent.all()));
    }

    /**
     * Evicts a member whose PVCs were deleted through this gate, in this run or an earlier one. No
     * check could keep its data, and only its next pod gets new PVCs.
     */
    public static Optional<String> evictEmptied(Evictor api, PodRef pod) throws CommandFailed {
        return api.evict(pod);
    }

    /** The result of the checks. It is valid for a few seconds, so act on it at once. */
    public static final class Decision {
        /** Allows nothing. */
        static final Decision NOT_ASKED = refused("no check has run");

        private final Optional<String> objection;

        /** The state in which the silent nodes are dead; empty if it is out of date. */
        private final Optional<Questions> worst;

        private final boolean awaitsLease;

        private Decision(
                Optional<String> objection, Optional<Questions> worst, boolean awaitsLease) {
            this.objection = objection;
            this.worst = worst;
            this.awaitsLease = awaitsLease;
        }

        /** Returns a refusal that a command has found before the checks. */
        static Decision refused(String why) {
            return new Decision(Optional.of(why), Optional.empty(), false);
        }

        /** Returns why nothing may be evicted or deleted, or empty if all checks have passed. */
        public Optional<String> refusal() {
            return objection.isEmpty() && worst.isEmpty()
                    ? Optional.of("other members or their copies have just changed")
                    : objection;
        }

        /** Returns the refusal of the first two checks, which another try at once would repeat. */
        Optional<String> objection() {
            return objection;
        }

        /**
         * Whether the refusal is due to a Lease that may only look old, as a wrong clock makes it.
         */
        public boolean awaitsLease() {
            return awaitsLease;
        }

        /**
         * Allows some of the pods whose joint eviction was refused.
         *
         * @param safe returns the pods that may be evicted by themselves in a state
         */
        public Part inPart(Function<Questions, List<PodState>> safe) {
            return new Part(
                    worst.map(safe).orElse(List.of()),
                    new Decision(Optional.empty(), worst, false));
        }

        /** Evicts a pod if all checks have passed. Returns why it was not evicted. */
        public Optional<String> evict(Evictor api, PodState pod) throws CommandFailed {
            return refusal().isPresent() ? refusal() : api.evict(PodRef.of(pod));
        }

        /** Deletes a PVC. Call this only without a {@link #refusal}. */
        public void delete(ClaimDeleter api, ClaimState claim) throws CommandFailed {
            if (refusal().isPresent()) {
                throw new IllegalStateException(refusal().get());
            }
            api.deleteClaim(claim.name(), claim.uid());
        }
    }

    /** Some pods, and the decision by which they are evicted. */
    public record Part(List<PodState> pods, Decision decision) {}
}
