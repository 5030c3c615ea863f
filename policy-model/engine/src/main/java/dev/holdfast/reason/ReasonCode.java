package dev.holdfast.reason;

/**
 * Why something is refused or not answered, at run time. Codes are stable. The text of a refused
 * node never varies: kube-scheduler makes a histogram of the texts, and tries a pod again whenever
 * its message changes.
 */
public enum ReasonCode {
    /** Stands for the reasons beyond the number that people can read in one event. */
    MORE("HF1000", "other reasons; run holdfast why to see them"),
    /** A domain label is missing on the node. */
    DOMAIN_LABEL_MISSING("HF1001", "node lacks a failure-domain label that the policy needs"),
    /** Spread, Required. */
    SPREAD("HF1002", "failure domain already holds as many members as the policy allows"),
    /** The volume cannot be attached there. */
    VOLUME_ELSEWHERE("HF1003", "the pod's volume cannot be attached on the node"),
    /** dataLocality Required: no current copy there. */
    NO_CURRENT_COPY("HF1004", "node has no current copy of the member's volume"),
    /** dataLocality Required: a copy is listed, but it is not current. */
    COPY_NOT_CURRENT("HF1005", "node's copy of the member's volume is not current"),
    /** dataLocality Required: nobody knows where the copies are. */
    COPIES_UNKNOWN("HF1006", "Holdfast does not know which nodes have a copy of the pod's volume"),
    /** Another node keeps more of what the policy asks for. */
    BETTER_ELSEWHERE("HF1007", "the data survives more failures with the member on another node"),
    /** The member's replica group is unknown. */
    GROUP_UNKNOWN("HF1008", "Holdfast does not know which members hold the same data"),
    /** The storage system does not serve on this node. */
    STORAGE_DOWN("HF1009", "the volume's storage system is down on the node"),
    /** The member's rack is elsewhere. */
    RACK_ELSEWHERE("HF1010", "member's rack is in another failure domain"),
    /** All copies of one member within one domain value. */
    COPIES_OUTSIDE("HF1011", "most copies of member's volume are in another domain"),
    /** The node is not in the view. */
    NODE_UNKNOWN("HF1012", "Holdfast has not seen the node yet"),
    /** Two policies select the pod. */
    POLICIES_OVERLAP("HF1013", "two policies select this pod"),
    /** nodeSelector, node affinity or taints keep the pod away. */
    NOT_FOR_POD("HF1014", "the pod's own constraints or the node's taints exclude the node"),
    /** The node is gone for good, as far as anybody can tell. */
    NODE_LOST("HF1015", "node is lost"),
    /** One decision may take so much work and no more. */
    TOO_MUCH_WORK("HF1016", "the policy's survive rules take too long to compute"),
    /** A drain took the member from another zone or rack. */
    DRAINED_ELSEWHERE(
            "HF1019", "member waits for the zone or rack that holdfast drain took it from"),
    /** Preemption: the victims must not be lost. */
    VICTIMS("HF1020", "preemption on the node would remove pods that a database needs"),

    /** Stork restores a volume of the pod in place. */
    RESTORING("HF1021", "Stork is restoring a volume of the pod"),

    /** The view is not complete. */
    VIEW_INCOMPLETE("HF2001", "Holdfast has not finished reading the cluster"),
    /** The view is too old. */
    VIEW_STALE("HF2002", "Holdfast's view of the cluster is out of date"),
    /** The extender is configured to send whole nodes. */
    WHOLE_NODES(
            "HF2003",
            "whole nodes were sent; set nodeCacheCapable: true for this extender in the"
                    + " KubeSchedulerConfiguration"),
    /** A call is above the limit. */
    CALL_TOO_LONG(
            "HF2004",
            "the call is too long to be read; set nodeCacheCapable: true for this extender in"
                    + " the KubeSchedulerConfiguration, or a larger extender.limits.bodyBytes"),
    /** A policy is there that cannot be applied yet. */
    POLICY_PENDING("HF2005", "a policy of the pod's namespace cannot be applied yet"),
    /** One of the first pods of a database in a protected namespace. */
    AWAITS_POLICY(
            "HF2006",
            "the pod waits up to 60 s while Holdfast generates a policy for its new database"),
    /** The pod by which the leader checks that kube-scheduler calls the extender. */
    PROBE("HF2007", "kube-scheduler has reached Holdfast; this probe pod gets no node"),

    /** The ledger has no room for a new member. */
    POLICY_FULL("HF3001", "the policy has as many members as Holdfast can guard"),
    /** The node for a volume cannot be chosen now. */
    CHOICE_WAITS("HF3002", "the node for the volume cannot be chosen now"),
    /** Another scheduler has preempted pods there. */
    ROOM_CLEARED("HF3003", "the node's free capacity is reserved for a pod of another scheduler"),
    /** Two schedulers have given away the same room. */
    ROOM_TAKEN("HF3004", "another scheduler has just taken the node's free capacity"),
    /** An eviction would lose reads or writes. */
    QUORUM_LOST("HF4001", "the data could not be read or written without the pod"),
    /** An eviction would break a goal, and the policy says {@code keep: Survive}. */
    GOAL_LOST(
            "HF4002",
            "without the pod, the database would not tolerate a failure that its policy names"),
    /** What an eviction does is unknown. */
    EVICTION_UNKNOWN("HF4003", "Holdfast cannot tell whether the eviction is safe"),
    /** No policy covers the pod. */
    NO_POLICY("HF4004", "no policy covers the pod"),
    /** A StatefulSet would be too small, or lose data for good. */
    SCALE_DOWN(
            "HF4005",
            "with fewer replicas, the database would lose data or tolerate fewer failures"),
    /** Annotations that are to let a pod go do not. */
    EXEMPTION_INVALID("HF4006", "the pod's may-go annotations are not valid"),
    /** A PodDisruptionBudget stands in the way; the policy does not. */
    BUDGET("HF4007", "a PodDisruptionBudget allows no eviction of the pod now"),
    /** The annotation that is to park members cannot. */
    PARKING("HF4008", "the member cannot be parked"),
    /** The last copy of some data would be deleted, or a volume would stop. */
    LAST_COPY("HF4009", "the last copy of some data would be deleted"),
    /** No node would take the pod that replaces an evicted one, not even after the drain. */
    STAYS_PENDING("HF4010", "the pod would stay Pending after the drain"),
    /** Holdfast would undo an eviction by the descheduler. */
    WOULD_RETURN("HF4011", "the descheduler would evict the pod again and again"),
    /** cluster-autoscaler would delete a node without which a member has no good place. */
    NODE_NEEDED("HF4012", "the database needs the node that the autoscaler would remove");

    /** Numbers are below this. */
    public static final int NUMBERS = values().length + 1;

    private static final ReasonCode[] ALL = values();

    private final String code;
    private final String text;

    ReasonCode(String code, String text) {
        this.code = code;
        this.text = text;
    }

    /** The stable code, for example {@code HF1007}. */
    public String code() {
        return code;
    }

    /** A small number for hot paths, in the order of the codes. Never 0, and never stored. */
    @SuppressWarnings("EnumOrdinal")
    public int number() {
        return ordinal() + 1;
    }

    /**
     * The reason with this number.
     *
     * @throws IllegalArgumentException when there is none
     */
    public static ReasonCode of(int number) {
        if (number <= 0 || number >= NUMBERS) {
            throw new IllegalArgumentException("no reason has the number " + number);
        }
        return ALL[number - 1];
    }

    /** Code and constant text, for example {@code HF1012: Holdfast has not seen the node yet}. */
    public String text() {
        return code + ": " + text;
    }
}
