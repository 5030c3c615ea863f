package dev.holdfast.placement;

import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.replica.VolumeInUse;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What the policies say about every node for one pod. Allowed are the places of the greatest value;
 * once the pod has waited for longer than {@code maxWait}, or is a {@link NeededMember}, the best
 * of the nodes that are offered. Made by {@link Placement#decide}; shared by requests and threads.
 */
public interface PlacementDecision {
    /** The verdict on a node that is allowed. */
    int ALLOWED = 0;

    /** Whether a policy covers the pod. */
    boolean applies();

    /** Present if the scores are those of a pod without a policy. */
    default Optional<LocalityDecision> locality() {
        return Optional.empty();
    }

    /** Whether it has an opinion on nodes; if not, all scores are 0. */
    default boolean hasScores() {
        return applies();
    }

    /** Whether refusals are to be carried out ({@code Enforce}) or only told ({@code Warn}). */
    boolean enforced();

    /**
     * The verdicts on nodes that are offered together, whatever the enforcement.
     *
     * @param nodes ids, of which the first {@code into.length} are asked about
     * @param into {@link #ALLOWED} or the {@link ReasonCode#number} of the first reason against
     *     each
     */
    void verdicts(int[] nodes, byte[] into);

    /**
     * The first reason against a node, if kube-scheduler offered every node that it can use; empty
     * when it is allowed.
     */
    Optional<ReasonCode> refusal(int node);

    /** A volume of the pod that is in use on a node which is refused. */
    default Optional<VolumeInUse> refusedVolume() {
        return Optional.empty();
    }

    /** Whether an enforced policy is what keeps the pod from starting now, and until when. */
    Optional<PlacementHold> hold();

    /** Above 0 if the first node is better than the second, and below 0 if it is worse. */
    int compare(int node, int other);

    /**
     * The scores of nodes that are offered together: 10 for the best of them, and 0 for those that
     * a rule excludes.
     *
     * @param nodes ids, of which the first {@code into.length} are asked about
     * @param into their scores, in the same order
     */
    void scores(int[] nodes, byte[] into);

    /** Why one allowed node has a higher score than another allowed node. */
    Set<Preference> preferences(int node, int other);

    /** Why a node is refused, for people; empty when it is allowed. */
    List<Reason> reasons(int node);

    /**
     * How the goals stand with the pod on a node, for people; empty for nodes that are excluded.
     */
    List<String> passed(int node);

    /**
     * The ids of the nodes that hold a current copy of every data volume of which a storage system
     * lists copies, where the policy wants the pod near them; empty when there is no such volume,
     * or when it is unknown.
     */
    int[] dataNodes();
}
